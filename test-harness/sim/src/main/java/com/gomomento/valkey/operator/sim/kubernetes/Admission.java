package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Those who set the limits of pods beside the operator: LimitRanges, mutating webhooks and vertical autoscalers. */
public final class Admission {

    private final ApiServer api;

    /** The last limits that others gave to each pod, by UID. */
    private final Map<String, Limits> imposed = new TreeMap<>();

    /** The last version of each resized pod at which it had its first limits, by UID. */
    private final Map<String, Long> unchangedUntil = new TreeMap<>();

    private BiFunction<ObjectKey, Limits, Limits> ofNewPods = (_, asked) -> asked;
    private BiFunction<ObjectKey, Limits, Limits> ofResizes = (_, asked) -> asked;

    Admission(ApiServer api) {
        this.api = api;
    }

    /** From now on, a new pod gets the limits that {@code rule} makes of those that it asks for. An amount of 0 is no limit. */
    public void mutateNewPods(BiFunction<ObjectKey, Limits, Limits> rule) {
        ofNewPods = rule;
    }

    /** Like {@link #mutateNewPods}, for the operators' requests to resize a running pod. */
    public void mutateResizes(BiFunction<ObjectKey, Limits, Limits> rule) {
        ofResizes = rule;
    }

    /** Resizes a running pod, as a vertical autoscaler does, if this Kubernetes can. */
    public void resize(Stored pod, Limits limits) {
        if (api.resizeTo(pod.key(), pod.version(), limits) instanceof Reply.Found) {
            imposed.put(pod.uid(), limits);
        }
    }

    /** Returns the last limits that others gave to a pod, if they ever did. */
    public Optional<Limits> imposed(Stored pod) {
        return Optional.ofNullable(imposed.get(pod.uid()));
    }

    Content admit(ObjectKey key, String uid, Content content) {
        return content instanceof Content.Pod pod
                ? pod.resized(note(uid, pod.limits(), ofNewPods.apply(key, pod.limits())))
                : content;
    }

    Limits admitResize(ObjectKey pod, Limits asked) {
        return ofResizes.apply(pod, asked);
    }

    private Limits note(String uid, Limits asked, Limits given) {
        if (!given.equals(asked)) {
            imposed.put(uid, given);
        }
        return given;
    }

    void resized(Stored before) {
        unchangedUntil.putIfAbsent(before.uid(), before.version());
    }

    /** True if this version of a pod has the generation 1. Kubernetes counts generations of pods since it can resize them. */
    boolean isAsCreated(Stored pod) {
        return api.resizing() != Resizing.UNKNOWN
                && pod.version() <= unchangedUntil.getOrDefault(pod.uid(), Long.MAX_VALUE);
    }
}
