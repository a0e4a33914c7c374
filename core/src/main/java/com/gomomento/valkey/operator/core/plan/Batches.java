package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.AclFile;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts the actions of a plan into the order in which a crash between any two of them is harmless. */
final class Batches {
    /** The batches, in the order in which they run. */
    private enum Stage {
        /** Clients may be waiting for these writes, and no other action depends on them. */
        FOR_CLIENTS,
        /**
         * If the operator crashed between a new pod and the budget that counts it, Kubernetes could evict a last copy. And a pod mounts
         * the exporter's password file only if the ACL Secret has it already.
         */
        FOR_NEW_PODS,
        /** A promotion is noted on the volume before it happens, and what was read from a volume is dropped before the volume changes. */
        VOLUMES,
        WRITES,
        RESIZES,
        /** A primary must stop requiring a replica before that replica is deleted or promoted. */
        LIFTS,
        DELETIONS,
        VOLUME_DELETIONS,
        /** A new label changes an object's resourceVersion, which the earlier writes have as a precondition. */
        OBJECTS,
        /** A claim is right only while no other server has the slots, so it must not wait behind slower commands. */
        CLAIMS,
        COMMANDS
    }

    private Batches() {}

    static List<List<Action>> of(List<Action> actions) {
        boolean createsPods = actions.stream().anyMatch(KubernetesAction.CreateMember.class::isInstance);
        Map<Stage, List<Action>> batches = actions.stream()
                .collect(Collectors.groupingBy(
                        action -> stage(action, createsPods),
                        () -> new EnumMap<>(Stage.class),
                        Collectors.toUnmodifiableList()));
        return List.copyOf(batches.values());
    }

    /** Returns the actions of all batches in one list. */
    static List<Action> ordered(List<Action> actions) {
        return of(actions).stream().flatMap(List::stream).toList();
    }

    private static Stage stage(Action action, boolean createsPods) {
        return switch (action) {
            case ClientAction _ -> Stage.FOR_CLIENTS;
            case KubernetesAction.ApplyDisruptionBudget _ when createsPods -> Stage.FOR_NEW_PODS;
            case KubernetesAction.ApplyAclFile(AclFile file)
            when createsPods && !file.further(AclFile.EXPORTER_PASSWORDS).isEmpty() -> Stage.FOR_NEW_PODS;
            case KubernetesAction.DeletePod _ -> Stage.DELETIONS;
            case KubernetesAction _ -> Stage.WRITES;
            case ObjectAction _ -> Stage.OBJECTS;
            case ResizePod _ -> Stage.RESIZES;
            case VolumeAction.Delete _ -> Stage.VOLUME_DELETIONS;
            case VolumeAction _ -> Stage.VOLUMES;
            case ValkeyAction _ when RequiredReplica.isLift(action) -> Stage.LIFTS;
            case ValkeyAction.ClaimSlots _ -> Stage.CLAIMS;
            case ValkeyAction _ -> Stage.COMMANDS;
        };
    }
}
