package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One server's answer to {@code CLUSTER NODES}. Exactly one node is {@link #myself}. */
public record ClusterNodes(List<Node> nodes) {
    /**
     * One line.
     *
     * @param ip empty text if the server doesn't know it yet
     * @param hostname what the node announces, if anything
     * @param primaryId the id of the primary that a replica follows
     * @param open slots that are migrating or importing; only {@link #myself} shows them
     */
    public record Node(
            String id,
            String ip,
            int port,
            Optional<String> hostname,
            Set<String> flags,
            Optional<String> primaryId,
            long epoch,
            SlotSet slots,
            SlotSet open) {
        /** True for a primary, with or without slots. */
        public boolean isPrimary() {
            return flags.contains("master");
        }
    }

    /** Asks a server. */
    public static ClusterNodes read(Connection connection) throws IOException {
        return parse(connection.call("CLUSTER", "NODES").text());
    }

    /** Reads the reply. */
    public static ClusterNodes parse(String text) throws ProtocolException {
        List<Node> nodes;
        try {
            nodes = text.lines()
                    .filter(line -> !line.isBlank())
                    .map(ClusterNodes::node)
                    .toList();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ProtocolException("the server's CLUSTER NODES can't be read");
        }
        if (nodes.stream().filter(node -> node.flags().contains("myself")).count() != 1) {
            throw new ProtocolException("the server's CLUSTER NODES doesn't name the server itself");
        }
        return new ClusterNodes(nodes);
    }

    /** Returns the server that answered. */
    public Node myself() {
        return nodes.stream()
                .filter(node -> node.flags().contains("myself"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the node with this id. */
    public Optional<Node> find(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    private static Node node(String line) {
        String[] words = line.strip().split(" ", -1);
        String[] names = words[1].split(",", -1);
        String address = names[0].split("@", -1)[0];
        int colon = address.lastIndexOf(':');
        List<SlotRange> slots = new ArrayList<>();
        List<SlotRange> open = new ArrayList<>();
        for (int i = 8; i < words.length; i++) {
            String[] ends = words[i].split("-", -1);
            if (words[i].startsWith("[")) {
                int slot = Integer.parseInt(ends[0].substring(1));
                open.add(new SlotRange(slot, slot));
            } else {
                slots.add(new SlotRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])));
            }
        }
        return new Node(
                words[0],
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)),
                names.length > 1 && !names[1].isEmpty() ? Optional.of(names[1]) : Optional.empty(),
                Set.copyOf(List.of(words[2].split(",", -1))),
                Optional.of(words[3]).filter(id -> !id.equals("-")),
                Long.parseLong(words[6]),
                SlotSet.of(slots),
                SlotSet.of(open));
    }
}
