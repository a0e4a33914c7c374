package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.declare.CaSource;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.WakeListener;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.HeapSize;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The users' Secrets that clusters refer to, and their ConfigMaps with CAs. Each is read by its name, as in a kubelet, so the operator
 * never receives a Secret that nobody has named. Only the keys that a cluster names are kept.
 *
 * <p>A watch takes a connection of its own. So only the first Secrets of a namespace get one, and the others are polled.
 */
public final class ReferencedSecrets implements AutoCloseable {

    public static final int WATCHES_PER_NAMESPACE = 64;

    /** One watch is allowed for this much heap. That gives 256 watches with a memory limit of 384 MiB. */
    private static final long HEAP_PER_WATCH = 768 << 10;

    private static final long MOST_PER_CLUSTER = 1 << 20;
    private static final Duration POLL = Duration.ofSeconds(30);

    /** After each poll, its thread sleeps this many times as long as the poll took. */
    private static final int IDLE_FACTOR = 4;

    private final ApiServer api;
    private final Budgets budgets;
    private final Journal journal;
    private final InstantSource clock;
    private final CallTimeouts timeouts;
    private final Map<NamedSecret.Key, NamedSecret> secrets = new HashMap<>();
    private final Map<ClusterKey, Set<NamedSecret>> used = new HashMap<>();
    private final Map<String, Integer> watches = new HashMap<>();
    private final Map<String, Thread> pollers = new ConcurrentHashMap<>();
    private volatile WakeListener listener = (_, _) -> {};

    public ReferencedSecrets(
            ApiServer api, Budgets budgets, Journal journal, InstantSource clock, CallTimeouts timeouts) {
        this.api = api;
        this.budgets = budgets;
        this.journal = journal;
        this.clock = clock;
        this.timeouts = timeouts;
    }

    public void start(WakeListener wakes) {
        listener = wakes;
    }

    /**
     * Adds the cluster's Secrets to its catalog. The catalog also says which ones were left out, and why. Returns a sentence if
     * the API server neither says whether one exists nor forbids the read.
     */
    public Decoded<Catalog> addTo(Catalog catalog, ClusterDeclaration cluster) {
        SortedMap<String, Catalog.Secret> found = new TreeMap<>();
        Map<String, String> unread = new HashMap<>();
        Set<NamedSecret> needed = new HashSet<>();
        long bytes = 0;
        for (Map.Entry<String, NamedSecret.Key> named : keys(cluster, catalog).entrySet()) {
            String name = named.getKey();
            if (bytes > MOST_PER_CLUSTER) {
                unread.put(
                        name,
                        "the named keys of this cluster's Secrets have more than 1 MiB; name fewer or shorter ones");
                continue;
            }
            NamedSecret.Key key = named.getValue();
            switch (use(key, cluster.key())) {
                case Decoded.Unusable<NamedSecret>(String sentence) -> unread.put(name, sentence);
                case Decoded.Usable<NamedSecret>(NamedSecret secret) -> {
                    needed.add(secret);
                    Optional<Answer> failure = secret.known() ? Optional.empty() : secret.reread(api);
                    if (failure.isPresent()) {
                        String sentence =
                                key + " could not be read: " + failure.get().words();
                        if (!failure.get().forbidden()) {
                            return new Decoded.Unusable<>(sentence);
                        }
                        // A missing right lasts, so the status must say it, and repairs must go on.
                        unread.put(name, sentence);
                        continue;
                    }
                    Optional<Decoded<Catalog.Secret>> content = secret.content();
                    if (content.orElse(null) instanceof Decoded.Usable<Catalog.Secret>(Catalog.Secret data)) {
                        found.put(name, data);
                        bytes += HeapSize.of(data);
                    } else if (content.orElse(null) instanceof Decoded.Unusable<Catalog.Secret>(String sentence)) {
                        unread.put(name, sentence);
                    }
                }
            }
        }
        keep(cluster.key(), needed);
        return new Decoded.Usable<>(
                catalog.withSecrets(found).withTenant(catalog.tenant().withUnreadSecrets(unread)));
    }

    /** Returns what to read, by the name that it has in the catalog. */
    private static Map<String, NamedSecret.Key> keys(ClusterDeclaration cluster, Catalog catalog) {
        String namespace = cluster.key().namespace();
        Optional<CaSource> authorities = References.authorities(cluster);
        Map<String, NamedSecret.Key> keys = new LinkedHashMap<>();
        if (authorities.isPresent() && authorities.get().kind() == CaSource.Kind.CONFIG_MAP) {
            CaSource source = authorities.get();
            ObjectName configMap = new ObjectName(namespace, source.name());
            keys.put(
                    source.catalogName(),
                    new NamedSecret.Key(ResourceKind.CONFIG_MAP, configMap, Set.of(source.key()), true));
        }
        References.secretKeys(cluster, catalog).forEach((name, named) -> {
            boolean hasCas = authorities.map(CaSource::catalogName).equals(Optional.of(name));
            keys.put(name, new NamedSecret.Key(ResourceKind.SECRET, new ObjectName(namespace, name), named, hasCas));
        });
        return keys;
    }

    /** Reads the cluster's Secrets directly from the API server. Returns false if one that was read before can't be read now. */
    public boolean reread(ClusterKey cluster) {
        return usedBy(cluster).stream()
                .filter(NamedSecret::known)
                .allMatch(secret -> secret.reread(api).isEmpty());
    }

    public void forget(ClusterKey cluster) {
        keep(cluster, Set.of());
    }

    private synchronized List<NamedSecret> usedBy(ClusterKey cluster) {
        return List.copyOf(used.getOrDefault(cluster, Set.of()));
    }

    private synchronized Decoded<NamedSecret> use(NamedSecret.Key key, ClusterKey cluster) {
        String namespace = cluster.namespace();
        NamedSecret secret = secrets.get(key);
        if (secret == null) {
            secret = new NamedSecret(key, budgets, (user, reason) -> listener.wake(user, reason));
            Optional<String> refusal = secret.open();
            if (refusal.isPresent()) {
                return new Decoded.Unusable<>(refusal.get());
            }
            secrets.put(key, secret);
        }
        secret.users().add(cluster);
        used.computeIfAbsent(cluster, _ -> new HashSet<>()).add(secret);
        if (!secret.watched() && mayWatch(namespace)) {
            watches.merge(namespace, 1, Integer::sum);
            secret.watch(api, journal, clock, timeouts);
        }
        if (secret.needsPolls()) {
            pollers.computeIfAbsent(
                    namespace,
                    _ -> Thread.ofVirtual().name("kubernetes-poll-" + namespace).start(() -> poll(namespace)));
        }
        return new Decoded.Usable<>(secret);
    }

    /** The last quarter of all watches is for namespaces that have few. */
    private boolean mayWatch(String namespace) {
        int own = watches.getOrDefault(namespace, 0);
        long most = budgets.heap() / HEAP_PER_WATCH;
        return own < WATCHES_PER_NAMESPACE
                && watches.values().stream().mapToInt(Integer::intValue).sum() < (own < 4 ? most : most * 3 / 4);
    }

    private synchronized void keep(ClusterKey cluster, Set<NamedSecret> needed) {
        for (NamedSecret secret : used.getOrDefault(cluster, Set.of())) {
            if (!needed.contains(secret)
                    && secret.users().remove(cluster)
                    && secret.users().isEmpty()) {
                if (secret.watched()) {
                    watches.merge(cluster.namespace(), -1, Integer::sum);
                    watches.remove(cluster.namespace(), 0);
                }
                secrets.remove(secret.key());
                secret.close();
            }
        }
        used.compute(cluster, (_, _) -> needed.isEmpty() ? null : needed);
    }

    private void poll(String namespace) {
        try {
            Thread.sleep(pollPause());
            for (List<NamedSecret> round = polled(namespace); !round.isEmpty(); round = polled(namespace)) {
                for (NamedSecret secret : round) {
                    long begin = System.nanoTime();
                    secret.poll(api);
                    Thread.sleep(Duration.ofNanos(IDLE_FACTOR * (System.nanoTime() - begin)));
                }
                Thread.sleep(pollPause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            // The next step of a cluster starts another thread if it needs one.
            pollers.remove(namespace);
        }
    }

    private Duration pollPause() {
        return timeouts.watch().compareTo(POLL) < 0 ? timeouts.watch() : POLL;
    }

    private synchronized List<NamedSecret> polled(String namespace) {
        return secrets.values().stream()
                .filter(secret -> secret.key().name().namespace().equals(namespace) && secret.needsPolls())
                .toList();
    }

    @Override
    public synchronized void close() {
        secrets.values().forEach(NamedSecret::close);
        pollers.values().forEach(Thread::interrupt);
    }
}
