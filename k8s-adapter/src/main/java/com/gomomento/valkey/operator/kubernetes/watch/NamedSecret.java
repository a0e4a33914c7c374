package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.kubernetes.WakeListener;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.KindCache;
import com.gomomento.valkey.operator.kubernetes.cache.KindWatch;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.DecodeLimits;
import com.gomomento.valkey.operator.kubernetes.http.HeapSize;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/** Some keys of one Secret of a user, or of a ConfigMap with CAs, kept within the budget of its namespace. */
final class NamedSecret implements AutoCloseable {

    /** The bytes that this object and its cache take without content. */
    private static final int EMPTY = 2 << 10;

    /** A bundle of CAs is also held certificate by certificate, and in the form that servers load. */
    private static final int COPIES_OF_A_BUNDLE = 3;

    private static final int LARGEST_WITHOUT_BUNDLE = 64 << 10;

    /** Clusters that name the same keys of an object share it. {@code withAuthorities} allows the size of a bundle of CAs. */
    record Key(ResourceKind kind, ObjectName name, Set<String> keys, boolean withAuthorities) {
        @Override
        public String toString() {
            return kind.kind() + " " + name.name();
        }
    }

    private final Key key;
    private final Budgets budgets;
    private final WakeListener listener;
    private final KindCache<Decoded<Catalog.Secret>> cache;
    private final Set<ClusterKey> users = ConcurrentHashMap.newKeySet();
    private Optional<Budgets.Charge> charge = Optional.empty();
    private boolean closed;
    private volatile Optional<Thread> watch = Optional.empty();
    private volatile boolean known;
    private volatile boolean crowdedOut;

    NamedSecret(Key key, Budgets budgets, WakeListener listener) {
        this.key = key;
        this.budgets = budgets;
        this.listener = listener;
        this.cache = new KindCache<>(
                key.kind(),
                this::read,
                key.name(),
                key.withAuthorities() ? DecodeLimits.ofAuthorities(key.keys()) : DecodeLimits.ofSecret(key.keys()));
    }

    /** Charges the empty Secret to the budget. Returns a sentence if there is no room. */
    Optional<String> open() {
        return charge(0);
    }

    Key key() {
        return key;
    }

    Set<ClusterKey> users() {
        return users;
    }

    /** True once the API server has said whether the Secret exists. */
    boolean known() {
        return known;
    }

    boolean watched() {
        return watch.isPresent();
    }

    /** True without a watch, and while the budget has no room for the Secret. No event announces that there is room again. */
    boolean needsPolls() {
        return !watched() || crowdedOut;
    }

    /** Returns the keys, or why they were left out. Empty if there is no such Secret. */
    Optional<Decoded<Catalog.Secret>> content() {
        return cache.get(key.name()).map(Cached::value);
    }

    void watch(ApiServer api, Journal journal, InstantSource clock, CallTimeouts timeouts) {
        watch = Optional.of(Thread.ofVirtual()
                .name("kubernetes-watch-" + key.name().name())
                .start(new KindWatch<>(api, cache, _ -> wake(), _ -> false, journal, clock, timeouts)));
    }

    /** Reads the Secret from the API server. Returns its answer if that doesn't say how the Secret is. */
    Optional<Answer> reread(ApiServer api) {
        Optional<String> version = cache.get(key.name()).map(Cached::resourceVersion);
        if (known && !crowdedOut && version.isPresent()) {
            // This is asked often, and the keys that nobody needs may have a megabyte.
            Answer answer = api.metadata(key.kind().path(key.name()), cache.limits());
            if (!(answer instanceof Answer.Reply)) {
                return Optional.of(answer);
            }
            if (answer.successful() && version.get().equals(answer.body().resourceVersion())) {
                return Optional.empty();
            }
        }
        Optional<Answer> failure = cache.whyUnread(api, key.name());
        if (failure.isEmpty()) {
            known = true;
        }
        return failure;
    }

    /** Reads the Secret, and wakes its clusters if it has changed. */
    void poll(ApiServer api) {
        Optional<Decoded<Catalog.Secret>> before = content();
        if (reread(api).isEmpty() && !before.equals(content())) {
            wake();
        }
    }

    private void wake() {
        String reason = Watches.RELATED_UPDATED + key.kind().reference(key.name());
        users.forEach(cluster -> listener.wake(cluster, reason));
    }

    private Decoded<Catalog.Secret> read(KubeObject secret) {
        Optional<String> large = secret.leftOut().stream()
                .filter(path -> path.startsWith("data."))
                .findFirst();
        if (large.isPresent()) {
            charge(0);
            return new Decoded.Unusable<>(
                    large.get() + " of " + key
                            + " is too large to be read; allowed is 16 KiB for a password, 64 KiB for a TLS file, 512 KiB for CAs and 256 KiB for all other named keys");
        }
        Catalog.Secret data = key.kind() == ResourceKind.SECRET ? MirrorEntries.wholeSecret(secret) : asSecret(secret);
        long bytes = HeapSize.of(data);
        return charge(key.withAuthorities() && bytes > LARGEST_WITHOUT_BUNDLE ? COPIES_OF_A_BUNDLE * bytes : bytes)
                .<Decoded<Catalog.Secret>>map(Decoded.Unusable::new)
                .orElseGet(() -> new Decoded.Usable<>(data));
    }

    private static Catalog.Secret asSecret(KubeObject configMap) {
        SortedMap<String, String> data = configMap.texts("data");
        data.replaceAll((_, text) -> new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        return new Catalog.Secret(data);
    }

    private synchronized Optional<String> charge(long bytes) {
        if (closed) {
            return Optional.empty();
        }
        Budgets.Charge next = new Budgets.Charge(
                new Budgets.Account(key.name().namespace(), Budgets.Purpose.SECRETS, ""),
                EMPTY + HeapSize.of(key) + bytes);
        Optional<String> refusal = budgets.replace(charge, next, Budgets.Rank.NEW);
        charge = refusal.isEmpty() ? Optional.of(next) : charge;
        crowdedOut = refusal.isPresent();
        return refusal;
    }

    @Override
    public synchronized void close() {
        closed = true;
        watch.ifPresent(Thread::interrupt);
        charge.ifPresent(budgets::release);
        charge = Optional.empty();
    }
}
