package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.port.Journal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first server was cut off and still runs as a primary. The second has taken its place. */
class FormerPrimaryTest extends ShardFixture {

    @BeforeEach
    void failOver() {
        first.leads(1);
        route(second.leads(2), 2);
        third.follows(second, 2);
    }

    @Test
    void aFormerPrimaryIsStoppedWithAWarning() {
        step().endSuperseded();

        assertThat(servers).filteredOn(server -> server.stopped).containsExactly(first);
        assertThat(journal).singleElement().satisfies(entry -> {
            assertThat(entry.level()).isEqualTo(Journal.Level.WARN);
            assertThat(entry.message()).isEqualTo("stopping a former primary that still runs");
            assertThat(entry.fields()).containsEntry("node", first.name().value());
        });
    }

    @Test
    void itRunsOnWhileTheClusterIsPaused() {
        scene.paused = true;

        step().endSuperseded();

        assertNoServerGotACommand();
    }

    @Test
    void itRunsOnWhileTheServiceStillLeadsToIt() {
        route(first, 1);

        step().endSuperseded();

        assertNoServerGotACommand();
    }

    @Test
    void itRunsOnIfTheNewPrimaryHasJustStoppedAnswering() {
        StandaloneShard step = step();
        second.silent();

        step.endSuperseded();

        assertNoServerGotACommand();
        assertThat(journal).isEmpty();
    }

    @Test
    void itRunsOnIfAnotherOperatorHasJustGivenItALaterTerm() {
        StandaloneShard step = step();
        first.leads(3);

        step.endSuperseded();

        assertNoServerGotACommand();
    }

    @Test
    void aNewServerAtItsAddressIsNotStoppedWithTheOtherFormerPrimaries() {
        third.leads(1);
        StandaloneShard step = step();
        first.node.id = new NodeId("f".repeat(40));
        first.note = "";

        step.endSuperseded();

        assertThat(servers).filteredOn(server -> server.stopped).containsExactly(third);
    }
}
