package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A ValkeyConfig that limits neither CPU nor memory, as v0.6 allows. */
class NoResourcesTest {
    private static final Resources NONE = new Resources(Resources.NONE, Resources.NONE, 0);

    private final Scene scene = Scene.active(3, 1);

    private void change(Resources from, Resources to) {
        scene.resources = from;
        for (SceneNode node : scene.nodes) {
            node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
            node.resources = Optional.of(PodRecipe.of(scene.spec()).resourcesNote());
            node.maxBytes = from.limitsMemory() ? ServerConfig.maxmemory(scene.spec()) : 0;
        }
        scene.resources = to;
    }

    @Test
    void runsWithoutALimitAndSaysWhatThatRisks() {
        change(NONE, NONE);

        Plan plan = scene.plan();

        assertThat(ServerConfig.arguments(scene.spec()))
                .doesNotContain("--maxmemory", "--" + ServerConfig.BUFFER_LIMIT);
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(plan.status().condition("NeedsAttention").orElseThrow().message())
                .contains("resources.memory is not set");
    }

    @Test
    void aServerInALimitedPodKeepsItsMaxmemoryUntilItIsReplaced() {
        change(scene.resources, NONE);

        Plan plan = scene.plan();

        assertThat(Plans.actions(plan, KubernetesAction.CreateMember.class)).hasSize(1);
        assertThat(plan.actions())
                .noneMatch(action -> action instanceof ResizePod || action instanceof ValkeyAction.SetDirectives);
    }

    /** It would otherwise wait for an eviction that nothing starts. */
    @Test
    void aCacheThatHasOutgrownItsFirstLimitSaysSo() {
        scene.directives.put("maxmemory-policy", "allkeys-lru");
        change(NONE, scene.resources);
        scene.node(0, 0).usedBytes = 500L << 20;

        Plan plan = scene.plan();

        assertThat(Plans.actions(plan, KubernetesAction.CreateMember.class)).isEmpty();
        assertThat(plan.status().message()).contains("holds 500 MiB, and new pods would have room for 70 MiB");
    }
}
