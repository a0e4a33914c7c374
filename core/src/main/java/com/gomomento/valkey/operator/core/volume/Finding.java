package com.gomomento.valkey.operator.core.volume;

import java.util.Optional;
import java.util.stream.Stream;

/** Why the cluster does not seem to need a volume whose server has ended. A volume that may have lost writes is skipped instead. */
public enum Finding {
    /** Its server has left as planned, or never had data. This is the receipt with which a volume goes at once. */
    RETIRED,
    /** Its server had only copies. Such a volume is the first to go when room is needed. */
    REPLICA,
    /** Its server was a primary, and an exact comparison shows that the shard has all its writes. */
    COMPARED,
    /** There is no sign of a loss, and no proof against one. Such a volume never goes before its time. */
    INCONCLUSIVE;

    /** The annotation of a claim that has the name of its finding. */
    public static final String ANNOTATION = "valkey.gomomento.com/finding";

    /** True if a volume is known to have no write that the cluster lacks. */
    public static boolean rulesOutLoss(Volume volume) {
        return of(volume).filter(found -> found != INCONCLUSIVE).isPresent();
    }

    /** Returns the finding that is noted on a volume. */
    public static Optional<Finding> of(Volume volume) {
        String noted = VolumeNotes.text(volume, ANNOTATION);
        return noted.isEmpty() || VolumeNotes.standing(volume) == VolumeNotes.Standing.SKIPPED
                ? Optional.empty()
                : Stream.of(values()).filter(one -> one.name().equals(noted)).findFirst();
    }
}
