package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.server.RunningDirectives;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much data the servers of a shard may hold if their pods have other memory limits than the operator asked for. A replica ignores
 * its own {@code maxmemory} and holds all that its primary has. So the smallest pod of a shard decides for all.
 */
public final class ShardMemory {

    /** On a pod: the bytes to which the operator has last lowered its server's {@code maxmemory}, or is about to. It stays. */
    public static final String LOWERED_TO = Markers.PREFIX + "maxmemory-lowered-to";

    private ShardMemory() {}

    /** Returns the limits of a member's pod; empty if it has no pod that notes what it was made with. */
    public static Optional<PodLimits> limits(Member member, Situation situation) {
        return member.pod().flatMap(situation.inputs().templates()::limits);
    }

    /** True if somebody else has set the memory limit of a pod in this shard. */
    public static boolean differs(Shard shard, Situation situation) {
        for (Member member : shard.standing()) {
            if (runs(member)
                    && limits(member, situation)
                            .filter(limits -> limits.lowered() || limits.raised())
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the members of a shard whose servers run, or may. */
    public static Stream<Member> running(Shard shard) {
        return shard.standing().stream().filter(ShardMemory::runs);
    }

    private static boolean runs(Member member) {
        return member.live() || member.silent();
    }

    /** True if the real limits decide a member's {@code maxmemory}, or have done so and it is yet to get that of the spec back. */
    public static boolean follows(LiveMember member, Situation situation) {
        return member.pod().filter(RunningDirectives::followsLimits).isPresent()
                || differs(situation.shardOf(member), situation)
                || wasLoweredLate(member, situation)
                || isRaisedByMover(member, situation);
    }

    /**
     * The mover of a restore raises {@code maxmemory} for the time of its copy, so that the data of a full server gets back in. The value
     * of the spec is not the mover's, because the operator sets it before the pod notes its new size.
     */
    public static boolean isRaisedByMover(LiveMember member, Situation situation) {
        return Filling.of(situation)
                        .filter(fill -> fill.user() == MoverUser.RESTORE && fill.closes(member.shard()))
                        .isPresent()
                && member.live()
                && present(member)
                        != ServerConfig.maxmemory(situation.inputs().templates().specOf(member.shard()))
                && limits(member, situation)
                        .filter(limits -> present(member) > limits.maxmemory() && present(member) != Long.MAX_VALUE)
                        .isPresent();
    }

    /** A command that lowers {@code maxmemory} may arrive after its reason has gone, and after another operator has undone an earlier one. */
    private static boolean wasLoweredLate(LiveMember member, Situation situation) {
        return member.live()
                && member.pod()
                        .filter(pod -> Long.toString(present(member))
                                .equals(pod.annotations().get(LOWERED_TO)))
                        .filter(pod -> PodLimits.noted(pod) == 0)
                        .flatMap(_ -> limits(member, situation))
                        .filter(limits -> present(member) < limits.maxmemory())
                        .isPresent();
    }

    /** True if a shard has as many live members as the spec asks for, so that the size of each pod is known. */
    public static boolean isComplete(Shard shard, Situation situation) {
        return shard.live().size() >= situation.spec().membersPerShard();
    }

    /** Returns the {@code maxmemory} in bytes that the pods of its shard allow a live member; {@link Long#MAX_VALUE} for none. */
    public static long maxmemory(Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        long smallest = running(shard)
                .filter(mate -> mate.is(member) || !isTooSmall(mate, situation))
                .flatMap(mate -> limits(mate, situation).stream())
                .mapToLong(PodLimits::maxmemory)
                .min()
                .orElse(Long.MAX_VALUE);
        long largestNow =
                shard.live().stream().mapToLong(ShardMemory::present).max().orElse(smallest);
        // A pod that is missing may come back as small as it was.
        return isComplete(shard, situation) ? smallest : Math.min(smallest, largestNow);
    }

    /** Returns the {@code maxmemory} in bytes that a live member has; {@link Long#MAX_VALUE} for none. */
    public static long present(LiveMember member) {
        long bytes = member.report().memory().maxBytes();
        return bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    /**
     * True if a new member has no room for the data of its shard, and the primary may not evict keys to make it fit. Such a member holds
     * nothing, so it must not make the primary refuse writes.
     */
    public static boolean isTooSmall(Member member, Situation situation) {
        return member.follows().isEmpty()
                && member.record().status().lifecycle() == Lifecycle.JOINING
                && !MemoryFit.evicts(situation.spec().resolved())
                && situation
                        .shardOf(member)
                        .owner()
                        .filter(owner -> !owner.is(member) && outgrows(owner, member, situation))
                        .isPresent();
    }

    private static boolean outgrows(LiveMember owner, Member member, Situation situation) {
        long used = owner.report().memory().usedBytes();
        return limits(member, situation)
                .filter(limits -> limits.own().memoryBytes() > 0)
                .filter(limits -> used > limits.maxmemory()
                        && (present(owner) > limits.maxmemory()
                                || used
                                        > MemoryBudget.largestMaxmemory(
                                                limits.own().memoryBytes())))
                .isPresent();
    }

    /** Returns what has to come before a member can hold all that its primary has or may get. */
    public static Optional<WaitsUntil> obstacle(Member member, LiveMember lead, Situation situation) {
        boolean waits = follows(lead, situation)
                && (outgrows(lead, member, situation)
                        || limits(member, situation)
                                .filter(limits -> present(lead) > limits.maxmemory())
                                .isPresent());
        return waits
                ? waitsUntil("the data of " + lead.name() + " fits into the memory limit of " + member.name())
                : Optional.empty();
    }
}
