package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.messages;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Slots that are to move and can't: it is told why, nothing is made worse, and what mends it is not held up by it. */
class HeldUpMovesTest {

    private final Scene scene = Scene.active(3, 0);
    private final SceneNode source = scene.node(2, 0);

    private void outdate(SceneNode node) {
        String now = scene.version;
        scene.version = "9.1.1";
        node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
        scene.version = now;
    }

    @Nested
    class DataThatDoesNotFit {

        private void fill(long usedBytes) {
            scene.nodes.forEach(node -> {
                node.usedBytes = usedBytes;
                node.maxBytes = 1000;
            });
        }

        /** Half of what leaves would fit, and then a full server would refuse its clients. */
        @Test
        void nothingMovesUnlessAllThatIsToGoThereFits() {
            scene.shards = 1;
            fill(350);
            assertThat(actions(scene.plan(), MoveSlots.class)).isEmpty();
            assertThat(scene.plan().status().message())
                    .contains("slots can't move to " + scene.node(0, 0).name + ": the data would not fit");
            fill(330);
            assertThat(actions(scene.plan(), MoveSlots.class)).hasSize(1);
        }

        /** A roll had reached the shard when it was told to leave. */
        @Test
        void theRollThatBringsMoreMemoryGoesOnThoughAMemberOfTheLeavingShardWasBeingReplaced() {
            scene.add(2, 0).joinedUnder(source);
            assertMoreMemoryComes();
        }

        /** The status asks the user for more memory, so the roll that brings it must not wait for the slots. */
        @Test
        void theRollThatBringsMoreMemoryGoesOn() {
            assertMoreMemoryComes();
        }

        private void assertMoreMemoryComes() {
            scene.shards = 2;
            fill(900);
            assertThat(actions(scene.plan(), CreateMember.class)).isEmpty();
            scene.nodes.forEach(HeldUpMovesTest.this::outdate);
            assertThat(only(scene.plan(), CreateMember.class).shard().index()).isZero();
        }
    }

    @Test
    void theRollGoesOnWhereSlotsWaitForANewerRelease() {
        scene.shards = 2;
        List.of(scene.node(0, 0), scene.node(1, 0)).forEach(node -> {
            node.version = "8.1.1";
            outdate(node);
        });
        Plan plan = scene.plan();
        assertThat(actions(plan, MoveSlots.class)).isEmpty();
        assertThat(only(plan, CreateMember.class).shard().index()).isZero();
    }

    /** Smaller pods are asked for so that there is room for another shard: those that run have to shrink first. */
    @Test
    void theRollGoesOnWhereANewShardFindsNoRoom() {
        scene.shards = 4;
        SceneNode fresh = scene.add(3, 0);
        fresh.noted = false;
        fresh.phase = PodView.Phase.PENDING;
        outdate(scene.node(0, 0));
        assertThat(actions(scene.plan(), CreateMember.class)).isEmpty();

        fresh.trouble = Optional.of(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        assertThat(only(scene.plan(), CreateMember.class).shard().index()).isZero();
    }

    @Nested
    class AMoveThatFailsAfterTheServerHasAgreed {

        private static final String LOST = "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target";
        private static final String FULL = "Ran out of memory (OOM) during slot import";

        private final Scene leaving = Scene.active(2, 0);
        private final SceneNode from = leaving.node(1, 0);
        private final SceneNode to = leaving.node(0, 0);

        @BeforeEach
        void wish() {
            leaving.shards = 1;
        }

        /** As both ends tell it, the latest first. */
        private void told(String... states) {
            from.migrations = told(true, LOST, states);
            to.migrations = told(false, FULL, states);
        }

        private List<SlotMigration> told(boolean outgoing, String why, String... states) {
            return Stream.of(states).map(state -> told(outgoing, why, 1, state)).toList();
        }

        private SlotMigration told(boolean outgoing, String why, int slots, String state) {
            return new SlotMigration(
                    outgoing, from.slots.first(slots), from.id, to.id, false, state, state.equals("failed") ? why : "");
        }

        private boolean triesAgainAfter(int seconds) {
            leaving.now = leaving.now.plus(Duration.ofSeconds(seconds));
            return !actions(leaving.planAndRemember(), MoveSlots.class).isEmpty();
        }

        @Test
        void isToldInTheWordsOfTheEndThatKnowsWhy() {
            told("failed");
            Plan plan = leaving.planAndRemember();
            assertThat(plan.status().message())
                    .startsWith("slots could not be moved from " + from.name + " to " + to.name + ", 1 time: " + FULL);
            assertThat(messages(plan)).contains("slot migration failed, will retry");
            assertThat(messages(leaving.planAndRemember())).doesNotContain("slot migration failed, will retry");
        }

        /** A server may agree to an atomic move that then fails. Asked again at once, it would do so for ever. */
        @Test
        void isTriedAgainEverLaterButAfterAMinuteAtTheLatest() {
            told("failed");
            assertThat(triesAgainAfter(0)).isFalse();
            assertThat(triesAgainAfter(1)).isTrue();

            told("failed", "failed", "failed", "success", "failed");
            assertThat(triesAgainAfter(0)).isFalse();
            assertThat(triesAgainAfter(3)).isFalse();
            assertThat(triesAgainAfter(1)).isTrue();

            told("failed", "failed", "failed", "failed", "failed", "failed", "failed", "failed", "failed");
            assertThat(triesAgainAfter(0)).isFalse();
            assertThat(triesAgainAfter(59)).isFalse();
            assertThat(triesAgainAfter(1)).isTrue();
        }

        /** With a single slot left, each try is the same. A server whose log is full shows the same failures each time. */
        @Test
        void isTriedSeldomOnceThereIsNothingLeftToHalve() {
            told(Collections.nCopies(14, "failed").toArray(String[]::new));
            for (int round = 0; round < 2; round++) {
                assertThat(triesAgainAfter(0)).isFalse();
                assertThat(triesAgainAfter(239)).isFalse();
                assertThat(triesAgainAfter(1)).isTrue();
            }
        }

        /** Only the target has the module, so the source agrees to the move, and the target ends it. */
        @Test
        void goesOnKeyByKeyIfAModuleRefusesIt() {
            from.migrations =
                    List.of(told(true, "The module json does not support atomic slot migrations.", 1, "failed"));
            assertThat(only(leaving.plan(), MoveSlots.class).method()).isEqualTo(MoveSlots.Method.KEY_BY_KEY);
        }

        @Test
        void goesKeyByKeyWithSeveralDatabases() {
            leaving.directives.put("cluster-databases", "4");
            assertThat(only(leaving.plan(), MoveSlots.class).method()).isEqualTo(MoveSlots.Method.KEY_BY_KEY);
        }

        @Test
        void goesKeyByKeyWithoutThePreamble() {
            leaving.directives.put("aof-use-rdb-preamble", "no");
            assertThat(only(leaving.plan(), MoveSlots.class).method()).isEqualTo(MoveSlots.Method.KEY_BY_KEY);
        }

        @Test
        void goesKeyByKeyFromValkey900() {
            from.version = "9.0.0";
            assertThat(only(leaving.plan(), MoveSlots.class).method()).isEqualTo(MoveSlots.Method.KEY_BY_KEY);
        }

        @Test
        void goesKeyByKeyWhileTheSourceMayHaveIoThreads() {
            assertThat(methodWithThreads("1", "io-threads 1")).isEqualTo(MoveSlots.Method.ATOMIC);
            assertThat(List.of(
                            methodWithThreads("2", "io-threads 1"),
                            methodWithThreads("1", "io-threads 2"),
                            methodWithThreads("1", "?io-threads 1")))
                    .containsOnly(MoveSlots.Method.KEY_BY_KEY);
        }

        private MoveSlots.Method methodWithThreads(String inSpec, String onPod) {
            leaving.directives.put("io-threads", inSpec);
            leaving.nodes.forEach(node -> node.directives = Optional.of("io-threads 1\n"));
            from.directives = Optional.of(onPod + "\n");
            return only(leaving.plan(), MoveSlots.class).method();
        }

        @Test
        void holdsIoThreadsBackWhileItRuns() {
            leaving.directives.put("io-threads", "2");
            leaving.nodes.forEach(node -> node.directives = Optional.of("io-threads 2\n"));
            from.directives = Optional.of("?io-threads\n");
            assertThat(Plans.actions(leaving.plan(), ValkeyAction.SetDirectives.class))
                    .hasSize(1);

            from.migrations =
                    List.of(new SlotMigration(true, from.slots.first(1), from.id, to.id, true, "snapshotting", ""));
            assertThat(Plans.actions(leaving.plan(), ValkeyAction.SetDirectives.class))
                    .isEmpty();
        }

        /** While clients write much, the fewer slots there are in a move, the likelier it is to get through. */
        @Test
        void isTriedWithHalfOfTheSlotsAndThenWithMoreAgain() {
            assertThat(moved()).isEqualTo(2048);
            assertThat(moved(told(true, LOST, 2048, "failed"))).isEqualTo(1024);
            assertThat(moved(told(true, LOST, 1, "failed"))).isEqualTo(1);
            SlotMigration failure = told(true, LOST, 300, "failed");
            SlotMigration success = told(true, "", 150, "success");
            assertThat(moved(success, failure)).isEqualTo(300);
            assertThat(moved(success, success, failure)).isEqualTo(600);
            assertThat(moved(Stream.concat(Collections.nCopies(99, success).stream(), Stream.of(failure))
                            .toArray(SlotMigration[]::new)))
                    .isEqualTo(2048);
        }

        private int moved(SlotMigration... latestFirst) {
            from.migrations = List.of(latestFirst);
            leaving.planAndRemember();
            leaving.now = leaving.now.plusSeconds(60);
            return only(leaving.planAndRemember(), MoveSlots.class).slots().size();
        }

        @Test
        void isForgottenAfterASuccessAndAfterAWhile() {
            told("success", "failed");
            assertThat(triesAgainAfter(0)).isTrue();
            told("failed");
            leaving.planAndRemember();
            leaving.now = leaving.now.plus(Duration.ofMinutes(11));
            assertThat(leaving.plan().status().message()).doesNotContain("could not be moved");
        }

        @Test
        void keepsNoRollFromBeginningOnceItIsNoAccident() {
            outdate(to);
            told("failed", "failed");
            assertThat(actions(leaving.plan(), CreateMember.class)).isEmpty();
            told("failed", "failed", "failed");
            assertThat(actions(leaving.plan(), CreateMember.class)).hasSize(1);
        }

        @Test
        void keepsNoOtherNodeFromTakingTheSlots() {
            scene.shards = 2;
            MoveSlots first = only(scene.plan(), MoveSlots.class);
            source.migrations = List.of(new SlotMigration(
                    true, first.slots(), source.id, first.target().nodeId(), false, "failed", "Connection refused"));
            assertThat(only(scene.plan(), MoveSlots.class).target()).isNotEqualTo(first.target());
        }
    }

    /** Sessions, each of which expires: as full as any cache, and clients fill a new shard while slots still arrive. */
    @Test
    void aCacheThatEvictsWhatExpiresIsScaledOutToo() {
        Scene scene = Scene.active(3, 0);
        scene.shards = 4;
        scene.addEmptyShard(3);
        scene.directives.put("maxmemory-policy", "volatile-lru");
        scene.nodes.forEach(node -> {
            node.usedBytes = 1000;
            node.maxBytes = 1000;
        });
        assertThat(comesTo(scene, ValkeyAction.MoveSlots.class::isInstance)).isTrue();
    }
}
