package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A stalled rolling update has the last pod that a quota allows, and a lost shard needs a mover. */
class RoomForRefillTest {

    @Test
    void theSuccessorThatCannotStartGoesAndDoesNotComeBack() {
        Scene empty = BackupScene.afterTotalLoss();
        BackupScene world = new BackupScene(empty);
        world.ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.RESTORE);
        world.add(
                "nightly", Scene.NOW.minusSeconds(600), BackupScene.completed(empty.uid, Scene.NOW.minusSeconds(600)));
        world.steps(2);
        Scene scene = Scene.active(2, 0);
        world.scene = scene;
        SceneNode old = scene.node(1, 0);
        old.template = Optional.of("0123456789abcdef");
        SceneNode successor = scene.add(1, 0).blocked(new PodView.Waiting("ImagePullBackOff", "not found"));
        successor.replaces = Optional.of(old.name);

        assertThat(world.steps(3).actions()).noneMatch(Plans.deletionOf(successor));
        assertThat(world.fill().needsMover()).isTrue();

        world.movers.clear();
        scene.ledger = scene.ledger.withResults(
                new TreeMap<>(Map.of(
                        BackupAction.Start.key(MoverUser.RESTORE),
                        new Ledger.Refusal(
                                "exceeded quota: team, requested: pods=1", true, 4, scene.now.plusSeconds(10)))),
                scene.ledger.pending(),
                scene.ledger.directives());

        assertThat(world.step().actions()).anyMatch(Plans.deletionOf(successor));

        scene.nodes.remove(successor);

        assertThat(world.steps(3).actions()).noneMatch(KubernetesAction.CreateMember.class::isInstance);
    }
}
