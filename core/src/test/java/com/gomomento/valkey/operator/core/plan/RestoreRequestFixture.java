package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.RestoreRequest.State;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.scene.Scene;

/** A cluster with a good backup, and the steps of a restore into it. */
abstract class RestoreRequestFixture {
    final BackupScene world = new BackupScene(Scene.active(2, 0));

    RestoreRequestFixture() {
        world.backups.add(Backups.good("nightly", world.scene.uid, 5));
    }

    void ask(String backup) {
        world.annotations.put(RestoreRequest.ANNOTATION, backup + " " + world.scene.uid + " " + world.scene.now);
        world.steps(3);
    }

    void close(String backup) {
        ask(backup);
        finishMover();
        finishMover();
        readyMover();
        assertThat(request().state()).isEqualTo(State.RESTORING);
    }

    void readyMover() {
        world.report(Stage.COPYING, "");
        world.steps(2);
    }

    void finishMover() {
        world.report(Stage.COMPLETED, "");
        world.steps(8);
    }

    void assertFails(String words) {
        for (int step = 0; step < 5; step++) {
            world.step();
            assertThat(isAvailable() || status().state() != ClusterState.ACTIVE)
                    .as("Active while clients can't write")
                    .isTrue();
        }
        assertThat(request().state()).isEqualTo(State.FAILED);
        assertThat(request().message()).contains("nothing was changed", words);
        assertThat(status().state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(status().fill()).isEmpty();
        assertThat(world.movers).isEmpty();
    }

    static String advice(Plan plan) {
        return plan.status().condition("NeedsAttention").orElseThrow().message();
    }

    boolean isAvailable() {
        return status().condition(ClusterStatus.AVAILABLE).orElseThrow().holds();
    }

    RestoreRequest request() {
        return status().restoreRequest().orElseThrow();
    }

    ClusterStatus status() {
        return world.published.orElseThrow();
    }
}
