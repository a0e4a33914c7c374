package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a volume notes about the end of its server: whether it was planned, whether it was in sight, and what its successor has received. */
final class LastServer {

    /** On a volume whose server is leaving as planned: the node id of the primary that has all its data, {@link #NO_SLOTS} or {@link #ORDERED}. */
    private static final String LEAVES = Markers.PREFIX + "planned-end";

    private static final String NO_SLOTS = "no-slots";
    private static final String ORDERED = "ordered";

    /** On a volume: has any value from when its server may have taken writes out of sight, until it is in sync with its shard again. */
    private static final String UNSEEN = Markers.PREFIX + "out-of-sight";

    /** A value of {@link #UNSEEN}: its server was leaving as planned by then, or all absent servers had ended or were being deleted. */
    private static final String ENDING = "ending";

    /** On a volume: has any value while its server is closed to clients for a restore, an import or a refill. */
    private static final String CLOSED = Markers.PREFIX + "closed";

    private LastServer() {}

    /** Adds the notes for a volume whose server is a live member. */
    static void noteLive(
            LiveMember member, Volume volume, Map<String, String> notes, Situation situation, Draft draft) {
        Optional<LiveMember> owner = situation.shardOf(member).owner();
        List<Member> shard = situation.shardOf(member).standing();
        boolean onlyCopies = hasOnlyCopies(member, volume, owner, situation);
        // A primary that was replaced behind a network partition answers the operator before it hears of its successor.
        // So it is in sight again only with a replica in sync, or if no other member can have taken over.
        boolean undisputed = member.ownsSlots()
                && situation.hasQuorum()
                && (shard.stream().anyMatch(other -> other.inSyncWith(member))
                        || shard.stream().allMatch(other -> other.is(member) || hasNoCopy(other)));
        if (onlyCopies || undisputed) {
            notes.put(UNSEEN, "");
        } else if (member.ownsSlots() && !situation.hasQuorum()) {
            notes.put(UNSEEN, doubt(volume, situation));
        }
        boolean closed = Filling.closes(member, situation);
        if (!closed || (Filling.hasUsers(member, situation) && !VolumeNotes.has(volume, UNSEEN))) {
            notes.put(CLOSED, closed ? "true" : "");
        }
        String plan = owner.map(primary -> primary.id().value()).orElse(NO_SLOTS);
        // A hibernation gives no receipt, because the volumes are then the only copies.
        if (!isLeaving(member, draft) || Hibernation.holds(situation)) {
            notes.put(LEAVES, "");
        } else if (onlyCopies || member.ownsSlots()) {
            notes.put(LEAVES, onlyCopies ? plan : ORDERED);
        }
        if (onlyCopies) {
            notes.put(SyncPoint.ANNOTATION, "");
        } else if (owner.filter(member::is).isPresent()) {
            syncPoint(member, volume, situation).ifPresent(point -> notes.put(SyncPoint.ANNOTATION, point.text()));
        } else {
            noteSuccessor(volume, notes, situation, draft);
        }
    }

    /** Adds the notes for a volume whose server does not answer, or is gone. */
    static void noteAbsent(Volume volume, Map<String, String> notes, Situation situation, Draft draft) {
        Optional<Member> member = member(volume, situation);
        if (!Filling.closes(volume.shard(), situation)) {
            notes.put(CLOSED, "");
        } else if (VolumeNotes.has(volume, CLOSED) && member.map(Member::lost).orElse(true)) {
            // Only the mover can have written to it since, and the mover begins anew with the next primary.
            notes.put(Finding.ANNOTATION, Finding.COMPARED.name());
        }
        if (!VolumeNotes.has(volume, LEAVES) && isBeingDeleted(volume, situation) && !Hibernation.holds(situation)) {
            notes.put(LEAVES, ORDERED);
        }
        // A silent primary may be taking writes behind a network partition. So may a silent replica, if most primaries
        // are out of sight and have elected it.
        boolean mayRun = member.filter(last -> last.nodeId().isPresent() && !last.ended() && mayRun(last, situation))
                .isPresent();
        if (mayRun && (hasLed(volume, situation) || !situation.hasQuorum())) {
            notes.put(UNSEEN, doubt(volume, situation));
        }
        noteSuccessor(volume, notes, situation, draft);
    }

    /** Returns the value of {@link #UNSEEN}. Pods that are deleted together go one by one, and the last primary then has no quorum. */
    private static String doubt(Volume volume, Situation situation) {
        // A server that has ended may seem silent, because its address is gone or its kubelet is late.
        boolean cutOff = mayHaveBeenCutOff(volume)
                || (!isEndPlanned(volume, situation)
                        && situation.members().values().stream()
                                .anyMatch(member -> isUnaccountedFor(member, situation)));
        return cutOff ? "true" : ENDING;
    }

    private static boolean isUnaccountedFor(Member member, Situation situation) {
        boolean ends = member.ended()
                || member.pod().filter(pod -> isInGracePeriod(pod, situation)).isPresent();
        return member.silent() ? mayRun(member, situation) : member.lost() && !ends;
    }

    /** True if a live server has no write that the primary of its shard lacks. */
    private static boolean hasOnlyCopies(
            LiveMember member, Volume volume, Optional<LiveMember> owner, Situation situation) {
        if (member.ownsSlots()) {
            return false;
        }
        if (SyncPoint.of(volume).isEmpty() && !VolumeNotes.has(volume, UNSEEN)) {
            return true;
        }
        if (owner.isEmpty()) {
            return situation.complete() && !Removal.hasSlots(member, situation) && !VolumeNotes.has(volume, UNSEEN);
        }
        // After a planned failover, the former primary has stopped at the offset at which its successor began.
        return member.inSyncWith(owner.get())
                || member.history()
                        .flatMap(own -> branch(owner.get(), own.id()))
                        .filter(branch -> offset(member) <= branch)
                        .isPresent();
    }

    private static boolean hasNoCopy(Member member) {
        return member.nodeId().isEmpty() || (member.live() && !member.ownsSlots() && !member.wasInSync());
    }

    private static boolean isLeaving(LiveMember member, Draft draft) {
        return member.outlivesPod()
                || draft.actions().stream().anyMatch(action -> switch (action) {
                    case KubernetesAction.DeletePod delete -> delete.name().equals(member.name());
                    case ValkeyAction.Failover failover ->
                        failover.mode() == ValkeyAction.Failover.Mode.GRACEFUL
                                && failover.primary().equals(member.id());
                    default -> false;
                });
    }

    /** True if a volume's pod was well, and is ending in order. The operator does not ask its server meanwhile. */
    static boolean isBeingDeleted(Volume volume, Situation situation) {
        return member(volume, situation)
                .flatMap(Member::pod)
                .filter(pod -> isInGracePeriod(pod, situation))
                .filter(pod -> pod.finished()
                        ? pod.exit().flatMap(PodView.Exit::exitCode).equals(Optional.of(0))
                        : pod.ready())
                .isPresent();
    }

    private static boolean isInGracePeriod(PodView pod, Situation situation) {
        return pod.deadline().filter(situation.now()::isBefore).isPresent();
    }

    /** A server that has just ended refuses or resets connections. Of one that is not asked, only its peers can tell. */
    private static boolean mayRun(Member absent, Situation situation) {
        if (absent.report() instanceof Unreachable(Unreachable.Reason reason, String _)) {
            return reason != Unreachable.Reason.REFUSED && reason != Unreachable.Reason.OTHER;
        }
        return !situation.spec().isStandalone()
                && situation.views().stream()
                        .flatMap(view -> absent.nodeId().flatMap(view.beliefs()::of).stream())
                        .anyMatch(line -> line.health() != MemberBelief.Health.OK);
    }

    private static Optional<SyncPoint> syncPoint(LiveMember primary, Volume volume, Situation situation) {
        SortedMap<NodeId, SyncPoint.Mark> replicas = new TreeMap<>();
        situation.shardOf(primary).live().stream()
                .filter(replica -> replica.inSyncWith(primary) && !replica.awaitsDisk())
                .forEach(replica -> mark(replica).ifPresent(mark -> replicas.put(replica.id(), mark)));
        return primary.history()
                .flatMap(own -> mark(primary).map(mark -> new SyncPoint(own.id(), mark, replicas, Optional.empty())))
                .map(fresh -> SyncPoint.of(volume)
                        .filter(noted -> !noted.isOutdatedBy(fresh))
                        .map(noted -> noted.with(Optional.empty()))
                        .orElse(fresh));
    }

    /** Notes what the shard's next primary has received. The first look counts, because later traffic blurs it. */
    private static void noteSuccessor(Volume volume, Map<String, String> notes, Situation situation, Draft draft) {
        Optional<SyncPoint> point = SyncPoint.of(volume);
        Shard shard = situation.shard(volume.shard());
        for (LiveMember next : point.isPresent() ? shard.live() : List.<LiveMember>of()) {
            String stream = point.orElseThrow().stream();
            Optional<Long> branch = shard.owner().filter(next::is).flatMap(owner -> branch(owner, stream));
            if (draft.promoted().contains(next.name())
                    && next.history().map(ReplicationHistory::id).equals(Optional.of(stream))) {
                branch = Optional.of(offset(next));
            }
            if (branch.isPresent() && !branch.equals(point.get().received().map(SyncPoint.Received::offset))) {
                boolean pings = shard.live().stream().anyMatch(other -> other.inSyncWith(next));
                SyncPoint more = point.get().succeededBy(next.id(), mark(next), branch.get(), pings, situation.now());
                notes.put(SyncPoint.ANNOTATION, more.text());
            }
        }
    }

    /** Returns the offset at which a server has left this stream. */
    private static Optional<Long> branch(Member successor, String stream) {
        return successor
                .history()
                .filter(own -> own.previousId().equals(stream))
                .map(ReplicationHistory::branchOffset);
    }

    private static Optional<SyncPoint.Mark> mark(LiveMember member) {
        return member.appendOnlyFile().map(file -> new SyncPoint.Mark(offset(member), file.bytes(), file.baseBytes()));
    }

    private static long offset(LiveMember member) {
        return member.report().offset().bytes();
    }

    /** True if the server has left as planned with nothing of its own, and the shard's primary is still the one that had its data. */
    static boolean wasRetired(Volume volume, Situation situation) {
        String noted = VolumeNotes.text(volume, LEAVES);
        return situation.volumes().user(volume).isEmpty()
                && hasEndedAsPlanned(volume, situation)
                && VolumeNotesRule.owner(volume, situation)
                        .map(owner -> owner.id().value().equals(noted) || hasOnlyFollowed(volume, owner, situation))
                        .orElse(noted.equals(NO_SLOTS) && situation.complete());
    }

    private static boolean hasOnlyFollowed(Volume volume, LiveMember owner, Situation situation) {
        return !mayHaveLed(volume, situation)
                && position(volume, situation)
                        .map(Position::epoch)
                        .equals(Optional.of(owner.self().epoch().value()));
    }

    /** True if the shard's primary is the replica that has taken over from a volume's server. */
    static boolean isSuccessorPrimary(Volume volume, Situation situation) {
        return SyncPoint.of(volume)
                .flatMap(point ->
                        VolumeNotesRule.owner(volume, situation).flatMap(owner -> branch(owner, point.stream())))
                .isPresent();
    }

    static boolean hasEndedAsPlanned(Volume volume, Situation situation) {
        return isEndPlanned(volume, situation) && !wasOutOfSight(volume);
    }

    private static boolean isEndPlanned(Volume volume, Situation situation) {
        return VolumeNotes.has(volume, LEAVES) || isBeingDeleted(volume, situation);
    }

    static boolean wasOutOfSight(Volume volume) {
        return VolumeNotes.has(volume, UNSEEN);
    }

    /** True if it was out of sight, and pods that were ending do not explain that. Nothing is deleted on this alone. */
    static boolean mayHaveBeenCutOff(Volume volume) {
        return wasOutOfSight(volume) && !VolumeNotes.text(volume, UNSEEN).equals(ENDING);
    }

    /** True if the operator has known a volume's server as a primary with slots, and not as a replica in sync since. */
    static boolean hasLed(Volume volume, Situation situation) {
        return VolumeNotes.has(volume, SyncPoint.ANNOTATION)
                || position(volume, situation)
                        .filter(noted ->
                                noted.role() == Role.PRIMARY && !noted.slots().isEmpty())
                        .isPresent();
    }

    /** False if the notes and the live servers show that a volume's server has had no writes of its own. */
    static boolean mayHaveLed(Volume volume, Situation situation) {
        Optional<Position> noted = position(volume, situation);
        if (noted.isEmpty()) {
            // Only an operator gives a server a role, and it first writes the server's id to the ValkeyNode.
            return !VolumeNotes.has(volume, VolumeNotes.UNWRITTEN)
                    && member(volume, situation)
                            .map(last -> last.nodeId().isPresent())
                            .orElse(true);
        }
        if (hasLed(volume, situation)
                || wasOutOfSight(volume)
                || VolumeNotes.standing(volume) == VolumeNotes.Standing.HEIR) {
            return true;
        }
        // No standalone replica takes over by itself. A sharded one needs the votes of most primaries, and a new epoch.
        Optional<LiveMember> owner = VolumeNotesRule.owner(volume, situation);
        if (owner.isEmpty()) {
            return !noted.get().slots().isEmpty() || !situation.complete();
        }
        long epoch = owner.get().self().epoch().value();
        return !situation.spec().isStandalone() && epoch != noted.get().epoch();
    }

    static Optional<Position> position(Volume volume, Situation situation) {
        return PrimaryEndpointSlice.correction(volume, situation).or(() -> VolumeNotes.position(volume));
    }

    /** Returns the member whose server has run on a volume last, while its ValkeyNode or its pod exists. */
    static Optional<Member> member(Volume volume, Situation situation) {
        Volumes volumes = situation.volumes();
        return volumes.user(volume)
                .or(() -> situation.members().values().stream()
                        .filter(member -> member.name().value().equals(VolumeNotes.text(volume, VolumeNotes.MEMBER))
                                && volumes.of(member).equals(Optional.of(volume)))
                        .findFirst());
    }
}
