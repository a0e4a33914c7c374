package com.gomomento.valkey.operator.core.reconcile.adoption;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import java.util.Collection;
import java.util.Optional;

/**
 * The size with which a cluster is adopted. Removing a shard evicts a cache's keys, so that goes on only if {@code desiredShards} asks for
 * it. A smaller {@code spec.shards} does not, because it may be the first size of a cluster that has grown since.
 *
 * @param owning how many shards own slots
 */
record AdoptedSize(ClusterDeclaration cluster, AdoptionPort.Found found, int owning) {

    /** Takes the largest of the servers' counts, because a server that has just joined knows fewer shards. */
    static AdoptedSize of(ClusterDeclaration cluster, AdoptionPort.Found found, Collection<Integer> counts) {
        return new AdoptedSize(cluster, found, counts.stream().reduce(0, Math::max));
    }

    /** Returns the size for {@code status.autoscaling}; empty without autoscaling. */
    Optional<Integer> toStore() {
        return found.autoscaling().map(_ -> autoscaled());
    }

    /** Returns what the user has to change, if the adoption would remove shards unasked. */
    Optional<String> obstacle() {
        if (found.autoscaling().isEmpty()) {
            return exceeds("spec.shards", cluster.shards(), owning);
        }
        Autoscaling bounds = found.autoscaling().get();
        return exceeds("spec.autoscaling.maxShards", bounds.maxShards(), Math.min(owning, autoscaled()));
    }

    private int autoscaled() {
        // A cluster that is still being created may lack some of its first shards.
        int running = found.hasServed() && owning > 0 ? owning : Math.max(owning, cluster.shards());
        return found.desiredShards().filter(desired -> desired > 0).orElse(running);
    }

    private Optional<String> exceeds(String field, int allowed, int staying) {
        return staying > allowed ? Optional.of(AdoptionMessages.wouldShrink(owning, field, allowed)) : Optional.empty();
    }
}
