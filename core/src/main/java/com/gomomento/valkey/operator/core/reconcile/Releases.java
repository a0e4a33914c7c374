package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.RequiredReplica;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps, for each cluster, what lifts the {@link RequiredReplica} of its primaries. Without an operator, the crash of a replica would stop their
 * writes for good. Thread-safe.
 */
final class Releases {

    private record Release(ClusterDeclaration cluster, Runnable lift) {}

    private final SortedMap<ClusterKey, Release> byCluster = new TreeMap<>();

    synchronized void note(ClusterDeclaration cluster, Optional<Runnable> lift) {
        lift.ifPresentOrElse(
                some -> byCluster.put(cluster.key(), new Release(cluster, some)), () -> forget(cluster.key()));
    }

    synchronized void forget(ClusterKey key) {
        byCluster.remove(key);
    }

    /** Runs and forgets the release of one cluster, if it has one and is {@code allowed} to. */
    void run(ClusterKey key, Predicate<ClusterDeclaration> allowed) {
        of(key).filter(release -> allowed.test(release.cluster())).ifPresent(release -> {
            release.lift().run();
            forget(key);
        });
    }

    private synchronized Optional<Release> of(ClusterKey key) {
        return Optional.ofNullable(byCluster.get(key));
    }

    synchronized List<Runnable> all() {
        return byCluster.values().stream().map(Release::lift).toList();
    }
}
