package com.gomomento.valkey.operator.core.plan.peers;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.MisplacedPrimaries;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a live member without slots does not follow the lead of its shard.
 *
 * <p>Action: make it follow. If peers don't believe the new roles or owners, raise config epochs.
 *
 * <p>Evidence: the lead says that it serves the shard, or the shard has slots in no view and waits for no volume. All views that still get
 * gossip know both nodes. The member has heard from the lead, and with four or more primaries from each.
 * It does not have the last copy of another shard.
 *
 * <p>Guard: the node owns no slot and knows the primary.
 *
 * <p>Invariants: S3, S5.
 */
public final class FollowRule implements Rule.Repair {

    /** Gossip has reached all nodes long before this time is over. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** A replica that knows its own primary's slots needs at least two votes. Among so few, that is always a majority. */
    private static final int ALWAYS_SAFE_VOTERS = 3;

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.unsettledFor(PATIENCE) && rests(situation) && disbelieved(situation)) {
            // Raises the epoch of every owner, because BUMPEPOCH does nothing on the node that already has the
            // highest.
            situation.shards().values().stream()
                    .flatMap(shard -> claimant(shard, situation).stream())
                    .forEach(owner -> draft.act(new ValkeyAction.BumpEpoch(owner.name(), owner.id())));
        }
        for (Shard shard : situation.shards().values()) {
            // A new pod may be the only one to which a misplaced primary can hand the shard back.
            Optional<LiveMember> primary =
                    MisplacedPrimaries.leaderOf(shard, situation).or(shard::lead);
            boolean awaitsOwner = shard.owner().isEmpty()
                    && (!situation.complete() || draft.volumes().recovers(shard.id()));
            if (primary.isEmpty() || awaitsOwner) {
                continue;
            }
            LiveMember lead = primary.get();
            for (LiveMember member : shard.live()) {
                if (misjudged(member, lead, situation)) {
                    draft.act(new ValkeyAction.BumpEpoch(lead.name(), lead.id()));
                }
                if (!member.is(lead)
                        && !mayOwnSlots(member, situation)
                        && !member.follows().equals(Optional.of(lead.id()))
                        && Succession.copiedFrom(member, situation).isEmpty()) {
                    Optional<WaitsUntil> obstacle = Filling.mayFollow(member, situation)
                            ? obstacle(member, lead, situation)
                            : waitsUntil("it is closed to clients");
                    draft.because(
                            Reason.Kind.PROGRESS,
                            "pod " + member.name() + " becomes a replica of " + lead.name(),
                            obstacle);
                    if (obstacle.isEmpty()) {
                        draft.act(new ValkeyAction.Replicate(member.name(), member.id(), lead.id()));
                    }
                }
            }
        }
    }

    /** A peer that has never heard from a dead primary keeps that primary's slots with its predecessor, and no gossip corrects that. */
    private static boolean mayOwnSlots(LiveMember member, Situation situation) {
        SlotSet passedOn = member.follows()
                .filter(primary -> situation.standing(primary).isEmpty() && situation.unsettledFor(PATIENCE))
                .map(situation::believedSlots)
                .orElse(SlotSet.EMPTY);
        return !passedOn.containsAll(situation.believedSlots(member.id()));
    }

    /**
     * True if some view has shown a replica as a primary for a while, although it is in sync with the primary that it follows.
     */
    private static boolean misjudged(LiveMember member, Member lead, Situation situation) {
        return situation.unsettledFor(PATIENCE)
                && member.inSyncWith(lead)
                && situation.views().stream()
                        .flatMap(view -> view.beliefs().of(member.id()).stream())
                        .anyMatch(line -> !line.handshake() && line.role() == Role.PRIMARY);
    }

    /** True if no slot move, failover or replacement is under way, and every shard has a primary. */
    private static boolean rests(Situation situation) {
        return !situation.slotsMove()
                && situation.ledger().pending().isEmpty()
                && situation.shards().values().stream()
                        .allMatch(shard -> claimant(shard, situation).isPresent() && !shard.isReplacing());
    }

    /**
     * Returns a shard's owner, or else the member that alone serves its slots. A new replica that takes over
     * before it has heard of the other shards picks an epoch below that of its dead primary, and so nobody believes it.
     */
    private static Optional<LiveMember> claimant(Shard shard, Situation situation) {
        return shard.owner()
                .or(() -> shard.live().stream()
                        .filter(heir -> !heir.slots().isEmpty())
                        .filter(heir -> shard.members().stream()
                                .allMatch(mate -> mate.is(heir)
                                        || mate.ended()
                                        || (mate.live() && mate.follows().equals(heir.nodeId()))
                                        || isNewcomer(mate, situation)))
                        .filter(heir -> situation.live().stream()
                                .noneMatch(other ->
                                        !other.is(heir) && other.slots().intersects(heir.slots())))
                        .findFirst());
    }

    /** True for a new pod without slots or primary. It becomes a replica only once its shard has an owner, so nothing may wait for it. */
    private static boolean isNewcomer(Member member, Situation situation) {
        return member instanceof LiveMember live
                && live.follows().isEmpty()
                && live.slots().isEmpty()
                && situation.believedSlots(live.id()).isEmpty();
    }

    /** True if some view gives slots that a member serves to a node that is gone. */
    private static boolean disbelieved(Situation situation) {
        return situation.views().stream()
                .flatMap(view -> view.beliefs().all().stream())
                .anyMatch(line -> !situation.standingById().containsKey(line.id())
                        && line.slots().intersects(situation.cluster().servedSlots()));
    }

    /** Returns what has to come before the member can become a replica. A command that names an unknown node would fail. */
    private static Optional<WaitsUntil> obstacle(LiveMember member, LiveMember lead, Situation situation) {
        if (!member.report().view().knows(lead.id()) || !knownToAll(lead.id(), situation)) {
            return waitsUntil("all pods know " + lead.name());
        }
        if (!knownToAll(member.id(), situation)) {
            return waitsUntil("all pods know " + member.name());
        }
        if (lacksVoter(member, lead, situation)) {
            return waitsUntil(member.name() + " has heard from all primaries");
        }
        return ShardMemory.obstacle(member, lead, situation)
                .or(() -> lead.ownsSlots() && FullSyncMemory.isLacking(lead, situation)
                        ? waitsUntil(lead.name() + " has the memory for a full sync")
                        : Optional.empty());
    }

    /**
     * True if a new pod has yet to hear which slots some primary has. A replica counts its votes against the primaries that it has heard
     * from, so a minority could elect it in a partition, and it would erase the writes of its own primary afterwards. One that has not
     * heard from its own primary would also take over without that primary's slots and epoch.
     *
     * <p>The wait ends within the node time-out, because by then each primary has answered the pod or is suspected by it.
     */
    private static boolean lacksVoter(LiveMember member, LiveMember lead, Situation situation) {
        Beliefs view = member.report().view();
        List<MemberBelief> voters = Succession.voters(lead);
        return member.follows().isEmpty()
                && voters.stream()
                        .filter(voter ->
                                voters.size() > ALWAYS_SAFE_VOTERS || voter.id().equals(lead.id()))
                        .filter(voter -> voter.health() == Health.OK && voter.linkUp())
                        .filter(voter -> situation
                                .standing(voter.id())
                                .filter(owner -> !owner.live() || !owner.slots().isEmpty())
                                .isPresent())
                        .anyMatch(voter -> view.of(voter.id())
                                .map(line -> line.slots().isEmpty() && line.health() == Health.OK)
                                .orElse(true));
    }

    private static boolean knownToAll(NodeId id, Situation situation) {
        return situation.connected().stream()
                .allMatch(view ->
                        view.beliefs().knows(id) || view.tellers().stream().allMatch(situation.busPorts()::isClosed));
    }
}
