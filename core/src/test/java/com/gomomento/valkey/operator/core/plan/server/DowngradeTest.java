package com.gomomento.valkey.operator.core.plan.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({
        "8.0.1, 8.1.1, true",
        "9.0.2, 9.1.0, true",
        "9.1.0, 9.2.0, false",
        "9.2.0, 9.2.3, true",
        "9.2.0, 9.3.0, false",
        "9.2.0, 9.1.0, true",
        "10.0.0, 10.1.0, false"
    })
    void anUnknownMinorVersionCountsAsANewerFormat(String receiver, String sender, boolean reads) {
        assertThat(Guards.canRead(ServerVersion.parse(receiver), ServerVersion.parse(sender)))
                .isEqualTo(reads);
    }
}
