package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.comesTo;
import static com.gomomento.valkey.operator.core.plan.Plans.deletionOf;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How big lost members are made while servers with less memory are wished than the data needs. */
class LessMemoryTest {

    private static final long MIB = 1L << 20;

    /** Three shards that hold 90 MiB each, on pods of 200 MiB; the wish has pods of 100 MiB. */
    private static Scene lessMemory(int replicas) {
        Scene scene = Scene.active(3, replicas);
        resources(scene, 100);
        scene.nodes.forEach(node -> {
            madeWith(scene, node, 200);
            node.usedBytes = 90 * MIB;
        });
        return scene;
    }

    @Test
    void aLostReplicaIsNotMadeTooSmallForItsShard() {
        Scene scene = lessMemory(1);
        scene.planAndRemember();
        scene.node(1, 1).vanished();
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, KubernetesAction.CreateMember.class))
                .singleElement()
                .satisfies(
                        member -> assertThat(member.spec().server().resources().memoryBytes())
                                .isEqualTo(200L << 20));
    }

    /** More replicas, and smaller ones, in one patch. */
    @Test
    void aNewReplicaIsNotMadeTooSmallForItsShard() {
        Scene scene = lessMemory(1);
        scene.replicas = 2;
        scene.planAndRemember();
        assertThat(actions(scene.planAndRemember(), KubernetesAction.CreateMember.class))
                .isNotEmpty()
                .allMatch(made -> made.spec().server().resources().memoryBytes() == 200L << 20);
    }

    /** A typo in a configuration that many clusters share: 7mb for 70mb. */
    @Test
    void maxmemoryIsNotLoweredBelowWhatServersHold() {
        Scene scene = Scene.active(3, 1);
        scene.directives = new TreeMap<>(Map.of("maxmemory", "70mb"));
        String before =
                Directives.of(scene.directives).doubting(Set.of("maxmemory")).text();
        scene.nodes.forEach(node -> {
            node.directives = Optional.of(before);
            node.usedBytes = 60L << 20;
            node.maxBytes = 70L << 20;
        });
        scene.directives = new TreeMap<>(Map.of("maxmemory", "7mb"));
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, ValkeyAction.SetDirectives.class)).isEmpty();
        assertThat(plan.status().message()).contains("room for 7 MiB");
    }

    /** The data grew while less memory was being rolled out: the first shard has it by then, the others never will. */
    @Test
    void aLostReplicaIsNotMadeTooSmallWhereOthersAreSmallAlready() {
        Scene scene = lessMemory(1);
        scene.nodes.stream().filter(node -> node.shard == 0).forEach(node -> {
            madeWith(scene, node, 100);
            node.usedBytes = 50 * MIB;
        });
        scene.planAndRemember();
        scene.node(1, 1).vanished();
        KubernetesAction.CreateMember made = only(scene.planAndRemember(), KubernetesAction.CreateMember.class);
        assertThat(made.shard().index()).isEqualTo(1);
        assertThat(made.spec().server().resources().memoryBytes()).isEqualTo(200L << 20);
        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).isEmpty();
    }

    /** More and smaller nodes are wished, for smaller machines: one as big as the old ones would fit nowhere. */
    @Test
    void aLostNodeOfANewShardIsMadeAsSmallAsWished() {
        Scene scene = lessMemory(0);
        scene.shards = 4;
        SceneNode lost = scene.addEmptyShard(3);
        madeWith(scene, lost, 100);
        scene.planAndRemember();
        lost.vanished();
        KubernetesAction.CreateMember made = only(scene.planAndRemember(), KubernetesAction.CreateMember.class);
        assertThat(made.spec().server().resources().memoryBytes()).isEqualTo(100 * MIB);
    }

    private static void resources(Scene scene, int mebibytes) {
        scene.resources = new Resources("1", mebibytes + "Mi", mebibytes * MIB);
    }

    private static void madeWith(Scene scene, SceneNode node, int mebibytes) {
        Resources wished = scene.resources;
        resources(scene, mebibytes);
        node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
        node.resources = Optional.of(PodRecipe.of(scene.spec()).resourcesNote());
        node.maxBytes = mebibytes * MIB / 100 * 75;
        scene.resources = wished;
    }

    /** Somebody has raised maxmemory of one full server by hand. Then a time-out is wished for all. */
    @Test
    void aServerThatHoldsMoreThanWishedKeepsNoDirectiveFromTheOthers() {
        Scene scene = Scene.active(3, 1);
        resources(scene, 200);
        scene.directives = new TreeMap<>(Map.of("maxmemory", "70mb"));
        String before =
                Directives.of(scene.directives).doubting(Set.of("timeout")).text();
        scene.nodes.forEach(node -> {
            node.directives = Optional.of(before);
            node.told = Optional.of("maxmemory 73400320\n");
            node.tells = new TreeMap<>(Map.of("maxmemory", "73400320"));
            node.maxBytes = 70 * MIB;
            node.usedBytes = 60 * MIB;
        });
        SceneNode hot = scene.node(0, 0);
        hot.tells = new TreeMap<>(Map.of("maxmemory", "104857600"));
        hot.maxBytes = 100 * MIB;
        hot.usedBytes = 90 * MIB;
        scene.directives = new TreeMap<>(Map.of("maxmemory", "70mb", "timeout", "60"));
        assertThat(comesTo(
                        scene,
                        action -> action instanceof SetDirectives set
                                && !set.node().equals(hot.name)))
                .isTrue();
    }

    /** More and smaller nodes are wished. Only what expires is evicted; most of the data does not, and would fill the new one. */
    @Test
    void whatDoesNotExpireIsNotMovedToAServerThatIsTooSmallForIt() {
        Scene scene = Scene.active(3, 0);
        scene.directives.put("maxmemory-policy", "volatile-lru");
        resources(scene, 100);
        scene.shards = 4;
        scene.nodes.forEach(node -> {
            madeWith(scene, node, 200);
            node.usedBytes = 145 * MIB;
        });
        SceneNode lead = scene.addEmptyShard(3);
        madeWith(scene, lead, 100);
        assertThat(comesTo(scene, MoveSlots.class::isInstance)).isFalse();
    }

    /**
     * More memory was being rolled out when the machines were full: one server has it. Then somebody wished an image that does not
     * exist. A replica as big as most fits, and would do.
     */
    @Test
    void aLostReplicaIsMadeAsMostAreWhereTheBiggestFitsNowhere() {
        Scene scene = Scene.active(3, 1);
        resources(scene, 400);
        scene.nodes.forEach(node -> madeWith(scene, node, 200));
        madeWith(scene, scene.node(2, 1), 400);
        scene.version = "9.1.3";
        Optional<NodeName> old = Optional.of(scene.node(0, 1).name);
        scene.add(0, 1).blocked(new PodView.Waiting("ErrImagePull", "not found")).replaces = old;
        scene.planAndRemember();
        SceneNode lost = scene.node(1, 1).vanished();
        Optional<SceneNode> tried = Optional.empty();
        boolean fits = false;
        for (int step = 0; step < 30 && !fits; step++) {
            Plan plan = scene.planAndRemember();
            if (tried.isPresent() && plan.actions().stream().anyMatch(deletionOf(tried.get()))) {
                scene.nodes.remove(tried.get());
                tried = Optional.empty();
            }
            for (CreateMember made : actions(plan, CreateMember.class)) {
                boolean runs = made.spec().server().resources().memoryBytes() / MIB == 200
                        && made.spec().server().image().endsWith(":9.1.2");
                fits |= made.shard().index() == 1 && runs;
                if (made.shard().index() == 1 && !runs) {
                    SceneNode pod = scene.add(1, 1).blocked(new PodView.Unschedulable("0/3 nodes are available."));
                    pod.replaces = Optional.of(lost.name);
                    pod.createdAt = scene.now;
                    pod.template = Optional.of(made.template().hex());
                    pod.resources = Optional.of(PodRecipe.of(made.spec()).resourcesNote());
                    tried = Optional.of(pod);
                }
            }
            scene.now = scene.now.plusSeconds(10);
        }
        assertThat(fits).isTrue();
    }
}
