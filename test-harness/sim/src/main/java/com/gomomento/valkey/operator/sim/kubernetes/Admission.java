package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Those who set the limits and the images of pods beside the operator: LimitRanges, mutating webhooks and vertical autoscalers. */
public final class Admission {

    private final ApiServer api;

    /** The last limits that others gave to each pod, by UID. */
    private final Map<String, Limits> imposed = new TreeMap<>();

    /** The last version of each resized pod at which it had its first limits, by UID. */
    private final Map<String, Long> unchangedUntil = new TreeMap<>();

    private BiFunction<ObjectKey, Limits, Limits> ofNewPods = (_, asked) -> asked;
    private BiFunction<ObjectKey, Limits, Limits> ofResizes = (_, asked) -> asked;

    /** The image that the container of each pod really has, by UID. {@link Content.Pod#image} is the one that was asked for. */
    private final Map<String, String> images = new TreeMap<>();

    private final Set<String> renamed = new TreeSet<>();

    private UnaryOperator<String> imageOfNewPod = image -> image;
    private UnaryOperator<String> imageAfterWrite = image -> image;

    /** What the kubelet does when the image of a pod has changed. */
    Consumer<Stored> imageChanged = _ -> {};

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

    /** From now on, the first rule renames the image of each new pod, and the second that of each pod to which an operator writes. */
    public void mutateImages(UnaryOperator<String> atCreation, UnaryOperator<String> atWrite) {
        imageOfNewPod = atCreation;
        imageAfterWrite = atWrite;
    }

    /** From now on, all images are sent through a mirror. An image that comes from there already stays. */
    public void mirrorImages() {
        UnaryOperator<String> rule = image -> image.startsWith("mirror/") ? image : "mirror/" + image;
        mutateImages(rule, rule);
    }

    /** Returns the image that the container of a pod really has. */
    public String image(Stored pod) {
        return images.getOrDefault(pod.uid(), pod.pod().image());
    }

    /** True if a write has changed the image of this pod after its creation. */
    public boolean hasChangedImage(Stored pod) {
        return renamed.contains(pod.uid());
    }

    /** Returns the image that a pod would have after a write, as a dry run shows it. */
    String imageAfterWrite(Stored pod) {
        return imageAfterWrite.apply(image(pod));
    }

    /** Somebody has written to the metadata of a pod. */
    public void admitWrite(Stored pod) {
        String admitted = imageAfterWrite(pod);
        if (!admitted.equals(image(pod))) {
            images.put(pod.uid(), admitted);
            renamed.add(pod.uid());
            imageChanged.accept(pod);
        }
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
        if (content instanceof Content.Pod pod) {
            images.put(uid, imageOfNewPod.apply(pod.image()));
        }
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
