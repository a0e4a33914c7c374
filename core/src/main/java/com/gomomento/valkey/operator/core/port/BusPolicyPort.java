package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.access.BusPolicy;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.util.Collection;
import java.util.Optional;

/** Reads and writes the NetworkPolicy that closes a cluster's bus. Each write can be repeated. */
public interface BusPolicyPort {

    /** Returns what is known, without a call to the API server; empty until the policies of others are known. */
    Optional<BusPolicy> observe(ClusterDeclaration owner, Collection<PodView> pods);

    /** Creates the policy, or sets it back. It admits the cluster's pods and the operator to the bus, and everybody to the other ports. */
    ActionResult write(ClusterDeclaration owner);

    /** Deletes the policy, if the cluster owns it. */
    ActionResult delete(ClusterDeclaration owner);
}
