package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.kubernetes.cache.Deletions.Gone;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.DecodeLimits;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Leftovers;
import com.gomomento.valkey.operator.kubernetes.objects.MirrorEntries;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mirror of one kind: the latest known state of each object.
 *
 * <p>The result of each own write is stored at once, because watch events arrive late. Until the watch has caught up
 * with that write, older states of the object are ignored. Deleted objects are remembered for 10 minutes, so that late
 * events don't bring them back.
 *
 * <p>All other events are taken in the order in which they arrive. Their versions may be lower, because restoring
 * a backup turns versions back.
 */
public final class KindCache<T> {

    /** A change in the mirror. {@code before} is empty for a new object, {@code after} for one that is gone. */
    public record Change<T>(Optional<Cached<T>> before, Optional<Cached<T>> after) {}

    /**
     * An object in the mirror.
     *
     * @param writtenAt when an own write or a direct read stored this state, in {@link System#nanoTime}; empty once the
     *     watch has confirmed it
     * @param unreported true if a direct read found a change by somebody else. The next watch event then reports the
     *     change, even if the state is the same
     */
    private record Slot<T>(Cached<T> object, Optional<Long> writtenAt, boolean unreported) {

        boolean writtenAfter(long time) {
            return writtenAt.filter(at -> at - time >= 0).isPresent();
        }
    }

    private final ResourceKind kind;
    private final Function<KubeObject, T> reader;
    private volatile String path;
    private final Optional<String> selector;
    private final TreeMap<ObjectName, Slot<T>> slots = new TreeMap<>();
    private final DecodeLimits limits;
    private final MirrorAdmission admission;

    private final Index<T> byOwner = new Index<>(object -> object.owner().map(Cached.Owner::uid));
    private final Index<T> leftovers = new Index<>(object -> object.leftover().map(Leftovers.Seen::cluster));
    private Index<T> byValue = new Index<>(_ -> Optional.empty());

    /** When each object came into the mirror, by namespace and UID. */
    private final Map<ObjectName, Long> since = new ConcurrentHashMap<>();

    private final Deletions gone = new Deletions();
    private Optional<UnaryOperator<T>> reduction = Optional.empty();
    private long changes;

    /**
     * Creates an empty mirror.
     *
     * @param reader extracts what is kept of an object; it must accept every object
     */
    KindCache(ResourceKind kind, Function<KubeObject, T> reader, MirrorAdmission admission) {
        this(
                kind,
                reader,
                DecodeLimits.USUAL,
                admission,
                kind.path(),
                kind.labelSelector()
                        .map(labels -> "labelSelector=" + URLEncoder.encode(labels, StandardCharsets.UTF_8)));
    }

    /** Creates an empty mirror of a single object, whatever its labels. The reader must keep its value within a budget. */
    public KindCache(ResourceKind kind, Function<KubeObject, T> reader, ObjectName only, DecodeLimits limits) {
        this(
                kind,
                reader,
                limits,
                MirrorAdmission.unlimited(kind),
                kind.path(only.namespace()),
                Optional.of("fieldSelector=metadata.name%3D" + only.name()));
    }

    private KindCache(
            ResourceKind kind,
            Function<KubeObject, T> reader,
            DecodeLimits limits,
            MirrorAdmission admission,
            String path,
            Optional<String> selector) {
        this.limits = limits;
        this.admission = admission;
        this.kind = kind;
        this.reader = reader;
        this.path = path;
        this.selector = selector;
    }

    /** Lets an object that outgrows its budget stay with a smaller value. Without this, it leaves the mirror. */
    synchronized void reduceBy(UnaryOperator<T> smaller) {
        reduction = Optional.of(smaller);
    }

    /** Sets the key by which {@link #indexed} finds objects. Call it while the mirror is empty. */
    synchronized void indexBy(Function<T, Optional<String>> key) {
        byValue = new Index<>(object -> key.apply(object.value()));
    }

    public DecodeLimits limits() {
        return limits;
    }

    /** See {@link MirrorAdmission#sweep}. */
    public synchronized void sweep() {
        admission.sweep();
    }

    public Gaps gaps() {
        return admission.gaps();
    }

    /** When the object with this UID came into the mirror, in {@link System#nanoTime}. Takes no lock. */
    Optional<Long> since(String namespace, String uid) {
        return Optional.ofNullable(since.get(new ObjectName(namespace, uid)));
    }

    /** True if the object with this UID was deleted lately. */
    synchronized boolean wasDeleted(String uid) {
        return gone.of(uid).isPresent();
    }

    /** The path that lists its objects in one namespace. */
    public String pathIn(String namespace) {
        return kind.path(namespace) + selector.map(query -> "?" + query).orElse("");
    }

    public void restrictTo(String namespace) {
        path = kind.path(namespace);
    }

    /** The path that lists its objects, with these parameters. */
    String path(String... parameters) {
        String query = Stream.concat(Stream.of(parameters), selector.stream()).collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    /** Reads one object from the API server into the mirror. Returns false if the API server does not say how it is. */
    public boolean reread(ApiServer api, ObjectName name) {
        return whyUnread(api, name).isEmpty();
    }

    /** As {@link #reread}, but returns the answer if it is a failure. */
    public Optional<Answer> whyUnread(ApiServer api, ObjectName name) {
        Optional<String> known = get(name).map(Cached::uid);
        Answer answer = api.get(kind.path(name), limits);
        if (answer.successful()) {
            seen(answer.body(), System.nanoTime());
        } else if (answer.notFound()) {
            known.ifPresent(uid -> knownGone(name, uid, System.nanoTime()));
        } else {
            return Optional.of(answer);
        }
        return Optional.empty();
    }

    public ResourceKind kind() {
        return kind;
    }

    public Cached<T> read(KubeObject object) {
        return Cached.of(kind, object, reader.apply(object), MirrorEntries.incomplete(kind, object));
    }

    public synchronized Optional<Cached<T>> get(ObjectName name) {
        return Optional.ofNullable(slots.get(name)).map(Slot::object);
    }

    /** A number that grows with each change that readers can see. What was derived from the objects holds while it stays the same. */
    public synchronized long changes() {
        return changes;
    }

    /** All objects, ordered by name. */
    public synchronized List<Cached<T>> all() {
        return slots.values().stream().map(Slot::object).toList();
    }

    /** The objects of one namespace, ordered by name. */
    public synchronized List<Cached<T>> in(String namespace) {
        return slots.subMap(new ObjectName(namespace, ""), new ObjectName(namespace, "~")).values().stream()
                .map(Slot::object)
                .toList();
    }

    /** The objects controlled by the cluster with this UID, ordered by name. */
    public synchronized List<Cached<T>> ownedBy(String namespace, String clusterUid) {
        return byOwner.get(namespace, clusterUid);
    }

    /** The objects that were made for a cluster of this name, and have no owner. */
    public synchronized List<Cached<T>> leftoversOf(ClusterKey cluster) {
        return leftovers.get(cluster.namespace(), cluster.name());
    }

    /** The objects for which the function of {@link #indexBy} returns this key, ordered by name. */
    synchronized List<Cached<T>> indexed(String namespace, String key) {
        return byValue.get(namespace, key);
    }

    /** Stores an object from a watch event. Returns the change, or empty if readers would see no difference. */
    public synchronized Optional<Change<T>> observed(Cached<T> object) {
        boolean deletedByUs = gone.of(object.uid()).filter(Gone::confirmed).isPresent();
        if (deletedByUs) {
            return Optional.empty();
        }
        Optional<Cached<T>> newerWrite = Optional.ofNullable(slots.get(object.name()))
                .filter(slot -> slot.writtenAt().isPresent())
                .map(Slot::object)
                .filter(ours -> !object.reaches(ours));
        if (newerWrite.isPresent()) {
            // The event is older than our write. The state that our write returned already contains somebody else's
            // change, so report that change now.
            slots.computeIfPresent(object.name(), (_, slot) -> new Slot<>(slot.object(), slot.writtenAt(), false));
            return Optional.of(new Change<>(newerWrite, newerWrite));
        }
        // A "deleted" event may only mean that the object had lost its label. Now it is back.
        gone.remove(object.uid());
        return put(new Slot<>(object, Optional.empty(), false)).change();
    }

    /** Removes an object after a "deleted" event of the watch. */
    public synchronized Optional<Change<T>> observedGone(ObjectName name, String uid, long now) {
        return forget(name, uid, new Gone(now, false));
    }

    /**
     * Replaces the content of the mirror by a new list, except own writes that are newer than the list. Each object is stored
     * as it arrives, so that the budgets also hold while a list is read.
     */
    final class Listing {
        private final long asked;
        private final Set<ObjectName> unlisted;

        /** {@code asked} is when the list was requested, in {@link System#nanoTime}. */
        Listing(long asked) {
            this.asked = asked;
            synchronized (KindCache.this) {
                unlisted = new TreeSet<>(slots.keySet());
            }
        }

        Optional<Change<T>> add(Cached<T> object) {
            synchronized (KindCache.this) {
                unlisted.remove(object.name());
                boolean goneSince = gone.of(object.uid())
                        .filter(deletion -> deletion.at() - asked >= 0)
                        .isPresent();
                boolean overtaken = Optional.ofNullable(slots.get(object.name()))
                        .filter(slot -> slot.writtenAfter(asked) && !object.reaches(slot.object()))
                        .isPresent();
                if (goneSince || overtaken) {
                    return Optional.empty();
                }
                gone.remove(object.uid());
                return put(new Slot<>(object, Optional.empty(), false)).change();
            }
        }

        /**
         * Removes the objects that the whole list lacked.
         *
         * @param version the version of the list. Only objects written later can exist and yet be missing from it
         * @param keeps called for each object that is missing from the list. True keeps the object in the mirror, for
         *     instance a pod that {@code StrayPods} still checks
         */
        List<Change<T>> finish(String version, Predicate<Cached<T>> keeps) {
            synchronized (KindCache.this) {
                List<Change<T>> changes = new ArrayList<>();
                for (ObjectName name : unlisted) {
                    Slot<T> slot = slots.get(name);
                    if (slot != null
                            && !(slot.writtenAfter(asked) && slot.object().isLaterThan(version))
                            && !keeps.test(slot.object())) {
                        drop(name).ifPresent(changes::add);
                    }
                }
                return changes;
            }
        }
    }

    /** Stores the state that an own write returned. */
    public void written(KubeObject object, long now) {
        answered(read(object), now, false);
    }

    /**
     * Stores the state that a direct read returned. It may contain changes by others that the watch has not reported
     * yet. Returns a sentence if there is no room for the object.
     */
    public Optional<String> seen(KubeObject object, long now) {
        return answered(read(object), now, true);
    }

    private synchronized Optional<String> answered(Cached<T> object, long now, boolean othersToo) {
        Slot<T> slot = slots.get(object.name());
        boolean changed = slot == null || !slot.object().looksLike(object);
        // The same version looks different if there was no room for it before.
        boolean late = slot != null
                && slot.object().uid().equals(object.uid())
                && slot.object().reaches(object)
                && !(changed && slot.object().resourceVersion().equals(object.resourceVersion()));
        if (late || gone.of(object.uid()).isPresent()) {
            return Optional.empty();
        }
        boolean unreported = (othersToo && changed) || (slot != null && slot.unreported());
        return put(new Slot<>(object, Optional.of(now), unreported)).refusal();
    }

    /** Removes an object after the API server answered, to a delete or a direct read, that it is gone. */
    public synchronized void knownGone(ObjectName name, String uid, long now) {
        forget(name, uid, new Gone(now, true));
    }

    private Optional<Change<T>> forget(ObjectName name, String uid, Gone deletion) {
        gone.add(uid, deletion);
        Slot<T> slot = slots.get(name);
        return slot != null && slot.object().uid().equals(uid) ? drop(name) : Optional.empty();
    }

    /** What storing an object has changed, and why there was no room for it. */
    private record Stored<T>(Optional<Change<T>> change, Optional<String> refusal) {}

    private Stored<T> put(Slot<T> after) {
        Cached<T> object = after.object();
        Optional<String> refusal = admission.admit(object, byOwner.siblingsOf(object));
        if (refusal.isEmpty()) {
            return new Stored<>(store(after), refusal);
        }
        if (reduction.isPresent() && slots.containsKey(object.name())) {
            Cached<T> rest = object.reducedTo(reduction.get().apply(object.value()), refusal.get());
            admission.keepAnyway(rest);
            return new Stored<>(store(new Slot<>(rest, after.writtenAt(), after.unreported())), refusal);
        }
        return new Stored<>(drop(object.name()), refusal);
    }

    private Optional<Change<T>> store(Slot<T> after) {
        Cached<T> object = after.object();
        Slot<T> before = slots.put(object.name(), after);
        if (before == null || !before.object().looksLike(object)) {
            changes++;
        }
        if (before != null) {
            unindex(before.object());
            if (!before.object().uid().equals(object.uid())) {
                since.remove(identity(before.object()));
            }
        }
        // The time is taken again after the entry is there. So a thread that has missed the entry did so before that
        // time.
        if (since.putIfAbsent(identity(object), System.nanoTime()) == null) {
            since.put(identity(object), System.nanoTime());
        }
        byOwner.add(object);
        byValue.add(object);
        leftovers.add(object);
        if (before != null && !before.unreported() && before.object().looksLike(object)) {
            return Optional.empty();
        }
        return Optional.of(new Change<>(Optional.ofNullable(before).map(Slot::object), Optional.of(object)));
    }

    private Optional<Change<T>> drop(ObjectName name) {
        Slot<T> before = slots.remove(name);
        if (before == null) {
            return Optional.empty();
        }
        changes++;
        unindex(before.object());
        since.remove(identity(before.object()));
        admission.release(name);
        return Optional.of(new Change<>(Optional.of(before.object()), Optional.empty()));
    }

    private static ObjectName identity(Cached<?> object) {
        return new ObjectName(object.name().namespace(), object.uid());
    }

    private void unindex(Cached<T> object) {
        byOwner.remove(object);
        byValue.remove(object);
        leftovers.remove(object);
    }
}
