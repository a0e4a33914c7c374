package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Packets between one pod and others that are dropped without a word, as by a broken switch: connections stay open and hang.
 * The machine itself, and with it kubelet's probes and the scenario's own clients, always gets through.
 */
public final class NetworkCut implements AutoCloseable {

    private static final int LIMIT_SECONDS = 10;
    private static final String MACHINE = "10.244.0.1";
    private static final int BUS_PORT = 16_379;

    private final History history;
    private final String pod;
    private final long pid;
    private final Instant since;
    private volatile Instant until = Instant.MAX;

    /** Which of the packets get lost, as the cut pod sees them. */
    public enum Way {
        /** It is heard and hears nobody. */
        IN,
        /** It hears and is not heard. */
        OUT,
        /** Neither. */
        BOTH
    }

    /** Whose packets are meant. */
    public record Traffic(String rule) {

        private static final String PODS = "10.244.0.0/16";

        /** Those of all pods, also of pods that are yet to come. */
        public static Traffic ofAllPods() {
            return new Traffic("ip SIDE " + PODS + " drop");
        }

        /** Those of this one alone. */
        public static Traffic of(Pod other) {
            return new Traffic("ip SIDE " + address(other) + " drop");
        }

        /** Those of all pods but this one. */
        public static Traffic ofAllPodsBut(Pod other) {
            return new Traffic("ip SIDE " + PODS + " ip SIDE != " + address(other) + " drop");
        }

        /** Those of all pods but these. */
        public static Traffic ofAllPodsBut(List<Pod> others) {
            return new Traffic("ip SIDE " + PODS + " ip SIDE != "
                    + others.stream().map(Traffic::address).collect(Collectors.joining(", ", "{ ", " }")) + " drop");
        }

        /** Those of the cluster bus: servers hold each other dead while clients, and replication, get through. */
        public static Traffic ofTheBus() {
            return new Traffic("tcp dport " + BUS_PORT + " drop; tcp sport " + BUS_PORT + " drop");
        }

        /** Those to the Service of the API server. */
        public static Traffic toTheApiServer() {
            return new Traffic("tcp dport 443 drop");
        }

        /** New connections of this pod, which are refused as some network policies do it. */
        public static Traffic refusing(Pod other) {
            return new Traffic("ip SIDE " + address(other) + " tcp flags == syn reject with tcp reset");
        }

        /** All of these pods, whose connections are reset and refused. */
        public static Traffic resetting(Pod... others) {
            return new Traffic(Stream.of(others)
                    .map(other -> "ip SIDE " + address(other) + " meta l4proto tcp reject with tcp reset")
                    .collect(Collectors.joining("; ")));
        }

        /**
         * Those of the cluster bus, whose connections are reset and refused. Use it with {@link Way#BOTH}, so that the pod's own
         * packets end its connections. One with unacknowledged data would stay open for a quarter of an hour if a peer's reset got lost.
         */
        public static Traffic resettingTheBus() {
            String reset = BUS_PORT + " tcp flags & rst == 0 reject with tcp reset";
            return new Traffic("tcp dport " + reset + "; tcp sport " + reset);
        }

        /** Those of these pods that carry data. Connections are opened as ever. */
        public static Traffic stalling(Pod... others) {
            return new Traffic(Stream.of(others)
                    .map(other -> "ip SIDE " + address(other) + " tcp flags & psh == psh drop")
                    .collect(Collectors.joining("; ")));
        }

        /** Those that this pod sends to the cluster bus. */
        public static Traffic toTheBusFrom(Pod other) {
            return new Traffic("ip SIDE " + address(other) + " tcp dport " + BUS_PORT + " drop");
        }

        private static String address(Pod pod) {
            return pod.getStatus().getPodIP();
        }
    }

    private NetworkCut(History history, String pod, long pid, Instant since) {
        this.history = history;
        this.pod = pod;
        this.pid = pid;
        this.since = since;
    }

    static NetworkCut make(HostProcesses processes, History history, Pod pod, Way way, Traffic traffic) {
        String name = pod.getMetadata().getName();
        List<Long> pids = processes.of(pod);
        if (pids.isEmpty()) {
            throw new ScenarioFailure("pod " + name + " has no process: " + History.describe(pod));
        }
        String rules = "table inet cut {\n"
                + (way == Way.OUT ? "" : chain("input", "saddr", traffic))
                + (way == Way.IN ? "" : chain("output", "daddr", traffic))
                + "}\n";
        history.note("network of pod " + name + " cut, " + way + ": " + traffic.rule());
        // Before the first packet can be lost, so that nothing that was written earlier is excused by it.
        Instant since = Instant.now();
        HostCommand.run(LIMIT_SECONDS, nft(pids.getFirst(), "-f", "-"), rules);
        return new NetworkCut(history, name, pids.getFirst(), since);
    }

    private static String chain(String hook, String side, Traffic traffic) {
        return "chain " + hook + " { type filter hook " + hook + " priority 0; policy accept; "
                + "ip " + side + " " + MACHINE + " accept; "
                + traffic.rule().replace("SIDE", side) + "; }\n";
    }

    /** nft in the network of a process. */
    private static List<String> nft(long pid, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("nsenter", "--net", "--target", Long.toString(pid), "--", "nft"));
        command.addAll(List.of(arguments));
        return command;
    }

    /** What was acknowledged before this moment was not touched by it. */
    public Instant since() {
        return since;
    }

    /** Whether it was there at that moment. */
    public boolean lasted(Instant at) {
        return !at.isBefore(since) && at.isBefore(until);
    }

    /** Mends it. A pod that has ended meanwhile has taken it along. */
    @Override
    public void close() {
        history.note("network of pod " + pod + " mended");
        if (HostProcesses.lives(pid)) {
            HostCommand.run(LIMIT_SECONDS, nft(pid, "delete", "table", "inet", "cut"), "");
        }
        until = Instant.now();
    }
}
