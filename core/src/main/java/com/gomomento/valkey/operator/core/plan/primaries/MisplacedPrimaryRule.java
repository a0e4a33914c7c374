package com.gomomento.valkey.operator.core.plan.primaries;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.MisplacedPrimaries;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a member of another shard leads this one. Somebody made it follow the shard's primary, and it took over.
 *
 * <p>Action: hand the shard back to one of its own replicas. If it has none, replace one of its nodes.
 *
 * <p>Evidence: the replica serves, is nearly in sync, and all members accept it. No slots move, and the cluster has a quorum.
 *
 * <p>Guard: the replica still follows that primary, and its link is up.
 *
 * <p>Invariants: S3, S5, S12.
 */
public final class MisplacedPrimaryRule implements Rule.Repair {

    private static final int GRACE_SECONDS = 30;

    @Override
    public void apply(Situation situation, Draft draft) {
        handBack(situation, draft);
        situation.shards().values().stream()
                .filter(shard -> leaderless(shard, situation))
                .forEach(shard -> remakeOne(shard, draft));
    }

    private static void handBack(Situation situation, Draft draft) {
        for (LiveMember stray : situation.misplacedPrimaries()) {
            List<LiveMember> own = MisplacedPrimaries.led(
                    stray, situation.cluster(), situation.spec().shards());
            Optional<LiveMember> heir = own.stream()
                    .filter(member -> Succession.takes(member, stray, situation))
                    .max(TakeoverRule.BY_DATA);
            Optional<WaitsUntil> obstacle = heir.isEmpty()
                    ? waitsUntil("a replica of that shard is in sync")
                    : obstacle(stray, situation, draft);
            draft.because(
                    Reason.Kind.PROGRESS,
                    "pod " + stray.name() + " is the primary of shard "
                            + own.getFirst().shard().index()
                            + ", but belongs to another shard; a replica becomes the primary",
                    obstacle);
            if (heir.isPresent() && obstacle.isEmpty() && !FailedHandovers.mustWait(stray, situation, draft)) {
                draft.disrupt(new ValkeyAction.Failover(
                        heir.get().name(), heir.get().id(), stray.id(), ValkeyAction.Failover.Mode.GRACEFUL));
            }
        }
    }

    private static Optional<WaitsUntil> obstacle(LiveMember stray, Situation situation, Draft draft) {
        return ViewAgreement.slotsObstacle(stray, situation)
                .or(situation::obstacle)
                .or(() -> draft.beginsMove() ? waitsUntil(Situation.NO_MOVES) : Optional.empty());
    }

    /** True if all members of a shard are replicas of other shards, so that none of them can get slots. */
    private static boolean leaderless(Shard shard, Situation situation) {
        return shard.wanted()
                && shard.lead().isEmpty()
                && !shard.live().isEmpty()
                && shard.live().containsAll(shard.standing())
                && shard.members().stream()
                        .noneMatch(member -> situation.cluster().isBelievedOwner(member))
                && shard.live().stream()
                        .allMatch(member -> member.follows()
                                .flatMap(situation::standing)
                                .filter(lead -> lead.serves()
                                        && lead.ownsSlots()
                                        && !lead.shard().equals(shard.id())
                                        && !situation.misplacedPrimaries().contains(lead))
                                .isPresent());
    }

    /**
     * Replaces the node, because a new server is a primary without slots. No command turns a replica into one and leaves the
     * cluster as it is.
     */
    private static void remakeOne(Shard shard, Draft draft) {
        Member last = shard.live().getLast();
        draft.because(
                Reason.Kind.PROGRESS,
                "all pods of shard " + shard.id().index() + " replicate other shards; " + last.name()
                        + " is replaced by a pod that can be its primary");
        draft.disrupt(new KubernetesAction.DeletePod(last.pod().orElseThrow(), GRACE_SECONDS));
    }
}
