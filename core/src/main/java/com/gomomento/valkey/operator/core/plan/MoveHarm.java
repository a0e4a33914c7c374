package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * How a key-by-key migration has harmed clients. An executor gives it with its result. The planner stores it on the pods, so that no operator
 * repeats the move unchanged.
 *
 * @param sentence what happened, for people
 * @param lost whether keys were missing on the target
 * @param key the key that blocked the source, if a key is to blame. It has the rounded size that the sentence shows, and no elements.
 */
public record MoveHarm(String sentence, boolean lost, Optional<KeySize> key) {

    /** Annotation of a pod: the last harm that a move from its shard has done. */
    public static final String ANNOTATION = Markers.PREFIX + "harmful-move";

    /** Says that sending a key has blocked the source, and how that ended. */
    public static MoveHarm blocked(KeySize key, NodeName source, Duration pause, String outcome) {
        return new MoveHarm(
                key + " blocked " + source + " for " + seconds(pause) + ": " + outcome,
                false,
                Optional.of(key.rounded()));
    }

    /** Says that the source was blocked through no fault of a key, and how that ended. */
    public static MoveHarm waited(NodeName source, NodeName target, Duration pause, String outcome) {
        return new MoveHarm(
                "waiting for " + target + " blocked " + source + " for " + seconds(pause) + ": " + outcome,
                false,
                Optional.empty());
    }

    /** Says that the target has fewer keys than it was sent, although no client, expiry or eviction has removed them. */
    public static MoveHarm missing(long missing, long sent, NodeName source, NodeName target) {
        return new MoveHarm(
                missing + " of " + sent + " keys that left " + source + " are missing on " + target,
                true,
                Optional.empty());
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0) + " s";
    }
}
