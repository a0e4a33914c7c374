package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LoopbackNetworkTest {

    @Test
    void twoTestsThatDrawTheSameNetworkDoNotShareIt() throws IOException {
        try (LoopbackNetwork first = LoopbackNetwork.reserve(new Random(1));
                LoopbackNetwork second = LoopbackNetwork.reserve(new Random(1))) {
            assertThat(second.address(1)).isNotEqualTo(first.address(1));
        }
    }
}
