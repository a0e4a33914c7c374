package com.gomomento.valkey.operator.core.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which directives each server is asked for. */
class ServerTargetsTest {
    private final Scene scene = Scene.active(1, 1);

    @Test
    void aServerThatHasStartedFromAVolumeIsAskedForTheDirectivesOfItsLoadWhateverItsName() {
        SceneNode later = scene.node(0, 1);
        SortedMap<String, String> annotations =
                new TreeMap<>(later.pod().orElseThrow().annotations());
        annotations.put(Start.ANNOTATION, "volume=data");
        later.annotations = Optional.of(annotations);

        assertThat(asked(later)).contains("crash-log-enabled");
        assertThat(asked(scene.node(0, 0))).doesNotContain("crash-log-enabled");
    }

    @Test
    void aServerIsAskedWhereItSendsClientsAlsoWithoutAnExternalService() {
        assertThat(asked(scene.node(0, 0))).contains(Announcement.TYPE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"})
    void aReadyPodOnAnUnreadyKubernetesNodeMustNameItsNodeId(String taint) {
        SceneNode node = scene.node(0, 0);
        scene.machines.put(node.machine, new Machine(Map.of(), List.of(Machine.Taint.CORDON)));
        assertThat(target(node).mustBe()).isEmpty();

        scene.machines.put(node.machine, new Machine(Map.of(), List.of(new Machine.Taint(taint, "", "NoExecute"))));
        assertThat(target(node).mustBe()).contains(node.id);
    }

    private Set<String> asked(SceneNode node) {
        return target(node).directives();
    }

    private ValkeyPort.Target target(SceneNode node) {
        return Objects.requireNonNull(ServerTargets.of(
                        scene.input().observation().kubernetes(),
                        ClusterMode.CLUSTER,
                        Optional.empty(),
                        Optional.of(scene.spec()),
                        scene.ledger,
                        scene.now)
                .get(node.name));
    }
}
