package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.Leftover.Phase;
import com.gomomento.valkey.operator.core.objects.Leftover.Source;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectRef.Kind;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new ValkeyCluster does with the objects of an earlier one. A wrong step here deletes servers that have the only copy. */
class LeftoverPlannerTest {

    private static final Instant NOW = Instant.parse("2026-12-01T03:00:00Z");
    private static final Instant LONG_AGO = NOW.minusSeconds(3600);
    private static final Autoscaling BOUNDS = new Autoscaling(
            1, 4, Policy.Targets.of(Map.of(Measure.MEMORY, 80)), Autoscaling.Timing.OUT, Autoscaling.Timing.IN, false);

    private ClusterDeclaration cluster = ClusterDeclaration.of(new ClusterKey("shop", "orders"), "new", "small", 1, 0);
    private Optional<Autoscaling> autoscaling = Optional.empty();
    private Instant createdAt = LONG_AGO;
    private final List<Leftover> leftovers = new ArrayList<>();

    @Test
    void aClusterWithoutAPredecessorIsThePlannersAtOnce() {
        createdAt = NOW;
        assertThat(next()).isEmpty();

        cluster = cluster.withRequestsAmong(Map.of(ClusterNote.ANNOTATION, "name=other uid=old served=true"));
        assertThat(next()).isEmpty();
    }

    @Test
    void theStatusComesFirstAndThenTheValkeyNodesOfTheOriginalPods() {
        createdAt = NOW;
        add(Kind.CONFIG_MAP, "config", new Leftover.ServerConfig(Optional.empty()));
        add(Kind.SECRET, "internal", new Leftover.Plain());
        pod("a", Phase.RUNNING, Source.RESTORE, true);
        add(Kind.NODE, "a", new Leftover.Node(Optional.of("POD a")));
        add(Kind.NODE, "planned", new Leftover.Node(Optional.empty()));
        storage();

        assertThat(actions()).containsExactly(new ObjectAction.Resume(true, Optional.empty()));
        cluster = cluster.withFormedAt(NOW);
        assertThat(keys())
                .containsExactly("become the owner of ValkeyNode a", "delete the leftover ValkeyNode planned");
    }

    @ParameterizedTest
    @CsvSource({
        "RUNNING, UNKNOWN, false, true",
        "RUNNING, RESTORE, false, true",
        "RUNNING, OTHER_NAMESPACE, false, false",
        "RUNNING, UNKNOWN, true, false",
        "PENDING, UNKNOWN, false, false",
        "ENDED, RESTORE, false, false"
    })
    void aPodThatNoValkeyNodeNamesIsKeptIfItsMemoryMayHaveTheOnlyCopy(
            Phase phase, Source source, boolean volume, boolean kept) {
        cluster = cluster.withFormedAt(NOW);
        storage();
        pod("a", phase, source, volume);

        assertThat(keys()).containsExactly(kept ? "become the owner of Pod a" : "delete the leftover Pod a");
    }

    @Test
    void withoutServersThePasswordsAndAddressesOfTheEarlierClusterGo() {
        add(Kind.SECRET, "internal", new Leftover.Plain());
        add(Kind.ENDPOINT_SLICE, "primary", new Leftover.Plain());
        add(Kind.SERVICE, "primary", new Leftover.Plain());
        assertThat(keys())
                .containsExactly("delete the leftover Secret internal", "delete the leftover EndpointSlice primary");

        leftovers.subList(0, 2).clear();
        assertThat(keys()).containsExactly("become the owner of Service primary");
    }

    @Test
    void theSizeComesFromTheNoteOrElseFromThePods() {
        autoscaling = Optional.of(BOUNDS);
        add(
                Kind.POD,
                "a",
                new Leftover.Pod(new ShardId(2), Phase.ENDED, Source.RESTORE, ClusterMode.CLUSTER, false, false));
        assertThat(actions()).containsExactly(new ObjectAction.Resume(true, Optional.of(3)));

        note("served=true shards=9 later=word");
        assertThat(actions()).containsExactly(new ObjectAction.Resume(true, Optional.of(4)));
    }

    @Test
    void aRestoredValkeyClusterWaitsForWhatComesAfterItButNotForEver() {
        note("served=true");
        createdAt = NOW.minusSeconds(9);
        assertThat(message()).startsWith("waiting for further objects");
        createdAt = NOW.minusSeconds(30);
        assertThat(actions()).hasSize(1);

        storage();
        assertThat(message()).startsWith("waiting for further objects");
        createdAt = NOW.minusSeconds(60);
        assertThat(actions()).hasSize(1);

        pod("a", Phase.RECEIVING_FILES, Source.RESTORE, true);
        assertThat(message()).startsWith("waiting until Velero has restored the files of pod a");
    }

    @Test
    void aBootstrapIsRepeatedOnlyIfItHadNotFinishedOrHasAnotherSource() {
        bootstrap("first");
        ObjectView view = view();
        cluster = cluster.withRequestsAmong(Map.of(
                ClusterNote.ANNOTATION,
                ClusterNote.of(cluster, view, true).text().replace("uid=new", "uid=old")));
        assertThat(actions()).containsExactly(new ObjectAction.Resume(true, Optional.empty()));
        assertThat(view.earlier(cluster)).containsExactly("old");

        bootstrap("second");
        assertThat(next()).isEmpty();
        assertThat(view.earlier(cluster)).isEmpty();

        note("served=false");
        pod("a", Phase.RUNNING, Source.UNKNOWN, false);
        assertThat(message()).contains("lack the data of spec.bootstrap");
    }

    @Test
    void serversOfAnotherModeAreLeftToAPerson() {
        add(
                Kind.POD,
                "a",
                new Leftover.Pod(new ShardId(0), Phase.RUNNING, Source.UNKNOWN, ClusterMode.STANDALONE, false, false));

        assertThat(message()).contains("differs in spec.mode");
    }

    private void note(String words) {
        cluster = cluster.withRequestsAmong(Map.of(ClusterNote.ANNOTATION, "name=orders uid=old " + words));
    }

    private void bootstrap(String backup) {
        cluster = cluster.withBootstrap(Optional.of(new Bootstrap.FromBackup(backup, Optional.empty())));
    }

    private void storage() {
        cluster = cluster.withStorage(Optional.of(Storage.of("1Gi")));
    }

    private void pod(String name, Phase phase, Source source, boolean volume) {
        add(Kind.POD, name, new Leftover.Pod(new ShardId(0), phase, source, ClusterMode.CLUSTER, false, volume));
    }

    private void add(Kind kind, String name, Leftover.Content content) {
        leftovers.add(new Leftover(new ObjectRef(kind, name, kind + " " + name, "1"), LONG_AGO, content));
    }

    private ObjectView view() {
        return new ObjectView(createdAt, autoscaling, Optional.empty(), List.of(), true, leftovers);
    }

    private Optional<LeftoverPlanner.Step> next() {
        KubernetesView nothing = new KubernetesView(
                new TreeMap<>(),
                new TreeMap<>(),
                false,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                OptionalInt.empty());
        return LeftoverPlanner.next(cluster, nothing.withObjects(view()), NOW);
    }

    private List<ObjectAction> actions() {
        return next().orElseThrow().actions();
    }

    private List<String> keys() {
        return actions().stream().map(ObjectAction::key).toList();
    }

    private String message() {
        assertThat(actions()).isEmpty();
        return next().orElseThrow().message();
    }
}
