package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import java.util.Optional;

/**
 * Keeps the share of the memory that a cluster's data has. A release of the operator may have another default. With less room, a cache
 * would lose keys at its next roll, and the data of others would not fit.
 */
public final class KeptDataShare {

    private KeptDataShare() {}

    /** Returns the spec with the largest share that a pod of the cluster was made with. */
    public static ClusterSpec of(ClusterSpec spec, ObservedCluster cluster) {
        Resources resources = spec.server().resources();
        return cluster.kubernetes().pods().values().stream()
                .map(PodRecipe::resources)
                .flatMap(Optional::stream)
                .map(Resources::dataPercent)
                .max(Integer::compare)
                .filter(share -> cluster.formed() && share != resources.dataPercent())
                .map(share -> with(spec, resources.withDataPercent(share)))
                .orElse(spec);
    }

    private static ClusterSpec with(ClusterSpec spec, Resources resources) {

        return spec.withServer(spec.server().withResources(resources));
    }
}
