package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.backup.BackupSummary;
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

/** Retention knows of no loss. So backups of the emptied cluster push out the last ones that have its data. */
final class RotateAfterALoss implements Planning {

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
        Optional<BackupSummary> oblivious = said.backup()
                .map(summary -> new BackupSummary(
                        summary.lastSuccess(),
                        summary.lastBackup(),
                        summary.next(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        ClusterStatus told = said.with().backup(oblivious).build();
        return new Plan(plan.actions(), told, plan.requeueAfter(), plan.reasons(), plan.events(), plan.ledger());
    }
}
