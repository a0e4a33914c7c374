package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.NodeLine;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Takes commands to the primary of their slot. Unlike {@link ClusterClient} it never sends one twice, so a record that has something twice
 * is the cluster's fault. Not shared between threads.
 */
final class Router implements AutoCloseable {

    private final ValkeyClusterHandle cluster;
    private final Door door;
    private final boolean standalone;
    private final Duration patience;
    private final Map<String, Link> links = new HashMap<>();
    private final Map<Integer, String> owners = new HashMap<>();

    /** {@code address} is the pod's, also behind a Service. */
    private record Link(RespConnection connection, String address) {}

    record Answer(List<Reply> replies, String by) {}

    Router(ValkeyClusterHandle cluster, Door door, boolean standalone, Duration patience) {
        this.cluster = cluster;
        this.door = door;
        this.standalone = standalone;
        this.patience = patience;
    }

    /** Returns the name or address at which a slot is served. */
    String host(int slot) throws IOException {
        if (standalone) {
            return cluster.name() + "-primary." + cluster.namespace() + ".svc.cluster.local";
        }
        if (!owners.containsKey(slot)) {
            askForOwners();
        }
        return Optional.ofNullable(owners.get(slot)).orElseThrow(() -> new IOException("nobody owns slot " + slot));
    }

    Answer send(String host, List<List<String>> commands) throws IOException {
        try {
            Link link = link(host);
            return new Answer(link.connection().pipeline(commands), link.address());
        } catch (IOException e) {
            forget(host);
            throw e;
        }
    }

    /** Connects anew and asks for the owners again, as clients do after an error. */
    void forget(String host) {
        Optional.ofNullable(links.remove(host))
                .ifPresent(link -> link.connection().close());
        owners.values().removeIf(host::equals);
    }

    private void askForOwners() throws IOException {
        List<String> seeds = new ArrayList<>(cluster.addresses());
        if (seeds.isEmpty()) {
            throw new IOException("no pod runs");
        }
        // Any pod may be asked, also one that is cut off and still believes in itself.
        String seed = seeds.get(ThreadLocalRandom.current().nextInt(seeds.size()));
        if (!(send(seed, List.of(List.of("CLUSTER", "NODES"))).replies().getFirst()
                instanceof Reply.Text(String text))) {
            throw new IOException(seed + " does not tell its slots");
        }
        text.lines().filter(line -> !line.isBlank()).map(NodeLine::parse).forEach(line -> {
            String address = line.flags().contains("myself") ? seed : line.ip();
            if (!address.isEmpty()) {
                line.slotNumbers().forEach(slot -> owners.put(slot, address));
            }
        });
    }

    private Link link(String host) throws IOException {
        Link known = links.get(host);
        if (known != null) {
            return known;
        }
        RespConnection connection = RespConnection.open(host, door, patience);
        try {
            Link link = new Link(
                    connection,
                    connection.podAddress().orElseThrow(() -> new IOException(host + " is closed to clients")));
            links.put(host, link);
            return link;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public void close() {
        links.values().forEach(link -> link.connection().close());
    }
}
