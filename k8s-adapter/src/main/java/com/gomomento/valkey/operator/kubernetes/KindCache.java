package com.gomomento.valkey.operator.kubernetes;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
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
final class KindCache<T> {

    /** Longer than any answer or event can be late. By then the watch has listed all objects again. */
    private static final long REMEMBER_GONE_NANOS = Duration.ofMinutes(10).toNanos();

    /** A change in the mirror. {@code before} is empty for a new object, {@code after} for one that is gone. */
    record Change<T>(Optional<Cached<T>> before, Optional<Cached<T>> after) {}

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

    /**
     * A deleted object.
     *
     * @param at when we learned of the deletion, in {@link System#nanoTime}
     * @param confirmed true if the API server itself answered that the object is gone; false if a watch event said so
     */
    private record Gone(long at, boolean confirmed) {}

    private final ResourceKind kind;
    private final Function<KubeObject, T> reader;
    private volatile String path;
    private final Optional<String> selector;
    private final TreeMap<ObjectName, Slot<T>> slots = new TreeMap<>();
    private final Map<String, TreeMap<ObjectName, Cached<T>>> byOwner = new HashMap<>();
    private final Map<String, Gone> gone = new HashMap<>();

    /**
     * Creates an empty mirror.
     *
     * @param reader extracts what is kept of an object; it must accept every object
     */
    KindCache(ResourceKind kind, Function<KubeObject, T> reader) {
        this(
                kind,
                reader,
                kind.path(),
                kind.labelSelector()
                        .map(labels -> "labelSelector=" + URLEncoder.encode(labels, StandardCharsets.UTF_8)));
    }

    /** Creates an empty mirror of a single object, whatever its labels. */
    KindCache(ResourceKind kind, Function<KubeObject, T> reader, ObjectName only) {
        this(kind, reader, kind.path(only.namespace()), Optional.of("fieldSelector=metadata.name%3D" + only.name()));
    }

    private KindCache(ResourceKind kind, Function<KubeObject, T> reader, String path, Optional<String> selector) {
        this.kind = kind;
        this.reader = reader;
        this.path = path;
        this.selector = selector;
    }

    void restrictTo(String namespace) {
        path = kind.path(namespace);
    }

    /** The path that lists its objects, with these parameters. */
    String path(String... parameters) {
        String query = Stream.concat(Stream.of(parameters), selector.stream()).collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    /** Reads one object from the API server into the mirror. Returns false if the API server does not say how it is. */
    boolean reread(ApiServer api, ObjectName name) {
        Optional<String> known = get(name).map(Cached::uid);
        if (!(api.get(kind.path(name)) instanceof Answer.Reply reply)) {
            return false;
        }
        if (reply.successful()) {
            seen(reply.body(), System.nanoTime());
        } else if (reply.notFound()) {
            known.ifPresent(uid -> knownGone(name, uid, System.nanoTime()));
        }
        return reply.successful() || reply.notFound();
    }

    ResourceKind kind() {
        return kind;
    }

    Cached<T> read(KubeObject object) {
        return Cached.of(object, reader.apply(object));
    }

    synchronized Optional<Cached<T>> get(ObjectName name) {
        return Optional.ofNullable(slots.get(name)).map(Slot::object);
    }

    /** All objects, ordered by name. */
    synchronized List<Cached<T>> all() {
        return slots.values().stream().map(Slot::object).toList();
    }

    /** The objects of one namespace, ordered by name. */
    synchronized List<Cached<T>> in(String namespace) {
        return slots.subMap(new ObjectName(namespace, ""), new ObjectName(namespace, "~")).values().stream()
                .map(Slot::object)
                .toList();
    }

    /** The objects controlled by the cluster with this UID, ordered by name. */
    synchronized List<Cached<T>> ownedBy(String clusterUid) {
        TreeMap<ObjectName, Cached<T>> owned = byOwner.get(clusterUid);
        return owned == null ? List.of() : List.copyOf(owned.values());
    }

    /** Stores an object from a watch event. Returns the change, or empty if readers would see no difference. */
    synchronized Optional<Change<T>> observed(Cached<T> object) {
        boolean deletedByUs = Optional.ofNullable(gone.get(object.uid()))
                .filter(Gone::confirmed)
                .isPresent();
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
        return put(new Slot<>(object, Optional.empty(), false));
    }

    /** Removes an object after a "deleted" event of the watch. */
    synchronized Optional<Change<T>> observedGone(ObjectName name, String uid, long now) {
        return forget(name, uid, new Gone(now, false));
    }

    /**
     * Replaces the content of the mirror by a new list, except own writes that are newer than the list.
     *
     * @param version the version of the list. Only objects written later can exist and yet be missing from it
     * @param asked when the list was requested, in {@link System#nanoTime}
     * @param keeps called for each object that is missing from the list. True keeps the object in the mirror, for
     *     instance a pod that {@link StrayPods} still checks
     */
    synchronized List<Change<T>> listed(
            List<Cached<T>> objects, String version, long asked, Predicate<Cached<T>> keeps) {
        Map<ObjectName, Slot<T>> unlisted = new TreeMap<>(slots);
        List<Change<T>> changes = new ArrayList<>();
        for (Cached<T> object : objects) {
            Optional<Slot<T>> slot = Optional.ofNullable(unlisted.remove(object.name()));
            boolean goneSince = Optional.ofNullable(gone.get(object.uid()))
                    .filter(since -> since.at() - asked >= 0)
                    .isPresent();
            boolean overtaken = slot.filter(since -> since.writtenAfter(asked))
                    .filter(since -> !object.reaches(since.object()))
                    .isPresent();
            if (!goneSince && !overtaken) {
                gone.remove(object.uid());
                put(new Slot<>(object, Optional.empty(), false)).ifPresent(changes::add);
            }
        }
        unlisted.forEach((name, slot) -> {
            boolean newerThanList = slot.writtenAfter(asked) && slot.object().isLaterThan(version);
            if (!newerThanList && !keeps.test(slot.object())) {
                drop(name).ifPresent(changes::add);
            }
        });
        return changes;
    }

    /** Stores the state that an own write returned. */
    void written(KubeObject object, long now) {
        answered(read(object), now, false);
    }

    /**
     * Stores the state that a direct read returned. It may contain changes by others that the watch has not reported
     * yet.
     */
    void seen(KubeObject object, long now) {
        answered(read(object), now, true);
    }

    private synchronized void answered(Cached<T> object, long now, boolean othersToo) {
        Slot<T> slot = slots.get(object.name());
        boolean late = slot != null
                && slot.object().uid().equals(object.uid())
                && slot.object().reaches(object);
        if (!late && !gone.containsKey(object.uid())) {
            boolean changed = slot == null || !slot.object().looksLike(object);
            boolean unreported = (othersToo && changed) || (slot != null && slot.unreported());
            put(new Slot<>(object, Optional.of(now), unreported));
        }
    }

    /** Removes an object after the API server answered, to a delete or a direct read, that it is gone. */
    synchronized void knownGone(ObjectName name, String uid, long now) {
        forget(name, uid, new Gone(now, true));
    }

    private Optional<Change<T>> forget(ObjectName name, String uid, Gone since) {
        gone.values().removeIf(earlier -> since.at() - earlier.at() > REMEMBER_GONE_NANOS);
        gone.put(uid, since);
        Slot<T> slot = slots.get(name);
        return slot != null && slot.object().uid().equals(uid) ? drop(name) : Optional.empty();
    }

    private Optional<Change<T>> put(Slot<T> after) {
        Cached<T> object = after.object();
        Slot<T> before = slots.put(object.name(), after);
        if (before != null) {
            unindex(before.object());
        }
        object.owner()
                .ifPresent(owner -> byOwner.computeIfAbsent(owner.uid(), _ -> new TreeMap<>())
                        .put(object.name(), object));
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
        unindex(before.object());
        return Optional.of(new Change<>(Optional.of(before.object()), Optional.empty()));
    }

    private void unindex(Cached<T> object) {
        object.owner()
                .ifPresent(owner -> byOwner.computeIfPresent(owner.uid(), (_, owned) -> {
                    owned.remove(object.name());
                    return owned.isEmpty() ? null : owned;
                }));
    }
}
