package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Decides whether data can move from one server to another without loss and without a failover. An executor asks before it opens
 * a slot. Each refusal is a sentence for {@code status.message}.
 *
 * <p>{@code MIGRATE} blocks the source until the target has taken the key, and the target while it takes it. Neither answers the
 * other nodes meanwhile, and these start a failover after {@code cluster-node-timeout}.
 */
public final class MoveCheck {

    /** No key may block longer, whatever the time-out is. The operator gives up a hung primary after 30 s at the latest. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);

    /** The part of {@code cluster-node-timeout} that a key may need. The rest is for errors of the estimate. */
    private static final long SAFE_PERCENT = 60;

    /** How long the source waits for the target at least, if that is safe. A small key needs it only if the target stalls. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** Measured for both ends together, with a whole CPU each: 0.5 µs for a field of a hash, 1 µs for one of a sorted set. */
    private static final double NANOS_AN_ELEMENT = 700;

    /** Measured in the same way: 9 ns for a byte of a string. */
    private static final double NANOS_A_BYTE = 10;

    private static final String WITH_FEW_SHARDS =
            " (with one or two shards, also set spec.failover.onNodeLoss to WaitForKubernetes)";

    private final End source;
    private final End target;
    private final MoveLimits limits;

    /**
     * What a server has just said about itself.
     *
     * @param name its member
     * @param databases how many it has, 1 or more
     * @param modules version of each loaded module, by name
     * @param nodeTimeout its {@code cluster-node-timeout}
     * @param largestValue how many bytes it accepts as one argument of a command
     * @param residentBytes what its process takes up
     */
    public record End(
            NodeName name,
            long databases,
            SortedMap<String, Long> modules,
            Duration nodeTimeout,
            long largestValue,
            long residentBytes) {

        /** Copies the modules. */
        public End {
            Check.atLeast("databases", 1, databases);
            modules = Check.sortedCopy(modules);
        }
    }

    /** Creates the check for one call. */
    public MoveCheck(End source, End target, MoveLimits limits) {
        this.source = source;
        this.target = target;
        this.limits = limits;
    }

    /**
     * Returns why no slot may begin to move, by either method.
     *
     * @param databases those in which the source has keys
     */
    public Optional<String> obstacle(Collection<Integer> databases) {
        return databases.stream()
                .flatMap(database -> lackOf(database).stream())
                .findFirst()
                .or(this::lackOfModule);
    }

    /**
     * Returns why no key of this database may be sent. A target that can't select it would store the key in another one, in
     * place of a key of the same name.
     */
    public Optional<String> lackOf(int database) {
        return database < target.databases()
                ? Optional.empty()
                : Optional.of(source.name() + " has keys in database " + database + ", which " + target.name()
                        + " does not have; set cluster-databases to " + (database + 1L)
                        + " or more, or empty that database");
    }

    private Optional<String> lackOfModule() {
        return source.modules().entrySet().stream()
                // Since 9.1 the built-in script engine is listed as a module. It has no data types.
                .filter(module -> !module.getKey().equals("lua"))
                .filter(module -> target.modules().getOrDefault(module.getKey(), Long.MIN_VALUE) < module.getValue())
                .findFirst()
                .map(module -> source.name() + " has version " + module.getValue() + " of the module "
                        + KeySize.printable(module.getKey()) + ", and " + target.name()
                        + " has none or an older one, so it may not read that module's keys;"
                        + " load the same module in all pods");
    }

    /** Returns about how long a key blocks the source. */
    public Duration pause(KeySize key) {
        double nanos = key.elements() * NANOS_AN_ELEMENT + key.payload() * NANOS_A_BYTE;
        // One thread does the work, so more than one CPU does not help.
        return Duration.ofNanos((long) (nanos * 1000 / Math.min(1000, limits.cpuMillis())));
    }

    /** Returns how long a key may block the source. */
    public Duration safePause() {
        Duration timeout = Stream.concat(
                        Stream.of(source.nodeTimeout(), target.nodeTimeout()), limits.nodeTimeout().stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return shorter(LONGEST_PAUSE, timeout.dividedBy(100).multipliedBy(SAFE_PERCENT));
    }

    /**
     * Returns the time-out for the {@code MIGRATE} of this key alone. A large key gets more than it should need, because a
     * time-out wastes the pause.
     */
    public Duration timeout(KeySize key) {
        return key.isLarge()
                ? safePause().multipliedBy(5).dividedBy(4)
                : shorter(safePause(), PATIENCE.plus(pause(key)));
    }

    /** True if a pause came so close to {@code cluster-node-timeout} that it must not happen again. */
    public boolean isHarmful(Duration pause) {
        return pause.compareTo(safePause().multipliedBy(3).dividedBy(2)) > 0;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns why a key must not be sent. Its slot then stays with the source. */
    public Optional<String> refusal(KeySize key) {
        return tooSlow(key)
                .or(() -> tooLong(key))
                // The source holds the payload twice. The target holds it as a command, as a key, and for its replicas.
                .or(() -> lackOfMemory(key, source, 2 * key.payload()))
                .or(() -> lackOfMemory(key, target, key.bytes() + 2 * key.payload()))
                .or(() -> harmedBefore(key))
                .map(why -> key + " keeps its slot from moving: " + why);
    }

    private Optional<String> tooSlow(KeySize key) {
        Duration pause = pause(key);
        if (pause.compareTo(safePause()) <= 0) {
            return Optional.empty();
        }
        long timeout = Math.ceilDiv(pause.toMillis() * 100 / SAFE_PERCENT + 1, 1000) * 1000;
        return Optional.of("it would block both servers for about " + MoveHarm.seconds(pause) + ", and only "
                + MoveHarm.seconds(safePause()) + " are safe from a failover; delete or split the key"
                + (limits.cpuMillis() < 1000 ? ", or raise resources.cpu" : "")
                + (pause.compareTo(LONGEST_PAUSE) <= 0
                        ? ", or accept the pause with cluster-node-timeout " + timeout + WITH_FEW_SHARDS
                        : ""));
    }

    private Optional<String> tooLong(KeySize key) {
        return key.payload() <= target.largestValue()
                ? Optional.empty()
                : Optional.of(
                        target.name() + " accepts only " + KeySize.amount(target.largestValue())
                                + " in one command; delete or split the key,"
                                + " or raise resources.memory, or else maxmemory-clients, proto-max-bulk-len and client-query-buffer-limit");
    }

    private Optional<String> lackOfMemory(KeySize key, End end, long needed) {
        long free = Math.max(0, limits.memoryBytes() - end.residentBytes());
        return limits.memoryBytes() == 0 || !key.isLarge() || needed <= free
                ? Optional.empty()
                : Optional.of("it needs about " + KeySize.amount(needed) + " of free memory on " + end.name()
                        + ", which has " + KeySize.amount(free)
                        + "; delete or split the key, or raise resources.memory");
    }

    /** After a large key has done harm, the estimate is not trusted for any key of about its size. */
    private Optional<String> harmedBefore(KeySize key) {
        return limits.harmful()
                .filter(before -> before.isLarge()
                        ? key.bytes() >= before.bytes() / 4 * 3
                        : before.isSameKey(key) && key.bytes() + 1024 >= before.bytes() / 4 * 3)
                .map(before -> "an earlier try with a key of " + KeySize.amount(before.bytes())
                        + " blocked the servers and is not repeated; delete or split the key, or raise resources.cpu,"
                        + " resources.memory or cluster-node-timeout" + WITH_FEW_SHARDS + ", or remove the annotation "
                        + MoveHarm.ANNOTATION + " from the pods");
    }
}
