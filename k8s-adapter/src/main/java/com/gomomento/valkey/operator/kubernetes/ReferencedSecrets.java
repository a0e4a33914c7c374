package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * The users' Secrets that clusters refer to. Each has a watch of its own for as long as a cluster does, as in a kubelet. So the
 * operator never receives a Secret that nobody has named.
 */
final class ReferencedSecrets implements AutoCloseable {
    private final ApiServer api;
    private final Journal journal;
    private final InstantSource clock;
    private final Pace pace;
    private final Map<ObjectName, Watched> watched = new HashMap<>();
    private volatile WakeListener listener = (_, _) -> {};

    private record Watched(
            KindCache<Catalog.Secret> cache, CountDownLatch synced, Thread thread, Set<ClusterKey> users) {}

    ReferencedSecrets(ApiServer api, Journal journal, InstantSource clock, Pace pace) {
        this.api = api;
        this.journal = journal;
        this.clock = clock;
        this.pace = pace;
    }

    void start(WakeListener wakes) {
        listener = wakes;
    }

    /** Adds the cluster's Secrets to its catalog. Returns a sentence if the API server doesn't say whether one exists. */
    Decoded<Catalog> addTo(Catalog catalog, ClusterDeclaration cluster) {
        SortedMap<String, Catalog.Secret> secrets = new TreeMap<>();
        for (Map.Entry<ObjectName, Watched> secret :
                watch(cluster.key(), References.secrets(cluster, catalog)).entrySet()) {
            ObjectName name = secret.getKey();
            Watched watch = secret.getValue();
            if (watch.synced().getCount() > 0 && !watch.cache().reread(api, name)) {
                return new Decoded.Unusable<>("Secret " + name.name() + " could not be read");
            }
            watch.cache().get(name).ifPresent(found -> secrets.put(name.name(), found.value()));
        }
        return new Decoded.Usable<>(catalog.withSecrets(secrets));
    }

    /** Reads the cluster's Secrets past their watches. Returns false if one could not be read. */
    boolean reread(Catalog catalog, ClusterDeclaration cluster) {
        return watch(cluster.key(), References.secrets(cluster, catalog)).entrySet().stream()
                .allMatch(secret -> secret.getValue().cache().reread(api, secret.getKey()));
    }

    void forget(ClusterKey cluster) {
        watch(cluster, Set.of());
    }

    /** Watches just these Secrets for a cluster. */
    private synchronized Map<ObjectName, Watched> watch(ClusterKey cluster, Set<String> names) {
        Map<ObjectName, Watched> own = new TreeMap<>();
        for (String text : names) {
            ObjectName name = new ObjectName(cluster.namespace(), text);
            Watched watch = watched.computeIfAbsent(name, this::begin);
            watch.users().add(cluster);
            own.put(name, watch);
        }
        watched.forEach((name, watch) -> {
            if (!own.containsKey(name)
                    && watch.users().remove(cluster)
                    && watch.users().isEmpty()) {
                watch.thread().interrupt();
            }
        });
        watched.values().removeIf(watch -> watch.users().isEmpty());
        return own;
    }

    private Watched begin(ObjectName name) {
        Set<ClusterKey> users = ConcurrentHashMap.newKeySet();
        KindCache<Catalog.Secret> cache = new KindCache<>(ResourceKind.SECRET, Readers::wholeSecret, name);
        String reason = Watches.RELATED_UPDATED + ResourceKind.SECRET.reference(name);
        KindWatch<Catalog.Secret> watch = new KindWatch<>(
                api,
                cache,
                _ -> users.forEach(cluster -> listener.wake(cluster, reason)),
                _ -> false,
                journal,
                clock,
                pace);
        return new Watched(
                cache,
                watch.synced(),
                Thread.ofVirtual().name("kubernetes-watch-" + name.name()).start(watch),
                users);
    }

    @Override
    public synchronized void close() {
        watched.values().forEach(watch -> watch.thread().interrupt());
    }
}
