package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.kubernetes.SimKubernetesPort;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.Optional;

/**
 * Checks that pods have the CPU and memory of the spec or what others gave them, and no longer what they had for a copy. Each server's
 * {@code maxmemory} must be that of the smallest pod in its shard, or 0 if none has a limit.
 */
final class PodSize {

    private PodSize() {}

    /** Returns the difference between a running pod and the spec, or empty. */
    static Optional<String> gap(Stored pod, ClusterSpec spec, Truth truth) {
        Limits own = own(pod, spec, truth);
        Limits asked = pod.pod().limits();
        Limits inForce = pod.pod().state().inForce().orElse(asked);
        // Kubernetes 1.33 can't take memory back.
        boolean keeps = truth.api().resizing() == Resizing.GROWS
                && asked.memoryBytes() > own.memoryBytes()
                && asked.cpuMillis() == own.cpuMillis()
                && (inForce.equals(asked) || pod.pod().state().delay().isPresent());
        if (!keeps && !(asked.equals(own) && inForce.equals(own))) {
            return Optional.of("pod " + pod.key().name() + " has " + inForce + " and asks for " + asked
                    + ", but should have " + own);
        }
        long maxmemory = truth.owned(Kind.POD, pod.owner().orElseThrow()).stream()
                .filter(mate -> mate.pod().shard().equals(pod.pod().shard()))
                .mapToLong(mate -> room(own(mate, spec, truth).memoryBytes(), spec))
                .filter(bytes -> bytes > 0)
                .min()
                .orElse(0);
        return truth.roster()
                .inPod(pod.uid())
                .map(process -> process.server().report().memory().maxBytes())
                .filter(bytes -> bytes != maxmemory)
                .map(bytes -> "the server in pod " + pod.key().name() + " has a maxmemory of " + bytes + ", not "
                        + maxmemory);
    }

    /** The operator may have given the size of the spec to a pod that had another one from others. */
    private static Limits own(Stored pod, ClusterSpec spec, Truth truth) {
        Resources resources = spec.server().resources();
        Limits wanted = SimKubernetesPort.limits(resources.cpu(), resources.memory());
        if (pod.pod().limits().equals(wanted)) {
            return wanted;
        }
        return truth.api().admission().imposed(pod).orElse(wanted);
    }

    private static long room(long memoryBytes, ClusterSpec spec) {
        Resources resources = spec.server().resources();
        if (!spec.server().directives().containsKey("maxmemory")) {
            return memoryBytes / 100 * resources.dataPercent();
        }
        return resources.limitsMemory() && memoryBytes >= resources.memoryBytes()
                ? ServerConfig.maxmemory(spec)
                : Math.min(ServerConfig.maxmemory(spec), MemoryBudget.safeMaxmemory(memoryBytes));
    }
}
