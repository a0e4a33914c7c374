package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Kubernetes Node.
 *
 * @param labels all labels
 * @param taints all taints; a cordoned Kubernetes node has {@link Taint#CORDON}
 */
public record Machine(Map<String, String> labels, List<Taint> taints) {

    /** Copies the collections. */
    public Machine {
        labels = Map.copyOf(labels);
        taints = List.copyOf(taints);
    }

    /** True if the scheduler puts pods with these tolerations here, as far as taints go. */
    public boolean admits(List<Toleration> tolerations) {
        return taints.stream().filter(Taint::repels).allMatch(taint -> taint.isToleratedBy(tolerations));
    }

    /** True if the labels are those that a placement asks for. */
    public boolean matches(Placement placement) {
        List<AffinityTerm> terms = placement.requiredOfMachines();
        return labels.entrySet().containsAll(placement.nodeSelector().entrySet())
                && (terms.isEmpty()
                        || terms.stream()
                                .anyMatch(term ->
                                        term.requirements().stream().allMatch(wanted -> wanted.isMetBy(labels))))
                && (placement.zones().isEmpty()
                        || placement.zones().contains(labels.getOrDefault("topology.kubernetes.io/zone", "")));
    }

    /**
     * Returns the taint that asks a pod with these tolerations to leave. A taint that announces the end of the
     * Kubernetes node says so to every pod, because no toleration outlasts that end. Any other taint says so only if it evicts the pod.
     * Taints for the Kubernetes node's own conditions don't count, because a fault of the control plane sets them on all Kubernetes
     * nodes at once.
     */
    public Optional<Taint> notice(List<Toleration> tolerations) {
        return taints.stream()
                .filter(taint -> taint.announcesRemoval() || (taint.evicts(tolerations) && !taint.isCondition()))
                .findFirst();
    }

    /**
     * Returns a taint that keeps new pods with these tolerations away, and whose purpose is unknown. It moves no pod, but whoever has set
     * it may be waiting for an eviction.
     */
    public Optional<Taint> unknownTaint(List<Toleration> tolerations) {
        return taints.stream()
                .filter(taint ->
                        taint.repels() && !taint.isCondition() && !taint.isOfStart() && !taint.announcesRemoval())
                .filter(taint -> !taint.isToleratedBy(tolerations))
                .findFirst();
    }

    /** True if the kubelet is stopping all pods, without deleting them. */
    public boolean isShuttingDown() {
        return taints.contains(Taint.SHUTDOWN);
    }

    /** True if Karpenter manages this Kubernetes node, as it also does in EKS Auto Mode and in AKS with node auto-provisioning. */
    public boolean isOfKarpenter() {
        return labels.containsKey("karpenter.sh/nodepool");
    }

    /** True if the kubelet is unreachable, or reports that the Kubernetes node is not ready. */
    public boolean isUnready() {
        return taints.stream()
                .map(Taint::key)
                .anyMatch(Set.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")::contains);
    }

    /** A taint, with the fields that Kubernetes gives it. {@code value} may be empty. */
    public record Taint(String key, String value, String effect) {

        /** What {@code kubectl cordon} and every drain set. */
        public static final Taint CORDON = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");

        /** What a cloud sets on a Kubernetes node that was shut down. Adapters add it as soon as the kubelet announces that. */
        public static final Taint SHUTDOWN = new Taint("node.cloudprovider.kubernetes.io/shutdown", "", "NoSchedule");

        /** What Karpenter sets before it removes a Kubernetes node. */
        public static final Taint KARPENTER = new Taint("karpenter.sh/disrupted", "", "NoSchedule");

        private static final Set<String> OF_REMOVAL = Set.of(
                CORDON.key,
                SHUTDOWN.key,
                KARPENTER.key,
                "karpenter.sh/disruption",
                "ToBeDeletedByClusterAutoscaler",
                "cloud.google.com/impending-node-termination");

        /** Agents for networks, disks and GPUs keep pods away until they run, and these words are in the keys of their taints. */
        private static final Pattern OF_START =
                Pattern.compile("(?i)not-?ready|unready|uninitiali[sz]ed|unregistered|start-?up");

        /** True if one of these tolerations matches this taint, if only for some time. */
        public boolean isToleratedBy(List<Toleration> tolerations) {
            return tolerations.stream().anyMatch(this::isToleratedBy);
        }

        private boolean announcesRemoval() {
            return repels()
                    && (OF_REMOVAL.contains(key)
                            || key.startsWith("aws-node-termination-handler/")
                            || key.endsWith("/drain")
                            || key.endsWith("/draining"));
        }

        private boolean evicts(List<Toleration> tolerations) {
            return effect.equals("NoExecute")
                    && tolerations.stream()
                            .noneMatch(toleration -> isToleratedBy(toleration)
                                    && toleration.tolerationSeconds().isEmpty());
        }

        private boolean isOfStart() {
            return OF_START.matcher(key).find();
        }

        private boolean repels() {
            return !effect.equals("PreferNoSchedule");
        }

        private boolean isCondition() {
            return key.startsWith("node.kubernetes.io/");
        }

        private boolean isToleratedBy(Toleration toleration) {
            return toleration.effect().orElse(effect).equals(effect)
                    && toleration.key().orElse(key).equals(key)
                    && (toleration.operator().equals(Optional.of("Exists"))
                            || toleration.value().orElse("").equals(value));
        }
    }
}
