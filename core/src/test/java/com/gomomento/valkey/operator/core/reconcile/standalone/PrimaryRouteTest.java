package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Service leads to a new primary at once, and never back to an earlier term (invariant S22). */
class PrimaryRouteTest extends ShardFixture {

    @Test
    void theRestOfTheStepAndTheLogShowTheNewRoute() {
        primaryHasEnded(1);
        StandaloneShard step = step();

        assertThat(run(step, takeover(second, first))).isEqualTo(APPLIED);
        assertThat(step.view().clientObjects().slice(ServiceName.PRIMARY)).contains(slice(second, 2));
        assertThat(journal).singleElement().satisfies(entry -> {
            assertThat(entry.message()).isEqualTo("writing object for clients");
            assertThat(entry.fields()).containsEntry("pods", second.name().value());
        });
    }

    @Test
    void theFirstPrimaryGetsAnEndpointSliceIfTheOperatorOwnsTheService() {
        store(new ClientObject.Service(ServiceName.PRIMARY, ServiceOptions.INSIDE, new TreeMap<>(), ""));

        assertThat(run(claim(first, 1))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(first, 1));
    }

    @Test
    void noEndpointSliceIsWrittenForAServiceThatMayBelongToSomebodyElse() {
        assertThat(run(claim(first, 1))).isEqualTo(APPLIED);

        assertThat(writes).isZero();
    }

    @Test
    void anEndpointSliceThatWasEmptiedMeanwhileIsWrittenAtTheSecondTry() {
        primaryHasEnded(1);
        StandaloneShard step = step();
        store(slice(first, 1).emptied());

        assertThat(run(step, takeover(second, first))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(second, 2));
        assertThat(journal).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void theRouteOfAnotherOperatorToTheSameOrALaterTermStays(long term) {
        primaryHasEnded(1);
        StandaloneShard step = step();
        route(third.leads(term), term);

        assertThat(run(step, takeover(second, first))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(third, term));
        assertThat(step.view().clientObjects()).isEqualTo(objects);
        assertThat(journal).isEmpty();
    }

    @Test
    void anEndpointSliceThatKeepsChangingIsLeftToTheNextPlan() {
        primaryHasEnded(1);
        beforeWrite = () -> route(first, 1);

        assertThat(run(takeover(second, first))).isEqualTo(APPLIED);
        assertThat(writes).isEqualTo(2);
    }

    @Test
    void aRefusedWriteIsLeftToTheNextPlan() {
        primaryHasEnded(1);
        writeFailure = Optional.of(new ActionResult.Rejected("forbidden"));

        assertThat(run(takeover(second, first))).isEqualTo(APPLIED);
        assertThat(writes).isEqualTo(1);
        assertThat(journal).isEmpty();
    }

    @Test
    void theEndpointSliceOfANewClusterWithTheSameNameIsNotOverwritten() {
        primaryHasEnded(1);
        StandaloneShard step = step();
        scene.uid = "uid-2";
        route(third, 1);

        assertThat(run(step, takeover(second, first))).isEqualTo(APPLIED);
        assertThat(routed()).contains(slice(third, 1));
    }
}
