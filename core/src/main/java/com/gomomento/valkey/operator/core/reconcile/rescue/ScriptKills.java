package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks servers to end the scripts that have blocked them for {@code spec.failover.busySeconds}. BusyScriptRule deals with those that refuse. */
public final class ScriptKills {

    private ScriptKills() {}

    /** Returns the observation, with {@link NodeReport.Unreachable#UNKILLABLE} for each server that has refused. */
    public static Observation run(
            Context context, ValkeyPort valkey, KubernetesPort.Present cluster, Observation seen, Ledger ledger) {
        Map<NodeName, Instant> busy = ledger.busySince();
        if (busy.isEmpty() || !ChangeGate.isOpen(cluster.declaration())) {
            return seen;
        }
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>(seen.reports());
        busy.forEach((name, since) -> {
            if (!seen.report(name).runsScript()
                    || !context.targets().containsKey(name)
                    || !isDue(since, cluster, context.now())) {
                return;
            }
            ActionResult result = valkey.killScript(context.target(name));
            if (result instanceof ActionResult.Rejected) {
                reports.put(name, NodeReport.Unreachable.UNKILLABLE);
            } else if (result instanceof ActionResult.Applied) {
                context.tell(
                        Journal.Level.WARN,
                        "operator.controller.failover",
                        "killed a script that blocked its server",
                        "node",
                        name);
            }
        });
        return new Observation(seen.kubernetes(), reports, seen.access());
    }

    /** No spec is in force before the plan, so the written one and the last valid one must agree. */
    private static boolean isDue(Instant since, KubernetesPort.Present cluster, Instant now) {
        return SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                .allMatch(spec -> spec.failover()
                        .endOfScript(since)
                        .filter(end -> !end.isAfter(now))
                        .isPresent());
    }
}
