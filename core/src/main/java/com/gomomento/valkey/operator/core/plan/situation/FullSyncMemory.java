package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells whether a primary has the memory to be copied. It forks for each full sync, to a new replica or of slots that leave. While the
 * copy lasts, each page that clients write to is held twice. If its container has no room for that, the kernel kills the primary.
 */
public final class FullSyncMemory {

    private static final long MUCH = 4 << 20;

    /** How many small commands a server answers in a second with a thousandth of a CPU. */
    private static final long COMMANDS_A_MILLI_CPU = 100;

    /** A snapshot for a backup lasts as long as its upload. This is the speed that is assumed for it. */
    private static final long UPLOADED_A_SECOND = 50 << 20;

    /** A copy may begin this long after its source has answered, because a step waits for silent servers. */
    private static final long SECONDS_UNTIL_FORK = 2;

    private FullSyncMemory() {}

    /** True if a member may run out of memory while it is copied, as far as is known. */
    public static boolean isLacking(LiveMember source, Situation situation) {
        return isLackingToMove(held(source), source, situation);
    }

    /** True if a member has enough memory to be copied even under a higher load. */
    public static boolean isAmple(LiveMember source, Situation situation) {
        return !lacks(generous(needed(source, situation), source), source, situation);
    }

    /** True if a member's container is known to have less memory than this many bytes. */
    public static boolean lacks(long bytes, Member member, Situation situation) {
        return bytes > limit(member, situation).orElse(Long.MAX_VALUE);
    }

    /** True if a primary may run out of memory while this much of its data moves to another shard. */
    public static boolean isLackingToMove(long bytes, LiveMember source, Situation situation) {
        OptionalLong limit = limit(source, situation);
        return limit.isPresent() && needed(bytes, source, situation) > limit.getAsLong();
    }

    private static long needed(long copiedBytes, LiveMember source, Situation situation) {
        return neededFor(MemoryBudget.copySeconds(copiedBytes, cpu(source, situation)), source, situation);
    }

    /** Returns the memory in bytes that the container of a live member may need while a backup reads it. */
    public static long neededForBackup(LiveMember source, Situation situation) {
        return neededFor(
                Math.max(seconds(source, situation), (double) held(source) / UPLOADED_A_SECOND), source, situation);
    }

    /** Returns the memory in bytes that the container of a live member may need while it rewrites its append-only file. No writes wait in a buffer then. */
    public static long neededForRewrite(LiveMember server, Situation situation) {
        double seconds = seconds(server, situation);
        return neededFor(seconds, server, situation)
                - (long) (seconds * server.report().load().bytesPerSecond());
    }

    private static long neededFor(double seconds, LiveMember source, Situation situation) {
        Reachable answer = source.report();
        long written = (long) (seconds * answer.load().bytesPerSecond());
        // A server that is not full yet also keeps what is written.
        return Math.min(free(answer) - growthUntilFork(answer), written)
                + MemoryBudget.duringCopy(
                        residentAtFork(answer),
                        seconds,
                        WriteRates.perSecond(source, situation),
                        answer.load().bytesPerSecond());
    }

    /** Returns the memory in bytes that the container of a live member may need while the member is copied. */
    public static long needed(LiveMember source, Situation situation) {
        return needed(held(source), source, situation);
    }

    /** Returns how many seconds a full sync from a live member should take. */
    static double seconds(LiveMember source, Situation situation) {
        return MemoryBudget.copySeconds(held(source), cpu(source, situation));
    }

    private static long held(LiveMember source) {
        return MemoryBudget.held(residentAtFork(source.report()));
    }

    private static long residentAtFork(Reachable answer) {
        return answer.memory().residentBytes() + growthUntilFork(answer);
    }

    private static long growthUntilFork(Reachable answer) {
        return Math.min(free(answer), SECONDS_UNTIL_FORK * answer.load().bytesPerSecond());
    }

    private static long free(Reachable answer) {
        return Math.max(0, answer.memory().maxBytes() - answer.memory().usedBytes());
    }

    /** Returns the memory in bytes to ask for: twice as much beyond what the member holds now, because load may grow. */
    public static long generous(long needed, LiveMember source) {
        long held = source.report().memory().residentBytes();
        return needed + Math.max(0, needed - held);
    }

    /** Returns the memory in bytes that the operator has asked for since the pod was made, as it notes it; 0 if none. */
    public static long noted(PodView pod) {
        return PodLimits.noted(pod);
    }

    /** Returns the memory in bytes that a member's container may use now; empty if neither Kubernetes nor the pod's note says. */
    public static OptionalLong limit(Member member) {
        return memory(member.pod().flatMap(PodLimits::reliable));
    }

    /** Like {@link #limit(Member)}. A server whose pod is gone is taken to have what the spec says, at most. */
    public static OptionalLong limit(Member member, Situation situation) {
        return memory(limits(member, situation));
    }

    /** A limit of 0 is none. */
    private static OptionalLong memory(Optional<PodView.Limits> limits) {
        long bytes = limits.isPresent() ? limits.get().memoryBytes() : 0;
        return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    }

    private static Optional<PodView.Limits> limits(Member member, Situation situation) {
        return member.pod()
                .flatMap(PodLimits::reliable)
                .or(() -> member.outlivesPod() ? Optional.of(withoutPod(member, situation)) : Optional.empty());
    }

    /** Estimates the limits of a server whose pod is gone. If its {@code maxmemory} is below the spec's, the spec has grown since by that ratio. */
    private static PodView.Limits withoutPod(Member member, Situation situation) {
        Resources wanted = situation.spec().server().resources();
        PodView.Limits ofSpec = ServerConfig.limits(wanted.cpu(), wanted.memory());
        long has = member.answer().map(answer -> answer.memory().maxBytes()).orElse(0L);
        long wished = ServerConfig.maxmemory(situation.spec().resolved());
        return has > 0 && has < wished && wished < Long.MAX_VALUE
                ? new PodView.Limits(ofSpec.cpuMillis(), (long) (ofSpec.memoryBytes() * ((double) has / wished)))
                : ofSpec;
    }

    /**
     * Returns the thousandths of a CPU that a copy gets: what clients leave, but half of the container's at least. It is a whole CPU if
     * neither Kubernetes nor the pod's note says how much the container has.
     */
    private static long cpu(LiveMember member, Situation situation) {
        long all = limits(member, situation)
                .map(PodView.Limits::cpuMillis)
                .filter(millis -> millis > 0)
                .orElse(1000L);
        long taken = member.report().load().commandsPerSecond() / COMMANDS_A_MILLI_CPU;
        return Math.max(all - taken, (all + 1) / 2);
    }

    /** True if a full sync from this member is under way or about to begin: some other member of its shard lacks the data. */
    public static boolean isCopied(LiveMember source, Situation situation) {
        return source.ownsSlots()
                && (situation.cluster().moving().contains(source.id())
                        || situation.shardOf(source).standing().stream()
                                .anyMatch(mate -> !mate.is(source)
                                        && (!(mate instanceof LiveMember replica && replica.inSyncWith(source))
                                                || isBehind(replica, source))
                                        && !mate.outlivesPod()
                                        && !situation.blocked(mate)));
    }

    /** True if a replica has yet to receive much of what was written during its copy. It waits in the source's memory. */
    private static boolean isBehind(LiveMember replica, LiveMember source) {
        return replica.report().offset().bytes() + MUCH
                < source.report().offset().bytes();
    }
}
