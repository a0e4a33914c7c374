package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The recipe of each shard. All have that of the spec, apart from those that can't go back to the spec's release. */
public final class Templates {

    private final ClusterSpec spec;
    private final boolean formed;
    private final SortedMap<ShardId, ServerSpec> downgrades;
    private final PodRecipe usual;
    private final Map<ShardId, PodRecipe> kept = new HashMap<>();

    /** Many rules ask for the limits of each pod, so they are read once. */
    private final Map<NodeName, Optional<PodLimits>> limits = new HashMap<>();

    /**
     * Makes the recipes.
     *
     * @param formed whether members may hold data
     * @param downgrades what shards keep because they can't go back to the spec's release
     */
    Templates(ClusterSpec spec, boolean formed, SortedMap<ShardId, ServerSpec> downgrades) {
        this.spec = spec;
        this.formed = formed;
        this.downgrades = downgrades;
        this.usual = PodRecipe.of(spec);
        downgrades.keySet().forEach(shard -> kept.put(shard, PodRecipe.of(specOf(shard))));
    }

    /** Returns the limits of a pod; empty if it does not note what it was made with. */
    public Optional<PodLimits> limits(PodView pod) {
        return limits.computeIfAbsent(
                pod.name(), _ -> PodLimits.of(pod, of(pod.shard()).server().resources()));
    }

    /** Returns the spec that members of a shard are made from. */
    public ClusterSpec specOf(ShardId shard) {
        ServerSpec server = downgrades.get(shard);
        return server == null ? spec : spec.withServer(server);
    }

    /** Returns the recipe of {@link #specOf}. */
    public PodRecipe of(ShardId shard) {
        return kept.getOrDefault(shard, usual);
    }

    /**
     * True if a member has the current image, resources and placement, or has no pod yet. If its pod can't start in a formed
     * cluster, its version, spread and annotations must be current as well.
     */
    boolean isCurrent(Member member) {
        return member.pod()
                .map(pod -> of(pod.shard()).isTemplateOf(pod)
                        && (!formed || !member.blocked() || of(pod.shard()).isOriginOf(pod)))
                .orElse(true);
    }
}
