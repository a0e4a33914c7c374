package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken sidecar stops a rolling update, and no repair. */
class SidecarsTest {

    private static final PodView.Waiting NO_IMAGE = new PodView.Waiting("ErrImagePull", "container proxy: not found");

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    SidecarsTest() {
        scene.sidecars = proxy("proxy:1");
    }

    private static List<Sidecar> proxy(String image) {
        return List.of(
                new Sidecar("proxy", image, List.of(), List.of(), List.of(), List.of(), "100m", "64Mi", List.of()));
    }

    private void madeWith(SceneNode node, List<Sidecar> sidecars) {
        ClusterSpec spec = scene.spec();
        node.sidecars = Optional.of(sidecars);
        node.template = Optional.of(PodRecipe.of(spec.withServer(spec.server().withSidecars(sidecars)))
                .template()
                .hex());
    }

    private void changeTo(String image) {
        scene.nodes.stream().filter(node -> node.sidecars.isEmpty()).forEach(node -> madeWith(node, scene.sidecars));
        scene.sidecars = proxy(image);
    }

    private SceneNode blockedSuccessor() {
        SceneNode next = scene.add(0, 1).blocked(NO_IMAGE);
        next.replaces = Optional.of(replica.name);
        next.createdAt = scene.now;
        return next;
    }

    private static void crashSidecar(SceneNode node) {
        node.ready = false;
        node.exit =
                Optional.of(new PodView.Exit(PodView.Exit.RESTARTING, Optional.empty(), "container proxy has exited"));
    }

    private Plan after(int seconds) {
        scene.now = scene.now.plusSeconds(seconds);
        return scene.planAndRemember();
    }

    private static List<Sidecar> ofNewPod(Plan plan) {
        return only(plan, CreateMember.class).spec().server().sidecars();
    }

    @Test
    void aChangeReplacesPodsAndStopsAtOneThatCannotStart() {
        assertThat(after(0).status().state()).isEqualTo(ClusterState.ACTIVE);
        changeTo("proxy:2");
        assertThat(ofNewPod(after(0))).isEqualTo(proxy("proxy:2"));

        blockedSuccessor();
        Plan plan = after(600);
        assertThat(plan.status().message()).contains("container proxy");
        assertThat(actions(plan, DeletePod.class)).isEmpty();
        assertThat(actions(plan, CreateMember.class)).isEmpty();
    }

    @Test
    void aLostPodGetsThePreviousSidecarsWhileTheNewOnesCannotStart() {
        scene.told = Optional.of(after(0).status());
        changeTo("proxy:2");
        SceneNode next = blockedSuccessor();
        scene.told = Optional.of(after(1).status());
        replica.vanished();
        assertThat(only(after(5), DeletePod.class).name()).isEqualTo(next.name);
        next.vanished();
        assertThat(ofNewPod(after(5))).isEqualTo(proxy("proxy:1"));
    }

    @Test
    void aRepairDoesWithoutSidecarsAfterHalfAMinute() {
        replica.vanished();
        SceneNode held = blockedSuccessor();
        assertThat(actions(after(29), DeletePod.class)).isEmpty();
        assertThat(only(after(2), DeletePod.class).name()).isEqualTo(held.name);
        held.vanished();
        assertThat(ofNewPod(after(5))).isEmpty();

        changeTo("proxy:2");
        assertThat(ofNewPod(after(0))).as("a correction gets its own try").isEqualTo(proxy("proxy:2"));
    }

    @Test
    void aRepairDoesWithoutAnExporterThatCannotStart() {
        scene.sidecars = List.of();
        scene.exporter = Optional.of(new Exporter("exporter:1", "100m", "64Mi", Optional.empty()));
        replica.vanished();
        assertThat(only(after(0), CreateMember.class).spec().server().exporter())
                .isPresent();
        SceneNode held = blockedSuccessor();
        assertThat(only(after(31), DeletePod.class).name()).isEqualTo(held.name);
        held.vanished();
        assertThat(only(after(5), CreateMember.class).spec().server().exporter())
                .isEmpty();
    }

    /** An operator that has not seen the failure would otherwise delete the pod as outdated. */
    @Test
    void aPodWithoutSidecarsGetsTimeToStart() {
        replica.vanished();
        SceneNode next = blockedSuccessor();
        next.trouble = Optional.empty();
        madeWith(next, List.of());
        assertThat(actions(after(45), DeletePod.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "maximum memory usage per Container is 32Mi, 3, 1",
        "maximum memory usage per Container is 32Mi, 4, 0",
        "exceeded quota: requested: limits.memory=164Mi, 4, 0",
        "exceeded quota: requested: pods=1, 4, 1"
    })
    void aRepairThatIsRefusedDoesWithoutSidecars(String words, int times, int sidecars) {
        replica.vanished();
        String key = only(after(0), CreateMember.class).key();
        scene.ledger = scene.ledger.withResults(
                new TreeMap<>(Map.of(key, new Ledger.Refusal(words, true, times, scene.now))),
                scene.ledger.pending(),
                scene.ledger.directives());
        assertThat(ofNewPod(after(1))).hasSize(sidecars);
    }

    @Test
    void aRollingUpdateWaitsUntilASidecarHasStoppedCrashing() {
        madeWith(primary, List.of());
        crashSidecar(replica);
        assertThat(after(0).status().message()).contains("container proxy has exited");
        replica.ready = true;
        replica.exit = Optional.empty();
        assertThat(actions(after(59), CreateMember.class)).isEmpty();
        assertThat(only(after(2), CreateMember.class).replaces()).hasValue(primary.name);
    }

    @Test
    void aCorrectionReplacesPodsWhoseSidecarsCrash() {
        scene.nodes.forEach(SidecarsTest::crashSidecar);
        after(0);
        changeTo("proxy:2");
        assertThat(ofNewPod(after(1))).isEqualTo(proxy("proxy:2"));
    }

    /** The last report of a dead kubelet stays in the pod. It would keep the shard down until Kubernetes evicts the pod. */
    @Test
    void aCrashedSidecarDoesNotVouchForAPrimaryOnADeadKubernetesNode() {
        crashSidecar(primary.frozen());
        replica.linkUp = false;
        after(0);
        assertThat(actions(after(40), DeletePod.class)).isEmpty();

        scene.machines.put(
                primary.machine,
                new Machine(Map.of(), List.of(new Machine.Taint("node.kubernetes.io/unreachable", "", "NoSchedule"))));
        assertThat(only(after(1), DeletePod.class).name()).isEqualTo(primary.name);
    }

    @Test
    void aPodWithSidecarsIsResizedInPlace() {
        PodView.Limits limits = ServerConfig.limits("1", "100Mi");
        for (SceneNode node : scene.nodes) {
            madeWith(node, scene.sidecars);
            node.resources = Optional.of(PodRecipe.of(scene.spec()).resourcesNote());
            node.sizing = Optional.of(new PodView.Sizing(limits, limits, Optional.empty()));
        }
        scene.resources = new Resources("2", "100Mi", 100L << 20);
        assertThat(after(0).status().message()).contains("resizing pods in place");
        assertThat(actions(after(0), CreateMember.class)).isEmpty();
    }
}
