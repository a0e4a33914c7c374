package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks primaries for the directives of {@link ServerConfig#defaults}, and keeps those that somebody has changed. */
public final class ChangedDefaults {

    private ChangedDefaults() {}

    /** Returns the target with these further questions, if its pod is a primary's and notes the directives that it has started with. */
    static Target ask(Target target, KubernetesView view) {
        PodView pod = view.pods().get(target.name());
        if (pod == null
                || !pod.annotations().containsKey(Markers.DIRECTIVES)
                || !Observations.isRecordedPrimary(view, target.name())) {
            return target;
        }
        SortedSet<String> names = new TreeSet<>(target.directives());
        names.addAll(ServerConfig.defaults().keySet());
        return new Target(
                target.name(),
                target.ip(),
                target.port(),
                target.password(),
                names,
                target.tls(),
                target.mustBe(),
                target.mode());
    }

    /** Drops the further answers that are the default. A cluster at rest keeps its reports, and they would take most of its memory. */
    public static Observation withoutUnchanged(Observation seen, SortedMap<NodeName, Target> targets) {
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>(seen.reports());
        targets.forEach((name, target) -> {
            if (reports.get(name) instanceof NodeReport.Reachable server) {
                reports.put(name, withoutUnchanged(server, target.directives()));
            }
        });
        return new Observation(seen.kubernetes(), reports);
    }

    private static NodeReport withoutUnchanged(NodeReport.Reachable server, Set<String> needed) {
        SortedMap<String, String> kept = new TreeMap<>(server.directives());
        boolean dropped = kept.entrySet()
                .removeIf(directive ->
                        directive.getValue().equals(ServerConfig.defaults().get(directive.getKey()))
                                && !needed.contains(directive.getKey()));
        if (!dropped) {
            return server;
        }
        return new NodeReport.Reachable(
                server.id(),
                server.version(),
                server.role(),
                server.replication(),
                server.offset(),
                server.clusterOk(),
                server.currentEpoch(),
                server.view(),
                server.migrations(),
                server.memory(),
                kept,
                server.load());
    }
}
