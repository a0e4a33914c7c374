package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads from {@code CLUSTER LINKS} which nodes hold a connection to a server's cluster bus. */
public final class LinksReader {

    public static final List<List<String>> QUESTIONS = List.of(List.of("CLUSTER", "LINKS"));

    private LinksReader() {}

    /** Returns the ids of the nodes that have opened a link to this server. */
    public static Set<NodeId> callers(List<Reply> replies) throws MalformedReply {
        if (!(replies.getFirst() instanceof Reply.Items(List<Reply> links))) {
            throw new MalformedReply("CLUSTER LINKS did not return a list", replies.toString());
        }
        Set<NodeId> callers = new HashSet<>();
        for (Reply link : links) {
            if (value(link, "direction").equals("from")) {
                callers.add(new NodeId(value(link, "node")));
            }
        }
        return callers;
    }

    /** Returns a value of a map, which {@link Reply.Items} has as a list in which names and values alternate. */
    private static String value(Reply map, String name) throws MalformedReply {
        if (map instanceof Reply.Items(List<Reply> parts)) {
            int at = parts.indexOf(new Reply.Text(name));
            if (at >= 0 && at + 1 < parts.size() && parts.get(at + 1) instanceof Reply.Text(String value)) {
                return value;
            }
        }
        throw new MalformedReply("CLUSTER LINKS has an entry without " + name, map.toString());
    }
}
