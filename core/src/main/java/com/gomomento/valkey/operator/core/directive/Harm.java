package com.gomomento.valkey.operator.core.directive;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds values that a server accepts, but with which a cluster loses data, locks everybody out, or can't be repaired. */
public final class Harm {

    private static final long MEGABYTE = 1 << 20;

    /** These connections are for the operator, replicas, replacement pods and the first clients. */
    private static final int SPARE_CONNECTIONS = 32;

    private static final Pattern OF_NORMAL = Pattern.compile("normal\\s(\\S+)");

    private Harm() {}

    /**
     * Returns the nearest value that works and why, as a clause that follows the directive's name and value.
     *
     * @param value from {@link Spelling#forCommand}
     * @param maxmemory of each server, in bytes
     */
    public static Optional<String> of(String name, String value, ClusterSpec spec, long maxmemory) {
        long number = MemorySize.parseBytes(value).orElse(0L);
        long connections = 2L * spec.members() + SPARE_CONNECTIONS;
        long ping = number(spec, "repl-ping-replica-period", 1);
        long timeout = number(spec, "repl-timeout", 60);
        return switch (name) {
            case "maxclients" ->
                when(
                        number < connections,
                        connections + " or more, because the other pods and the operator count as clients");
            case "maxmemory" ->
                when(
                        number < 4 * MEGABYTE,
                        "4mb or more, because an empty server needs that much; a number alone means bytes");
            case "maxmemory-clients", "cluster-link-sendbuf-limit" ->
                when(
                        isTiny(value),
                        "0, or 1mb or more, because smaller buffers cut off the operator and the other pods");
            case "client-output-buffer-limit" ->
                when(
                        OF_NORMAL.matcher(value).results().anyMatch(limit -> isTiny(limit.group(1))),
                        "0, or 1mb or more for normal clients, because the operator is one of them");
            case "cluster-node-timeout" ->
                when(number < 1000, "1000 or more, in milliseconds, because healthy pods would be considered failed");
            case "cluster-manual-failover-timeout" ->
                when(number < 1000 || number > 5000, "1000 to 5000, because the operator gives a planned failover 5 s");
            case "cluster-blacklist-ttl" ->
                when(number < 60, "60 or more, because gossip would bring removed pods back");
            case "cluster-slot-migration-log-max-len" ->
                when(number < 10, "10 or more, because the operator reads there why slots did not move");
            case "min-replicas-to-write" ->
                when(
                        number > spec.replicasPerShard() && number(spec, "min-replicas-max-lag", 10) > 0,
                        "up to replicasPerShard, " + spec.replicasPerShard()
                                + ", because every write is refused without that many replicas");
            case "repl-timeout" ->
                when(
                        timeout <= ping,
                        "more than repl-ping-replica-period, " + ping
                                + ", because idle replicas would lose their primary");
            case "repl-ping-replica-period" ->
                when(
                        timeout <= ping,
                        "less than repl-timeout, " + timeout + ", because idle replicas would lose their primary");
            case "repl-backlog-size" ->
                when(
                        number > maxmemory / 2,
                        "up to " + MemorySize.inMegabytes(maxmemory / 2)
                                + ", half of maxmemory, because the backlog takes the place of data");
            case "repl-diskless-load" ->
                when(
                        value.equals("flush-before-load") || value.equals("swapdb"),
                        "on-empty-db or disabled, because a replica would drop its data too early or need twice the memory");
            case "replica-ignore-maxmemory" ->
                when(value.equals("no"), "yes, because replicas would evict keys that their primary keeps");
            case "replica-announce-ip", "bind-source-addr" ->
                when(!value.isEmpty(), "no value, because each pod has an address of its own");
            case "unixsocket" ->
                when(!value.matches("(/data/)?[^/]*"), "a file in /data, because a server can write nowhere else");
            default -> Optional.empty();
        };
    }

    private static boolean isTiny(String size) {
        return MemorySize.parseBytes(size)
                .filter(bytes -> bytes > 0 && bytes < MEGABYTE)
                .isPresent();
    }

    private static long number(ClusterSpec spec, String name, long unset) {
        return Optional.ofNullable(spec.server().directives().get(name))
                .flatMap(MemorySize::parseBytes)
                .orElse(unset);
    }

    private static Optional<String> when(boolean harms, String allowed) {
        return harms ? Optional.of("allowed is " + allowed) : Optional.empty();
    }
}
