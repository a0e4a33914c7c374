package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.observe.NodeLine;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;

/** One server's answer to {@code CLUSTER NODES}. Exactly one node is {@link #myself}. */
public record ClusterNodes(List<NodeLine> nodes) {
    /** Asks a server. */
    public static ClusterNodes read(Connection connection) throws IOException {
        return parse(connection.call("CLUSTER", "NODES").text());
    }

    /** Reads the reply. */
    public static ClusterNodes parse(String text) throws ProtocolException {
        List<NodeLine> nodes;
        try {
            nodes = text.lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> NodeLine.parse(List.of(line.strip().split(" ", -1))))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("the server's CLUSTER NODES can't be read");
        }
        if (nodes.stream().filter(node -> node.flags().contains("myself")).count() != 1) {
            throw new ProtocolException("the server's CLUSTER NODES doesn't name the server itself");
        }
        return new ClusterNodes(nodes);
    }

    /** Returns the server that answered. */
    public NodeLine myself() {
        return nodes.stream()
                .filter(node -> node.flags().contains("myself"))
                .findFirst()
                .orElseThrow();
    }
}
