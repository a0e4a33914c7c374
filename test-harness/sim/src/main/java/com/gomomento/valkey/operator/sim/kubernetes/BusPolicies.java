package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BusPolicyPort;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The NetworkPolicies of a world. They stop no traffic, and no watch reports them, so an operator notices a change at its next step. */
public final class BusPolicies {

    private final Set<String> owners = new HashSet<>();
    private boolean denyAll;

    /** Somebody creates or deletes a policy that selects all pods. */
    public void denyAll(boolean present) {
        denyAll = present;
    }

    /** Returns what is wrong with a cluster's policy, if the cluster is sharded and is or is not {@code closed}. */
    public Optional<String> gap(Stored cluster, boolean closed) {
        boolean wanted = closed && !denyAll && !cluster.cluster().spec().reach().isStandalone();
        return wanted == owners.contains(cluster.uid())
                ? Optional.empty()
                : Optional.of(cluster.key() + (wanted ? " lacks its NetworkPolicy" : " has a NetworkPolicy"));
    }

    BusPolicyPort port(ApiClient client) {
        return new BusPolicyPort() {
            @Override
            public Optional<BusPolicy> observe(ClusterDeclaration owner, Collection<PodView> pods) {
                return Optional.of(new BusPolicy(
                        owners.contains(owner.uid()) ? BusPolicy.State.INTACT : BusPolicy.State.MISSING,
                        denyAll ? Optional.of("NetworkPolicy deny-all selects these pods") : Optional.empty()));
            }

            @Override
            public ActionResult write(ClusterDeclaration owner) {
                return change(owner, () -> owners.add(owner.uid()));
            }

            @Override
            public ActionResult delete(ClusterDeclaration owner) {
                return change(owner, () -> owners.remove(owner.uid()));
            }

            // The call takes as long as a read, and fails as often.
            private ActionResult change(ClusterDeclaration owner, Runnable effect) {
                ActionResult result = OwnedWriter.result(client.get(ObjectKey.cluster(owner.key())));
                if (result.perhapsApplied()) {
                    effect.run();
                }
                return result;
            }
        };
    }
}
