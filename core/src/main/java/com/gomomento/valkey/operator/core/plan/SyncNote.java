package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the operator has already concluded from a promoted server. The server's counter and log last as long as its pod. Without this note
 * on the pod, each restart of the operator would report a loss again that the user has acknowledged.
 *
 * @param refusedSyncs how many of its refused partial syncs have been examined
 * @param reportedOffset the offset of the last promotion for which lost writes were reported; -1 if there is none
 */
public record SyncNote(long refusedSyncs, long reportedOffset) {

    /** The annotation of the pod that holds the note. */
    public static final String ANNOTATION = Markers.PREFIX + "examined-syncs";

    private static final Pattern FORM = Pattern.compile("(\\d{1,18}) (-1|\\d{1,18})");

    /** Reads the note of a pod. A text that somebody else has written counts as no note. */
    public static SyncNote of(PodView pod) {
        Matcher text = FORM.matcher(pod.annotations().getOrDefault(ANNOTATION, ""));
        return text.matches()
                ? new SyncNote(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)))
                : new SyncNote(0, -1);
    }

    /** Returns how many refusals are yet to be examined. A server that was never promoted has replaced no primary, so it has none. */
    public long newRefusals(ReplicationHistory history) {
        return history.previousId().isEmpty() ? 0 : Math.max(0, history.refusedSyncs() - refusedSyncs);
    }

    /** Returns the value of the annotation. */
    public String text() {
        return refusedSyncs + " " + reportedOffset;
    }
}
