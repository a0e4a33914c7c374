package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells whether all live members agree about the cluster. What each member says about itself is compared with what every view
 * says about it. The cluster is whole only if nothing differs.
 */
public final class ViewAgreement {

    private ViewAgreement() {}

    /** Returns the first difference as a sentence; empty if all agree. */
    public static Optional<String> firstDifference(Situation situation) {
        for (View view : situation.views()) {
            Optional<String> difference = differenceIn(view, situation);
            if (difference.isPresent()) {
                return difference;
            }
        }
        return situation.live().stream()
                .flatMap(member -> ownTrouble(member).stream())
                .findFirst();
    }

    private static Optional<String> differenceIn(View view, Situation situation) {
        Member teller = view.tellers().getFirst();
        for (Map.Entry<NodeId, Member> entry : situation.standingById().entrySet()) {
            Member subject = entry.getValue();
            Optional<MemberBelief> belief = view.beliefs().of(entry.getKey()).filter(line -> !line.handshake());
            if (belief.isEmpty()) {
                return Optional.of(teller.name() + " does not know " + subject.name() + " yet");
            }
            Optional<String> difference =
                    subject.asLive().flatMap(live -> compare(belief.get(), live.self(), teller, subject));
            if (difference.isPresent()) {
                return difference;
            }
        }
        for (MemberBelief belief : view.beliefs().all()) {
            if (!situation.standingById().containsKey(belief.id()) && !isRemnant(belief.id(), situation)) {
                return Optional.of(teller.name() + " still lists the node id " + belief.id() + ", which no pod has");
            }
        }
        return Optional.empty();
    }

    private static boolean isRemnant(NodeId id, Situation situation) {
        return situation.lost(id).filter(situation.missing()::remnant).isPresent();
    }

    private static Optional<String> compare(MemberBelief belief, MemberBelief self, Member teller, Member subject) {
        if (belief.health() != Health.OK || !belief.linkUp()) {
            return Optional.of(teller.name() + " has no link to " + subject.name());
        }
        Role role = subject.role().orElseThrow();
        if (belief.role() != role) {
            return Optional.of(teller.name() + " does not see " + subject.name() + " as a " + role.word() + " yet");
        }
        if (!belief.primary().equals(self.primary())) {
            return Optional.of(
                    teller.name() + " does not see which primary " + subject.name() + " replicates from yet");
        }
        if (!belief.slots().equals(self.slots())) {
            return Optional.of(teller.name() + " does not see the slots of " + subject.name() + " yet");
        }
        return Optional.empty();
    }

    private static Optional<String> ownTrouble(LiveMember teller) {
        Reachable answer = teller.report();
        List<OpenSlot> open = teller.self().openSlots();
        if (!open.isEmpty()) {
            return Optional.of(teller.name() + " has open slots, the first is " + open.getFirst());
        }
        if (!answer.clusterOk()) {
            return Optional.of(teller.name() + " does not serve yet: it reports cluster_state:fail");
        }
        if (RejoinDelay.SHORT.isOf(teller)) {
            return Optional.of(teller.name() + " does not have its usual cluster-node-timeout yet");
        }
        if (answer.role() == Role.REPLICA && (!teller.inSync() || awaitsStream(teller))) {
            return Optional.of("replica " + teller.name() + " is not in sync with its primary yet");
        }
        if (answer.role() == Role.REPLICA && teller.awaitsDisk()) {
            return Optional.of("replica " + teller.name() + " has not written its append-only file yet");
        }
        return Optional.empty();
    }

    /**
     * True if {@code member} is in sync, and every member that still receives gossip sees it in its role: as primary if it is
     * {@code owner}, otherwise as a replica of {@code owner}.
     */
    public static boolean acceptedByAll(Member member, Member owner, Situation situation) {
        Optional<NodeId> id = member.answer().map(Reachable::id);
        boolean isOwner = member.is(owner);
        return id.isPresent()
                && (isOwner || (member.inSync() && !member.awaitsDisk() && !awaitsStream(member)))
                && situation.connected().stream()
                        .allMatch(view -> view.beliefs()
                                .of(id.get())
                                .filter(belief -> !belief.handshake()
                                        && belief.role() == (isOwner ? Role.PRIMARY : Role.REPLICA)
                                        && (isOwner || belief.primary().equals(owner.nodeId())))
                                .isPresent());
    }

    /** True if a replica has its copy, but new writes may not reach it yet. */
    private static boolean awaitsStream(Member member) {
        return member.history().filter(ReplicationHistory::awaitsStream).isPresent();
    }

    /**
     * True if a shard may be changed:
     *
     * <ol>
     *   <li>Its owner is live, and every view gives it exactly the slots that it claims.
     *   <li>Every seat is filled, and the member there is live, in sync and accepted by all. A successor that can't start does
     *       not count: the seat still belongs to the old member.
     * </ol>
     */
    public static boolean inOrder(Shard shard, Situation situation) {
        return obstacle(shard, Optional.empty(), situation).isEmpty();
    }

    /**
     * Returns what a shard lacks to be in order. Ignores problems that only a
     * replacement can mend:
     *
     * <ol>
     *   <li>those of {@code leaving}, the member that is to be replaced, if it answers;
     *   <li>those of replicas that are too old to read from an upgraded primary;
     *   <li>those of outdated replicas that have lost their primary.
     * </ol>
     *
     * <p>The last two are ignored only if a member is to be replaced.
     */
    public static Optional<WaitsUntil> obstacle(Shard shard, Optional<Member> leaving, Situation situation) {
        if (shard.lead().isEmpty()) {
            return waitsUntil("shard " + shard.id().index() + " has a primary");
        }
        LiveMember lead = shard.lead().get();
        Optional<WaitsUntil> dispute = slotsObstacle(lead, situation);
        if (dispute.isPresent()) {
            return dispute;
        }
        if (Removal.missingSeats(shard, situation) > 0) {
            return waitsUntil("shard " + shard.id().index() + " has all its pods");
        }
        return shard.filledSeats().stream()
                .flatMap(seat -> notAccepted(seat, leaving, lead, situation).stream())
                .findFirst()
                .map(member -> new WaitsUntil(obstacle(member, lead)));
    }

    /** True if only a rolling update can bring some replica of a shard in sync, because it can't read the data of its primary. */
    public static boolean hasTooOldReplica(Shard shard) {
        return shard.lead()
                .filter(lead -> shard.live().stream().anyMatch(member -> cannotReadPrimary(member, lead)))
                .isPresent();
    }

    /** Returns what is missing until {@link #slotsAgreed} holds. Empty if it does. */
    public static Optional<WaitsUntil> slotsObstacle(LiveMember member, Situation situation) {
        return slotsAgreed(member, situation)
                ? Optional.empty()
                : waitsUntil("all pods agree on the slots of " + member.name());
    }

    /** Returns a member of this seat that the others do not accept in its place, if there is one. */
    private static Optional<Member> notAccepted(
            Seat seat, Optional<Member> leaving, LiveMember lead, Situation situation) {
        List<Member> sitters = seat.standing().size() == 1
                ? seat.standing()
                : seat.standing().stream()
                        .filter(member -> !situation.blocked(member))
                        .toList();
        if (sitters.isEmpty()) {
            return Optional.of(seat.standing().getFirst());
        }
        return sitters.stream()
                .filter(member -> !(member.live() && leaving.filter(member::is).isPresent())
                        && !(leaving.isPresent() && (cannotReadPrimary(member, lead) || beyondHelp(member, situation)))
                        && !acceptedByAll(member, lead, situation))
                .findFirst();
    }

    /** Returns what a member lacks to be accepted in its place under a primary, as a clause. */
    public static String obstacle(Member member, Member lead) {
        if (!member.live()) {
            return member.name() + " answers";
        }
        if (member.inSync() && member.awaitsDisk()) {
            return member.name() + " has written its append-only file";
        }
        return member.is(lead) || (member.inSync() && !awaitsStream(member))
                ? "all pods know " + member.name() + " as a "
                        + (member.is(lead) ? "primary" : "replica of " + lead.name())
                : member.name() + " is in sync";
    }

    /**
     * True if a replica may have lost its shard for good, because its primary runs a newer major release. The primary can't send
     * what the replica doesn't know, such as a hash with a field that expires, and both try for ever. A replica that was in sync
     * a moment ago may go on without a whole copy, so it gets 10 s.
     */
    public static boolean cannotReadPrimary(Member member, LiveMember owner) {
        return member instanceof LiveMember replica
                && replica.isLongWithoutLink()
                && !Guards.canRead(replica.report(), owner.report());
    }

    /** True if a replica has lost its link for 10 s or longer, and is to be replaced anyway. Maybe that mends it. */
    public static boolean beyondHelp(Member member, Situation situation) {
        return !situation.inputs().isUpToDate(member) && member.isLongWithoutLink();
    }

    /** True if every view gives a live member exactly the slots that it claims. */
    public static boolean slotsAgreed(LiveMember member, Situation situation) {
        MemberBelief self = member.self();
        return situation.connected().stream()
                .allMatch(view -> view.beliefs()
                        .of(self.id())
                        .filter(belief -> belief.slots().equals(self.slots()))
                        .isPresent());
    }
}
