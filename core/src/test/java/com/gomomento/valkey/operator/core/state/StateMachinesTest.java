package com.gomomento.valkey.operator.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateMachinesTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # before, invalid input, cannot start, matches the spec, has served, after
                    , false, false, false, false, CREATING
            CREATING, false, false, false, true,  CREATING
            CREATING, false, false, true,  true,  ACTIVE
            CREATING, false, true,  false, false, FAILED
            FAILED,   true,  true,  false, false, INVALID
            ACTIVE,   false, false, false, true,  UPDATING
            ACTIVE,   true,  false, true,  true,  INVALID
            INVALID,  false, false, false, true,  UPDATING
            INVALID,  false, false, false, false, CREATING
            """)
    void theStateOfAClusterFollowsFromTheFacts(
            ClusterState before,
            boolean invalid,
            boolean cannotStart,
            boolean matches,
            boolean served,
            ClusterState after) {
        assertThat(ClusterStates.next(
                        Optional.ofNullable(before), new ClusterStates.Facts(invalid, cannotStart, matches, served)))
                .isEqualTo(after);
    }

    @Test
    void theTableOfNodesHasJustTheChangesThatTheFunctionMakes() {
        Stream<List<Lifecycle>> made = Stream.of(Lifecycle.values())
                .flatMap(before -> Stream.of(true, false)
                        .flatMap(leaves -> Stream.of(true, false)
                                .map(seen -> List.of(before, NodeLifecycles.next(before, leaves, () -> seen)))));

        assertThat(made.filter(change -> change.getFirst() != change.getLast()).distinct())
                .containsExactlyInAnyOrderElementsOf(NodeLifecycles.TRANSITIONS.stream()
                        .map(row -> List.of(row.from(), row.to()))
                        .toList());
    }
}
