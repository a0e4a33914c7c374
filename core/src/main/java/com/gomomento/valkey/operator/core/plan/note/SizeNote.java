package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a pod notes before the operator resizes it, so that the operator can tell its own changes from those of others.
 *
 * @param own the limits that the pod has apart from what it borrows for a full sync
 * @param keptBytes the memory limit that it was left with because Kubernetes took no memory back; 0 if there is none
 * @param setBack true if the operator has undone a resize by somebody else already
 */
public record SizeNote(Limits own, long keptBytes, boolean setBack) {

    private static final Pattern TEXT =
            Pattern.compile("cpu=(\\d{1,18})m,memory=(\\d{1,18}),kept=(\\d{1,18})(,set-back)?;(.*)");

    /**
     * Reads a pod's note; empty if it has none that can be read. A note that was written for other resources does not count: a late write
     * may bring it back after the pod has got a new size of the spec.
     */
    public static Optional<SizeNote> of(PodView pod) {
        return Optional.ofNullable(pod.annotations().get(Markers.OWN_SIZE))
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .filter(parts -> parts.group(5).equals(pod.annotations().get(Markers.RESOURCES)))
                .map(parts -> new SizeNote(
                        new Limits(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))),
                        Long.parseLong(parts.group(3)),
                        parts.group(4) != null));
    }

    /** Returns the text for the pod's annotation. {@code resources} is what its annotation {@link Markers#RESOURCES} says. */
    public String text(String resources) {
        return "cpu=" + own.cpuMillis() + "m,memory=" + own.memoryBytes() + ",kept=" + keptBytes
                + (setBack ? ",set-back" : "") + ";" + resources;
    }
}
