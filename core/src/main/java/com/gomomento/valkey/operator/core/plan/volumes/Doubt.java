package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The note that a volume may have writes which the cluster lacks, because its server has run out of sight. Such a volume is read before it
 * is deleted (docs/adr/0058-a-doubtful-volume-is-read.md).
 *
 * @param since the cluster has the server's writes up to this time; {@link #EVER} if it may lack any of them
 * @param was what the operator knew the server to be then
 * @param lostAt when the operator first saw that the server's pod was deleted or had ended; empty until then
 * @param offset the highest replication offset of the server's replicas at that time; 0 if none has answered
 * @param epoch of the server's shard when the doubt began. Every election in the shard raises it.
 */
record Doubt(Instant since, Was was, Optional<Instant> lostAt, long offset, long epoch) {

    /** What a server was when the operator lost sight of it. */
    enum Was {
        /** A primary, or a replica that has come back as one. */
        PRIMARY,
        /** A replica that was lost together with its primary, whose writes it gets, or with most primaries, which may elect it. */
        CANDIDATE,
        REPLICA
    }

    /** On a volume: the {@link #text} of its doubt. */
    static final String ANNOTATION = Markers.PREFIX + "doubt";

    /**
     * On a volume: {@code true} once a reading has found nothing that the cluster lacks. If its server was seen to end in time, it is the second
     * until which the others are believed to have heard that server.
     */
    static final String CLEAN = Markers.PREFIX + "clean-end";

    /** Servers and readers report whole seconds, so two times that are this close may be the same moment. */
    static final Duration ROUNDING = Duration.ofSeconds(1);

    /** A time before every write. */
    static final Instant EVER = Instant.EPOCH;

    private static final Pattern TEXT =
            Pattern.compile("(primary|candidate|replica) (\\d{1,15}) (\\d{1,15}) (\\d{1,18}) (\\d{1,18})");

    /** Returns a doubt that begins now, about a server whose pod is not known to be lost. */
    static Doubt of(Instant since, Was was, long offset, Volume volume, Situation situation) {
        long epoch =
                ServerEnds.lastPosition(volume, situation).map(Position::epoch).orElse(0L);
        return new Doubt(since, was, Optional.empty(), offset, epoch);
    }

    /** Returns the doubt that is noted on a volume, also if it has been cleared up since. */
    static Optional<Doubt> noted(Volume volume) {
        Matcher words = TEXT.matcher(VolumeNotes.text(volume, ANNOTATION));
        if (!words.matches()) {
            return Optional.empty();
        }
        long lostAt = Long.parseLong(words.group(3));
        return Optional.of(new Doubt(
                Instant.ofEpochSecond(Long.parseLong(words.group(2))),
                Was.valueOf(words.group(1).toUpperCase(Locale.ROOT)),
                lostAt == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(lostAt)),
                Long.parseLong(words.group(4)),
                Long.parseLong(words.group(5))));
    }

    String text() {
        return was.name().toLowerCase(Locale.ROOT) + " " + since.getEpochSecond() + " "
                + lostAt.map(Instant::getEpochSecond).orElse(0L) + " " + offset + " " + epoch;
    }

    /** Returns this doubt for a server whose pod is gone by {@code now}. */
    Doubt lostBy(Instant now) {
        return new Doubt(since, was, Optional.of(lostAt.orElse(now)), offset, epoch);
    }

    /** Returns this doubt for a cluster that has the server's writes at most up to {@code time}. */
    Doubt noLaterThan(Instant time) {
        return time.isBefore(since) ? new Doubt(time, was, lostAt, offset, epoch) : this;
    }

    /**
     * Returns this doubt, or {@code fresh} if that is better founded.
     *
     * @param sameMachine true if the replicas run on the server's Kubernetes node, so that no network partition was between them
     */
    Doubt updatedBy(Doubt fresh, boolean sameMachine) {
        // When its link breaks or times out, a replica counts its silent seconds from zero again, although it has heard
        // nothing. If the doubt moved to that later time, the primary's writes up to then would count as received, and
        // its volume could be deleted with them. So a later time needs proof, which is usually an offset that has
        // grown.
        boolean credible = offset > 0 || sameMachine || fresh.since.isBefore(since);
        return fresh.offset > offset && credible ? fresh : this;
    }

    /** Returns this doubt for a server that has come back with slots. */
    Doubt ofPrimary() {
        return new Doubt(since, Was.PRIMARY, lostAt, offset, epoch);
    }

    /**
     * Returns the doubt that is left if the shard goes on with the data of the primary of {@code primaryEpoch}. In the same epoch, the cluster
     * has all that a replica can have got from that primary. In a later one, the replica may have been elected out of sight and outvoted on its
     * return. Its files are then a replica's again, and still have the writes that it took.
     */
    Doubt besidePrimaryOf(long primaryEpoch) {
        return was == Was.CANDIDATE && epoch == primaryEpoch
                ? new Doubt(since, Was.REPLICA, lostAt, offset, epoch)
                : this;
    }

    /** True if a volume must be read before it may be deleted. That needs no note, so a write that Kubernetes refuses costs no data. */
    static boolean isOpen(Volume volume, Situation situation) {
        if (!volume.bound() || VolumeNotes.has(volume, VolumeNotesRule.BLANK)) {
            return false;
        }
        return hasLostItsSlotsUnseen(volume, situation)
                || (!VolumeNotes.has(volume, CLEAN) && (noted(volume).isPresent() || mayHaveLed(volume, situation)));
    }

    /**
     * True if other shards serve the slots that a primary had until its end, and no doubt says so yet. A resharding would have emptied its
     * note first, and a successor in its own shard would have superseded it. So somebody has made a server of another shard follow it, and
     * that server may have taken over without any of its data.
     */
    static boolean hasLostItsSlotsUnseen(Volume volume, Situation situation) {
        return situation.cluster().servedSlots().equals(SlotSet.ALL)
                && VolumeNotesRule.owner(volume, situation).isEmpty()
                && VolumeNotes.standing(volume) != VolumeNotes.Standing.SUPERSEDED
                && VolumeNotes.position(volume)
                        .filter(noted ->
                                noted.role() == Role.PRIMARY && !noted.slots().isEmpty())
                        .isPresent()
                && noted(volume).filter(doubt -> doubt.since.equals(EVER)).isEmpty();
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
        // No standalone replica takes over by itself.
        return !situation.spec().isStandalone()
                && !agreedEpoch(volume, situation).equals(noted.map(Position::epoch));
    }

    /**
     * Returns the epoch of the live primary of a volume's shard, while most primaries are in sight. A replica needs their votes to replace its
     * primary, so none has been elected since that epoch began.
     */
    static Optional<Long> agreedEpoch(Volume volume, Situation situation) {
        if (!situation.hasQuorum()) {
            return Optional.empty();
        }
        return VolumeNotesRule.owner(volume, situation)
                .map(primary -> primary.self().orElseThrow().epoch().value());
    }

    /** True if a volume's files show a promotion that the note lacks, or a primary's writes after {@link #since}. It must have been read. */
    boolean isConfirmedBy(CandidateVolume candidate, Situation situation) {
        Reading files = candidate.reading().orElseThrow();
        boolean later = files.writtenAt().isAfter(since.plus(ROUNDING));
        if (candidate.isBlank()) {
            return false;
        }
        if (candidate.led() && candidate.slots().isEmpty()) {
            // An old primary that hears of its successor may drop its keys and stay a primary without slots. Its
            // append-only file still has the writes from before. If it counted as a primary whose slots were moved
            // away, those writes would be deleted.
            return later && was == Was.PRIMARY && since.isAfter(EVER);
        }
        if (candidate.led()) {
            return later || was != Was.PRIMARY;
        }
        if (candidate.nodes().isEmpty()) {
            // A power cut may have emptied the nodes.conf of a replica that was elected out of sight, so later writes
            // may be its own. A standalone server never has that file, and no standalone replica takes over by itself.
            return later && (was == Was.PRIMARY || !situation.spec().isStandalone());
        }
        // When a network partition ends, an old primary becomes a replica at once, and its kubelet may end it at any
        // moment after that. Its nodes.conf is then a replica's, but its append-only file has its own writes until a
        // full sync has replaced the base. If the role alone decided, the volume would be deleted with those writes. A
        // base from before the loss of the pod is from the server's own rewrite, and shows no full sync.
        boolean replaced = candidate.isComplete()
                && lostAt.isPresent()
                && !files.baseWrittenAt().isBefore(lostAt.get());
        return later && was != Was.REPLICA && !replaced;
    }
}
