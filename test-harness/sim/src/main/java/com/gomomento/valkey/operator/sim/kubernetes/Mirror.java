package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Acl;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one operator knows of Kubernetes, kind by kind. Its watches and its own writes keep it up to date. */
public final class Mirror {

    private static final long START_AT_MOST_MILLIS = 30;

    /** The ValkeyRoles of every world. Each allows the command of its name. */
    private static final SortedMap<String, Catalog.Entry<Catalog.AccessRole>> ROLES =
            Check.sortedCopy(Stream.of("get", "set", Acl.TYPO)
                    .collect(Collectors.toMap(
                            command -> command,
                            command -> new Catalog.Usable<>(new Catalog.AccessRole(
                                    List.of(), List.of(new Catalog.AccessRule(command, true)))))));

    private final Map<Kind, KindMirror> mirrors = new EnumMap<>(Kind.class);
    private final Map<Kind, WatchFeed> feeds = new EnumMap<>(Kind.class);
    private final Map<Kind, Boolean> synced = new EnumMap<>(Kind.class);
    private final Consumer<ClusterKey> wake;
    private final Dice dice;
    private final Map<String, String> secretNamespaces;
    private final Map<String, Catalog.AccessRole> addedRoles;

    /**
     * Starts the watches.
     *
     * @param wake called for every cluster once all kinds were listed, and then for every change
     */
    public Mirror(
            ApiServer api, Timeline timeline, Dice dice, ApiWeather weather, Life life, Consumer<ClusterKey> wake) {
        this.wake = wake;
        this.addedRoles = api.roles;
        this.secretNamespaces = api.secretNamespaces;
        this.dice = dice;
        for (Kind kind : api.kinds()) {
            KindMirror mirror = new KindMirror(this::changed);
            mirrors.put(kind, mirror);
            feeds.put(
                    kind, new WatchFeed(kind, api, timeline, dice.split(), mirror, weather, life, () -> listed(kind)));
        }
        api.listen(change -> feed(change.object().key().kind()).deliverNews());
        for (Kind kind : api.kinds()) {
            if (kind != Kind.POD) {
                feed(kind).list(dice.below((int) START_AT_MOST_MILLIS));
            }
        }
    }

    /**
     * Disturbs one watch for {@code millis}. If {@code anew} is true, the watch breaks and lists again after that time.
     * Otherwise it hears nothing for that time, and then catches up.
     */
    public void disturb(Kind kind, long millis, boolean anew) {
        if (anew) {
            feed(kind).list(millis);
        } else {
            feed(kind).goDeaf(millis);
        }
    }

    /**
     * Starts with old lists instead of waiting for new ones, as if their answers had been on their way for long.
     *
     * @param version version of Kubernetes when the lists were made
     * @param silentMillis time until the watches report what has happened since
     */
    public void rewind(long version, long silentMillis) {
        for (Kind kind : feeds.keySet()) {
            feed(kind).rewind(version, silentMillis);
        }
    }

    /** Makes every watch work again. */
    public void mend() {
        feeds.values().forEach(WatchFeed::mend);
    }

    /** True if every kind was listed at least once. Operators don't wait for ValkeyBackups. */
    public boolean ready() {
        return synced.size() + (watches(Kind.BACKUP) && !hasListed(Kind.BACKUP) ? 1 : 0) == feeds.size();
    }

    boolean watches(Kind kind) {
        return feeds.containsKey(kind);
    }

    boolean hasListed(Kind kind) {
        return synced.containsKey(kind);
    }

    KindMirror of(Kind kind) {
        return Optional.ofNullable(mirrors.get(kind)).orElseThrow();
    }

    Optional<Stored> get(ObjectKey key) {
        return of(key.kind()).get(key);
    }

    List<Stored> ownedBy(Kind kind, String uid) {
        return of(kind).all().stream().filter(object -> object.ownedBy(uid)).toList();
    }

    Catalog catalog() {
        return catalog(
                of(Kind.CONFIG).all(), of(Kind.IMAGE).all(), of(Kind.SECRET).all(), addedRoles);
    }

    /** Returns the catalog as the clusters of one namespace see it. */
    Catalog catalog(String namespace) {
        Catalog all = catalog();
        SortedMap<String, Catalog.Secret> secrets = new TreeMap<>(all.secrets());
        secrets.keySet()
                .removeIf(
                        name -> !secretNamespaces.getOrDefault(name, namespace).equals(namespace));
        return all.withSecrets(secrets);
    }

    /** Returns the catalog as the API server has it. */
    public static Catalog catalog(ApiServer api) {
        return catalog(api.list(Kind.CONFIG), api.list(Kind.IMAGE), api.list(Kind.SECRET), api.roles);
    }

    /** Builds the catalog that ValkeyClusters refer to from these objects. */
    public static Catalog catalog(List<Stored> configObjects, List<Stored> imageObjects) {
        return catalog(configObjects, imageObjects, List.of(), Map.of());
    }

    private static Catalog catalog(
            List<Stored> configObjects,
            List<Stored> imageObjects,
            List<Stored> secretObjects,
            Map<String, Catalog.AccessRole> added) {
        SortedMap<String, Catalog.Entry<Catalog.Config>> configs = new TreeMap<>();
        for (Stored object : configObjects) {
            if (object.content() instanceof Content.Config(Catalog.Config config)) {
                configs.put(object.key().name(), new Catalog.Usable<>(config));
            }
        }
        SortedMap<String, Catalog.Entry<Catalog.Image>> images = new TreeMap<>();
        for (Stored object : imageObjects) {
            if (object.content() instanceof Content.Image(Catalog.Image image)) {
                images.put(object.key().name(), new Catalog.Usable<>(image));
            }
        }
        SortedMap<String, Catalog.Secret> secrets = new TreeMap<>();
        for (Stored object : secretObjects) {
            if (object.content() instanceof Content.Passwords(Catalog.Secret secret)) {
                secrets.put(object.key().name(), secret);
            }
        }
        SortedMap<String, Catalog.Entry<Catalog.AccessRole>> roles = new TreeMap<>(ROLES);
        added.forEach((name, role) -> roles.put(name, new Catalog.Usable<>(role)));
        return new Catalog(configs, images, roles, secrets);
    }

    private WatchFeed feed(Kind kind) {
        return Optional.ofNullable(feeds.get(kind)).orElseThrow();
    }

    private void listed(Kind kind) {
        boolean first = synced.put(kind, true) == null;
        if (first && kind == Kind.NODE) {
            // List pods only now. A ValkeyNode may say that its pod existed. If the pod is missing in a later list, it
            // is really gone.
            feed(Kind.POD).list(dice.below((int) START_AT_MOST_MILLIS));
        }
        if (first && ready()) {
            of(Kind.CLUSTER).all().forEach(this::changed);
            if (hasListed(Kind.BACKUP)) {
                of(Kind.BACKUP).all().forEach(this::changed);
            }
        }
    }

    private void changed(Stored object) {
        if (!ready()) {
            return;
        }
        switch (object.key().kind()) {
            case CLUSTER -> wake.accept(key(object));
            case CONFIG, IMAGE -> of(Kind.CLUSTER).all().forEach(cluster -> wake.accept(key(cluster)));
            case BACKUP ->
                wake.accept(
                        new ClusterKey(object.key().namespace(), object.backup().clusterRef()));
            case CLAIM ->
                wake.accept(
                        new ClusterKey(object.key().namespace(), object.claim().cluster()));
            case READER, NODE, POD, SERVICE, CONFIG_MAP, SECRET, DISRUPTION_BUDGET, MOVER ->
                of(Kind.CLUSTER).all().stream()
                        .filter(cluster ->
                                object.ownedBy(cluster.uid()) || object.content() instanceof Content.Passwords)
                        .forEach(cluster -> wake.accept(key(cluster)));
        }
    }

    private static ClusterKey key(Stored cluster) {
        return new ClusterKey(cluster.key().namespace(), cluster.key().name());
    }
}
