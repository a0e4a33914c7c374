package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What lost members are made from while what is wished can't run. */
class UnprovenSpecTest {

    private static final String EARLIER_IMAGE = "docker.io/valkey/valkey:9.1.2";

    private final Scene scene = Scene.active(3, 1);

    /** The first member that is made from the wish, beside the one that it is to replace. */
    private final SceneNode first = successor(scene.node(0, 1));

    private SceneNode successor(SceneNode old) {
        SceneNode node = scene.add(old.shard, old.ordinal);
        node.replaces = Optional.of(old.name);
        node.noted = false;
        node.answers = false;
        node.createdAt = scene.now;
        return node;
    }

    private void lose(SceneNode node) {
        node.phase = PodView.Phase.FAILED;
        node.linkUp = false;
    }

    @Nested
    class AnImageThatCantBePulled {

        private String earlier;

        @BeforeEach
        void wish() {
            earlier = PodRecipe.of(scene.spec()).template().hex();
            scene.nodes.stream().filter(node -> node != first).forEach(node -> node.template = Optional.of(earlier));
            scene.version = "9.1.3";
            first.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "not found"));
        }

        @Test
        void aLostReplicaElsewhereIsMadeFromTheEarlierOne() {
            lose(scene.node(2, 1));
            Plan plan = scene.planAndRemember();

            CreateMember made = only(plan, CreateMember.class);
            assertThat(made.shard().index()).isEqualTo(2);
            assertThat(made.spec().server().image()).isEqualTo(EARLIER_IMAGE);
            assertThat(made.template().hex()).isEqualTo(earlier);
            assertThat(plan.status().message())
                    .contains("the new spec can't run (ErrImagePull: not found), so lost pods are replaced");
        }

        @Test
        void aPodThatEndedBeforeItsServerBeganSaysNothingAgainstTheNewOne() {
            first.trouble = Optional.empty();
            first.died("Error", 1, "container prepare: " + Start.OUTDATED);
            lose(scene.node(2, 1));

            assertThat(scene.planAndRemember().status().message()).doesNotContain("the new spec can't run");
        }

        @Test
        void theWishIsTriedAgainOnlyOnceTheNewMemberRuns() {
            SceneNode lost = scene.node(2, 1);
            lose(lost);
            scene.planAndRemember();
            scene.nodes.remove(first);
            SceneNode made = successor(lost);
            made.template = Optional.of(earlier);
            assertThat(actions(scene.planAndRemember(), CreateMember.class)).isEmpty();

            scene.nodes.remove(lost);
            made.noted = true;
            made.answers = true;
            made.joinedUnder(scene.node(2, 0));
            CreateMember next = only(scene.planAndRemember(), CreateMember.class);
            assertThat(next.shard().index()).isZero();
            assertThat(next.spec().server().image()).endsWith(":9.1.3");
        }

        @Test
        void theLossOfAYoungMemberSaysNothingAgainstTheEarlierOne() {
            scene.node(2, 1).createdAt = scene.now;
            lose(scene.node(2, 1));
            scene.planAndRemember();
            scene.node(2, 1).vanished();
            scene.now = scene.now.plusSeconds(60);

            assertThat(only(scene.plan(), CreateMember.class).spec().server().image())
                    .isEqualTo(EARLIER_IMAGE);
        }

        @Test
        void withoutAnyPodLeftTheStatusTellsWhatHasRun() {
            storeTheEarlierSpec();
            scene.told = Optional.of(scene.plan().status());
            assertThat(stored().server().image()).endsWith(":9.1.3");

            scene.nodes.stream().filter(node -> node != first).forEach(UnprovenSpecTest.this::lose);
            scene.now = scene.now.plusSeconds(60);
            Plan plan = scene.plan();

            assertThat(actions(plan, CreateMember.class))
                    .isNotEmpty()
                    .allMatch(made -> made.template().hex().equals(earlier));
            assertThat(plan.status().specInForce()).contains(stored());
        }

        @Test
        void theEarlierOneIsStoredUntilAMemberRunsWithAnother() {
            storeTheEarlierSpec();
            scene.told = Optional.of(scene.plan().status());
            scene.version = "9.1.4";
            scene.told = Optional.of(scene.plan().status());
            assertThat(stored().previous().orElseThrow().server().image()).isEqualTo(EARLIER_IMAGE);

            first.trouble = Optional.empty();
            first.noted = true;
            first.answers = true;
            first.joinedUnder(scene.node(0, 0));
            scene.told = Optional.of(scene.plan().status());
            assertThat(stored().previous()).isEmpty();
        }

        private void storeTheEarlierSpec() {
            scene.told = Optional.of(Scene.active(3, 1).plan().status());
        }

        private StoredSpec stored() {
            return SpecInForce.stored(scene.told).orElseThrow();
        }

        @Test
        void withoutALossTheWishGoesOnWaiting() {
            Plan plan = scene.planAndRemember();
            assertThat(actions(plan, CreateMember.class)).isEmpty();
            assertThat(actions(plan, KubernetesAction.DeletePod.class)).isEmpty();
            assertThat(plan.status().message())
                    .contains("cannot start: ErrImagePull")
                    .doesNotContain("lost pods");
        }

        @Test
        void aLossBeforeAnythingIsKnownAgainstTheWishFollowsTheWish() {
            first.trouble = Optional.empty();
            lose(scene.node(2, 1));
            assertThat(only(scene.plan(), CreateMember.class).spec().server().image())
                    .endsWith(":9.1.3");
        }

        @Test
        void whereTheEarlierOneFailsTooTheWishIsAllThereIs() {
            SceneNode lost = scene.node(2, 1);
            lose(lost);
            scene.planAndRemember();
            SceneNode made = successor(lost);
            made.template = Optional.of(earlier);
            made.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "the registry is gone"));
            scene.planAndRemember();
            scene.nodes.remove(made);

            assertThat(only(scene.planAndRemember(), CreateMember.class)
                            .spec()
                            .server()
                            .image())
                    .endsWith(":9.1.3");
        }

        @Test
        void oneMemberThatRunsEndsAllDoubt() {
            lose(scene.node(2, 1));
            first.trouble = Optional.empty();
            first.noted = true;
            first.answers = true;
            first.joinedUnder(scene.node(0, 0));
            scene.ledger = doubted();

            Plan plan = scene.planAndRemember();
            assertThat(only(plan, CreateMember.class).spec().server().image()).endsWith(":9.1.3");
            assertThat(plan.ledger().doubt()).isEmpty();
        }

        private Ledger doubted() {
            Optional<PodView.Trouble> none = first.trouble;
            first.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "not found"));
            first.answers = false;
            Ledger ledger = scene.plan().ledger();
            assertThat(ledger.doubt()).isPresent();
            first.trouble = none;
            first.answers = true;
            return ledger;
        }

        @Test
        void anOperatorThatHasJustStartedKnowsItFromThePods() {
            lose(scene.node(2, 1));
            assertThat(scene.ledger).isEqualTo(Ledger.EMPTY);
            assertThat(only(scene.plan(), CreateMember.class).spec().server().image())
                    .isEqualTo(EARLIER_IMAGE);
        }
    }

    /** With the new memory it would never start, and its shard would stay without that copy. */
    @Test
    void aLostReplicaElsewhereIsMadeWithTheEarlierMemoryWhileNoMachineHasWhatIsWished() {
        ClusterSpec earlier = scene.spec();
        scene.nodes.stream().filter(node -> node != first).forEach(node -> {
            node.template = Optional.of(PodRecipe.of(earlier).template().hex());
            node.resources = Optional.of(PodRecipe.of(earlier).resourcesNote());
        });
        scene.resources = new Resources("1", "900Gi", 900L << 30);
        first.phase = PodView.Phase.PENDING;
        first.trouble = Optional.of(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory"));
        lose(scene.node(2, 1));

        assertThat(only(scene.planAndRemember(), CreateMember.class).spec().server())
                .isEqualTo(earlier.server());
    }

    @Test
    void aLostReplicaElsewhereMayRunWhereTheOthersDoWhileNoMachineIsAsWished() {
        scene.placement = new Placement(
                List.of("eu-1b", "eu-1a"),
                ZoneSpread.BEST_EFFORT,
                Map.of("pool", "caches"),
                List.of(
                        new Toleration(
                                Optional.of("dedicated"),
                                Optional.of("Equal"),
                                Optional.of("caches"),
                                Optional.of("NoExecute"),
                                OptionalLong.of(60)),
                        new Toleration(
                                Optional.empty(),
                                Optional.of("Exists"),
                                Optional.empty(),
                                Optional.empty(),
                                OptionalLong.empty())));
        ClusterSpec earlier = scene.spec();
        scene.nodes.stream().filter(node -> node != first).forEach(node -> {
            node.template = Optional.of(PodRecipe.of(earlier).template().hex());
            node.placement = Optional.of(earlier.placement());
        });
        scene.placement = new Placement(List.of("eu-1z"), ZoneSpread.BEST_EFFORT, Map.of(), List.of());
        first.phase = PodView.Phase.PENDING;
        first.trouble = Optional.of(new PodView.Unschedulable("0/3 nodes are available: 3 didn't match affinity"));
        lose(scene.node(2, 1));

        CreateMember made = only(scene.planAndRemember(), CreateMember.class);
        assertThat(made.shard().index()).isEqualTo(2);
        assertThat(made.spec().placement()).isEqualTo(earlier.placement());
    }

    @Nested
    class ADirectiveThatEndsTheServer {

        private static final SortedMap<String, String> EARLIER = new TreeMap<>(Map.of("databases", "16"));

        @BeforeEach
        void wish() {
            scene.directives = new TreeMap<>(EARLIER);
            scene.nodes.stream()
                    .filter(node -> node != first)
                    .forEach(node ->
                            node.directives = Optional.of(Directives.of(EARLIER).text()));
            scene.directives = new TreeMap<>(Map.of("no-such-directive", "yes"));
            first.died("Error", 1, "Bad directive or wrong number of arguments");
        }

        @Test
        void aLostReplicaElsewhereIsMadeWithTheEarlierOnes() {
            lose(scene.node(2, 1));
            CreateMember made = only(scene.planAndRemember(), CreateMember.class);
            assertThat(made.shard().index()).isEqualTo(2);
            assertThat(made.spec().server().directives()).isEqualTo(EARLIER);
        }

        @Test
        void nothingThatRunsIsToldTheEarlierDirectivesMeanwhile() {
            lose(scene.node(2, 1));
            scene.node(1, 1).directives = Optional.of(
                    Directives.of(new TreeMap<>(Map.of("databases", "8"))).text());
            Plan plan = scene.planAndRemember();
            assertThat(actions(plan, ValkeyAction.SetDirectives.class)).isEmpty();
            assertThat(actions(plan, KubernetesAction.MarkPod.class)).isEmpty();
        }

        @Test
        void aServerThatServedForLongIsNoEvidence() {
            first.createdAt = scene.now.minus(Duration.ofMinutes(5));
            first.noted = true;
            first.joined = true;
            lose(scene.node(2, 1));
            assertThat(scene.planAndRemember().ledger().doubt()).isEmpty();
        }
    }

    /** Zone c is gone; whoever relaxes zoneSpread wants the pod that waits for it to go elsewhere. */
    @Test
    void aPodThatWaitsForAZoneIsMadeAnewOnceTheSpreadIsRelaxed() {
        Scene scene = Scene.active(3, 1);
        scene.placement = new Placement(List.of(), ZoneSpread.REQUIRED, Map.of(), List.of());
        String origin = PodRecipe.of(scene.spec()).origin().hex();
        SceneNode lost = scene.node(1, 1);
        SceneNode waiting = scene.add(1, 1);
        waiting.replaces = Optional.of(lost.name);
        scene.nodes.remove(lost);
        waiting.blocked(new PodView.Unschedulable(
                "0/4 nodes are available: 4 node(s) didn't match pod topology spread constraints."));
        waiting.origin = Optional.of(origin);
        scene.planAndRemember();
        scene.placement = new Placement(List.of(), ZoneSpread.BEST_EFFORT, Map.of(), List.of());
        scene.generation = 2;
        assertThat(Plans.comesTo(scene, Plans.deletionOf(waiting))).isTrue();
    }

    @Test
    void soIsASuccessorInARoll() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> Plans.outdate(scene, node));
        scene.placement = new Placement(List.of(), ZoneSpread.REQUIRED, Map.of(), List.of());
        String origin = PodRecipe.of(scene.spec()).origin().hex();
        SceneNode waiting = scene.add(0, 1);
        waiting.replaces = Optional.of(scene.nodes.get(1).name);
        waiting.blocked(new PodView.Unschedulable(
                "0/4 nodes are available: 4 node(s) didn't match pod topology spread constraints."));
        waiting.origin = Optional.of(origin);
        scene.placement = new Placement(List.of(), ZoneSpread.BEST_EFFORT, Map.of(), List.of());
        assertThat(Plans.comesTo(scene, Plans.deletionOf(waiting))).isTrue();
    }

    /** A release that can't read the data is wished, so the shard keeps its own; a lost replica finds no room for a while. */
    @Test
    void aPodOfAKeptReleaseThatWaitsForRoomIsNotMadeAnewAgainAndAgain() {
        Scene scene = Scene.active(3, 1);
        String before = PodRecipe.of(scene.spec()).template().hex();
        scene.nodes.forEach(node -> node.template = Optional.of(before));
        scene.version = "8.1.1";
        SceneNode lost = scene.node(1, 1).vanished();
        KubernetesAction.CreateMember made = only(scene.planAndRemember(), KubernetesAction.CreateMember.class);
        assertThat(made.spec().server().version()).hasToString("9.1.2");

        SceneNode waiting = scene.add(1, 1);
        waiting.replaces = Optional.of(lost.name);
        waiting.template = Optional.of(made.template().hex());
        waiting.origin = Optional.ofNullable(made.annotations().get(Markers.ORIGIN));
        waiting.createdAt = scene.now;
        waiting.blocked(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient memory."));
        assertThat(scene.planAndRemember().actions()).noneMatch(Plans.deletionOf(waiting));
    }
}
