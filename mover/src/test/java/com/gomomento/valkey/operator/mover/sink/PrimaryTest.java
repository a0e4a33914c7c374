package com.gomomento.valkey.operator.mover.sink;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that somebody has built may report any version. That must not end a restore with an exception. */
class PrimaryTest {

    private static final byte[] HASH = {'h'};

    @ParameterizedTest
    @ValueSource(strings = {"8.1.1", "8.0.0-rc1", "8.1.1.4", "8.1.1_custom"})
    void valkey8IsRefusedFieldsWithATtl(String version) {
        assertThatThrownBy(() -> primary(version).requireFieldTtls(HASH))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("Valkey " + version + " can't hold");
    }

    @ParameterizedTest
    @ValueSource(strings = {"9.0.0", "10.0.0", "255.255.255", "unstable", ""})
    void aLaterOrUnknownVersionIsNotRefused(String version) {
        assertThatNoException().isThrownBy(() -> primary(version).requireFieldTtls(HASH));
    }

    private static Primary primary(String version) {
        Cluster.Node node = new Cluster.Node("pod", "10.0.0.1", 6379, "id", 0, false);
        return new Primary(
                ClusterMode.CLUSTER,
                new Cluster.Shard(0, node, List.of(), node),
                SlotSet.share(0, 1),
                Primary.Version.of(version),
                1,
                Long.MAX_VALUE,
                false,
                0,
                0,
                "noeviction",
                0,
                Long.MAX_VALUE,
                128,
                List.of());
    }
}
