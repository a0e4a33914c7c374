package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Answers whether the parts of a step that act outside of the plan may change a cluster. */
public final class ChangeGate {
    private final KubernetesPort kubernetes;
    private final KubernetesPort.Present cluster;
    private Optional<Boolean> confirmed = Optional.empty();
    private Optional<Boolean> confirmedWithCopies = Optional.empty();

    public ChangeGate(KubernetesPort kubernetes, KubernetesPort.Present cluster) {
        this.kubernetes = kubernetes;
        this.cluster = cluster;
    }

    /** True unless the user has paused the cluster. */
    public static boolean isOpen(ClusterDeclaration declaration) {
        return !declaration.paused();
    }

    /**
     * True if the gate is open and the API server confirms the inputs of this step. An outdated cache could let a revoked password in
     * again. The API server is asked once in a step, so call this only just before a change.
     */
    public boolean isOpenOnFreshInputs() {
        if (confirmed.isEmpty()) {
            confirmed = Optional.of(confirms(kubernetes::refreshInputs));
        }
        return confirmed.get();
    }

    /** Like {@link #isOpenOnFreshInputs}, and the API server also confirms the volumes and backups. */
    public boolean isOpenOnFreshCopies() {
        if (confirmedWithCopies.isEmpty()) {
            confirmedWithCopies = Optional.of(confirms(kubernetes::refresh));
        }
        return confirmedWithCopies.get();
    }

    private boolean confirms(Predicate<ClusterDeclaration> refresh) {
        return isOpen(cluster.declaration())
                && refresh.test(cluster.declaration())
                && kubernetes.observe(cluster.declaration().key()) instanceof KubernetesPort.Present now
                && inputs(now).equals(inputs(cluster));
    }

    /** False if the cache may lack a volume or a backup that has the data which seems lost. */
    public boolean confirmsLoss() {
        return SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                        .allMatch(asked ->
                                asked.storage().isEmpty() && asked.backup().isEmpty())
                || !isOpen(cluster.declaration())
                || isOpenOnFreshCopies();
    }

    private static List<Object> inputs(KubernetesPort.Present cluster) {
        KubernetesView view = cluster.view();
        return List.of(
                cluster.declaration(),
                SpecResolver.resolve(cluster.declaration(), cluster.catalog(), ZoneSpread.BEST_EFFORT),
                cluster.catalog().secrets(),
                cluster.catalog().tenant().awaited(),
                view.credentials(),
                view.rotation(),
                view.aclFile(),
                view.certificates(),
                view.volumes().volumes().keySet(),
                view.backups().backups().stream()
                        .filter(Backup::isGood)
                        .map(Backup::name)
                        .toList(),
                ClusterStatus.backupIn(cluster.published()).lastLoss(),
                cluster.published().flatMap(ClusterStatus::readOnlyRequest).map(RestoreRequest::attempt),
                cluster.published()
                        .flatMap(ClusterStatus::unfinishedFill)
                        .map(fill -> List.of(fill.user(), fill.lost(), fill.attempt())));
    }
}
