package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.observe.Observation;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the next step of a cluster. This is {@link Planner#plan}, or what an embedder puts around it: for example a planner
 * that leaves out actions which another part of the program takes care of. Must be a pure function of its arguments.
 */
@FunctionalInterface
public interface Planning {

    /**
     * Plans the next step; see {@link Planner#plan} for the arguments.
     *
     * @return the actions, the status and the next ledger
     */
    Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now);
}
