package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Servers are asked how much their slots hold when slots are to move, and never else. */
class SlotSurveyTest {

    private static final int MUCH = 20 << 20;

    private final List<NodeName> asked = new ArrayList<>();
    private boolean theyKnow = true;

    private final ValkeyPort servers = new ValkeyPort() {
        @Override
        public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
            throw new AssertionError("all has been seen");
        }

        @Override
        public SortedMap<NodeName, SlotSizes> slotSizes(List<Target> owners) {
            SortedMap<NodeName, SlotSizes> sizes = new TreeMap<>();
            owners.forEach(owner -> {
                asked.add(owner.name());
                if (theyKnow) {
                    sizes.put(owner.name(), SlotSizes.of(Map.of(asked.size(), 7_000L)));
                }
            });
            return sizes;
        }

        @Override
        public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
            throw new AssertionError("nothing is to be done");
        }
    };

    @Test
    void aShareOutThatBeginsAfterAnEarlierOneHasEndedDoesNotUseItsSizes() {
        Scene scene = resharding(2, 3, MUCH);
        Ledger ended = Ledger.EMPTY.withSlotSizes(3, SlotSizes.of(Map.of(1, 7_000L)));
        scene.add(2, 0).met = true;
        scene.ledger = ended;
        Ledger begun = scene.plan().ledger();

        assertThat(SlotSurvey.withoutOldSizes(ended, begun)
                        .flatMap(Ledger::moving)
                        .map(Ledger.Moving::sizes))
                .contains(SlotSizes.UNKNOWN);
        assertThat(SlotSurvey.withoutOldSizes(begun, begun)).as("under way").isEmpty();
        assertThat(SlotSurvey.withoutOldSizes(ended, ended)).as("at rest").isEmpty();
        assertThat(SlotSurvey.withoutOldSizes(Ledger.EMPTY, begun))
                .as("asked in this step")
                .isEmpty();
    }

    private static Scene resharding(int from, int to, long usedBytes) {
        Scene scene = Scene.active(from, 1);
        scene.shards = to;
        scene.nodes.forEach(node -> node.usedBytes = usedBytes);
        return scene;
    }

    private Ledger survey(Scene scene, Ledger ledger) {
        SortedMap<NodeName, ValkeyPort.Target> targets = new TreeMap<>();
        scene.observation()
                .reports()
                .keySet()
                .forEach(name ->
                        targets.put(name, new ValkeyPort.Target(name, "10.0.0.1", 6379, SecretText.of("secret"))));
        Optional<ClusterSpec> spec = Optional.of(scene.spec());
        return SlotSurvey.ask(servers, targets, scene.observation().reports(), spec, ledger);
    }

    @Test
    void ownersAreAskedWhenAShardIsAdded() {
        Ledger ledger = survey(resharding(3, 4, MUCH), Ledger.EMPTY);

        assertThat(asked).as("primaries alone").hasSize(3);
        assertThat(ledger.moving().orElseThrow().shards()).isEqualTo(4);
        assertThat(ledger.moving().orElseThrow().sizes().bytes(2)).isEqualTo(6_976);
    }

    @Test
    void nobodyIsAskedWhileShardsHaveEquallyManySlots() {
        assertThat(survey(resharding(3, 3, MUCH), Ledger.EMPTY)).isSameAs(Ledger.EMPTY);
        assertThat(asked).isEmpty();
    }

    @Test
    void nobodyIsAskedWhereThereIsLittleData() {
        assertThat(survey(resharding(3, 4, 1000), Ledger.EMPTY)).isSameAs(Ledger.EMPTY);
        assertThat(asked).isEmpty();
    }

    @Test
    void aServerThatHasToldIsNotAskedAgain() {
        Scene scene = resharding(3, 4, MUCH);
        Ledger told = Ledger.EMPTY.withSlotSizes(
                4,
                SlotSizes.of(IntStream.range(0, SlotSet.COUNT)
                        .boxed()
                        .collect(Collectors.toMap(slot -> slot, _ -> 5_000L))));

        assertThat(survey(scene, told)).isSameAs(told);
        assertThat(asked).isEmpty();
    }

    @Test
    void whereNobodyCanTellAllSlotsCountTheSame() {
        theyKnow = false;

        assertThat(survey(resharding(3, 4, MUCH), Ledger.EMPTY)).isSameAs(Ledger.EMPTY);
        assertThat(asked).hasSize(3);
    }
}
