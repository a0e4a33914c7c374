package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.TemplateNote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** What only a new pod can change, by shard: image, resources and placement. Knows also which pods have the current ones. */
public final class Templates {

    private final ClusterSpec spec;
    private final boolean formed;
    private final SortedMap<ShardId, ServerSpec> downgrades;
    private final Fingerprint fingerprint;
    private final Fingerprint origin;

    /** Names of pods that have the current image, resources and placement. */
    private final Set<NodeName> current = new HashSet<>();

    /** Many rules ask for the limits of each pod, so they are read once. */
    private final Map<NodeName, Optional<PodLimits>> limits = new HashMap<>();

    /**
     * Compares all pods with the spec.
     *
     * @param formed whether members may hold data
     * @param downgrades what shards keep because they can't go back to the spec's release
     */
    Templates(ClusterSpec spec, boolean formed, SortedMap<ShardId, ServerSpec> downgrades, KubernetesView kubernetes) {
        this.spec = spec;
        this.formed = formed;
        this.downgrades = downgrades;
        this.fingerprint = ServerConfig.template(spec);
        this.origin = ServerConfig.origin(spec);
        for (PodView pod : kubernetes.pods().values()) {
            if (pod.template().equals(Optional.of(of(pod.shard())))) {
                current.add(pod.name());
            }
        }
    }

    /** Returns the fingerprint of the spec's image, resources and placement. */
    Fingerprint fingerprint() {
        return fingerprint;
    }

    /** Returns the fingerprint of what else a pod is made from: version, spread over zones and the user's annotations. */
    Fingerprint origin() {
        return origin;
    }

    /** True if the pod was made from the current version, spread and annotations, or does not tell. */
    boolean isOfThisOrigin(PodView pod) {
        // A shard that keeps its release has another version, and so another fingerprint.
        Fingerprint its = downgrades.containsKey(pod.shard()) ? ServerConfig.origin(specOf(pod.shard())) : origin;
        return its.hex().equals(pod.annotations().getOrDefault(Markers.ORIGIN, its.hex()));
    }

    /** Returns the limits of a pod; empty if it does not note what it was made with. */
    public Optional<PodLimits> limits(PodView pod) {
        return limits.computeIfAbsent(
                pod.name(), _ -> PodLimits.of(pod, specOf(pod.shard()).server().resources()));
    }

    /** Returns the spec that members of a shard are made from. */
    public ClusterSpec specOf(ShardId shard) {
        ServerSpec kept = downgrades.get(shard);
        return kept == null ? spec : spec.withServer(kept);
    }

    /** Returns the fingerprint of the image, resources and placement for a shard. */
    public Fingerprint of(ShardId shard) {
        return downgrades.containsKey(shard) ? ServerConfig.template(specOf(shard)) : fingerprint;
    }

    /** True if the pod of this name has the current image, resources and placement. */
    boolean isCurrent(NodeName pod) {
        return current.contains(pod);
    }

    /** True if a pod that can be resized while it runs has all that the spec asks for, except for CPU and memory. */
    boolean differsInSizeOnly(PodView pod) {
        ServerSpec wanted = specOf(pod.shard()).server();
        return !isCurrent(pod.name())
                && pod.sizing().isPresent()
                && ServerConfig.resources(pod)
                        .filter(made -> made.resizesTo(wanted.resources()))
                        .map(made -> TemplateNote.of(
                                wanted.image(),
                                TemplateNote.cpu(made),
                                made.memory(),
                                spec.placement(),
                                wanted.exporter(),
                                TemplateNote.sidecars(wanted)))
                        .equals(pod.template());
    }

    /**
     * True if a member has the current image, resources and placement, or has no pod yet. If its pod can't start in a formed
     * cluster, its version, spread and annotations must be current as well.
     */
    boolean isCurrent(Member member) {
        return member.pod()
                .filter(pod -> !isCurrent(member.name()) || (formed && member.blocked() && !isOfThisOrigin(pod)))
                .isEmpty();
    }
}
