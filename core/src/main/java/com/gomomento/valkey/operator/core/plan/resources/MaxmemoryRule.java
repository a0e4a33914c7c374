package com.gomomento.valkey.operator.core.plan.resources;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.PodLimits;
import com.gomomento.valkey.operator.core.plan.server.RunningDirectives;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gap: somebody else has set a pod's memory limit, and {@code maxmemory} does not fit it. Or the mover of a restore has left it raised.
 *
 * <p>Action: set {@code maxmemory} on all servers of the shard to what its smallest pod has room for. A server gets no slots before it
 * has that value.
 *
 * <p>Evidence: the limits in the pod's spec and status, without what the pod has borrowed for a full sync.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S20.
 */
public final class MaxmemoryRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        List<LiveMember> following = situation.live().stream()
                .filter(member -> ShardMemory.follows(member, situation))
                .toList();
        if (following.isEmpty()) {
            return;
        }
        boolean mayShrink = situation.basis() == Situation.Basis.DECLARED
                && MemoryFit.lack(situation).isEmpty();
        for (LiveMember member : following) {
            long allowed = ShardMemory.maxmemory(member, situation);
            long ofSpec = ServerConfig.maxmemory(situation.spec().resolved());
            Optional<PodLimits> limits = ShardMemory.limits(member, situation);
            // A server holds less before its pod shrinks or is replaced by a smaller one.
            boolean shrinks = mayShrink
                    && limits.filter(known -> known.usersMaxmemory().isEmpty() && ofSpec < known.maxmemoryAsMade())
                            .isPresent();
            // A pod of v0.6 does not note what it was made with. Its maxmemory is only lowered to fit its successors.
            long own = limits.map(PodLimits::maxmemory).orElseGet(() -> ShardMemory.present(member));
            set(member, own, Math.min(allowed, shrinks ? Math.min(own, ofSpec) : own), situation, draft);
            if (ShardMemory.isTooSmall(member, situation)) {
                tellTooSmall(member, situation, draft);
            }
        }
    }

    private static void set(LiveMember member, long own, long wanted, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        Shard shard = situation.shardOf(member);
        long present = ShardMemory.present(member);
        // The note goes only when nothing is left to undo. A pod of the shard may be half way to a new size.
        boolean follows = present != wanted
                || wanted != own
                || ShardMemory.differs(shard, situation)
                || !ShardMemory.isComplete(shard, situation);
        Map<String, String> notes = new TreeMap<>();
        if (follows != RunningDirectives.followsLimits(pod)) {
            notes.put(Markers.FOLLOWS_LIMITS, follows ? "true" : "");
        }
        // The command may take effect after the pod has grown. Only this note then shows that the value is too low.
        if (wanted < present && !Long.toString(wanted).equals(pod.annotations().get(ShardMemory.LOWERED_TO))) {
            notes.put(ShardMemory.LOWERED_TO, Long.toString(wanted));
        }
        if (!notes.isEmpty()) {
            MemberSize.note(pod, notes, draft);
        }
        // The mover stays within the pod's limit. If that was lowered meanwhile, the server must not keep the mover's
        // value.
        if (ShardMemory.isRaisedByMover(member, situation)
                && Filling.of(situation).filter(Fill::needsMover).isPresent()
                && present <= mostForMover(pod)) {
            return;
        }
        if (present > wanted) {
            draft.keepEmpty(member.name());
        }
        // While a new value of the user is on its way, the pod still notes the old one.
        boolean changes = situation
                .inputs()
                .directives()
                .written(member)
                .filter(written -> written.doubtful().contains("maxmemory"))
                .isPresent();
        if (present > wanted || (present < wanted && !changes)) {
            MemberSize.setMaxmemory(member, wanted == Long.MAX_VALUE ? 0 : wanted, draft);
        }
    }

    private static long mostForMover(PodView pod) {
        return PodLimits.reliable(pod)
                .filter(limits -> limits.memoryBytes() > 0)
                .map(limits -> MemoryBudget.largestMaxmemory(limits.memoryBytes()))
                .orElse(Long.MAX_VALUE);
    }

    private static void tellTooSmall(Member member, Situation situation, Draft draft) {
        Member owner = situation.shardOf(member).owner().orElseThrow();
        long limit = ShardMemory.limits(member, situation).orElseThrow().own().memoryBytes();
        draft.because(
                Reason.Kind.BLOCKED,
                "pod " + member.name() + " has a memory limit of " + MemoryFit.mebibytes(limit)
                        + ", which is too small for the data of " + owner.name()
                        + ", so it gets no full sync; raise resources.memory, or change what sets its limit and delete the pod");
    }
}
