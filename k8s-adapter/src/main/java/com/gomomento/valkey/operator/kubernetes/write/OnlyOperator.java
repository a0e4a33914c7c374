package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import java.util.Optional;

/** Where this operator runs, while no other one does. {@link Leases} finds that out. Thread-safe. */
public final class OnlyOperator {

    private volatile Optional<String> machine = Optional.empty();

    void runsOn(Optional<String> kubernetesNode) {
        machine = kubernetesNode;
    }

    /**
     * Returns the Kubernetes node that a new member should avoid. Its primary refuses writes if the operator dies together with the replica.
     * With more shards, this preference would weigh as much as that for spreading the primaries.
     */
    Optional<String> toAvoid(CreateMember member) {
        boolean mayBeRequired = member.volume().isPresent()
                && member.spec().shards() == 1
                && member.spec().replicasPerShard() > 0;
        return mayBeRequired ? machine : Optional.empty();
    }
}
