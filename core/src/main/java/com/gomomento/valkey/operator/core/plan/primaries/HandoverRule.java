package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Gap: the primary of a shard is being replaced, also one that has no slots yet, or has to leave its Kubernetes node.
 *
 * <p>Action: hand the shard over to the replica with the most data. The primary pauses its clients and sends every byte.
 *
 * <p>Evidence: the successor serves, is nearly in sync and accepted by all. Views agree on the shard's slots, no slots move, no
 * other shard changes its primary, the cluster has a quorum, and the successor has links to most primaries.
 * In a cluster without replicas, the successor's pod is Ready.
 *
 * <p>Guard: the replica still follows that primary, and its link is up.
 *
 * <p>Invariants: S3, S4, S5, S12, S13.
 */
public final class HandoverRule implements Rule.Change {

    /** A planned failover takes some milliseconds, so the loop polls often. */
    public static final Duration POLL = Duration.ofMillis(50);

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            Optional<LiveMember> primary = situation.primaryOf(shard);
            Optional<Seat> seat = primary.flatMap(owner -> shard.seats().stream()
                    .filter(any -> any.replaced().stream().anyMatch(owner::is))
                    .findFirst());
            if (shard.wanted() && seat.isPresent()) {
                handOver(shard, primary.orElseThrow(), seat.get().keeper().orElseThrow(), situation, draft);
            } else if (shard.wanted()) {
                shard.owner()
                        .filter(owner -> leavesEarly(owner, situation) && isCalm(situation, draft))
                        .ifPresent(owner -> heir(shard, owner, owner, situation)
                                .ifPresent(heir -> handOver(shard, owner, heir, situation, draft)));
            }
        }
    }

    /**
     * True if a primary hands over before its own successor is there. A spot instance may end sooner than a full sync does. A standalone
     * primary ends when it hands over, so it waits: otherwise its shard would lack a copy meanwhile. An outdated primary waits, too,
     * because it may be unable to read the data of a newer release.
     */
    private static boolean leavesEarly(Member owner, Situation situation) {
        return situation.inputs().notice(owner).isPresent()
                && situation.inputs().hasCurrentTemplate(owner)
                && !situation.spec().isStandalone();
    }

    /** True if no slots move, no failover runs and all replicas are in sync. An early failover is optional, so it may wait for that for ever. */
    private static boolean isCalm(Situation situation, Draft draft) {
        return !draft.movesSlots()
                && !Succession.underWay(situation)
                && situation.shards().values().stream().allMatch(HandoverRule::isInSync);
    }

    private static void handOver(Shard shard, LiveMember owner, Member keeper, Situation situation, Draft draft) {
        Optional<LiveMember> heir = heir(shard, owner, keeper, situation);
        Optional<LiveMember> next = heir.or(keeper::asLive);
        // A keeper that does not answer is an obstacle itself.
        Optional<WaitsUntil> obstacle = obstacle(owner, keeper, heir, situation)
                .or(() -> next.flatMap(live -> obstacleOfHeir(shard, owner, live, situation)));
        draft.because(
                Reason.Kind.PROGRESS,
                "pod " + next.map(Member::name).orElse(keeper.name()) + " becomes the primary in place of "
                        + owner.name(),
                obstacle);
        if (obstacle.isEmpty() && !FailedHandovers.mustWait(owner, situation, draft)) {
            draft.wakeWithin(POLL);
            next.ifPresent(live -> draft.disrupt(new ValkeyAction.Failover(
                    live.name(), live.id(), owner.id(), ValkeyAction.Failover.Mode.GRACEFUL)));
        }
    }

    private static Optional<WaitsUntil> obstacle(
            LiveMember owner, Member keeper, Optional<LiveMember> heir, Situation situation) {
        // A primary that may end at any moment does not wait for its own successor if another replica can take over.
        boolean urgent = (owner.outlivesPod() || leavesEarly(owner, situation)) && heir.isPresent();
        if (!urgent) {
            Optional<WaitsUntil> lack = Succession.obstacle(keeper, owner, situation);
            if (lack.isPresent()) {
                return lack;
            }
        }
        return ViewAgreement.slotsObstacle(owner, situation).or(situation::obstacle);
    }

    private static Optional<WaitsUntil> obstacleOfHeir(
            Shard shard, Member owner, LiveMember heir, Situation situation) {
        return Succession.linkObstacle(heir, situation)
                .or(() -> Succession.evictionObstacle(heir, owner, situation))
                .or(() -> situation.shards().values().stream()
                        .filter(other -> !other.equals(shard) && stirs(other, situation))
                        .findFirst()
                        .map(other -> new WaitsUntil("shard " + other.id().index() + " has settled on its primary")));
    }

    /**
     * Returns the replica that was told to take over already. Otherwise returns the one with the most data among those that stay
     * and can take over.
     */
    private static Optional<LiveMember> heir(Shard shard, LiveMember owner, Member keeper, Situation situation) {
        Optional<LiveMember> told = shard.live().stream()
                .filter(member -> !member.is(owner) && Succession.takesOver(member, situation))
                .findFirst();
        List<Seat> leaving = Removal.surplus(shard, situation);
        return told.or(() -> shard.seats().stream()
                .filter(seat -> !leaving.contains(seat))
                .flatMap(seat -> seat.keeper().flatMap(Member::asLive).stream())
                .filter(member -> situation.inputs().isUpToDate(member) && Succession.takes(member, owner, situation))
                .max(Comparator.comparing((LiveMember member) -> member.report().offset())
                        .thenComparing(member -> member.equals(keeper))
                        .thenComparing(Comparator.comparing(Member::name).reversed())));
    }

    /**
     * True while a failover in this shard may be unfinished. The signs are:
     *
     * <ol>
     *   <li>No member says that it is primary: some were asked before the switch and some after it.
     *   <li>The old primary or a replica has not heard of the switch, or is not in sync with the new primary yet.
     *   <li>A replica lost its link less than 10 s ago, or has no link yet to a primary that has just taken over.
     * </ol>
     */
    private static boolean stirs(Shard shard, Situation situation) {
        boolean finding = shard.live().stream().anyMatch(Member::isFindingPrimary);
        if (finding || shard.owner().isEmpty()) {
            return finding
                    || shard.live().stream().anyMatch(lead -> lead.follows().isPresent() && isFollowed(lead, shard));
        }
        Member owner = shard.owner().get();
        Instant shows = situation.ledger().pending().get(ValkeyAction.Failover.key(owner.name()));
        boolean justTaken = shows != null && situation.now().isBefore(shows);
        if (justTaken && !shard.live().stream().allMatch(member -> member.is(owner) || member.inSync())) {
            return true;
        }
        if (shard.live().stream().anyMatch(other -> !other.is(owner) && hasNotHeard(other, owner, shard))) {
            return true;
        }
        return shard.replaced().stream().anyMatch(old -> old.live() && !old.is(owner)) && !isInSync(shard);
    }

    /** True if a member still leads the shard's slots itself, or has a replica. */
    private static boolean hasNotHeard(Member member, Member owner, Shard shard) {
        return member.slots().intersects(owner.slots()) || isFollowed(member, shard);
    }

    /** True if all replicas of a shard are in sync, apart from successors that still copy the data. */
    private static boolean isInSync(Shard shard) {
        return shard.seats().stream()
                .flatMap(seat -> (seat.replaced().isEmpty() ? seat.standing() : seat.replaced()).stream())
                .allMatch(member -> !member.live() || member.ownsSlots() || member.inSync());
    }

    private static boolean isFollowed(Member lead, Shard shard) {
        return shard.live().stream().anyMatch(member -> member.follows().equals(lead.nodeId()));
    }
}
