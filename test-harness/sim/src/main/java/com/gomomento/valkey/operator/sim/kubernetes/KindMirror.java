package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.observe.PodView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One operator's copy of all objects of one kind. It follows the rules of the real adapter's cache:
 *
 * <ol>
 *   <li>The result of an own write is visible at once. Older states from the watch are ignored until the watch has
 *       caught up.
 *   <li>An object that is known to be gone does not come back with late news.
 *   <li>A list replaces everything.
 * </ol>
 */
final class KindMirror {

    /** An object. {@code pending} is true if it comes from an own write that the watch has not confirmed yet. */
    private record Slot(Stored object, boolean pending) {}

    private final TreeMap<ObjectKey, Slot> slots = new TreeMap<>();

    /** UIDs of deleted objects. The value is true if the API server itself told this operator of the deletion. */
    private final Map<String, Boolean> gone = new TreeMap<>();

    /** UIDs of the pods whose servers were seen to exit by themselves after their deletion. */
    private final Set<String> shutDown = new TreeSet<>();

    private final Consumer<Stored> changed;

    /** All objects as a list. It is kept until one changes, because every step of an operator reads it. */
    private Optional<List<Stored>> all = Optional.empty();

    /** Starts empty. {@code changed} is called for every object that the watch changes. */
    KindMirror(Consumer<Stored> changed) {
        this.changed = changed;
    }

    Optional<Stored> get(ObjectKey key) {
        return Optional.ofNullable(slots.get(key)).map(Slot::object);
    }

    List<Stored> all() {
        if (all.isEmpty()) {
            all = Optional.of(slots.values().stream().map(Slot::object).toList());
        }
        return all.get();
    }

    /** True if this operator has neither seen the object nor heard that it is gone. */
    boolean isUnknown(ObjectKey key, String uid) {
        return !gone.containsKey(uid)
                && get(key).filter(object -> object.uid().equals(uid)).isEmpty();
    }

    boolean hasShutDown(String podUid) {
        return shutDown.contains(podUid);
    }

    /** The watch reported a change. */
    void observed(ApiServer.Change change) {
        Stored object = change.object();
        if (change.deleted()) {
            gone.put(object.uid(), false);
            dropIfSame(object, true);
            return;
        }
        if (gone.getOrDefault(object.uid(), false)) {
            return;
        }
        Slot slot = slots.get(object.key());
        if (slot != null && slot.pending() && object.version() < slot.object().version()) {
            changed.accept(slot.object());
            return;
        }
        gone.remove(object.uid());
        put(object, false, true);
    }

    /** A list arrived. It was made at this very moment, so no write can be newer. */
    void listed(List<Stored> objects) {
        Map<ObjectKey, Slot> unlisted = new TreeMap<>(slots);
        for (Stored object : objects) {
            unlisted.remove(object.key());
            put(object, false, true);
        }
        unlisted.values().forEach(slot -> dropIfSame(slot.object(), true));
    }

    /** The API server returned this state, in answer to an own write or a read. */
    void written(Stored object) {
        Slot slot = slots.get(object.key());
        boolean late = slot != null
                && slot.object().uid().equals(object.uid())
                && slot.object().version() >= object.version();
        if (!late && !gone.containsKey(object.uid())) {
            put(object, true, false);
        }
    }

    /** The API server said that the object with this UID is gone. */
    void knownGone(ObjectKey key, String uid) {
        gone.put(uid, true);
        get(key).filter(object -> object.uid().equals(uid)).ifPresent(object -> dropIfSame(object, false));
    }

    private void put(Stored object, boolean pending, boolean tell) {
        if (object.terminating()
                && object.content() instanceof Content.Pod pod
                && pod.state().exit().flatMap(PodView.Exit::exitCode).equals(Optional.of(0))) {
            shutDown.add(object.uid());
        }
        Slot before = slots.put(object.key(), new Slot(object, pending));
        all = Optional.empty();
        if (tell && (before == null || !before.object().looksLike(object))) {
            changed.accept(object);
        }
    }

    private void dropIfSame(Stored object, boolean tell) {
        Slot slot = slots.get(object.key());
        if (slot != null && slot.object().uid().equals(object.uid())) {
            slots.remove(object.key());
            all = Optional.empty();
            if (tell) {
                changed.accept(slot.object());
            }
        }
    }
}
