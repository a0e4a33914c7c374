package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Tells whether a primary that does not answer is out of reach for everybody. The table in
 * docs/dev/FAILOVER.md#degrees-of-gone compares these predicates with those of {@link Member}, and says what each allows.
 */
public final class UnreachablePrimary {

    /** With {@code WaitForKubernetes}, a primary is given up after it was out of reach for this long. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** An operator that was lost with its Kubernetes node runs on another within this time. */
    private static final Duration AWAY = Duration.ofMinutes(2);

    /** Kubernetes may need 55 s to report a lost Kubernetes node, and by default a replica stands for election for 56 s. */
    private static final long MARGIN_SECONDS = 10;

    private UnreachablePrimary() {}

    /**
     * Returns how long a primary that is not Ready must be silent before it is given up. If no replica is Ready either, the fault may be
     * between the API server and all kubelets, so the time is not shortened.
     */
    public static Duration patience(Member primary, Situation situation) {
        FailoverPolicy policy = situation.spec().failover();
        if (!policy.isFast() || followers(primary, situation).stream().noneMatch(Member::vouchedFor)) {
            return PATIENCE;
        }
        return wasMissedBeforeOperatorStarted(primary, situation) ? Duration.ZERO : policy.beforeTakeover();
    }

    /**
     * True if Kubernetes and all replicas have missed a primary for so long that an operator which has just started need not count anew. An
     * operator that has heard the primary must count, because clients may have reached it for just as long.
     */
    private static boolean wasMissedBeforeOperatorStarted(Member primary, Situation situation) {
        Duration silence = situation.spec().failover().beforeTakeover();
        boolean wasHeard = situation.ledger().memory().containsKey(primary.name());
        // Suppose that the only operator has died with the primary's Kubernetes node. The next operator starts about a
        // minute later. At about that time the replication link times out, and the replica counts its silent seconds
        // from zero again. If the replica had to count 30 s more, this shortcut would hardly ever apply.
        Duration missed =
                dropsPackets(primary) && situation.isOnUnreadyMachine(primary) ? silence : PATIENCE.plus(silence);
        return !wasHeard
                && primary.pod()
                        .flatMap(PodView::unreadySince)
                        .filter(since -> !situation.isRecent(since, silence))
                        .isPresent()
                && isMissedFor(missed, primary, situation);
    }

    private static boolean isMissedFor(Duration time, Member primary, Situation situation) {
        return followers(primary, situation).stream()
                .allMatch(replica -> missedSeconds(replica.report()) >= time.toSeconds());
    }

    private static boolean dropsPackets(Member primary) {
        return primary.report() instanceof Unreachable silence
                && silence.reason() == Unreachable.Reason.TIMEOUT
                && !silence.equals(Unreachable.OPERATOR_LATE);
    }

    /** Returns for how long a replica has surely heard nothing from its primary. */
    public static long missedSeconds(Reachable replica) {
        long down =
                replica.replication().map(link -> link.downSeconds().orElse(0)).orElse(0L);
        return Math.max(down, replica.load().details().pingOverdueSeconds());
    }

    /**
     * True if a primary's Kubernetes node is lost, and a replica can take over at once. All replicas answer and miss the primary, one
     * of them was in sync until then, and too few primaries are left to vote.
     */
    public static boolean isOnLostNodeAndMissed(Member primary, Situation situation) {
        if (!primary.isOnLostNode() || !isMissedWithoutVote(primary, situation)) {
            return false;
        }
        Duration silence = primary.pod().flatMap(pod -> pod.nodeSilence()).orElseThrow();
        // A silent replica may have writes that the other replicas lack, even if it is on the lost Kubernetes node. If
        // the primary's pod were deleted at once, one of the others could take over. The silent replica would then drop
        // those writes in a full sync when the network is back.
        return situation.shardOf(primary).members().stream().noneMatch(member -> member.silent() && !member.is(primary))
                && followers(primary, situation).stream()
                        .anyMatch(replica -> keepsCopy(replica) && Guards.wasInSync(replica.report(), silence));
    }

    /**
     * True if a primary is not Ready, and all replicas have missed it for {@code silenceSeconds}. They may need 3.5 s more to call it failed.
     * False with {@code WaitForKubernetes}, and if the other primaries can vote.
     */
    public static boolean isUnreadyAndMissed(Member primary, Situation situation) {
        FailoverPolicy policy = situation.spec().failover();
        return policy.isFast()
                && !primary.vouchedFor()
                && isMissedWithoutVote(primary, situation)
                && isMissedFor(policy.beforeTakeover(), primary, situation);
    }

    /** Like {@link #isAbandonedWithoutVote}, but it holds seconds before the servers call the primary failed. */
    private static boolean isMissedWithoutVote(Member primary, Situation situation) {
        return allReplicasAgree(primary, situation, (replica, id) -> {
            List<MemberBelief> voters = Succession.voters(replica);
            long left = voters.stream()
                    .filter(voter -> voter.health() == MemberBelief.Health.OK
                            && !voter.id().equals(id)
                            && !isOnLostNode(voter.id(), situation))
                    .count();
            return Guards.misses(replica.report(), id) && 2 * left <= voters.size();
        });
    }

    /** True if the member with this node id is on a lost Kubernetes node, whether its pod is being deleted or not. */
    public static boolean isOnLostNode(NodeId id, Situation situation) {
        return situation.member(id).filter(Member::isOnLostNode).isPresent();
    }

    /** True if a silent primary can't vote: it meets every condition for being given up, except that it may have no replica. */
    public static boolean isUnreadyAndLongSilent(NodeId id, Situation situation) {
        return situation
                .standing(id)
                .filter(Member::silent)
                .filter(member -> !member.vouchedFor())
                .filter(member ->
                        !situation.missing().silentSince(member).plus(PATIENCE).isAfter(situation.now()))
                .isPresent();
    }

    /**
     * True if a member's process seems to hang, and a shard without a primary waits for it: as that primary, as a voter, or as a replica that
     * may have more data. A busy server may keep only the operator waiting, so the replicas must miss it as well.
     */
    public static boolean hangsAndBlocksShard(Member member, Situation situation) {
        return member.hangs()
                && (isAbandonedWithoutVote(member, situation)
                        || (situation.spec().failover().isFast() && isMissedWithoutVote(member, situation))
                        || situation.shards().values().stream()
                                .filter(shard -> shard.owner().isEmpty())
                                .flatMap(shard -> Succession.followers(shard, situation).stream())
                                .anyMatch(heir -> waitsFor(heir, member, situation)));
    }

    private static boolean waitsFor(LiveMember heir, Member hung, Situation situation) {
        NodeId id = hung.nodeId().orElseThrow();
        boolean asVoter = !situation.believedSlots(id).isEmpty() && !Succession.reachesMajority(heir);
        return heir.follows().flatMap(situation::standing).isEmpty()
                && Guards.dead(heir.report(), id)
                && (asVoter || heir.shard().equals(hung.shard()));
    }

    /**
     * True if a primary's replicas have all lost it and reach no majority that could elect them, though at least one of them has
     * recent data. A majority does not count if the user forbids elections. False if the shard has an owner.
     */
    public static boolean isAbandonedWithoutVote(Member member, Situation situation) {
        return allReplicasAgree(
                member,
                situation,
                (replica, id) -> Guards.abandoned(replica.report(), id)
                        && (!Succession.reachesMajority(replica) || waitsInVain(replica, id, situation)));
    }

    /** True if most primaries have agreed that a replica's primary has failed, but the user forbids its election. */
    private static boolean waitsInVain(Member replica, NodeId primary, Situation situation) {
        return ServerConfig.forbidsElections(situation.spec().resolved())
                && replica.answer()
                        .flatMap(answer -> answer.view().of(primary))
                        .filter(line -> line.health() == MemberBelief.Health.FAILED)
                        .isPresent();
    }

    private static boolean allReplicasAgree(
            Member member, Situation situation, BiPredicate<LiveMember, NodeId> byReplica) {
        if (member.pod().isEmpty()
                || member.nodeId().isEmpty()
                || situation.shardOf(member).owner().isPresent()) {
            return false;
        }
        NodeId id = member.nodeId().get();
        List<LiveMember> followers = followers(member, situation);
        // The deletion of its pod ends a primary for good, although it may only be frozen or cut off. If every replica
        // had fallen behind before the silence, the writes since then would be lost with the primary. And if one
        // replica still hears the primary, then the primary is alive, and may be serving clients.
        return !situation.believedSlots(id).isEmpty()
                && followers.stream().anyMatch(other -> isElectable(other, member, situation))
                && followers.stream().allMatch(other -> byReplica.test(other, id));
    }

    /** The copy of a deleted pod may end at any moment, so no primary is given up for it. */
    private static boolean keepsCopy(Member replica) {
        return replica.holdsCopy() && !replica.outlivesPod();
    }

    private static List<LiveMember> followers(Member primary, Situation situation) {
        return situation.shardOf(primary).live().stream()
                .filter(other -> other.follows().equals(primary.nodeId()))
                .toList();
    }

    /**
     * Returns since when a primary is out of reach. An operator that was lost with the same Kubernetes node, and has just started
     * elsewhere, noticed it late. Then the time that Kubernetes reports counts, if it is at most 2 min earlier.
     */
    private static Instant silenceBegan(Member primary, Situation situation) {
        // When the next operator starts, the replica has already been without its primary for a minute. If the silence
        // counted only from now, the replica would seem to have fallen behind a minute before the failure. No primary
        // is given up for such a replica, so the shard would stay down until Kubernetes evicts the pod.
        Instant noticed = situation.missing().silentSince(primary);
        return primary.pod()
                .flatMap(PodView::unreadySince)
                .filter(since -> since.isBefore(noticed) && since.plus(AWAY).isAfter(noticed))
                .orElse(noticed);
    }

    /** True if this replica's pod stays, and the engine would elect it: it had all but the last changes when its primary fell silent. */
    private static boolean isElectable(Member replica, Member primary, Situation situation) {
        long silentSeconds = Duration.between(silenceBegan(primary, situation), situation.now())
                .toSeconds();
        // After a standalone failover, a replica may still try the address of the earlier primary. It then lacks all
        // writes since that failover. If it counted, the operator would delete the pod of the present primary, and
        // promote a replica without those writes.
        return keepsCopy(replica)
                && replica.answer()
                        .flatMap(Reachable::replication)
                        .filter(link -> !situation.spec().isStandalone()
                                || primary.pod()
                                        .flatMap(PodView::ip)
                                        .map(link.primaryHost()::equals)
                                        .orElse(true))
                        .filter(link -> link.up()
                                || ServerConfig.standsForElection(
                                        situation.spec().resolved(),
                                        link.downSeconds().orElse(Long.MAX_VALUE) - silentSeconds - MARGIN_SECONDS))
                        .isPresent();
    }
}
