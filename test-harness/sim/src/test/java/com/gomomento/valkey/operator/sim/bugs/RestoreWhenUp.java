package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import java.time.Instant;
import java.util.Optional;

/** The cluster is formed like any other, and the restore is to follow once it is up. Clients are faster. */
final class RestoreWhenUp implements Planning {

    @Override
    public Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        ClusterDeclaration seen =
                declaration.formedAt().isPresent() ? declaration : declaration.withBootstrap(Optional.empty());
        return Planner.plan(seen, resolution, observation, published, ledger, now);
    }
}
