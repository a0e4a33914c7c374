package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.RolloutPort;
import com.gomomento.valkey.operator.core.rollout.Report;
import com.gomomento.valkey.operator.core.rollout.Rollouts;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Decides the rollouts from the mirror, and writes the statuses of ValkeyConfigs. */
public final class KubernetesRolloutPort implements RolloutPort {

    /** A decision is kept this many times as long as it took. So deciding takes at most a tenth of a core while thousands of clusters change. */
    private static final int REST = 10;

    private final ApiServer api;
    private final Mirror mirror;
    private final Map<String, Written> written = new ConcurrentHashMap<>();
    private volatile boolean reports = true;
    private Optional<Decision> last = Optional.empty();

    private record Decision(Rollouts rollouts, long changesOfClusters, Catalog catalog, long keptUntilNanos) {}

    /** {@code version} is that of the ValkeyConfig after the write. */
    private record Written(Report report, String version) {}

    public KubernetesRolloutPort(ApiServer api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /** Writes no statuses. The operator of one namespace sees only some of the clusters that use a ValkeyConfig. */
    public void stopReporting() {
        reports = false;
    }

    @Override
    public synchronized Rollouts observe() {
        long begin = System.nanoTime();
        long changes = mirror.clusters.changes();
        Catalog catalog = mirror.catalog();
        if (last.filter(known -> known.catalog.equals(catalog)
                        && (known.changesOfClusters == changes || begin - known.keptUntilNanos < 0))
                .isEmpty()) {
            Rollouts rollouts = Rollouts.of(
                    mirror.clusters.all().stream()
                            .filter(cluster -> cluster.incomplete().isEmpty())
                            .flatMap(cluster -> Mirror.readable(cluster.value().declaration())
                                    .map(declaration -> new Rollouts.Cluster(
                                            declaration, cluster.value().status()))
                                    .stream())
                            .toList(),
                    catalog);
            long end = System.nanoTime();
            last = Optional.of(new Decision(rollouts, changes, catalog, end + REST * (end - begin)));
            written.keySet().retainAll(catalog.configs().keySet());
        }
        return last.orElseThrow().rollouts;
    }

    @Override
    public ActionResult publish(String config, Report report) {
        ObjectName name = new ObjectName("", config);
        Optional<? extends Cached<?>> known = mirror.of(ResourceKind.CONFIG).get(name);
        Written before = written.get(config);
        // A later version may have the status of another operator, or none.
        if (!reports
                || known.isEmpty()
                || (before != null
                        && before.report.equals(report)
                        && !known.get().isLaterThan(before.version))) {
            return new ActionResult.AlreadyDone();
        }
        Answer answer = api.merge(
                ResourceKind.CONFIG.path(name) + "/status" + OwnedWriter.MANAGER,
                Map.of("status", ResourceEncoder.configStatus(report)));
        if (answer.successful()) {
            written.put(config, new Written(report, answer.body().resourceVersion()));
        }
        return answer.asResult();
    }
}
