package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import org.junit.jupiter.api.Test;

/** A server that copies its shard answers nothing but that it loads, for minutes if the shard is large. */
class LoadingTest {

    /** It may answer its peers so late that they hold it failed. To delete it would be to begin the copy anew. */
    @Test
    void isNoSilenceHoweverLongItTakes() {
        Scene scene = Scene.active(3, 1);
        SceneNode replica = scene.node(1, 1).frozen();
        replica.loads = true;
        scene.planAndRemember();
        scene.now = scene.now.plusSeconds(600);
        Plan loading = scene.planAndRemember();
        assertThat(actions(loading, DeletePod.class)).isEmpty();
        assertThat(loading.status().message()).isEqualTo("pod " + replica.name + " is syncing shard " + replica.shard);

        replica.loads = false;
        assertThat(actions(scene.planAndRemember(), DeletePod.class)).isEmpty();
        scene.now = scene.now.plusSeconds(5);
        assertThat(only(scene.plan(), DeletePod.class).name()).isEqualTo(replica.name);
    }

    @Test
    void isNotWaitedForWhereAnotherReplicaCanTakeOver() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).died("Error", 137, "");
        scene.node(0, 1).loads = true;
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(scene.node(0, 2).name);
    }

    @Test
    void isWaitedForIfTheOtherReplicaFellBehindLongAgo() {
        Scene scene = Scene.active(1, 2);
        scene.node(0, 0).died("Error", 137, "");
        SceneNode newer = scene.node(0, 1);
        newer.loads = true;
        scene.node(0, 2).linkUp = false;
        scene.node(0, 2).downSeconds = 600;
        assertThat(actions(scene.plan(), ValkeyAction.Failover.class)).isEmpty();

        newer.loads = false;
        newer.linkUp = false;
        newer.offset = 1000;
        assertThat(only(scene.plan(), ValkeyAction.Failover.class).node()).isEqualTo(newer.name);
    }
}
