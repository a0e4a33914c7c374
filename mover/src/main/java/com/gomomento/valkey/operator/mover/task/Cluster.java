package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The operator's cluster, as it was when the mover's pod was made. */
public record Cluster(
        String namespace,
        String name,
        ClusterMode mode,
        String username,
        Path passwordFile,
        Optional<Tls> tls,
        List<Shard> shards) {
    /** The certificate and its key are there only if the servers ask for one. */
    public record Tls(String serverName, Path caFile, Optional<Path> certFile, Optional<Path> keyFile) {}

    /**
     * One server.
     *
     * @param id the cluster's node id, or in Standalone mode the server's {@code run_id}
     * @param memoryLimitBytes the limit of its container, or 0 if it has none
     * @param hasVolume true if its append-only file is on a volume, so that the operator decides when it syncs
     */
    public record Node(String pod, String ip, int port, String id, long memoryLimitBytes, boolean hasVolume) {
        static Node of(Fields node) {
            return new Node(
                    node.text("pod"),
                    node.text("ip"),
                    node.smallNumber("port"),
                    node.text("id"),
                    node.optionalNumber("memoryLimitBytes").orElse(0L),
                    node.optionalFlag("hasVolume").orElse(false));
        }
    }

    /**
     * One shard.
     *
     * @param source the node to take a snapshot from, which is the primary unless the task names another
     */
    public record Shard(int index, Node primary, List<Node> replicas, Node source) {
        static Shard of(Fields shard) {
            Node primary = Node.of(shard.object("primary"));
            List<Node> replicas =
                    shard.objects("replicas").stream().map(Node::of).toList();
            String pod = shard.optionalText("source").orElse(primary.pod());
            Node source = Stream.concat(Stream.of(primary), replicas.stream())
                    .filter(node -> node.pod().equals(pod))
                    .findFirst()
                    .orElseThrow(() -> shard.wrong("source"));
            return new Shard(shard.smallNumber("index"), primary, replicas, source);
        }
    }

    static Cluster of(Fields cluster) {
        return new Cluster(
                cluster.text("namespace"),
                cluster.text("name"),
                cluster.choice("mode", ClusterMode.class),
                cluster.text("username"),
                Path.of(cluster.text("passwordFile")),
                cluster.optionalObject("tls")
                        .map(tls -> new Tls(
                                tls.text("serverName"),
                                Path.of(tls.text("caFile")),
                                tls.optionalPath("certFile"),
                                tls.optionalPath("keyFile"))),
                cluster.objects("shards").stream().map(Shard::of).toList());
    }
}
