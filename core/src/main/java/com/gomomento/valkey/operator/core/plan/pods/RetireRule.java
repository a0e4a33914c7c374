package com.gomomento.valkey.operator.core.plan.pods;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.WriteConditions;
import com.gomomento.valkey.operator.core.plan.situation.BootstrapFailure;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.ModuleFit;
import com.gomomento.valkey.operator.core.plan.situation.OutsideClients;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Gap: a pod or ValkeyNode is left of a member that is lost, replaced or surplus.
 *
 * <p>Action: delete the pod. Delete the ValkeyNode once no live view lists its node id. Replaced members go one at a time.
 *
 * <p>Evidence: its server has ended. Or nothing depends on the member: no slots, no move, no replica. A replaced member stays
 * until its shard is in sync without it. An outdated replica that can't get in sync goes before it.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S3, S4, S6, S8, S12.
 */
public final class RetireRule implements Rule.Repair {

    private static final int GRACE_SECONDS = 30;

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Member member : situation.members().values()) {
            if (member.lost()) {
                retireLost(member, situation, draft);
            } else if (situation.inputs().disposable(member)) {
                delete(member, 0, draft);
            }
        }
        if (!situation.formed()) {
            situation.shards().values().stream()
                    .flatMap(shard -> Removal.surplusAtFirst(shard, situation).stream())
                    .forEach(member -> delete(member, 0, draft));
            return;
        }
        RoomForRefill.make(situation, draft);
        for (Shard shard : situation.shards().values()) {
            if (shard.wanted()) {
                retireSurplus(shard, situation, draft);
                retireReplaced(shard, situation, draft);
            } else {
                retireShard(shard, situation, draft);
            }
        }
    }

    private static void retireLost(Member member, Situation situation, Draft draft) {
        if (member.pod().isPresent()) {
            PodView pod = member.pod().get();
            // Kubernetes calls an ended pod Running while an injected container runs in it, and may refuse to evict it.
            boolean useless = pod.finished()
                    ? situation.inputs().notice(member).isPresent() || !BootstrapFailure.keep(situation, pod)
                    : impostor(member, situation);
            if (!pod.terminating() && useless) {
                draft.act(new KubernetesAction.DeletePod(pod, 0));
            }
            return;
        }
        // If a finalizer holds the ValkeyNode, it is deleted already.
        if (member.recorded()
                && !member.record().terminating()
                && !seatWaits(member, situation)
                && !listedAnywhere(member, situation)) {
            draft.act(new KubernetesAction.DeleteRecord(
                    member.name(), member.record().uid()));
        }
    }

    /**
     * True if a pod is not the one that its ValkeyNode names, and holds nothing. Two operators have created, removed and
     * created it. It never becomes a member, and it never starts if its claim has gone with the first pod.
     */
    private static boolean impostor(Member member, Situation situation) {
        if (!(member.report() instanceof Reachable answer)) {
            PodView pod = member.pod().orElseThrow();
            // A kubelet mounts no claim that is being deleted, and the claim stays for as long as the pod does.
            boolean losesClaim =
                    situation.volumes().of(member).filter(Volume::terminating).isPresent();
            return (losesClaim && pod.phase() == PodView.Phase.PENDING)
                    || pod.trouble()
                            .filter(PodView.Unschedulable.class::isInstance)
                            .isPresent();
        }
        if (Start.isHeldBack(member.record(), answer)) {
            // It has started from a volume. No other server knows of its slots, and the volume stays.
            return true;
        }
        return answer.self().slots().isEmpty()
                && situation.believedSlots(answer.id()).isEmpty()
                && !situation.followed().contains(answer.id());
    }

    private static void delete(Member member, int graceSeconds, Draft draft) {
        if (member.pod().isPresent()) {
            draft.act(new KubernetesAction.DeletePod(member.pod().get(), graceSeconds));
        } else if (member.recorded()) {
            draft.act(new KubernetesAction.DeleteRecord(
                    member.name(), member.record().uid()));
        }
    }

    /** True if the ValkeyNode is still needed, because the successor's name derives from it. */
    private static boolean seatWaits(Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        boolean filled = shard.seats().stream()
                .filter(seat -> seat.ordinal() == member.ordinal())
                .anyMatch(Seat::filled);
        return shard.wanted() && !filled && Removal.missingSeats(shard, situation) > 0;
    }

    private static boolean listedAnywhere(Member member, Situation situation) {
        Optional<NodeId> id = member.record().status().nodeId();
        // A silent member may list the node id. A silent replica may even hold its data.
        return id.isPresent()
                && (situation.members().values().stream().anyMatch(Member::silent)
                        || situation.views().stream()
                                .anyMatch(view -> view.beliefs().lists(id.get())));
    }

    private static void retireSurplus(Shard shard, Situation situation, Draft draft) {
        // The pod that starts from a displaced volume is a second primary, not a surplus replica.
        if (draft.volumes().recovers(shard.id())) {
            return;
        }
        int replicas = shard.filledSeats().size() - 1;
        for (Seat seat : Removal.surplus(shard, situation)) {
            replicas--;
            Optional<WaitsUntil> needed = obstacleToWriteWith(replicas, shard, situation);
            for (Member victim : seat.standing()) {
                Optional<WaitsUntil> obstacle = Removal.obstacle(victim, situation)
                        .or(() -> needed)
                        .or(() -> FreeDiskSpace.obstacleToChangeMembers(other -> !other.is(victim), situation));
                draft.because(Reason.Kind.PROGRESS, "removing the surplus replica " + victim.name(), obstacle);
                if (obstacle.isEmpty()) {
                    delete(victim, GRACE_SECONDS, draft);
                }
            }
        }
    }

    /** Returns what has to come before a shard takes writes with so many replicas. */
    private static Optional<WaitsUntil> obstacleToWriteWith(int replicas, Shard shard, Situation situation) {
        long running = situation
                .primaryOf(shard)
                .flatMap(situation.inputs().directives()::written)
                .map(noted -> WriteConditions.neededReplicas(noted.values()))
                .orElse(0L);
        return replicas < Math.max(running, situation.spec().writeConditions().neededReplicas())
                ? waitsUntil("min-replicas-to-write is at most " + replicas)
                : Optional.empty();
    }

    private static void retireReplaced(Shard shard, Situation situation, Draft draft) {
        for (Seat seat : shard.seats()) {
            Optional<LiveMember> inTheWay = tooOldToShare(seat, shard, situation);
            if (inTheWay.isPresent()) {
                removeOutOfSync(inTheWay.get(), draft);
                continue;
            }
            for (Member old : seat.replaced()) {
                Member successor = successor(old, seat, situation);
                Optional<WaitsUntil> obstacle =
                        obstacle(shard, old, successor, situation).or(() -> Removal.obstacle(old, situation));
                draft.because(Reason.Kind.PROGRESS, "pod " + successor.name() + " replaces " + old.name(), obstacle);
                if (obstacle.isEmpty()) {
                    old.pod()
                            .ifPresentOrElse(
                                    pod -> draft.disrupt(new KubernetesAction.DeletePod(pod, GRACE_SECONDS)),
                                    () -> delete(old, GRACE_SECONDS, draft));
                } else {
                    makeWayForACopy(shard, old, situation, draft);
                }
            }
        }
    }

    /**
     * Returns the member that has to leave a shared seat whose keeper is outdated and can't read its primary. That replacement would never end,
     * and so would hold up the rolling update that mends it. Of the members that are too old, the one with the least data goes.
     */
    private static Optional<LiveMember> tooOldToShare(Seat seat, Shard shard, Situation situation) {
        Optional<LiveMember> primary = situation.primaryOf(shard).filter(Member::serves);
        if (seat.replaced().isEmpty()
                || primary.isEmpty()
                || situation.inputs().hasCurrentTemplate(Removal.keeper(seat))) {
            return Optional.empty();
        }
        Predicate<Member> isTooOld = member -> ViewAgreement.cannotReadPrimary(member, primary.get());
        boolean stuck = isTooOld.test(Removal.keeper(seat))
                && seat.replaced().stream().allMatch(isTooOld.or(Member::inSync).or(primary.get()::is));
        return LiveMember.among(seat.standing()).stream()
                .filter(member -> stuck && isTooOld.test(member))
                .min(Comparator.comparing(LiveMember::holdsCopy)
                        .thenComparing(member -> member.report().offset()))
                .filter(member -> Removal.unused(member, situation));
    }

    /** Two operators can put three members on a seat. If the one that stays can't start, the third yields to the second, which makes room. */
    private static Member successor(Member old, Seat seat, Situation situation) {
        Member keeper = Removal.keeper(seat);
        Member second = seat.replaced().getFirst();
        return situation.blocked(keeper) && !second.is(old) && !second.outlivesPod() ? second : keeper;
    }

    /**
     * Removes a replica that never gets in sync, if a replaced member stays as the shard's only other copy. The rolling update would
     * come to that replica only after the replaced member has gone.
     */
    private static void makeWayForACopy(Shard shard, Member old, Situation situation, Draft draft) {
        Optional<LiveMember> primary = situation.primaryOf(shard).filter(owner -> owner.serves() && old.inSync());
        if (primary.isEmpty()
                || situation.basis() != Situation.Basis.DECLARED
                || !hasOnlyCopy(shard, old, primary.get(), situation)) {
            return;
        }
        keepers(shard, situation).stream()
                .filter(member -> ViewAgreement.beyondHelp(member, situation)
                        && Removal.obstacle(member, situation).isEmpty())
                .findFirst()
                .ifPresent(member -> removeOutOfSync(member, draft));
    }

    private static void removeOutOfSync(Member member, Draft draft) {
        draft.because(
                Reason.Kind.PROGRESS,
                "removing pod " + member.name() + ", because it is out of date and can't get in sync");
        member.pod().ifPresent(pod -> draft.disrupt(new KubernetesAction.DeletePod(pod, GRACE_SECONDS)));
    }

    /** True if an outdated successor lacks only modules that the old member lacks, too. It is then no worse, and is itself replaced later. */
    private static boolean lackTheSameModules(Member old, Member successor, Member owner, Situation situation) {
        return !situation.inputs().isUpToDate(successor)
                && !ModuleFit.lacking(old, owner).isEmpty()
                && ModuleFit.lacking(successor, old).isEmpty();
    }

    /** Returns what has to come before a successor and its shard can do without the member that it replaces. */
    private static Optional<WaitsUntil> obstacle(Shard shard, Member old, Member successor, Situation situation) {
        Optional<LiveMember> serving = situation.primaryOf(shard).filter(owner -> owner.serves() && !owner.is(old));
        if (serving.isEmpty()) {
            return waitsUntil("another pod of shard " + shard.id().index() + " is primary and serves clients");
        }
        LiveMember owner = serving.get();
        if (!(successor instanceof LiveMember taker && ViewAgreement.acceptedByAll(taker, owner, situation))) {
            return waitsUntil(ViewAgreement.obstacle(successor, owner));
        }
        if (!(old instanceof LiveMember giver)) {
            return Optional.empty();
        }
        Optional<WaitsUntil> module = ModuleFit.obstacle(taker, owner, situation);
        if (module.isPresent() && !lackTheSameModules(old, successor, owner, situation)) {
            return module;
        }
        return OutsideClients.obstacle(taker, giver, situation).or(() -> missingCopy(shard, old, owner, situation));
    }

    /**
     * Returns what is missing until as many other members as the spec asks for hold what the old one has. A lost member must
     * have its successor first, and all must be in sync. Two kinds of members don't count:
     *
     * <ol>
     *   <li>Pods that Kubernetes can't start. They may wait for the room of the old member.
     *   <li>Replicas that can't read from their upgraded primary. They may never be in sync again, and their own successors wait
     *       until this member is gone.
     * </ol>
     *
     * <p>These replicas hold no copy. So the old member stays if it has the only copy besides the primary's.
     */
    private static Optional<WaitsUntil> missingCopy(Shard shard, Member old, LiveMember owner, Situation situation) {
        if (hasOnlyCopy(shard, old, owner, situation)) {
            return waitsUntil("another replica of " + owner.name() + " is in sync");
        }
        if (Removal.missingSeats(shard, situation) > 0) {
            return waitsUntil("shard " + shard.id().index() + " has all its pods");
        }
        return keepers(shard, situation).stream()
                .filter(member -> !staysOutOfSync(member, owner, situation)
                        && !ViewAgreement.acceptedByAll(member, owner, situation))
                .findFirst()
                .map(member -> new WaitsUntil(ViewAgreement.obstacle(member, owner)));
    }

    /** True if a replaced member can copy the primary, and none of the replicas that stay can. */
    private static boolean hasOnlyCopy(Shard shard, Member old, LiveMember owner, Situation situation) {
        List<Member> replicas = keepers(shard, situation).stream()
                .filter(member -> !member.is(owner))
                .toList();
        return !replicas.isEmpty()
                && replicas.stream().allMatch(member -> staysOutOfSync(member, owner, situation))
                && !ViewAgreement.cannotReadPrimary(old, owner);
    }

    private static boolean staysOutOfSync(Member member, LiveMember owner, Situation situation) {
        return ViewAgreement.cannotReadPrimary(member, owner) || ViewAgreement.beyondHelp(member, situation);
    }

    /** Returns the members that stay in a shard, without those that Kubernetes can't start. */
    private static List<Member> keepers(Shard shard, Situation situation) {
        return shard.filledSeats().stream()
                .map(Removal::keeper)
                .filter(member -> !situation.blocked(member) || mayGetRoomSoon(member, situation))
                .toList();
    }

    /**
     * A quota refuses the successor of a lost member until that member's pod has ended. No replica in sync must go for that. The text of a
     * refusal does not tell reliably whether room is the cause, so every refusal gets this time.
     */
    private static boolean mayGetRoomSoon(Member member, Situation situation) {
        return situation
                .refusalOfPod(member)
                .filter(refusal -> !refusal.hasLasted(Duration.ofSeconds(GRACE_SECONDS)))
                .isPresent();
    }

    private static void retireShard(Shard shard, Situation situation, Draft draft) {
        List<Member> standing = shard.standing();
        if (standing.isEmpty()) {
            return;
        }
        Optional<WaitsUntil> obstacle = obstacle(shard, situation);
        draft.because(
                Reason.Kind.PROGRESS,
                "removing shard " + shard.id().index() + " and its " + Count.of(standing.size(), "pod"),
                obstacle);
        if (obstacle.isEmpty()) {
            // Replicas first. If their primary went before them, they would be judged anew.
            standing.stream()
                    .sorted(Comparator.comparing(member -> member.follows().isEmpty()))
                    .forEach(member -> delete(member, GRACE_SECONDS, draft));
        }
    }

    /** Returns why members of a shard that leaves may still hold data which nobody else has. */
    private static Optional<WaitsUntil> obstacle(Shard shard, Situation situation) {
        // Lost members count, too: the replica of a dead primary owns no slots but has all the data.
        if (shard.members().stream().anyMatch(member -> Removal.hasSlots(member, situation))) {
            return waitsUntil("its slots have moved");
        }
        if (!situation.complete()) {
            return waitsUntil("every slot has an owner");
        }
        if (!situation.hasQuorum()) {
            return waitsUntil(situation.quorum());
        }
        Optional<Member> silent = shard.standing().stream()
                .filter(member -> !member.live() && !Removal.isUnknownAndUnneeded(member, situation))
                .findFirst();
        if (silent.isPresent()) {
            return waitsUntil(silent.get().name() + " answers");
        }
        return situation.live().stream()
                .filter(member -> !member.shard().equals(shard.id())
                        && member.follows()
                                .filter(id -> shard.standing().stream()
                                        .anyMatch(one -> one.nodeId().equals(Optional.of(id))))
                                .isPresent())
                .findFirst()
                .map(member -> new WaitsUntil(member.name() + " of another shard no longer replicates from it"));
    }
}
