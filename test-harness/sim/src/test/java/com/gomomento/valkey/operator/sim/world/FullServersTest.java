package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No copy that an operator begins ends its source, in worlds where servers are full and machines short of memory (invariant S20). */
@Tag("long")
class FullServersTest {

    private static final long WORLDS = 200;

    @Test
    void copiesEndNoServer() {
        assertThat(LongStream.rangeClosed(1, WORLDS)
                        .parallel()
                        .mapToObj(Scenarios::drawWithMemory)
                        .filter(scenario -> !scenario.equals(Scenarios.draw(scenario.seed())))
                        .flatMap(scenario -> Course.run(scenario, false, Program.PRODUCTION).violation().stream()
                                .map(violation -> scenario.seed() + ": " + violation.getMessage())))
                .isEmpty();
    }
}
