package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        return taints.stream()
                .filter(Taint::repels)
                .allMatch(taint -> tolerations.stream().anyMatch(taint::isToleratedBy));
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
     * Returns the taint by which somebody says that a pod with these tolerations should leave. A cordon says so to every pod. Taints for
     * the Kubernetes node's own conditions don't count, because a fault of the control plane sets them on all Kubernetes nodes at once.
     */
    public Optional<Taint> notice(List<Toleration> tolerations) {
        return taints.stream()
                .filter(taint -> taint.equals(Taint.CORDON)
                        || (taint.repels()
                                && !taint.isCondition()
                                && tolerations.stream()
                                        .noneMatch(toleration -> taint.isToleratedBy(toleration)
                                                && toleration
                                                        .tolerationSeconds()
                                                        .isEmpty())))
                .findFirst();
    }

    /** True if Kubernetes does not hear the kubelet, or hears that it is not ready. */
    public boolean isUnready() {
        return taints.stream()
                .map(Taint::key)
                .anyMatch(Set.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")::contains);
    }

    /** A taint, with the fields that Kubernetes gives it. {@code value} may be empty. */
    public record Taint(String key, String value, String effect) {

        /** What {@code kubectl cordon} and every drain set. */
        public static final Taint CORDON = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");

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
