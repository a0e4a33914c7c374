package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Some slots hold much more data than others. Shards are to use equally much memory, and nothing moves without need. */
class UnevenKeysTest {

    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    private final long[] data = new long[SlotSet.COUNT];

    /** A cluster whose pods have memory for all that these tests put into them. */
    private static Scene large(int shards, int replicas) {
        Scene scene = Scene.active(shards, replicas);
        scene.resources = new Resources("1", "1Ti", 1L << 40);
        return scene;
    }

    /** A cluster whose last shards are new and whose servers have told their sizes. */
    private Scene grown(int from, int to) {
        Scene scene = large(from, 0);
        scene.shards = to;
        for (int shard = from; shard < to; shard++) {
            scene.addEmptyShard(shard);
        }
        survey(scene);
        return scene;
    }

    private SlotSizes sizes(SlotSet slots) {
        SortedMap<Integer, Long> sizes = new TreeMap<>();
        for (int slot = 0; slot < data.length; slot++) {
            if (slots.contains(slot)) {
                sizes.put(slot, data[slot]);
            }
        }
        return SlotSizes.of(sizes);
    }

    private void survey(Scene scene) {
        scene.ledger = scene.ledger.withSlotSizes(scene.shards, sizes(SlotSet.ALL));
        use(scene);
    }

    private void use(Scene scene) {
        SlotSizes all = sizes(SlotSet.ALL);
        scene.nodes.forEach(node -> node.usedBytes = all.bytes(node.slots));
    }

    /** Moves what each plan says, until nothing is left to move. Returns how many slots have moved. */
    private int settle(Scene scene) {
        int moved = 0;
        for (int step = 0; step < 200; step++) {
            List<ValkeyAction.MoveSlots> moves = actions(scene.planAndRemember(), ValkeyAction.MoveSlots.class);
            if (moves.isEmpty()) {
                return moved;
            }
            for (ValkeyAction.MoveSlots move : moves) {
                SceneNode source = node(scene, move.nodeId().value());
                SceneNode target = node(scene, move.target().nodeId().value());
                source.slots = source.slots.minus(move.slots());
                target.slots = target.slots.plus(move.slots());
                target.epoch =
                        scene.nodes.stream().mapToLong(node -> node.epoch).max().orElse(0) + 1;
                moved += move.slots().size();
            }
            use(scene);
        }
        throw new AssertionError("slots move for ever");
    }

    private static SceneNode node(Scene scene, String id) {
        return scene.nodes.stream()
                .filter(node -> node.id.value().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static void assertEven(Scene scene, int shards) {
        long all = scene.nodes.stream().mapToLong(node -> node.usedBytes).sum();
        assertThat(scene.nodes.subList(0, shards))
                .allSatisfy(node ->
                        assertThat((double) node.usedBytes * shards / all).isBetween(0.9, 1.1));
    }

    @Test
    void aNewShardGetsAShareOfTheMemory() {
        Arrays.fill(data, 0, 2000, 500 * KIB);
        Arrays.fill(data, 2000, SlotSet.COUNT, 20 * KIB);
        Scene scene = grown(3, 4);
        assertThat(settle(scene)).isPositive();

        assertEven(scene, 4);
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void whatAShardLeavesIsSharedByMemory() {
        Arrays.fill(data, 0, 2000, 500 * KIB);
        Arrays.fill(data, 12_000, 13_000, 900 * KIB);
        Scene scene = large(3, 0);
        scene.shards = 2;
        survey(scene);
        settle(scene);

        assertThat(scene.node(2, 0).slots.isEmpty()).isTrue();
        assertEven(scene, 2);
    }

    /** So is every cluster of an earlier release. */
    @Test
    void shardsOfEquallyManySlotsStayHoweverUnevenTheirData() {
        Arrays.fill(data, 0, 2000, 500 * KIB);
        Scene scene = large(3, 0);
        survey(scene);

        assertThat(settle(scene)).isZero();
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void dataThatComesAndGoesAfterwardsMovesNothing() {
        Arrays.fill(data, 0, 2000, 500 * KIB);
        Scene scene = grown(3, 4);
        settle(scene);
        Arrays.fill(data, 0);
        use(scene);

        assertThat(settle(scene)).isZero();
    }

    /** It knows nothing of the earlier plan, and asks anew. */
    @Test
    void anOperatorThatStartsHalfWayGoesOn() {
        Arrays.fill(data, 0, 8000, 100 * KIB);
        Scene scene = grown(3, 4);
        ValkeyAction.MoveSlots first =
                actions(scene.planAndRemember(), ValkeyAction.MoveSlots.class).getFirst();
        SceneNode source = node(scene, first.nodeId().value());
        source.slots = source.slots.minus(first.slots().first(100));
        scene.node(3, 0).slots = first.slots().first(100);
        scene.ledger = Ledger.EMPTY;
        survey(scene);

        assertThat(settle(scene)).isPositive();
        assertEven(scene, 4);
    }

    @Test
    void anOperatorThatStartsAfterwardsToleratesWhatHasChangedSince() {
        Arrays.fill(data, 0, 8000, 100 * KIB);
        Scene scene = grown(3, 4);
        settle(scene);
        scene.ledger = Ledger.EMPTY;
        Arrays.fill(data, 0, 500, 180 * KIB);
        survey(scene);

        assertThat(settle(scene)).isZero();
    }

    @Test
    void aSlotHeavierThanAShareIsLeftAlone() {
        data[5] = 900 * MIB;
        Arrays.fill(data, 6, SlotSet.COUNT, 10 * KIB);
        Scene scene = grown(2, 3);
        settle(scene);
        assertThat(scene.node(0, 0).slots).isEqualTo(SlotSet.of(5));

        scene.ledger = Ledger.EMPTY;
        survey(scene);
        assertThat(settle(scene)).isZero();
    }

    /** A silent owner may have the heaviest slots. Those that are known can't tell whether the rest is even. */
    @Test
    void nothingBeginsOnHalfAnAnswer() {
        Arrays.fill(data, 0, 8000, 100 * KIB);
        Scene scene = grown(3, 4);
        settle(scene);
        scene.ledger = Ledger.EMPTY.withSlotSizes(4, sizes(scene.node(3, 0).slots));

        assertThat(settle(scene)).isZero();

        scene.ledger = Ledger.EMPTY.withSlotSizes(4, SlotSizes.AWAITED);
        assertThat(settle(scene)).isZero();
    }

    @Test
    void aServerThatEvictsIsFullWhateverItHolds() {
        Arrays.fill(data, 0, 2000, 500 * KIB);
        Scene scene = grown(3, 4);
        scene.directives.put("maxmemory-policy", "allkeys-lru");
        settle(scene);

        assertThat(scene.nodes).allMatch(node -> node.slots.size() == 4096);
    }

    @Test
    void oneMoveTakesAGibibyteAtMost() {
        Arrays.fill(data, 4 * MIB);
        Scene scene = grown(1, 2);

        assertThat(only(scene.plan(), ValkeyAction.MoveSlots.class).slots().size())
                .isEqualTo(256);
    }

    /** A thousand slots would fit by their number, and what they hold would not. */
    @Test
    void whatArrivesHasToFitByItsData() {
        Arrays.fill(data, 0, 1000, MIB);
        Scene scene = grown(1, 2);
        scene.node(1, 0).maxBytes = 400 * MIB;
        Plan plan = scene.plan();

        assertThat(actions(plan, ValkeyAction.MoveSlots.class)).isEmpty();
        assertThat(plan.status().message()).contains("would not fit into its memory");

        scene.node(1, 0).maxBytes = 600 * MIB;
        assertThat(actions(scene.plan(), ValkeyAction.MoveSlots.class)).isNotEmpty();
    }
}
