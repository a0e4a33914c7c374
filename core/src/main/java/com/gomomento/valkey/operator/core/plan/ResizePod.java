package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.time.Duration;

/**
 * Change how much CPU and memory the server of a running pod may use, without a restart. Requests and limits stay equal.
 *
 * <p>The API server only notes the new amounts. Whether the Kubernetes node has room for them, and when they are in force, shows in
 * {@link PodView#sizing}.
 *
 * @param name the pod
 * @param uid {@code metadata.uid}
 * @param version {@code metadata.resourceVersion} as it was seen. A pod that has changed since then is left alone.
 * @param cpu Kubernetes quantity; {@code 0} for a pod without a CPU limit, whose request then stays
 * @param memory Kubernetes quantity
 */
public record ResizePod(NodeName name, String uid, String version, String cpu, String memory) implements Action {

    /** Checks UID, version and quantities. */
    public ResizePod {
        Check.notBlank("uid", uid);
        Check.notBlank("version", version);
        Check.notBlank("cpu", cpu);
        Check.notBlank("memory", memory);
    }

    /** Resizes this pod as it was seen. */
    public ResizePod(PodView pod, String cpu, String memory) {
        this(pod.name(), pod.uid(), pod.version(), cpu, memory);
    }

    @Override
    public String key() {
        return "resize Pod " + name + " to " + cpu + " CPU and " + memory;
    }

    /** Another writer may resize the same pod, for instance a vertical autoscaler. The pause keeps both from fighting. */
    @Override
    public Duration settles() {
        return Duration.ofSeconds(2);
    }
}
