package com.gomomento.valkey.operator.harness.scenario;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A client of a whole cluster, as an application has one: follows redirections, reconnects, tries again for a while. Not
 * shared between threads.
 */
public final class ClusterClient implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int SLOTS = 16_384;

    private final Supplier<List<String>> seeds;
    private final Map<String, RespConnection> connections = new HashMap<>();
    private final Map<Integer, String> addresses = new HashMap<>();

    /** The pod's address behind each connection that was opened by name. */
    private final Map<String, String> pods = new HashMap<>();

    private final Door door;
    private String answeredBy = "";

    /** A client that finds the cluster through any of {@code seeds}, addresses without port. */
    public ClusterClient(Supplier<List<String>> seeds) {
        this(seeds, Door.USUAL);
    }

    /** Creates a client that finds the cluster at the addresses which {@code seeds} gives, and enters through this door. */
    public ClusterClient(Supplier<List<String>> seeds, Door door) {
        this.seeds = seeds;
        this.door = door;
    }

    /**
     * Sends a command to the owner of its key.
     *
     * @param key decides the slot
     * @param patience in which redirections are followed and failures are tried again
     * @throws IOException if it was not carried out in that time; it may have been all the same
     */
    public Reply call(Duration patience, String key, String... command) throws IOException {
        long end = System.nanoTime() + patience.toNanos();
        String last = "no node to ask";
        while (true) {
            try {
                String address = address(slot(key));
                Reply reply = connection(address).call(command);
                answeredBy = pods.getOrDefault(address, address);
                if (!(reply instanceof Reply.Failure(String error))) {
                    return reply;
                }
                last = error;
                if (!learn(error)) {
                    return reply;
                }
            } catch (IOException e) {
                last = String.valueOf(e.getMessage());
                forget(slot(key));
            }
            if (System.nanoTime() > end) {
                throw new IOException("gave up on " + key + " after " + patience.toSeconds() + " s: " + last);
            }
            Patience.pause(PAUSE);
        }
    }

    /** The address of the pod that gave the last answer to {@link #call}. */
    public String answeredBy() {
        return answeredBy;
    }

    /** Sends a command for each key, to each node all of its commands at once; failures are then tried one by one. */
    public SortedMap<String, Reply> callAll(Duration patience, SortedMap<String, List<String>> commands)
            throws IOException {
        SortedMap<String, Reply> replies = new TreeMap<>();
        Map<String, List<String>> keysByAddress = new TreeMap<>();
        if (addresses.isEmpty()) {
            refresh();
        }
        commands.keySet()
                .forEach(key -> keysByAddress
                        .computeIfAbsent(addresses.getOrDefault(slot(key), ""), address -> new ArrayList<>())
                        .add(key));
        for (Map.Entry<String, List<String>> group : keysByAddress.entrySet()) {
            List<String> keys = group.getValue();
            if (group.getKey().isEmpty()) {
                continue;
            }
            try {
                List<Reply> answers = connection(group.getKey())
                        .pipeline(keys.stream()
                                .map(key -> commands.getOrDefault(key, List.of()))
                                .toList());
                for (int i = 0; i < keys.size(); i++) {
                    if (!(answers.get(i) instanceof Reply.Failure)) {
                        replies.put(keys.get(i), answers.get(i));
                    }
                }
            } catch (IOException e) {
                drop(group.getKey());
            }
        }
        for (Map.Entry<String, List<String>> rest : commands.entrySet()) {
            if (!replies.containsKey(rest.getKey())) {
                replies.put(
                        rest.getKey(),
                        call(patience, rest.getKey(), rest.getValue().toArray(new String[0])));
            }
        }
        return replies;
    }

    /**
     * Waits until the replicas of all nodes have what this client has written there. A replica that gets little processor time may
     * be behind by more than the moment in which a test goes on to take its primary away.
     */
    public void awaitCopies(Duration patience) throws IOException {
        for (RespConnection node : connections.values()) {
            long replicas = node.call("INFO", "replication")
                    .text()
                    .lines()
                    .filter(line -> line.startsWith("connected_slaves:"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(':') + 1)))
                    .sum();
            long end = System.nanoTime() + patience.toNanos();
            // Each answer has to come within the connection's own limit.
            while (replicas > 0
                    && !(node.call("WAIT", Long.toString(replicas), "1000") instanceof Reply.Amount(long have)
                            && have >= replicas)) {
                if (System.nanoTime() > end) {
                    throw new IOException("replicas lack writes after " + patience.toSeconds() + " s");
                }
            }
        }
    }

    /** The slot of a key without a hash tag: CRC16 (XMODEM) modulo 16384. */
    public static int slot(String key) {
        int crc = 0;
        for (byte b : key.getBytes(StandardCharsets.UTF_8)) {
            crc ^= (b & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ 0x1021 : crc << 1;
            }
            crc &= 0xffff;
        }
        return crc % SLOTS;
    }

    @Override
    public void close() {
        connections.values().forEach(RespConnection::close);
        connections.clear();
    }

    /** Takes in what a refusal says; returns whether to try again. */
    private boolean learn(String error) {
        String[] words = error.split(" ", -1);
        if (words[0].equals("MOVED") && words.length == 3) {
            String address = words[2].substring(0, words[2].lastIndexOf(':'));
            addresses.put(Integer.valueOf(words[1]), address);
            return true;
        }
        boolean passing = List.of("CLUSTERDOWN", "LOADING", "TRYAGAIN", "READONLY", "MASTERDOWN")
                .contains(words[0]);
        if (passing) {
            addresses.clear();
        }
        return passing;
    }

    private String address(int slot) throws IOException {
        String known = addresses.get(slot);
        if (known == null) {
            refresh();
            known = addresses.get(slot);
        }
        if (known == null) {
            throw new IOException("nobody owns slot " + slot);
        }
        return known;
    }

    private void refresh() throws IOException {
        IOException last = new IOException("there is no node to ask");
        for (String seed : seeds.get()) {
            try {
                Reply slots = connection(seed).call("CLUSTER", "SLOTS");
                if (slots instanceof Reply.Failure(String error) && error.contains("cluster support disabled")) {
                    if (!connection(seed).call("INFO", "replication").text().contains("role:master")) {
                        continue;
                    }
                    IntStream.range(0, SLOTS).forEach(slot -> addresses.put(slot, seed));
                    return;
                }
                for (Reply range : slots.items()) {
                    List<Reply> parts = range.items();
                    String owner = parts.get(2).items().getFirst().text();
                    int end = Integer.parseInt(parts.get(1).text());
                    for (int slot = Integer.parseInt(parts.get(0).text()); slot <= end; slot++) {
                        addresses.put(slot, owner);
                    }
                }
                return;
            } catch (IOException e) {
                drop(seed);
                last = e;
            }
        }
        throw last;
    }

    private RespConnection connection(String address) throws IOException {
        RespConnection open = connections.get(address);
        if (open == null) {
            open = RespConnection.open(address, door, ANSWER);
            connections.put(address, open);
            if (address.contains(".svc")) {
                pods.put(address, open.podAddress().orElse(address));
            }
        }
        return open;
    }

    private void forget(int slot) {
        String address = addresses.get(slot);
        if (address != null) {
            drop(address);
        }
        addresses.clear();
    }

    private void drop(String address) {
        RespConnection connection = connections.remove(address);
        if (connection != null) {
            connection.close();
        }
    }
}
