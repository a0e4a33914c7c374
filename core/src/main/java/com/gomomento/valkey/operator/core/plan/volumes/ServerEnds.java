package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Notes on a volume whether its server has ended in sight, or since when it may have taken writes that no other server has. */
final class ServerEnds {

    /** On a volume: has any value while its server is closed to clients for a restore, an import or a refill. */
    private static final String CLOSED = Markers.PREFIX + "closed";

    private ServerEnds() {}

    /** Adds the notes for a volume whose server is a live member. */
    static void noteLive(Member member, Volume volume, SortedMap<String, String> notes, Situation situation) {
        notes.put(Doubt.CLEAN, "");
        notes.put(DoubtfulVolumes.FAILED_READING, "");
        Optional<Doubt> doubt = Doubt.noted(volume);
        if (!Filling.closes(member, situation)) {
            notes.put(CLOSED, "");
        } else if (Filling.hasUsers(member, situation) && doubt.isEmpty()) {
            notes.put(CLOSED, "true");
        }
        // A primary that was replaced behind a network partition answers the operator before it hears of its successor.
        // If that answer ended the doubt, and the kubelet then ended the server, its volume could be deleted with the
        // writes of the partition. So the doubt ends only when the server is in sync with another member, or when no
        // other member can have taken over.
        List<Member> shard = situation.shardOf(member).standing();
        boolean joined = shard.stream().anyMatch(other -> other.inSyncWith(member) || member.inSyncWith(other));
        boolean alone = member.ownsSlots()
                && !member.outlivesPod()
                && situation.hasQuorum()
                && shard.stream().allMatch(other -> other.is(member) || hasNoCopy(other));
        if (joined || alone) {
            notes.put(Doubt.ANNOTATION, "");
        } else if (doubt.isPresent()) {
            // A replica that was elected out of sight returns with slots, and may be outvoted at any moment. Its
            // position then looks like that of any replica. So the doubt records now that the server has been a
            // primary. Otherwise a reading could take its own writes for copies, and call the volume clean.
            notes.put(Doubt.ANNOTATION, (member.ownsSlots() ? doubt.get().ofPrimary() : doubt.get()).text());
        } else if (member.ownsSlots() && !situation.hasQuorum()) {
            // The operator is in the minority with this primary, and the majority may elect one of its replicas. That
            // replica lacks all that the primary has written since the two lost contact. The primary's unanswered pings
            // show that moment only while the network partition lasts, so the note is written now.
            Map<NodeId, Instant> pings =
                    member.answer().orElseThrow().load().details().unansweredPings();
            shard.stream()
                    .flatMap(other -> other.nodeId().map(pings::get).stream())
                    .min(Comparator.naturalOrder())
                    .ifPresent(since -> notes.put(
                            Doubt.ANNOTATION,
                            Doubt.of(since, Doubt.Was.PRIMARY, 0, volume, situation)
                                    .text()));
        }
    }

    /** True for a member that can't have taken over, and can't do so before its first full sync. */
    private static boolean hasNoCopy(Member member) {
        return member.nodeId().isEmpty() || (member.live() && !member.ownsSlots() && !member.wasInSync());
    }

    /** Adds the notes for a volume whose server does not answer, or is gone. */
    static void noteAbsent(Volume volume, SortedMap<String, String> notes, Situation situation) {
        Optional<Member> member = lastMember(volume, situation);
        boolean lost = member.map(Member::lost).orElse(true);
        boolean led = hasLed(volume, situation);
        if (member.filter(next -> Outage.isStarting(next, situation)).isPresent()) {
            // The end was that of an earlier server, and this one may take writes before it counts as live.
            notes.put(Doubt.CLEAN, "");
            return;
        }
        if (lost && Doubt.hasLostItsSlotsUnseen(volume, situation)) {
            notes.put(
                    Doubt.ANNOTATION,
                    Doubt.of(Doubt.EVER, Doubt.Was.PRIMARY, 0, volume, situation)
                            .lostBy(situation.now())
                            .text());
            notes.put(Doubt.CLEAN, "");
            return;
        }
        if (!Filling.closes(volume.shard(), situation)) {
            notes.put(CLOSED, "");
        } else if (lost && VolumeNotes.has(volume, CLOSED)) {
            // Only the mover can have written to it since, and the mover begins anew with the next primary.
            notes.put(Doubt.CLEAN, "true");
            return;
        }
        // A silent primary may be taking writes behind a network partition. A silent replica may be doing so, too, if
        // most primaries are out of sight, because they may have elected it. If they then lose their power, the old
        // primary serves on with the same epoch. Without a doubt, the replica's volume would be deleted unread, with
        // the writes that only it has.
        boolean mayLeadNow = member.filter(Member::silent).isPresent() && (led || !situation.hasQuorum());
        if ((lost || mayLeadNow)
                && (Doubt.isOpen(volume, situation) || (led && wasMissedBeforeItsEnd(volume, situation)))) {
            noteDoubt(volume, notes, situation);
        }
    }

    /**
     * True if a primary's end has seemed clean only for lack of a witness. Its replica was behind a network partition then, has turned up
     * since, and takes over without all that the primary had written meanwhile.
     */
    private static boolean wasMissedBeforeItsEnd(Volume volume, Situation situation) {
        Optional<Instant> heard = VolumeNotes.number(volume, Doubt.CLEAN).map(Instant::ofEpochSecond);
        return heard.isPresent()
                && lastPosition(volume, situation)
                        .flatMap(position -> missedSince(position.id(), witnesses(volume, situation), situation))
                        .filter(missed ->
                                missed.plus(Doubt.ROUNDING.multipliedBy(2)).isBefore(heard.get()))
                        .isPresent();
    }

    private static void noteDoubt(Volume volume, SortedMap<String, String> notes, Situation situation) {
        Optional<Member> member = lastMember(volume, situation);
        boolean lost = member.map(Member::lost).orElse(true);
        boolean led = hasLed(volume, situation);
        notes.put(Doubt.CLEAN, "");
        Optional<NodeId> id =
                lastPosition(volume, situation).map(Position::id).or(() -> member.flatMap(Member::nodeId));
        List<Member> witnesses = witnesses(volume, situation);
        if (id.isPresent() && witnesses.stream().anyMatch(replica -> stillHears(replica, id.get()))) {
            notes.put(Doubt.ANNOTATION, "");
            return;
        }
        Optional<Doubt> noted = Doubt.noted(volume);
        if (noted.isEmpty() && id.isPresent() && isInTouch(id.get(), volume, notes, situation)) {
            return;
        }
        Optional<Instant> missed = id.flatMap(server -> missedSince(server, witnesses, situation));
        List<Member> replicas = witnesses.stream()
                .filter(witness -> id.isPresent() && witness.follows().equals(id) && witness.wasInSync())
                .toList();
        long offset = replicas.stream()
                .mapToLong(replica -> replica.answer().orElseThrow().offset().bytes())
                .max()
                .orElse(0);
        Doubt.Was replica =
                missed.isPresent() && isBesidePrimaries(volume, situation) ? Doubt.Was.CANDIDATE : Doubt.Was.REPLICA;
        // Without a witness, nobody knows when the server was last heard. With a time that is too early, writes that
        // its replicas did receive would look lost, and an ordinary death would be reported as a loss of data. So the
        // doubt begins now.
        Doubt fresh =
                Doubt.of(missed.orElse(situation.now()), led ? Doubt.Was.PRIMARY : replica, offset, volume, situation);
        boolean besideIt = replicas.stream().allMatch(its -> its.machine().equals(LastPod.machine(volume, situation)));
        Doubt doubt = noted.isPresent() && !VolumeNotes.has(volume, Doubt.CLEAN)
                ? noted.get().updatedBy(fresh, besideIt)
                : fresh;
        doubt = Doubt.agreedEpoch(volume, situation).map(doubt::besidePrimaryOf).orElse(doubt);
        if (member.isPresent() && hasEndedBy(doubt.since(), member.get(), situation)) {
            // The server ended when its peers lost contact with it, so it has taken no writes out of their sight. The
            // note keeps the time, because a replica that turns up later may show that the contact was lost much
            // earlier.
            notes.put(Doubt.CLEAN, Long.toString(doubt.since().getEpochSecond()));
        } else if (lost && doubt.lostAt().isEmpty()) {
            notes.put(Doubt.ANNOTATION, doubt.lostBy(situation.now()).text());
        } else if (missed.isPresent() || VolumeNotesRule.isOutranked(volume, situation)) {
            notes.put(Doubt.ANNOTATION, doubt.text());
        }
    }

    /**
     * True if the shard's primary has a link to the server. Notes it if the server has become its replica. A primary whose kubelet is cut off
     * hands over, and then follows its successor for hours. Its files must not count as those of a primary that took later writes.
     */
    private static boolean isInTouch(
            NodeId server, Volume volume, SortedMap<String, String> notes, Situation situation) {
        Optional<Member> owner = VolumeNotesRule.owner(volume, situation);
        Optional<MemberBelief> line = owner.flatMap(Member::answer)
                .flatMap(answer -> answer.view().of(server))
                .filter(known -> known.health() == MemberBelief.Health.OK && known.linkUp());
        if (line.isPresent() && line.get().primary().equals(owner.get().nodeId())) {
            Position primary = VolumeNotesRule.position(owner.get(), true);
            notes.put(
                    VolumeNotes.POSITION,
                    VolumeNotes.text(new Position(server, Role.REPLICA, primary.epoch(), primary.slots())));
        }
        return line.isPresent();
    }

    /** True if most primaries are out of sight, or if the primary of a replica's volume is in doubt itself. */
    private static boolean isBesidePrimaries(Volume volume, Situation situation) {
        long unseen = situation.believedOwners().keySet().stream()
                .filter(owner -> !Succession.isLive(owner, situation))
                .count();
        Optional<Long> epoch = VolumeNotes.position(volume).map(Position::epoch);
        return 2 * unseen > situation.believedOwners().size()
                || situation.cluster().volumes().own().stream()
                        .filter(other -> other.shard().equals(volume.shard()) && !VolumeNotes.has(other, Doubt.CLEAN))
                        .filter(other ->
                                VolumeNotes.position(other).map(Position::epoch).equals(epoch))
                        .anyMatch(other -> Doubt.noted(other).map(Doubt::was).equals(Optional.of(Doubt.Was.PRIMARY)));
    }

    /** Returns the servers whose data the shard goes on with: its primary, or until it has one, all that may take over. */
    private static List<Member> witnesses(Volume volume, Situation situation) {
        Shard shard = situation.shards().getOrDefault(volume.shard(), Shard.empty(volume.shard()));
        return shard.owner().map(List::of).orElseGet(shard::live);
    }

    private static boolean stillHears(Member replica, NodeId primary) {
        return replica.follows().equals(Optional.of(primary))
                && replica.inSync()
                && UnreachablePrimary.missedSeconds(replica.answer().orElseThrow()) == 0;
    }

    private static Optional<Instant> missedSince(NodeId server, List<Member> witnesses, Situation situation) {
        return witnesses.stream()
                .flatMap(witness -> missesSince(witness, server, situation).stream())
                .max(Comparator.naturalOrder());
    }

    /** A replica knows since when it has received nothing, until its link breaks or it is promoted. Its unanswered ping outlasts both. */
    private static Optional<Instant> missesSince(Member witness, NodeId server, Situation situation) {
        Reachable answer = witness.answer().orElseThrow();
        Optional<Instant> pinged =
                Optional.ofNullable(answer.load().details().unansweredPings().get(server));
        if (!witness.follows().equals(Optional.of(server)) || !witness.wasInSync()) {
            return pinged;
        }
        Instant received = situation.now().minusSeconds(UnreachablePrimary.missedSeconds(answer));
        return Optional.of(pinged.filter(received::isAfter).orElse(received));
    }

    /** True if a kubelet has seen the server end so soon after {@code time} that it can't have taken writes in between. */
    private static boolean hasEndedBy(Instant time, Member member, Situation situation) {
        return member.pod()
                .filter(PodView::wasSeenToEnd)
                .map(pod -> pod.exit().flatMap(PodView.Exit::at).orElse(situation.now()))
                .filter(end -> end.getEpochSecond() <= time.plus(Doubt.ROUNDING).getEpochSecond())
                .isPresent();
    }

    /** True if the operator last knew a volume's server as a primary. */
    static boolean hasLed(Volume volume, Situation situation) {
        return lastPosition(volume, situation)
                .filter(position -> position.role() == Role.PRIMARY)
                .isPresent();
    }

    static Optional<Position> lastPosition(Volume volume, Situation situation) {
        return PrimaryEndpointSlice.correction(volume, situation).or(() -> VolumeNotes.position(volume));
    }

    /** Returns the member whose server has run on a volume last, while its ValkeyNode or its pod exists. */
    static Optional<Member> lastMember(Volume volume, Situation situation) {
        Volumes volumes = situation.cluster().volumes();
        return volumes.user(volume)
                .or(() -> situation.members().values().stream()
                        .filter(member -> member.name().value().equals(VolumeNotes.text(volume, VolumeNotes.MEMBER))
                                && volumes.of(member).equals(Optional.of(volume)))
                        .findFirst());
    }
}
