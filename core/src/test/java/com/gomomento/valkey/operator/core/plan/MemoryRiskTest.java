package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@code maxmemory} that fits into the container of 100 MiB, and leaves too little beside the data. */
class MemoryRiskTest {

    private static final String DEADLY =
            "maxmemory is 90mb in a container of 100Mi, so the kernel kills each server as soon as it is full;"
                    + " lower maxmemory to 73mb or raise resources.memory";

    private static Optional<String> warning(Plan plan) {
        return plan.status().conditions().stream()
                .filter(condition -> condition.type().equals("MemoryAtRisk"))
                .peek(condition -> assertThat(condition.holds()).isTrue())
                .map(ClusterStatus.Condition::message)
                .findFirst();
    }

    private static Scene running(String maxmemory) {
        Scene scene = Scene.active(3, 1);
        scene.directives.put("maxmemory", maxmemory);
        return scene;
    }

    /** Pods that run keep what they were made with. */
    private static Scene edited(String before, String after) {
        Scene scene = running(after);
        scene.nodes.forEach(node -> node.directives = Optional.of("maxmemory " + before + "\n"));
        return scene;
    }

    @Test
    void aNewClusterDoesNotStartWithAMaxmemoryThatKillsItsServers() {
        Scene scene = Scene.of(3, 1);
        scene.directives.put("maxmemory", "90mb");
        Plan plan = scene.plan();
        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).isEqualTo(DEADLY);
        assertThat(plan.actions()).isEmpty();
    }

    @Test
    void anEditToSuchAMaxmemoryIsRefusedAndRunningServersKeepTheirs() {
        Scene scene = edited("50mb", "90mb");
        Plan plan = scene.plan();
        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).isEqualTo(DEADLY);
        assertThat(actions(plan, ValkeyAction.SetDirectives.class)).isEmpty();
    }

    /** An upgrade of the operator must not stop a cluster that ran before. */
    @Test
    void aClusterThatRunsWithItGoesOnWithAWarning() {
        Plan plan = running("90mb").plan();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().message()).isEmpty();
        assertThat(warning(plan)).contains(DEADLY);

        Scene older = running("90mb");
        older.nodes.forEach(node -> node.ofOldRelease = true);
        assertThat(older.plan().status().state()).as("pods note nothing").isNotEqualTo(ClusterState.INVALID);
    }

    @Test
    void aStepInTheRightDirectionIsNotRefused() {
        assertThat(edited("100mb", "90mb").plan().status().state()).isNotEqualTo(ClusterState.INVALID);
        assertThat(edited("90mb", "100mb").plan().status().state()).isEqualTo(ClusterState.INVALID);
    }

    /** Otherwise a cluster that lost all its nodes would stay away. */
    @Test
    void aClusterWithoutAnyPodLeftComesBackAsItWas() {
        Scene scene = running("90mb");
        scene.nodes.forEach(SceneNode::vanished);
        assertThat(scene.plan().status().state()).isNotEqualTo(ClusterState.INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"80mb", "80MB", "80m", "80000000"})
    void aMaxmemoryThatLeavesNoRoomForACopyIsAcceptedWithAWarning(String maxmemory) {
        Scene scene = Scene.of(3, 1);
        scene.directives.put("maxmemory", maxmemory);
        assertThat(scene.plan().status().state()).isEqualTo(ClusterState.CREATING);
        Plan plan = edited("50mb", maxmemory).plan();
        assertThat(plan.status().state()).isNotEqualTo(ClusterState.INVALID);
        assertThat(warning(plan))
                .contains(
                        "maxmemory is " + maxmemory + " in a container of 100Mi, so a full server lacks memory during a"
                                + " full sync; lower maxmemory to 73mb or raise resources.memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"73mb", "1mb"})
    void aSafeMaxmemoryIsNoRisk(String maxmemory) {
        assertThat(warning(running(maxmemory).plan())).isEmpty();
        assertThat(warning(Scene.active(3, 1).plan()))
                .as("the operator's own default")
                .isEmpty();
    }
}
