package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Findings;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.load.Reading;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which samples are published, and which are acted on. All nodes are nearly full. */
class LoadLoopTest implements LoadPort, ValkeyPort {
    private static final Autoscaling.Timing AT_ONCE = new Autoscaling.Timing(Duration.ZERO, Duration.ZERO);
    private final Scene scene = Scene.active(3, 1);
    private LoadLoop loop = new LoadLoop(Scene.KEY, this, this, _ -> {});
    private final Map<NodeName, Instant> sampledAt = new HashMap<>();
    private final Map<NodeName, Long> offsets = new HashMap<>();
    private final Map<NodeName, Long> lags = new HashMap<>();
    private final Set<NodeName> mute = new HashSet<>();
    private final List<String> events = new ArrayList<>();
    private Optional<Autoscaling> spec =
            Optional.of(new Autoscaling(1, 9, Policy.Targets.of(Map.of(Measure.MEMORY, 60)), AT_ONCE, AT_ONCE, false));
    private Optional<Scale> stored = Optional.empty();
    private boolean incomplete;
    private int writes;
    private double cores;
    private Duration serversClock = Duration.ZERO;

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            scene.now = scene.now.plus(LoadLoop.EVERY);
            loop.step(scene.now);
        }
    }

    @Test
    void scalesOnceAndThenWaitsForTheChange() {
        rounds(20);
        assertThat(events)
                .containsExactly(
                        "shards go from 3 to 5 because memory is at 90 % with a target of 60 %",
                        "would scale out because memory is at 90 % with a target of 60 %, but the cluster is not Active");
    }

    /** What a step has brought is stored, because otherwise each restart of the operator would add shards. */
    @Test
    void holdsAfterAUselessStepThatAnEarlierOperatorTook() {
        spec = Optional.of(new Autoscaling(1, 9, Policy.Targets.of(Map.of(Measure.CPU, 60)), AT_ONCE, AT_ONCE, false));
        Findings begun = Findings.NONE.withBefore(Optional.of(new Reading(2, 100, 0, 0)));
        stored = Optional.of(new Scale(3, Optional.of(scene.now), begun));
        cores = 1;
        rounds(5);
        assertThat(stored.orElseThrow().findings().after()).isPresent();
        loop = new LoadLoop(Scene.KEY, this, this, _ -> {});
        rounds(5);

        assertThat(scene.shards).isEqualTo(3);
        assertThat(events)
                .filteredOn(event -> event.contains("going from 2 to 3 shards brought nothing"))
                .hasSize(2);
    }

    @Test
    void aNodeWithoutAnAnswerKeepsItsSampleAndTheSize() {
        scene.paused = true;
        rounds(2);
        Instant last = scene.now;
        NodeName replica = scene.node(1, 1).name;
        mute.add(replica);
        scene.paused = false;
        rounds(20);

        assertThat(sampledAt).containsEntry(replica, last).containsEntry(scene.node(1, 0).name, scene.now);
        assertThat(scene.shards).isEqualTo(3);
        assertThat(events).hasSize(2).last().asString().endsWith(replica + " has no new sample");
    }

    @Test
    void loadDuringAFailureIsNotActedOnAfterwards() {
        scene.node(1, 1).linkUp = false;
        rounds(3);
        scene.node(1, 1).linkUp = true;
        rounds(1);
        assertThat(scene.shards).isEqualTo(3);
        rounds(1);
        assertThat(scene.shards).isEqualTo(5);
    }

    @Test
    void aReplicaLagsBehindThePrimaryOfItsOwnShard() {
        offsets.putAll(Map.of(scene.node(0, 0).name, 900L, scene.node(0, 1).name, 200L, scene.node(1, 1).name, 5L));
        mute.add(scene.node(2, 0).name);

        rounds(2);

        assertThat(lags).isEqualTo(Map.of(scene.node(0, 1).name, 700L, scene.node(1, 1).name, 0L));
    }

    @Test
    void samplesAreTakenEveryThirtySeconds() {
        rounds(2);
        assertThat(sampledAt).hasSize(6).allSatisfy((_, at) -> assertThat(at).isEqualTo(Scene.NOW.plusSeconds(60)));
    }

    @Test
    void aClockThatIsSetBackGivesNoAbsurdRate() {
        rounds(1);
        serversClock = Duration.ofSeconds(-29);
        rounds(1);
        assertThat(sampledAt).isEmpty();
    }

    @Test
    void forgetsItsSizeWhenAutoscalingIsRemoved() {
        rounds(2);
        spec = Optional.empty();
        rounds(1);
        assertThat(stored).isEmpty();
    }

    /** Otherwise each start of the operator would write the status of every autoscaled cluster. */
    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void aSizeThatStaysIsWrittenOnlyToCompleteTheStatusOfAnotherRelease(boolean ofAnotherRelease, int expected) {
        idleAtTheSmallestSize();
        incomplete = ofAnotherRelease;
        rounds(4);
        assertThat(writes).isEqualTo(expected);
    }

    /** Every new cluster is idle, so each would begin with an Event about a scale-in that nobody expects. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noHoldIsToldAboutTheLoadOfAClusterThatIsForming(boolean hasClaimedSlots) {
        idleAtTheSmallestSize();
        scene.formed = hasClaimedSlots;
        scene.published = Optional.of(ClusterState.CREATING);
        scene.node(1, 1).linkUp = false;
        rounds(4);
        assertThat(events).isEmpty();

        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        scene.node(1, 1).linkUp = true;
        rounds(1);
        assertThat(events).as("this sample began while the cluster was forming").isEmpty();
        rounds(1);
        assertThat(events)
                .singleElement()
                .asString()
                .startsWith("would scale in")
                .endsWith("minShards is 3");
    }

    private void idleAtTheSmallestSize() {
        spec = Optional.of(new Autoscaling(3, 9, Policy.Targets.of(Map.of(Measure.CPU, 60)), AT_ONCE, AT_ONCE, false));
        stored = Optional.of(new Scale(3, Optional.empty()));
    }

    @Override
    public Optional<Cluster> observe(ClusterKey key) {
        Catalog catalog = new Catalog(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        return Optional.of(new Cluster(
                new KubernetesPort.Present(
                        scene.declaration(),
                        catalog,
                        scene.observation().kubernetes(),
                        Optional.of(scene.plan().status())),
                "1",
                3,
                spec,
                stored,
                incomplete));
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        throw new AssertionError("only samples are taken");
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        throw new AssertionError("only samples are taken");
    }

    @Override
    public SortedMap<NodeName, LoadSample> sample(List<Target> targets) {
        SortedMap<NodeName, LoadSample> samples = new TreeMap<>();
        long micros = scene.now.plus(serversClock).toEpochMilli() * 1000;
        targets.forEach(target -> samples.put(
                target.name(),
                new LoadSample(
                        "run",
                        scene.now,
                        micros,
                        cores * Duration.between(Scene.NOW, scene.now).toSeconds(),
                        90,
                        100,
                        0,
                        0,
                        0,
                        0,
                        scene.node(target.name()).line().role(),
                        0,
                        offsets.getOrDefault(target.name(), 0L))));
        samples.keySet().removeAll(mute);
        return samples;
    }

    @Override
    public ActionResult publish(ClusterKey key, NodeName node, Utilization utilization) {
        sampledAt.put(node, utilization.sampledAt());
        utilization.lagBytes().ifPresent(bytes -> lags.put(node, bytes));
        return new ActionResult.Applied();
    }

    @Override
    public ActionResult scale(Cluster observed, Optional<Scale> scale) {
        stored = scale;
        incomplete = false;
        writes++;
        scene.shards = scale.map(Scale::shards).orElse(3);
        return new ActionResult.Applied();
    }

    @Override
    public void announce(ClusterDeclaration owner, ClusterEvent event) {
        events.add(event.message());
    }
}
