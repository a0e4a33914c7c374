package com.gomomento.valkey.operator.core.plan.pods;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.rule.BrokenSidecars;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.Downgrade;
import com.gomomento.valkey.operator.core.plan.situation.BackupSources;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.InPlaceResize;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.MoverWaits;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UpgradeBackup;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a member runs with another image, configuration or placement than the spec, or its Kubernetes node is drained.
 *
 * <p>Action: create its successor beside it, one at a time, replicas first. Other rules do the rest.
 *
 * <p>Evidence: the shard is in order, apart from what a replacement mends. Nothing else is being replaced, no slots move, the
 * cluster has a quorum, the data fits, no new sidecar keeps exiting, and no backup waits or runs. One of the {@link UnwritablePods} counts as
 * out of date. An upgrade that can't be undone has its {@link UpgradeBackup}.
 *
 * <p>Guard: the name derives from the old member, so deciding twice creates one.
 *
 * <p>Invariants: S4, S12, S13.
 */
public final class RollRule implements Rule.Change {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed() || situation.basis() == Situation.Basis.RUNNING) {
            return;
        }
        tellDowngrade(situation, draft);
        List<Member> outdated = situation.members().values().stream()
                .filter(member -> !member.lost() && situation.shardOf(member).wanted())
                .filter(member -> outdated(member, situation))
                .toList();
        if (outdated.isEmpty()) {
            return;
        }
        Optional<String> lack = MemoryFit.lack(situation);
        if (lack.isPresent()) {
            draft.because(Reason.Kind.BLOCKED, lack.get());
            return;
        }
        int all = situation.spec().membersPerShard()
                * (int) situation.shards().values().stream()
                        .filter(Shard::wanted)
                        .count();
        long current = situation.live().stream()
                .filter(member -> situation.shardOf(member).wanted() && !outdated(member, situation))
                .count();
        String progress = drain(outdated, situation)
                .orElse("rolling update, " + Math.max(0, Math.min(current, all - outdated.size())) + " of "
                        + Count.of(all, "pod") + " done");
        Optional<Shard> replacing = situation.replacingShard();
        if (replacing.isPresent()) {
            // The rules that end a replacement tell users what it waits for.
            draft.progress(Draft.Rank.OPERATION, progress);
            draft.waitUntil(replacing.get().replaced().getFirst().name() + " has been replaced");
            return;
        }
        Optional<WaitsUntil> obstacle = obstacleUnlessUrgent(outdated, situation)
                .or(() -> obstacle(situation, draft))
                .or(() -> BudgetRule.obstacleToSuccessor(situation))
                .or(() -> replaceNext(situation, draft));
        draft.progress(
                Draft.Rank.OPERATION, progress + (obstacle.isPresent() ? "; the next pod is replaced" : ""), obstacle);
    }

    /** A drain has a deadline, so it waits for no mover, full disk or sidecar. Nor does the repair of a replica that is too old for its primary. */
    private static Optional<WaitsUntil> obstacleUnlessUrgent(List<Member> outdated, Situation situation) {
        Optional<WaitsUntil> obstacle = MoverWaits.obstacleToChange(situation)
                .or(() -> FreeDiskSpace.obstacleToChangeMembers(_ -> true, situation))
                .or(() -> BrokenSidecars.obstacleToRoll(outdated, situation));
        return obstacle.isPresent() && isUrgent(outdated, situation) ? Optional.empty() : obstacle;
    }

    private static boolean isUrgent(List<Member> outdated, Situation situation) {
        return drain(outdated, situation).isPresent()
                || situation.shards().values().stream().anyMatch(ViewAgreement::hasTooOldReplica);
    }

    private static Optional<String> drain(List<Member> outdated, Situation situation) {
        return outdated.stream()
                .flatMap(member -> situation
                        .inputs()
                        .notice(member)
                        .map(taint -> "moving pod " + member.name() + " off Kubernetes node "
                                + member.machine().orElseThrow()
                                + why(taint))
                        .stream())
                .findFirst();
    }

    private static String why(Machine.Taint taint) {
        if (taint.equals(Machine.Taint.CORDON)) {
            return ", which is cordoned";
        }
        return taint.equals(Machine.Taint.SHUTDOWN) ? ", which shuts down" : ", which has the taint " + taint.key();
    }

    /** Returns what the whole cluster waits for before the next member is replaced. */
    private static Optional<WaitsUntil> obstacle(Situation situation, Draft draft) {
        Optional<WaitsUntil> obstacle = situation.obstacle().or(draft.volumes()::obstacleToNewPods);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        if (draft.movesSlots()) {
            return waitsUntil(Situation.NO_MOVES);
        }
        Optional<WaitsUntil> evicting = MemoryFit.evicting(situation);
        if (evicting.isPresent()) {
            return evicting;
        }
        if (!situation.podsCanStart()) {
            return waitsUntil("the ConfigMap and the Secrets exist");
        }

        return NewMembers.addressIsWatched(situation, draft)
                ? waitsUntil("no replica tries to reach a dead primary any more")
                : Optional.empty();
    }

    /** Replaces a member of the first shard that is in order. Returns what the shards lack if none is. */
    private static Optional<WaitsUntil> replaceNext(Situation situation, Draft draft) {
        Optional<WaitsUntil> first = Optional.empty();
        // A drain has a deadline, and a rolling update has none.
        List<Shard> shards = situation.shards().values().stream()
                .sorted(Comparator.comparing(
                        shard -> drain(shard.standing(), situation).isEmpty()))
                .toList();
        for (Shard shard : shards) {
            Optional<Member> next = shard.wanted() ? next(shard, situation) : Optional.empty();
            if (next.isEmpty()) {
                continue;
            }
            Optional<WaitsUntil> obstacle = FreeDiskSpace.obstacleToCopy(shard, situation)
                    .or(() -> ViewAgreement.obstacle(shard, next, situation));
            if (obstacle.isEmpty() && isNeitherDrainedNorDamaged(shard, situation)) {
                obstacle = UpgradeBackup.obstacle(situation).or(() -> BackupSources.awaited(situation));
            }
            if (obstacle.isEmpty()) {
                if (NewMembers.mustWait(shard, situation, draft)) {
                    return waitsUntil("the back-off after the last crash in shard "
                            + shard.id().index() + " is over");
                }
                replace(shard, next.get(), situation, draft);
                return Optional.empty();
            }
            if (first.isEmpty()) {
                first = obstacle;
            }
        }
        return first;
    }

    /** False if a pod of the shard is drained, or lacks the data. The replacement may be what mends that. */
    private static boolean isNeitherDrainedNorDamaged(Shard shard, Situation situation) {
        return drain(shard.standing(), situation).isEmpty()
                && shard.standing().stream().allMatch(member -> member.ownsSlots() || member.inSync());
    }

    private static Optional<Member> next(Shard shard, Situation situation) {
        return shard.seats().stream()
                .flatMap(seat -> seat.keeper().stream())
                .filter(member -> outdated(member, situation))
                .min(Comparator.comparing((Member member) -> member.ownsSlots()
                                || situation.primaryOf(shard).filter(member::is).isPresent())
                        // A member that is not in sync comes first: the change may be what mends it.
                        .thenComparing(Member::inSync)
                        .thenComparingInt(Member::ordinal));
    }

    /** True if only a new pod brings this member to the spec. */
    private static boolean outdated(Member member, Situation situation) {
        return (!situation.inputs().hasCurrentTemplate(member) && !InPlaceResize.applies(member, situation))
                || situation.inputs().directives().needsPod(member)
                || situation.inputs().mustLeave(member)
                || situation.inputs().unwritable().contains(member.name());
    }

    private static void replace(Shard shard, Member old, Situation situation, Draft draft) {
        String why = UnwritablePods.refusal(old.name(), situation.ledger())
                .map(words -> ", because " + words)
                .or(() ->
                        InPlaceResize.refusal(old, situation).map(words -> ", which can't be resized (" + words + ")"))
                .orElse("");
        draft.because(Reason.Kind.PROGRESS, "creating a replacement for pod " + old.name() + why);
        draft.act(NewMembers.seat(shard, old.ordinal(), Optional.of(old.name()), situation, new HashSet<>()));
    }

    /** Reports the first shard that can't go back to the spec's release. */
    private static void tellDowngrade(Situation situation, Draft draft) {
        situation.inputs().downgrades().entrySet().stream()
                .findFirst()
                .ifPresent(first -> draft.because(
                        Reason.Kind.INPUT,
                        Downgrade.sentence(
                                situation.spec().server().version(),
                                first.getKey(),
                                first.getValue().version())));
    }
}
