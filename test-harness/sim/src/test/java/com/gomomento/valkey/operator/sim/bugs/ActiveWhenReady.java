package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import java.time.Instant;
import java.util.Optional;

/** The status is Active when as many pods are Ready as were asked for, whether or not their servers form a cluster. */
final class ActiveWhenReady implements Planning {

    @Override
    public Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        Plan plan = Planner.plan(declaration, resolution, observation, published, ledger, now);
        ClusterStatus said = plan.status();
        long ready = observation.kubernetes().pods().values().stream()
                .filter(PodView::ready)
                .count();
        ClusterStatus told = ClusterStatus.builder(
                        ready == said.desiredNodes() ? ClusterState.ACTIVE : said.state(), said.observedGeneration())
                .message(said.message())
                .conditions(said.conditions())
                .shards(said.shards())
                .nodes(said.nodes())
                .readyNodes(said.readyNodes())
                .desiredNodes(said.desiredNodes())
                .slotsAssigned(said.slotsAssigned())
                .version(said.version())
                .endpoint(said.endpoint())
                .build();
        return new Plan(plan.actions(), told, plan.requeueAfter(), plan.reasons(), plan.events(), plan.ledger());
    }
}
