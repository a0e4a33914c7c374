package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.List;

/**
 * The reason with which an adapter rejects a write to a pod, if admission would change the pod's spec with it. The kubelet restarts a container
 * whose image has changed, so an adapter must find that out before each write. The planner replaces such a pod (ADR 66).
 */
public final class AdmissionRefusal {

    private static final String BEGIN = "admission would change the spec of pod ";

    private AdmissionRefusal() {}

    /** Returns the reason for a pod whose containers have these images now. */
    public static String of(String pod, List<String> images) {
        return begin(pod) + String.join(", ", images) + ") with any write, which could restart it";
    }

    /** True if {@link #of} has made this reason. */
    public static boolean is(String reason) {
        return reason.startsWith(BEGIN);
    }

    /** True if {@link #of} has made this reason for this pod. */
    public static boolean isAbout(NodeName pod, String reason) {
        return reason.startsWith(begin(pod.value()));
    }

    /** Returns a fingerprint that is the same for all refused pods with the same images. */
    public static Fingerprint images(String reason) {
        return Fingerprint.of(reason.substring(reason.indexOf('(')));
    }

    private static String begin(String pod) {
        return BEGIN + pod + " (";
    }
}
