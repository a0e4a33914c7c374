package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the sentences about a key-by-key migration that has harmed clients. An executor gives one as the reason of its result. The planner
 * turns it into values and stores those on the pods, so that no operator repeats the move unchanged.
 */
public final class MoveHarm {

    /** Annotation of a pod: the last harm that a move from its shard has done. */
    public static final String ANNOTATION = Markers.PREFIX + "harmful-move";

    private static final Pattern KEY = Pattern.compile(
            "key\\s\"([^\"]*)\"\\s\\((\\d{1,9})\\s([KM])iB,\\sslot\\s(\\d{1,5}),\\sdatabase\\s(\\d{1,9})\\)\\sblocked\\s");
    private static final Pattern WAITED = Pattern.compile("waiting\\sfor\\s\\S+\\sblocked\\s");
    private static final Pattern MISSING = Pattern.compile("\\d+\\sof\\s\\d+\\skeys\\sthat\\sleft\\s");

    private MoveHarm() {}

    /** Says that sending a key has blocked the source, and how that ended. */
    public static String blocked(KeySize key, NodeName source, Duration pause, String outcome) {
        return key + " blocked " + source + " for " + seconds(pause) + ": " + outcome;
    }

    /** Says that the source was blocked through no fault of a key, and how that ended. */
    public static String waited(NodeName source, NodeName target, Duration pause, String outcome) {
        return "waiting for " + target + " blocked " + source + " for " + seconds(pause) + ": " + outcome;
    }

    /** Says that the target has fewer keys than it was sent, although no client, expiry or eviction has removed them. */
    public static String missing(long missing, long sent, NodeName source, NodeName target) {
        return missing + " of " + sent + " keys that left " + source + " are missing on " + target;
    }

    /** True if one of these methods has made the reason. */
    public static boolean isHarm(String reason) {
        return isLoss(reason)
                || key(reason).isPresent()
                || WAITED.matcher(reason).lookingAt();
    }

    /** True if {@link #missing} has made the reason. */
    public static boolean isLoss(String reason) {
        return MISSING.matcher(reason).lookingAt();
    }

    /** Returns the key that {@link #blocked} has named, with its rounded size and without its elements. */
    public static Optional<KeySize> key(String reason) {
        Matcher key = KEY.matcher(reason);
        return key.lookingAt()
                ? Optional.of(new KeySize(
                        Integer.parseInt(key.group(4)),
                        Integer.parseInt(key.group(5)),
                        key.group(1),
                        Long.parseLong(key.group(2)) << (key.group(3).equals("M") ? 20 : 10),
                        0))
                : Optional.empty();
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0) + " s";
    }
}
