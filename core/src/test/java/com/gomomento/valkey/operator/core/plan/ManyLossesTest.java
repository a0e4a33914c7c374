package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import org.junit.jupiter.api.Test;

/** What is lost has to be told before anything is done about it, so the API server must take the sentence, however much is lost. */
class ManyLossesTest {

    /** See deploy/crds/valkeyclusters.yaml, status.conditions[].message. */
    private static final int LONGEST_MESSAGE = 32_768;

    @Test
    void theLossOfManyShardsAtOnceFitsIntoTheCondition() {
        Scene scene = Scene.active(500, 0);
        for (int shard = 0; shard < 400; shard++) {
            scene.node(shard, 0).vanished();
        }
        assertThat(scene.plan().status().conditions())
                .allSatisfy(
                        condition -> assertThat(condition.message().length()).isLessThanOrEqualTo(LONGEST_MESSAGE));
    }
}
