package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MadeUpClusterTest {
    @Test
    void answersWhatIf() {
        assertThat(message(new MadeUpCluster(3, 1).killed(0, 0))).contains("waiting for the election");
        assertThat(message(new MadeUpCluster(3, 0).scaledTo(4, 0))).contains("creating 1 pod for shard 3");
        assertThat(message(new MadeUpCluster(3, 0).silent(0, 0).after(Duration.ofSeconds(10))))
                .contains("has not answered");
    }

    private static String message(MadeUpCluster cluster) {
        return cluster.explain().plan().status().message();
    }
}
