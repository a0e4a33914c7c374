package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rolling update adds a module under a wrong name. Its first new pod is in sync, and has loaded the module under the right one. */
class MisnamedModuleTest {
    private static final String PATH = "/lib/json.so";

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode old = scene.node(0, 1);

    @BeforeEach
    void beginTheUpdate() {
        for (SceneNode node : scene.nodes) {
            node.directives = Optional.of("");
            node.template = Optional.of("00000000000000aa");
            node.modules = Optional.of(new LoadedModules(new TreeSet<>(), 0));
        }
        list("rejson");
        SceneNode successor = scene.add(0, 1).joinedUnder(scene.node(0, 0));
        successor.replaces = Optional.of(old.name);
        successor.directives = Optional.of(Directives.of(scene.directives).text());
        successor.modules = Optional.of(new LoadedModules(new TreeSet<>(List.of("json")), 0));
    }

    @Test
    void theOldPodStaysWhileTheNameIsWrong() {
        assertThat(actions(scene.plan(), DeletePod.class)).isEmpty();
    }

    @Test
    void theUpdateGoesOnOnceTheNameIsCorrected() {
        list("json");

        assertThat(actions(scene.plan(), DeletePod.class))
                .extracting(DeletePod::name)
                .containsExactly(old.name);
    }

    private void list(String name) {
        scene.directives.clear();
        scene.directives.put(ModuleLine.key(0, name), PATH);
    }
}
