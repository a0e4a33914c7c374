package com.gomomento.valkey.operator.kubernetes.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.cache.KindCache.Change;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Own writes are visible at once, and late watch events don't undo them. */
class KindCacheTest {

    private static final ObjectName NAME = new ObjectName("shop", "orders-config");

    private final KindCache<String> cache = new KindCache<>(
            ResourceKind.CONFIG_MAP,
            object -> object.at("data").text("value").orElse(""),
            MirrorAdmission.unlimited(ResourceKind.CONFIG_MAP));

    @Test
    void aWriteIsVisibleBeforeItsWatchEvent() {
        cache.written(object("u1", 10, "new"), 1);

        assertThat(value()).contains("new");
    }

    @Test
    void anOlderEventDoesNotUndoAWrite() {
        cache.observed(cached("u1", 5, "old"));
        cache.written(object("u1", 10, "new"), 1);

        cache.observed(cached("u1", 9, "older"));

        assertThat(value()).contains("new");
    }

    /** A user may edit the object just before our write. That edit must still wake the loop. */
    @Test
    void aForeignChangeInTheResultOfOurWriteIsReported() {
        cache.observed(cached("u1", 5, "old"));
        cache.written(object("u1", 10, "theirs and ours"), 1);

        assertThat(cache.observed(cached("u1", 9, "theirs"))).isPresent();
        assertThat(cache.observed(cached("u1", 10, "theirs and ours"))).isEmpty();
    }

    /** The foreign change is reported once, although our own write found it before the watch did. */
    @Test
    void aForeignChangeFoundByADirectReadIsReportedOnce() {
        cache.observed(cached("u1", 5, "old"));
        cache.seen(object("u1", 9, "theirs"), 1);
        cache.written(object("u1", 10, "theirs and ours"), 2);

        assertThat(cache.observed(cached("u1", 9, "theirs"))).isPresent();
        assertThat(cache.observed(cached("u1", 10, "theirs and ours"))).isEmpty();
    }

    @Test
    void aDirectReadWithoutAChangeReportsNothing() {
        cache.written(object("u1", 10, "new"), 1);
        cache.seen(object("u1", 10, "new"), 2);

        assertThat(cache.observed(cached("u1", 10, "new"))).isEmpty();
    }

    @Test
    void theEventOfTheWriteItselfIsNoChange() {
        cache.written(object("u1", 10, "new"), 1);

        assertThat(cache.observed(cached("u1", 10, "new"))).isEmpty();
    }

    @Test
    void aLaterEventWins() {
        cache.written(object("u1", 10, "new"), 1);

        assertThat(cache.observed(cached("u1", 11, "newer"))).isPresent();
        assertThat(value()).contains("newer");
    }

    @Test
    void anAnswerOlderThanTheLastEventIsIgnored() {
        cache.observed(cached("u1", 11, "newer"));
        cache.written(object("u1", 10, "new"), 1);

        assertThat(value()).contains("newer");
    }

    @Test
    void afterTheWriteIsConfirmedEventsWithLowerVersionsAreStored() {
        cache.written(object("u1", 10, "new"), 1);
        cache.observed(cached("u1", 10, "new"));

        assertThat(cache.observed(cached("u1", 3, "from a restored backup"))).isPresent();
        assertThat(value()).contains("from a restored backup");
    }

    @Test
    void aLateEventDoesNotBringBackAnObjectWeDeleted() {
        cache.observed(cached("u1", 5, "old"));
        cache.knownGone(NAME, "u1", 1);

        assertThat(cache.observed(cached("u1", 9, "late"))).isEmpty();
        assertThat(value()).isEmpty();
    }

    @Test
    void aLateAnswerDoesNotBringBackADeletedObject() {
        cache.observed(cached("u1", 5, "old"));
        assertThat(cache.observedGone(NAME, "u1", 1)).isPresent();

        cache.written(object("u1", 4, "late"), 2);

        assertThat(value()).isEmpty();
    }

    @Test
    void anObjectThatGetsItsLabelBackIsSeenAgain() {
        cache.observed(cached("u1", 5, "old"));
        cache.observedGone(NAME, "u1", 1);

        assertThat(cache.observed(cached("u1", 8, "back"))).isPresent();
        assertThat(value()).contains("back");
    }

    @Test
    void theDeletionOfAnEarlierObjectKeepsTheNewOneOfThatName() {
        cache.written(object("u2", 10, "successor"), 1);

        assertThat(cache.observedGone(NAME, "u1", 2)).isEmpty();
        assertThat(value()).contains("successor");
    }

    @Test
    void aListReplacesEverythingExceptNewerWrites() {
        cache.observed(cached("u1", 5, "old"));
        cache.written(named("late-write", "u2", 20, "kept"), 200);
        cache.written(named("early-write", "u3", 6, "dropped"), 50);

        List<Change<String>> changes = listed(List.of(), "10", 100);

        assertThat(changes).hasSize(2);
        assertThat(cache.all()).extracting(object -> object.value()).containsExactly("kept");
    }

    /** The next watch starts at the list's version, so it doesn't report the earlier deletion. */
    @Test
    void anObjectWrittenAndDeletedDuringAListIsRemoved() {
        cache.written(object("u1", 10, "new"), 200);

        assertThat(listed(List.of(), "12", 100)).hasSize(1);
        assertThat(value()).isEmpty();
    }

    @Test
    void aListFromBeforeADeleteDoesNotBringTheObjectBack() {
        cache.observed(cached("u1", 5, "old"));
        cache.knownGone(NAME, "u1", 200);

        listed(List.of(cached("u1", 5, "old")), "10", 100);

        assertThat(value()).isEmpty();
    }

    @Test
    void aListFromAfterADeleteIsBelieved() {
        cache.knownGone(NAME, "u1", 50);

        listed(List.of(cached("u1", 5, "there after all")), "10", 100);

        assertThat(value()).contains("there after all");
    }

    @Test
    void aListFromBeforeAWriteDoesNotUndoIt() {
        cache.written(object("u1", 10, "new"), 200);

        listed(List.of(cached("u1", 9, "old")), "10", 100);

        assertThat(value()).contains("new");
    }

    @Test
    void objectsAreFoundByTheUidOfTheirOwnerUntilItChanges() {
        cache.observed(owned("u1", 5, "cluster-1"));
        assertThat(cache.ownedBy("shop", "cluster-1")).hasSize(1);

        cache.observed(owned("u1", 6, "cluster-2"));

        assertThat(cache.ownedBy("shop", "cluster-1")).isEmpty();
        assertThat(cache.ownedBy("shop", "cluster-2")).hasSize(1);
        cache.observedGone(NAME, "u1", 1);
        assertThat(cache.ownedBy("shop", "cluster-2")).isEmpty();
    }

    private Optional<String> value() {
        return cache.get(NAME).map(Cached::value);
    }

    private Cached<String> cached(String uid, int version, String value) {
        return cache.read(object(uid, version, value));
    }

    private Cached<String> owned(String uid, int version, String clusterUid) {
        KubeObject plain = object(uid, version, "");
        Map<String, Object> metadata = new TreeMap<>(plain.metadata().fields());
        metadata.put(
                "ownerReferences",
                List.of(Map.of(
                        "apiVersion", "valkey.gomomento.com/v1alpha1",
                        "kind", "ValkeyCluster",
                        "name", "orders",
                        "uid", clusterUid,
                        "controller", true)));
        return cache.read(new KubeObject(Map.of("metadata", metadata)));
    }

    private List<Change<String>> listed(List<Cached<String>> objects, String version, long asked) {
        KindCache<String>.Listing listing = cache.new Listing(asked);
        List<Change<String>> changes = new ArrayList<>();
        objects.forEach(object -> listing.add(object).ifPresent(changes::add));
        changes.addAll(listing.finish(version, _ -> false));
        return changes;
    }

    private static KubeObject object(String uid, int version, String value) {
        return named(NAME.name(), uid, version, value);
    }

    private static KubeObject named(String name, String uid, int version, String value) {
        return new KubeObject(Map.of(
                "metadata",
                Map.of(
                        "namespace",
                        NAME.namespace(),
                        "name",
                        name,
                        "uid",
                        uid,
                        "resourceVersion",
                        Integer.toString(version)),
                "data",
                Map.of("value", value)));
    }
}
