package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BusPolicyPort;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.BusPolicyManifest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The NetworkPolicies that close the buses of clusters.
 *
 * @param listed whether NetworkPolicies have been listed
 * @param otherKinds the API groups of other kinds of policies; empty while that is unknown
 */
public record BusPolicies(
        OwnedWriter writer,
        Mirror mirror,
        String operatorNamespace,
        BooleanSupplier listed,
        Supplier<Optional<List<String>>> otherKinds)
        implements BusPolicyPort {

    @Override
    public Optional<BusPolicy> observe(ClusterDeclaration owner, Collection<PodView> pods) {
        if (!listed.getAsBoolean()) {
            return Optional.of(new BusPolicy(
                    BusPolicy.State.MISSING,
                    Optional.of("it can't list NetworkPolicies, for which it needs the RBAC rules of its release")));
        }
        ObjectName name = BusPolicyManifest.name(owner.key());
        Optional<Cached<BusPolicyManifest.Seen>> named = mirror.networkPolicies.get(name);
        if (named.flatMap(Cached::leftover).isPresent()) {
            // The cluster is about to take it over.
            return Optional.empty();
        }
        Optional<Cached<BusPolicyManifest.Seen>> own = named.filter(policy -> policy.ownedBy(owner.uid()));
        BusPolicy.State state = own.map(policy -> policy.value()
                                .spec()
                                .equals(Optional.of(BusPolicyManifest.digest(owner.key(), operatorNamespace)))
                        ? BusPolicy.State.INTACT
                        : BusPolicy.State.CHANGED)
                .orElse(BusPolicy.State.MISSING);
        Optional<String> others = mirror.gapInNetworkPolicies(owner)
                .map(_ -> "it can't read all NetworkPolicies of the namespace")
                .or(() -> selecting(owner, pods));
        if (others.isPresent()) {
            return Optional.of(new BusPolicy(state, others));
        }
        return otherKinds
                .get()
                .map(groups -> new BusPolicy(
                        state,
                        groups.stream()
                                .findFirst()
                                .map(group -> "policies of the API group " + group + " may select these pods")));
    }

    private Optional<String> selecting(ClusterDeclaration owner, Collection<PodView> pods) {
        List<Map<String, String>> labels = Stream.concat(
                        Stream.<Map<String, String>>of(Markers.labels(owner.key())),
                        pods.stream().map(PodView::labels))
                .toList();
        return mirror.networkPolicies.in(owner.key().namespace()).stream()
                .filter(policy ->
                        !policy.ownedBy(owner.uid()) && labels.stream().anyMatch(policy.value()::maySelect))
                .findFirst()
                .map(policy -> "NetworkPolicy " + policy.name().name() + " selects these pods");
    }

    @Override
    public ActionResult write(ClusterDeclaration owner) {
        return writer.apply(ResourceKind.NETWORK_POLICY, owner, BusPolicyManifest.of(owner, operatorNamespace));
    }

    @Override
    public ActionResult delete(ClusterDeclaration owner) {
        ObjectName name = BusPolicyManifest.name(owner.key());
        return writer.others()
                .spare(ResourceKind.NETWORK_POLICY, owner, name)
                .orElseGet(() -> writer.deleteOwn(ResourceKind.NETWORK_POLICY, owner, name));
    }
}
