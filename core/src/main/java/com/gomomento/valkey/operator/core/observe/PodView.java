package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A pod that the cluster owns, by its UID.
 *
 * @param name name of the pod and of its member
 * @param uid {@code metadata.uid}
 * @param version {@code metadata.resourceVersion}; differs after every change
 * @param shard value of the label {@code valkey.gomomento.com/shard}
 * @param phase {@code status.phase}
 * @param ready true if the condition Ready is True
 * @param unreadySince when the condition Ready became False; empty if it is not False or has no time
 * @param deadline {@code metadata.deletionTimestamp}, by which the pod's processes should have ended; empty unless the
 *     pod is being deleted
 * @param machine {@code spec.nodeName}, the Kubernetes node that the pod was placed on
 * @param ip {@code status.podIP}
 * @param createdAt {@code metadata.creationTimestamp}
 * @param template fingerprint of the inputs that the pod was created from. It comes from an annotation or, without one,
 *     from the pod's own spec: {@link com.gomomento.valkey.operator.core.plan.PodRecipe#template(String, String,
 *     String, com.gomomento.valkey.operator.core.model.Placement)}
 * @param image image of the server's container
 * @param trouble why the pod is not running, in the words of Kubernetes
 * @param exit how the server's container ended. While it still runs: how another container ended that somebody added to
 *     the pod
 * @param labels all labels
 * @param annotations all annotations
 * @param sizing how much CPU and memory the server may use; empty if Kubernetes can't change that while the pod runs, or
 *     the pod does not run yet
 * @param tolerations {@code spec.tolerations}, also those that admission has added
 * @param limits the limits of the server's container, whoever set them. An amount of 0 means no limit. Unlike {@link PodView#sizing}, they are known on
 *     every Kubernetes, and also if only one of them is set.
 * @param asCreated true if it is known that nobody has changed the pod's spec since admission
 * @param volume the name of the PersistentVolumeClaim that has the server's files
 * @param nodeSilence for how long neither the operator, nor the replicas, nor the API server have reached the pod's Kubernetes node, once that is long
 *     enough for a takeover. The loop adds this fact, and no adapter does.
 * @param secondIp the second of {@code status.podIPs}, which a pod has with dual stack
 */
@RecordBuilder
public record PodView(
        NodeName name,
        String uid,
        String version,
        ShardId shard,
        Phase phase,
        boolean ready,
        Optional<Instant> unreadySince,
        Optional<Instant> deadline,
        Optional<String> machine,
        Optional<String> ip,
        Instant createdAt,
        Optional<Fingerprint> template,
        String image,
        Optional<Trouble> trouble,
        Optional<Exit> exit,
        SortedMap<String, String> labels,
        SortedMap<String, String> annotations,
        Optional<Sizing> sizing,
        List<Toleration> tolerations,
        Optional<Limits> limits,
        boolean asCreated,
        Optional<String> volume,
        Optional<Duration> nodeSilence,
        Optional<String> secondIp)
        implements PodViewBuilder.With {

    /** The reason that a kubelet gives for a container that it can't find. It has not seen it end. */
    private static final String NOT_SEEN = "ContainerStatusUnknown";

    /** Copies the maps. */
    public PodView {
        Check.notBlank("uid", uid);
        Check.notBlank("version", version);
        labels = Check.sortedCopy(labels);
        tolerations = List.copyOf(tolerations);
        annotations = Check.sortedCopy(annotations);
    }

    /** Returns a builder for a pod that is not Ready, and of which nothing else is known. */
    public static PodViewBuilder builder(
            NodeName name, String uid, String version, ShardId shard, Phase phase, Instant createdAt) {
        return PodViewBuilder.builder()
                .name(name)
                .uid(uid)
                .version(version)
                .shard(shard)
                .phase(phase)
                .createdAt(createdAt)
                .image("")
                .labels(Collections.emptySortedMap())
                .annotations(Collections.emptySortedMap())
                .tolerations(List.of());
    }

    /** True if the pod's server has ended for good. {@code restartPolicy: Never} makes these phases final. */
    public boolean finished() {
        return phase == Phase.FAILED || phase == Phase.SUCCEEDED;
    }

    /**
     * True if a kubelet saw the pod's server end. The phase alone does not say so: Kubernetes also calls the pods of a deleted Node
     * object Failed.
     */
    public boolean wasSeenToEnd() {
        return finished()
                && exit.filter(end ->
                                end.exitCode().isPresent() && !end.reason().equals(NOT_SEEN))
                        .isPresent();
    }

    /** True if the pod is being deleted, and its server has exited by itself and was not killed. */
    public boolean hasShutDown() {
        return terminating() && exit.flatMap(Exit::exitCode).equals(Optional.of(0));
    }

    /**
     * True if the server may be running: the pod has an address, and no known problem keeps it from starting. The
     * address alone is no proof, because a pod whose image can't be pulled has one too.
     */
    public boolean reachable() {
        return ip.isPresent() && (phase != Phase.PENDING || trouble.isEmpty());
    }

    /** True if the pod is being deleted. Its processes may still run, and never stop if their Kubernetes node is cut off. */
    public boolean terminating() {
        return deadline.isPresent();
    }

    /** The phases of a pod, as Kubernetes names them. */
    public enum Phase {
        /** The pod was accepted, but not all of its containers run. */
        PENDING,
        /** The pod was placed on a Kubernetes node, and its server runs. */
        RUNNING,
        /** The server ended with exit code 0. */
        SUCCEEDED,
        /** The server ended with another exit code, or the pod was evicted. */
        FAILED,
        /** Kubernetes can't get the pod's state from its Kubernetes node. */
        UNKNOWN
    }

    /** The problem that keeps a pod from running. */
    public sealed interface Trouble {

        /** Returns the explanation in the words of Kubernetes. */
        String message();
    }

    /** The scheduler found no Kubernetes node for the pod. The message is that of the condition {@code PodScheduled=False}. */
    public record Unschedulable(String message) implements Trouble {}

    /** The kubelet can't start a container. The reason is Kubernetes' own, for instance {@code ErrImagePull}. */
    public record Waiting(String reason, String message) implements Trouble {}

    /**
     * The pod was placed on a Kubernetes node, but the kubelet there has not reported it yet: {@code status.startTime} is
     * missing. This is normal for a moment. It lasts if the Kubernetes node has just died.
     */
    public record Unclaimed(String message) implements Trouble {}

    /**
     * How a pod ended.
     *
     * @param reason reason of the container or, if it has none, of the pod: {@code Error}, {@code OOMKilled},
     *     {@code Evicted}, {@code Completed} ...
     * @param exitCode exit code of the server's container, or empty if it never ran
     * @param message the last lines of the container's log, or the explanation of the kubelet
     * @param at when the server's container ended, if Kubernetes says so
     */
    public record Exit(String reason, Optional<Integer> exitCode, String message, Optional<Instant> at) {
        /** The reason of a sidecar that has ended, and that the kubelet starts again. */
        public static final String RESTARTING = "Restarting";

        /** Creates an end without its time. */
        public Exit(String reason, Optional<Integer> exitCode, String message) {
            this(reason, exitCode, message, Optional.empty());
        }
    }

    /**
     * How much CPU and memory the server of a running pod may use.
     *
     * @param asked limits in the pod's spec
     * @param inForce limits that the kubelet has applied
     * @param delay why {@code asked} is not in force yet; empty if it is, or if the kubelet has not seen it yet
     */
    public record Sizing(Limits asked, Limits inForce, Optional<Delay> delay) {

        /** True if the pod has what was asked for. */
        public boolean settled() {
            return asked.equals(inForce) && delay.isEmpty();
        }
    }

    /**
     * Limits of a container.
     *
     * @param cpuMillis thousandths of a CPU, 0 or more
     * @param memoryBytes memory in bytes, 0 or more
     */
    public record Limits(long cpuMillis, long memoryBytes) {
        /** Refuses negative amounts. */
        public Limits {
            Check.atLeast("CPU", 0, cpuMillis);
            Check.atLeast("memory", 0, memoryBytes);
        }
    }

    /**
     * Why a pod does not have its new size yet.
     *
     * @param refused true if the Kubernetes node has no room for it, now or ever. Otherwise the kubelet is applying it.
     * @param message the explanation of the kubelet; may be empty
     */
    public record Delay(boolean refused, String message) {}
}
