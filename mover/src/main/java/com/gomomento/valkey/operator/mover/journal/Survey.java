package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks all servers of the cluster once a round. It learns of new pods from the servers themselves, so the mover outlives rolling updates. */
final class Survey implements AutoCloseable {

    /** A round does not wait longer for a server. Its answer then counts in the next one. */
    private static final Duration PATIENCE = Duration.ofMillis(400);

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** After this time, an address that is silent and that no server names may belong to somebody else's pod. */
    private static final Duration REMEMBERED = Duration.ofSeconds(15);

    /** Each of n servers lists all n, so only some lists are read whole in a round. */
    private static final int LISTS_IN_A_ROUND = 3;

    private final Cluster cluster;
    private final Cluster.Node model;
    private final Map<String, Probe> probes = new ConcurrentHashMap<>();
    private volatile String lastFault = "";

    Survey(Cluster cluster) {
        this.cluster = cluster;
        this.model = cluster.shards().getFirst().primary();
        for (Cluster.Shard shard : cluster.shards()) {
            Stream.concat(Stream.of(shard.primary()), shard.replicas().stream())
                    .forEach(node -> probes.put(node.ip(), new Probe(node)));
        }
    }

    /** Returns the latest answers. It throws once it knows no address any more, so that the operator starts a mover that does. */
    List<Server> round(Instant now) {
        probes.values().removeIf(Probe::endIfForgotten);
        if (probes.isEmpty()) {
            throw new Failure("no server of the cluster answers the journal's mover any more: " + lastFault);
        }
        probes.values().stream()
                .filter(probe -> probe.answer.isPresent())
                .sorted(Comparator.comparing(probe -> probe.listedAt))
                .limit(LISTS_IN_A_ROUND)
                .forEach(probe -> probe.listedAt = now);
        CompletableFuture.allOf(
                        probes.values().stream().map(probe -> probe.ask(now)).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return probes.values().stream().flatMap(probe -> probe.answer.stream()).toList();
    }

    private void learn(String ip) {
        probes.computeIfAbsent(
                                ip,
                                _ -> new Probe(
                                        new Cluster.Node(ip, ip, model.port(), "", model.memoryLimitBytes(), false)))
                        .heardAt =
                System.nanoTime();
    }

    @Override
    public void close() {
        probes.values().forEach(Probe::disconnect);
    }

    /** The connection to one address. The login shows that the server there belongs to this cluster. */
    private final class Probe {
        private final Cluster.Node node;
        private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);
        private volatile Optional<Connection> connection = Optional.empty();
        private volatile Optional<Server> answer = Optional.empty();
        private volatile Instant listedAt = Instant.MIN;
        private volatile long heardAt = System.nanoTime();

        Probe(Cluster.Node node) {
            this.node = node;
        }

        CompletableFuture<Void> ask(Instant now) {
            if (asking.isDone()) {
                // This throws what a bug has thrown.
                asking.join();
                asking = CompletableFuture.runAsync(() -> read(now), Thread::startVirtualThread);
            }
            return asking;
        }

        private void read(Instant now) {
            try {
                Connection open = connection.isPresent()
                        ? connection.get()
                        : Connection.open(Endpoint.of(cluster, node), TIMEOUT);
                connection = Optional.of(open);
                answer = Optional.of(
                        cluster.mode() == ClusterMode.CLUSTER ? readSharded(open, now) : readStandalone(open, now));
                heardAt = System.nanoTime();
            } catch (IOException e) {
                lastFault = String.valueOf(Servers.lost(node, e).getMessage());
                answer = Optional.empty();
                disconnect();
            }
        }

        /** A server that is full refuses a transaction. So the slots are read before and after the offset, and count if they are whole both times. */
        private Server readSharded(Connection open, Instant now) throws IOException {
            boolean lists = answer.isEmpty() || listedAt.equals(now);
            if (!lists && !answer.get().isPrimary()) {
                Info info = Info.read(open, "replication");
                if (!info.is("role", "master")) {
                    return server(answer.get().node().id(), info, SlotSet.EMPTY, 0, now);
                }
            }
            open.send("CLUSTER", "NODES");
            open.send("INFO", "replication");
            open.send("CLUSTER", "NODES");
            open.flush();
            String before = open.read().text();
            Info info = Info.parse(open.read().text());
            String after = open.read().text();
            if (lists) {
                ClusterNodes.parse(after).nodes().stream()
                        .filter(line -> line.link().equals("connected"))
                        .forEach(line -> line.ip().ifPresent(Survey.this::learn));
            }
            NodeLine myself = myself(after);
            NodeLine earlier = myself(before);
            SlotSet whole =
                    myself.slots().minus(myself.open()).and(earlier.slots().minus(earlier.open()));
            return server(myself.id(), info, whole, myself.epoch(), now);
        }

        private static NodeLine myself(String nodes) throws IOException {
            return ClusterNodes.parse(nodes.lines()
                            .filter(line -> line.contains("myself"))
                            .collect(Collectors.joining("\n")))
                    .myself();
        }

        /** Without epochs, the primary that has started last is taken for the later one. */
        private Server readStandalone(Connection open, Instant now) throws IOException {
            Info info = Info.parse(open.call("INFO", "server", "replication").text());
            if (Server.isReplicaInSync(info)) {
                learn(info.text("master_host"));
            }
            for (int i = 0; i < info.number("connected_slaves", 0); i++) {
                Info replica = info.parts("slave" + i);
                // Movers name no port.
                if (replica.number("port", 0) == model.port()) {
                    learn(replica.text("ip"));
                }
            }
            return server(info.text("run_id"), info, SlotSet.ALL, -info.number("uptime_in_seconds"), now);
        }

        private Server server(String id, Info info, SlotSet slots, long epoch, Instant now) throws IOException {
            Cluster.Node known =
                    new Cluster.Node(node.pod(), node.ip(), node.port(), id, node.memoryLimitBytes(), false);
            return new Server(
                    known, info, Position.of(info), info.is("role", "master") ? slots : SlotSet.EMPTY, epoch, now);
        }

        boolean endIfForgotten() {
            boolean forgotten =
                    asking.isDone() && answer.isEmpty() && System.nanoTime() - heardAt > REMEMBERED.toNanos();
            if (forgotten) {
                disconnect();
            }
            return forgotten;
        }

        void disconnect() {
            connection.ifPresent(Connection::close);
            connection = Optional.empty();
        }
    }
}
