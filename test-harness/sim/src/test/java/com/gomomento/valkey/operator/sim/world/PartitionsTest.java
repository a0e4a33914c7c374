package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which the network is divided, with the operator on either side. */
@Tag("long")
class PartitionsTest {

    @Test
    void anOperatorThatIsCutOffLetsNoReplicaTakeOverFromALivingPrimary() {
        assertThat(Themes.run(30, Happening.Kind.PARTITION))
                .contains("said primary has ended, issued FAILOVER FORCE on replica")
                .doesNotContain("said no quorum — issued TAKEOVER on replica");
    }

    @Test
    void serversThatEndOrHangDuringAPartitionAreReplacedWithoutLoss() {
        assertThat(Themes.run(30, Happening.Kind.PARTITION, Happening.Kind.KILL_SERVER, Happening.Kind.FREEZE_SERVER))
                .contains(
                        "said no quorum — issued TAKEOVER on replica",
                        "said primary seems to hang, filling its backlog so that its kubelet can tell");
    }
}
