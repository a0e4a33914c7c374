package com.gomomento.valkey.operator.core.plan.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DowngradeTest {

    @Test
    void aDowngradeStaysRefusedWhileOnlyAReplicaHasTheData() {
        Scene scene = Scene.active(1, 1);
        Optional<ClusterSpec> before = Optional.of(scene.spec());
        scene.version = "8.1.1";
        scene.node(0, 0).died("OOMKilled", 137, "");

        assertThat(Downgrade.refusal(scene.spec(), "uid", scene.observation(), before))
                .get()
                .asString()
                .contains("allowed is 9.0.0 or newer");
    }
}
