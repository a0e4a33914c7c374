package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The operator's annotations on a PersistentVolumeClaim. They outlive its pod, its ValkeyNode and its cluster. */
public final class VolumeNotes {

    private static final String PREFIX = "valkey.gomomento.com/";

    /** The UID of the ValkeyCluster that uses the volume. */
    public static final String CLUSTER = PREFIX + "cluster-uid";

    /** {@code spec.mode} of that cluster, in capitals. */
    public static final String MODE = PREFIX + "mode";

    /** The member for which the volume was made. */
    public static final String MEMBER = PREFIX + "member";

    /** The {@code storageClassName} with which the claim was requested. An admission policy may have given it another one. */
    public static final String ASKED_CLASS = PREFIX + "asked-class";

    /** {@link #FREE} once a server has ended on the volume before it could write, and another word while the next member tries it. */
    public static final String UNWRITTEN = PREFIX + "unwritten";

    /** A value of {@link #UNWRITTEN}. */
    public static final String FREE = "free";

    private static final String TAKEN = "taken";

    /** The {@link Position} of its server, as the operator last saw it. */
    public static final String POSITION = PREFIX + "position";

    /** The slots of the last move that its server has begun, with their target. It is missing once the resharding is over. */
    public static final String LEAVING = PREFIX + "leaving";

    /** Its {@link Standing}. */
    public static final String STANDING = PREFIX + "standing";

    /** Has any value once the operator has seen that the append-only file had the shard's data. */
    public static final String COMPLETE = PREFIX + "complete";

    /** Has any value while the cluster that uses the volume is open to everybody. Only then does the next cluster start open on it. */
    public static final String OPEN = PREFIX + "open";

    /** The UID of the deleted ValkeyCluster that has left the volume, if this cluster has taken it over. */
    public static final String LEFT_BY = PREFIX + "left-by";

    /** Where the data of the cluster that uses the volume comes from, as {@code Ancestry} writes it. It is missing if the cluster began empty. */
    public static final String ANCESTRY = PREFIX + "ancestry";

    /** The highest epoch that its earlier server had heard of, if another server was started on the volume. */
    public static final String EARLIER_EPOCH = PREFIX + "earlier-epoch";

    /** The fingerprint of a value of the cluster's annotation {@code skip-volumes} that named the volume while its server was running. */
    public static final String OUTLIVED_SKIP = PREFIX + "outlived-skip";

    /** When the operator last asked for a larger size, in seconds since 1970. */
    public static final String RESIZED_AT = PREFIX + "resized-at";

    /** Orders volumes by the epoch of their {@link #POSITION}. One without it comes first. */
    public static final Comparator<Volume> BY_EPOCH =
            Comparator.comparing(volume -> position(volume).map(Position::epoch).orElse(0L));

    private VolumeNotes() {}

    /** What the operator knows of a volume beyond its position. */
    public enum Standing {
        /** Its server was a member when the operator last looked. */
        CURRENT,
        /** Its server was a replica that could become the primary at any moment. */
        HEIR,
        /** Another server has led the shard since its own ended. */
        SUPERSEDED,
        /** The shard has gone on without it at the user's wish. It may have newer data, so the operator neither starts nor deletes it. */
        SKIPPED
    }

    /** Returns the annotations of a new volume, without {@link #ASKED_CLASS}. A port should use the method that takes the storage. */
    public static SortedMap<String, String> ofNew(String clusterUid, ClusterMode mode, NodeName member) {
        return new TreeMap<>(Map.of(CLUSTER, clusterUid, MODE, mode.name(), MEMBER, member.value()));
    }

    /** Returns the annotations of a new volume that is requested with this storage. */
    public static SortedMap<String, String> ofNew(
            String clusterUid, ClusterMode mode, NodeName member, Storage storage) {
        SortedMap<String, String> notes = ofNew(clusterUid, mode, member);
        storage.className().ifPresent(name -> notes.put(ASKED_CLASS, name));
        return notes;
    }

    /** Returns the annotations with which a new member takes a volume that no server has written to. */
    public static SortedMap<String, String> ofNextTry(NodeName member) {
        return new TreeMap<>(Map.of(UNWRITTEN, TAKEN, MEMBER, member.value(), STANDING, ""));
    }

    /** True if a volume has the annotations {@link #ofNextTry} for this member. */
    public static boolean isTakenBy(Volume volume, NodeName member) {
        return text(volume, UNWRITTEN).equals(TAKEN) && text(volume, MEMBER).equals(member.value());
    }

    /** Returns an annotation of a volume; empty text if it has none. */
    public static String text(Volume volume, String annotation) {
        return volume.annotations().getOrDefault(annotation, "");
    }

    /** Returns the value of {@link #POSITION}. */
    public static String text(Position position) {
        return position.write(new KeyValueText.Writer()).text();
    }

    /** Returns the last known position of the volume's server; empty if that server has never answered the operator. */
    public static Optional<Position> position(Volume volume) {
        return position(text(volume, POSITION));
    }

    /** Reads a value of {@link #POSITION}; empty for any other text. */
    public static Optional<Position> position(String text) {
        return KeyValueText.parse(text, Position::read);
    }

    /** Returns the value of {@link #LEAVING}. */
    public static String text(List<OpenSlot> leaving) {
        return new KeyValueText.Writer().put("open", leaving).text();
    }

    /** Returns what {@link #LEAVING} says. Any of these slots may have moved, in whole or in part. */
    public static List<OpenSlot> leaving(Volume volume) {
        return KeyValueText.parse(text(volume, LEAVING), words -> words.openSlots("open"))
                .orElse(List.of());
    }

    /** Returns the volume's standing. */
    public static Standing standing(Volume volume) {
        return Stream.of(Standing.values())
                .filter(standing -> standing.name().equals(text(volume, STANDING)))
                .findFirst()
                .orElse(Standing.CURRENT);
    }

    /** True if the volume has this annotation. */
    public static boolean has(Volume volume, String annotation) {
        return !text(volume, annotation).isEmpty();
    }

    /** Returns an annotation that is a number. */
    public static Optional<Long> number(Volume volume, String annotation) {
        return Optional.of(text(volume, annotation))
                .filter(text -> Check.isDigits(text, 15))
                .map(Long::parseLong);
    }
}
