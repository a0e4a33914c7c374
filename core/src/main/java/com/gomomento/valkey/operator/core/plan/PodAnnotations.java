package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.util.Map;

/** Shortens and compares users' pod annotations. The planner only compares them, so a digest may stand for a long value. */
public final class PodAnnotations {

    private static final int LONGEST_KEPT = 256;

    private PodAnnotations() {}

    /** Returns what an adapter needs to keep of an annotation. The operator's own annotations stay whole. */
    public static String abridged(String name, String value) {
        return value.length() <= LONGEST_KEPT || name.startsWith(Markers.PREFIX)
                ? value
                : "digest:" + Fingerprint.of(value).hex();
    }

    /** True if these annotations of a pod have this one, whole or {@link #abridged}. */
    public static boolean have(Map<String, String> annotations, String name, String value) {
        String present = annotations.get(name);
        return present != null && (present.equals(value) || present.equals(abridged(name, value)));
    }
}
