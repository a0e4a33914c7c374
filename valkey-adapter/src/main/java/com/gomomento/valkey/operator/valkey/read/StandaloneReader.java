package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks a server that runs with {@code cluster-enabled no}, and turns its answers into a report. */
public final class StandaloneReader {
    /** The directive that holds the operator's note. A standalone server accepts it and has no use for it. */
    public static final String NOTE = "cluster-announce-human-nodename";

    private static final Pattern REPLICA =
            Pattern.compile("ip=([^,]{1,64}),port=\\d+,state=(\\w+),offset=-?\\d+,lag=(-?\\d{1,18})");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}");
    private static final long OUT_OF_TOUCH = StandaloneReport.Answer.OUT_OF_TOUCH.toSeconds();

    /** Clients can pose as replicas, and a cluster has no more members than this. */
    static final int MOST_REPLICAS = 1_000;

    /** No note is longer. */
    private static final int LONGEST_NOTE = 200;

    private StandaloneReader() {}

    /** Returns the questions for one round trip. The note comes last, so it is never older than the role. */
    public static List<List<String>> questions(Set<String> directives) {
        Set<String> names = new TreeSet<>(directives);
        names.addAll(List.of(NOTE, ServerConfig.PING_PERIOD));
        return List.of(ReportReader.INFO, ReportReader.configGet(names));
    }

    /** Reads the answers to {@link #questions}. */
    public static StandaloneReport read(List<Reply> replies, Set<String> asked) {
        for (Reply reply : replies) {
            if (reply instanceof Reply.Refusal refusal) {
                return silence(ReportReader.reason(refusal), refusal.words());
            }
        }
        try {
            if (!(replies.getFirst() instanceof Reply.Text(String text))) {
                throw new MalformedReply(
                        "the server sent an array instead of a text",
                        replies.getFirst().toString());
            }
            ServerInfo info = ServerInfo.parse(text);
            return info.fields().count("loading") != 0
                    ? silence(Unreachable.Reason.LOADING, "the server is loading its data set")
                    : answer(info, ReportReader.directives(replies.getLast()), asked);
        } catch (MalformedReply e) {
            return silence(Unreachable.Reason.OTHER, e.sentence());
        }
    }

    private static StandaloneReport silence(Unreachable.Reason reason, String detail) {
        return new StandaloneReport.Silence(new Unreachable(reason, detail));
    }

    private static StandaloneReport answer(ServerInfo all, SortedMap<String, String> directives, Set<String> asked)
            throws MalformedReply {
        InfoText info = all.fields();
        boolean replica = ReportReader.role(info) == Role.REPLICA;
        String note = directives.getOrDefault(NOTE, "");
        String period = directives.getOrDefault(ServerConfig.PING_PERIOD, "");
        NodeReport.Load load = all.load(directives);
        directives.keySet().retainAll(asked);
        directives.replaceAll((_, value) -> ServerObserver.kept(value));
        return new StandaloneReport.Answer(
                new NodeId(id(info, "run_id")),
                info.text("valkey_version"),
                replica
                        ? Optional.of(link(info, Check.isDigits(period, 10) ? Long.parseLong(period) : 1))
                        : Optional.empty(),
                new ReplicationOffset(info.count(replica ? "slave_repl_offset" : "master_repl_offset")),
                id(info, "master_replid"),
                replicas(info),
                note.length() > LONGEST_NOTE ? "" : note,
                info.find("shutdown_in_milliseconds").isPresent(),
                info.memory(),
                directives,
                load);
    }

    private static String id(InfoText info, String name) throws MalformedReply {
        String id = info.text(name);
        if (!ID.matcher(id).matches()) {
            throw new MalformedReply("INFO has no id for " + name, id);
        }
        return id;
    }

    /** Counts a quiet link as down. The replica reports it as up until {@code repl-timeout}, which has to be a minute for slow full syncs. */
    private static NodeReport.ReplicaLink link(InfoText info, long pingSeconds) throws MalformedReply {
        NodeReport.ReplicaLink link = ReportReader.link(info);
        long quiet = link.up() ? info.age("master_last_io_seconds_ago") : 0;
        return quiet >= OUT_OF_TOUCH + pingSeconds
                ? new NodeReport.ReplicaLink(false, false, OptionalLong.of(quiet), link.primaryHost())
                : link;
    }

    private static Set<String> replicas(InfoText info) {
        return IntStream.range(0, MOST_REPLICAS)
                .mapToObj(index -> info.find("slave" + index))
                .takeWhile(Optional::isPresent)
                .map(line -> REPLICA.matcher(line.orElseThrow()))
                .filter(Matcher::lookingAt)
                .filter(replica ->
                        !replica.group(2).equals("online") || Long.parseLong(replica.group(3)) <= OUT_OF_TOUCH)
                .map(replica -> replica.group(1))
                .collect(Collectors.toSet());
    }
}
