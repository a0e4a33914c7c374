package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The operator's own metrics. No label names a cluster, so their number is fixed and the port tells nothing about tenants. */
final class Metrics {

    /**
     * Actions outside of a plan, by the message with which they are logged. The journal is the one place that hears of all of them, from
     * the loop, from the sampler and from the threads that watch primaries.
     */
    static final Map<String, String> UNPLANNED = Map.ofEntries(
            Map.entry("primary has ended, issued FAILOVER FORCE on replica", "FailoverAfterCrash"),
            Map.entry("Kubernetes node of primary is lost, issued FAILOVER FORCE on replica", "FailoverAfterNodeLoss"),
            Map.entry("pod of primary is being deleted, failover to replica", "FailoverOfDeletedPod"),
            Map.entry("Kubernetes node of primary shuts down, failover to replica", "FailoverAtShutdown"),
            Map.entry("primary seems to hang, filling its backlog so that its kubelet can tell", "FillBacklog"),
            Map.entry("stopping a former primary that still runs", "StopFormerPrimary"),
            Map.entry("users set at run time", "SetUsers"),
            Map.entry("users were changed by somebody else, setting them back", "RestoreUsers"),
            Map.entry("rotating passwords of internal users", "BeginRotation"),
            Map.entry("logging in with new passwords of internal users", "SwitchCredentials"),
            Map.entry("revoking old passwords of internal users", "EndRotation"),
            Map.entry("writing TLS files", "MountCertificates"),
            Map.entry("TLS files in force", "ReloadTls"),
            Map.entry("autoscaling changes the number of shards", "Autoscale"),
            Map.entry("autoscaling keeps the number of shards", "HoldAutoscaling"),
            Map.entry("adopted cluster of v0.6", "Adopt"));

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Map<ClusterKey, Reason.Kind> waiting = new ConcurrentHashMap<>();
    private final Histogram reconciles = Histogram.builder()
            .name("valkey_operator_reconcile_seconds")
            .help("Steps of the reconcile loop.")
            .classicOnly()
            .withoutExemplars()
            .register(registry);
    private final Counter actions = Counter.builder()
            .name("valkey_operator_actions_total")
            .help("Actions that steps have planned, and those that were done outside of a plan.")
            .labelNames("action")
            .withoutExemplars()
            .register(registry);
    private volatile BooleanSupplier leads = () -> true;

    Metrics() {
        // A counter that first appears with the value 1 has no increase, so an alert would miss the first failover.
        UNPLANNED.values().forEach(actions::initLabelValues);
        GaugeWithCallback.builder()
                .name("valkey_operator_waiting_clusters")
                .help("Clusters that differ from their spec, by their worst reason.")
                .labelNames("reason")
                .callback(gauge -> {
                    for (Reason.Kind kind : Reason.Kind.values()) {
                        gauge.call(
                                Collections.frequency(waiting.values(), kind),
                                kind.name().toLowerCase(Locale.ROOT));
                    }
                })
                .register(registry);
    }

    /** Adds the gauge for the operator's memory. */
    void watch(MemoryWatch memory) {
        GaugeWithCallback.builder()
                .name("valkey_operator_memory_used_ratio")
                .help("How much of its memory for clusters the operator has used. It warns from 0.65.")
                .callback(gauge -> gauge.call(memory.used()))
                .register(registry);
    }

    /** Adds the gauge that says whether this operator leads. */
    void watch(BooleanSupplier leading) {
        leads = leading;
        GaugeWithCallback.builder()
                .name("valkey_operator_leader")
                .help("1 if this operator leads, and 0 if it stands by.")
                .callback(gauge -> gauge.call(leading.getAsBoolean() ? 1 : 0))
                .register(registry);
    }

    /** Serves {@code /metrics} on all addresses until the process ends. */
    void serve(int port) throws IOException {
        HTTPServer.builder().port(port).registry(registry).buildAndStart();
    }

    /** Returns a journal that counts the actions outside of a plan, and passes every entry on. */
    Journal counting(Journal journal) {
        return entry -> {
            Optional.ofNullable(UNPLANNED.get(entry.message()))
                    .ifPresent(action -> actions.labelValues(action).inc());
            journal.record(entry);
        };
    }

    /** Returns the planner, with its actions and reasons counted. */
    Planning planning() {
        return (declaration, resolution, observation, published, ledger, now) ->
                count(declaration.key(), Planner.plan(declaration, resolution, observation, published, ledger, now));
    }

    /** Returns the steps of a loop, which are counted and timed. */
    Fleet.Step counted(ReconcileLoop loop) {
        return (key, ledger, clock, rest) -> {
            try (var _ = reconciles.startTimer()) {
                ReconcileLoop.Outcome outcome = loop.step(key, ledger, clock, rest);
                if (outcome.gone() || !leads.getAsBoolean()) {
                    waiting.remove(key);
                }
                return outcome;
            }
        };
    }

    double actionsTotal(String action) {
        return actions.labelValues(action).get();
    }

    private Plan count(ClusterKey key, Plan plan) {
        plan.actions()
                .forEach(action ->
                        actions.labelValues(action.getClass().getSimpleName()).inc());
        plan.reasons().stream()
                .findFirst()
                .ifPresentOrElse(worst -> waiting.put(key, worst.kind()), () -> waiting.remove(key));
        return plan;
    }
}
