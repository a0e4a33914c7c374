package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The note that a volume may have writes which the cluster lacks, because its server has run out of sight. Such a volume is read before it
 * is deleted (docs/adr/0058-a-doubtful-volume-is-read.md).
 *
 * @param since the cluster has the server's writes up to this time; 1970 if that time is not known
 * @param led true if the operator knew the server as a primary then
 */
record Doubt(Instant since, boolean led) {

    /** On a volume: the {@link #text} of its doubt. */
    static final String ANNOTATION = Markers.PREFIX + "doubt";

    /** On a volume: has any value once its server was seen to end in time, or a reading has found nothing that the cluster lacks. */
    static final String CLEAN = Markers.PREFIX + "clean-end";

    /** Servers and readers report whole seconds, so two times that are this close may be the same moment. */
    static final Duration ROUNDING = Duration.ofSeconds(1);

    private static final String PRIMARY = "primary ";
    private static final String REPLICA = "replica ";

    /** Returns the doubt that is noted on a volume, also if it has been cleared up since. */
    static Optional<Doubt> noted(Volume volume) {
        String text = VolumeNotes.text(volume, ANNOTATION);
        String seconds = text.substring(text.indexOf(' ') + 1);
        return Check.isDigits(seconds, 15)
                ? Optional.of(new Doubt(Instant.ofEpochSecond(Long.parseLong(seconds)), text.startsWith(PRIMARY)))
                : Optional.empty();
    }

    String text() {
        return (led ? PRIMARY : REPLICA) + since.getEpochSecond();
    }

    /** True if a volume must be read before it may be deleted. That needs no note, so a write that Kubernetes refuses costs no data. */
    static boolean isOpen(Volume volume, Situation situation) {
        return volume.bound()
                && !VolumeNotes.has(volume, CLEAN)
                && !VolumeNotes.has(volume, VolumeNotesRule.BLANK)
                && (noted(volume).isPresent() || mayHaveLed(volume, situation));
    }

    private static boolean mayHaveLed(Volume volume, Situation situation) {
        Optional<Position> noted = ServerEnds.lastPosition(volume, situation);
        if (noted.isEmpty()) {
            // Only an operator gives a server a role, and it first writes the server's id to the ValkeyNode.
            return ServerEnds.lastMember(volume, situation)
                    .flatMap(Member::nodeId)
                    .isPresent();
        }
        Optional<Member> owner = VolumeNotesRule.owner(volume, situation);
        if (noted.get().slots().isEmpty() && owner.isEmpty()) {
            return false;
        }
        if (noted.get().role() == Role.PRIMARY || VolumeNotes.standing(volume) == VolumeNotes.Standing.HEIR) {
            return true;
        }
        // No standalone replica takes over by itself. In a sharded cluster, most primaries must have voted for it. If
        // they are in
        // sight and its primary still has the same epoch, they have not.
        boolean electable = !situation.hasQuorum()
                || owner.filter(primary -> primary.self().orElseThrow().epoch().value()
                                == noted.get().epoch())
                        .isEmpty();
        return electable && !situation.spec().isStandalone();
    }

    /** True if a volume's files were written as a primary's after {@link #since}. The volume must have been read. */
    boolean isConfirmedBy(CandidateVolume candidate, Situation situation) {
        Reading files = candidate.reading().orElseThrow();
        if (candidate.isBlank() || !files.writtenAt().isAfter(since.plus(ROUNDING))) {
            return false;
        }
        if (candidate.nodes().isEmpty()) {
            // A power cut may have emptied the nodes.conf of an elected replica. A standalone server never has that
            // file.
            return !situation.spec().isStandalone() || led || candidate.led();
        }
        if (candidate.led()) {
            return !candidate.slots().isEmpty() || led;
        }
        // When a partition ends, an old primary becomes a replica at once, and its kubelet may end it at any moment
        // after that.
        // Its files still have its own writes until a full sync has replaced their base. Later ones are its
        // successor's.
        return led && !(candidate.isComplete() && files.baseWrittenAt().isAfter(since));
    }
}
