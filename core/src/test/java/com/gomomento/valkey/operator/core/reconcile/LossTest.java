package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** That a loss of data is told whatever becomes of the write that tells it. */
class LossTest extends StepFixture {

    private static Planning withLoss(Planning planning) {
        return (declaration, resolution, observation, before, ledger, now) -> {
            Plan plan = planning.plan(declaration, resolution, observation, before, ledger, now);
            return new Plan(
                    plan.actions(),
                    telling(plan.status(), "all data is gone"),
                    plan.requeueAfter(),
                    plan.reasons(),
                    plan.events(),
                    plan.ledger());
        };
    }

    private static ClusterStatus telling(ClusterStatus status, String loss) {
        return ClusterStatus.builder(status.state(), status.observedGeneration())
                .message(status.message())
                .conditions(List.of(new ClusterStatus.Condition("DataLost", true, "NoCopyLeft", loss)))
                .shards(status.shards())
                .nodes(status.nodes())
                .readyNodes(status.readyNodes())
                .desiredNodes(status.desiredNodes())
                .slotsAssigned(status.slotsAssigned())
                .version(status.version())
                .endpoint(status.endpoint())
                .build();
    }

    /** Once the slots are claimed, nothing shows any more that there was data. */
    @Test
    void nothingIsDoneAboutALossThatCouldNotBeTold() {
        Planning planning = withLoss(only(SERVICE, FAILOVER));
        for (ActionResult failure :
                List.of(new ActionResult.Rejected("another has written"), new ActionResult.Unknown("time-out"))) {
            ofPublish = failure;
            assertThat(step(planning, Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofSeconds(4));
            assertThat(done).isEmpty();
        }
        for (ActionResult success : List.of(APPLIED, DONE)) {
            published.clear();
            done.clear();
            ofPublish = success;
            step(planning, Ledger.EMPTY);
            assertThat(done).containsExactly(SERVICE, FAILOVER);
            assertThat(published).hasSize(1);
        }
    }

    @Test
    void aLossThatIsToldAlreadyHoldsNothingUp() {
        step(withLoss(only()), Ledger.EMPTY);
        KubernetesPort.Present before = present(false);
        snapshot = new KubernetesPort.Present(
                before.declaration(), before.catalog(), before.view(), Optional.of(published.getFirst()));
        ofPublish = new ActionResult.Unknown("time-out");
        step(withLoss(only(SERVICE)), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE);
    }

    @Test
    void nothingCountsAsLostBecauseTheCacheLacksAVolume() {
        Volume volume = new Volume(
                "late",
                "uid",
                "1",
                new ShardId(0),
                Optional.empty(),
                true,
                false,
                Optional.empty(),
                1,
                1,
                new TreeMap<>(),
                Optional.empty());
        snapshot = withStorage(view -> view.withVolumes(VolumeView.NONE));
        fresh = Optional.of(withStorage(
                view -> view.withVolumes(new VolumeView(new TreeMap<>(Map.of("late", volume)), new TreeMap<>()))));

        step(withLoss(only(SERVICE)), Ledger.EMPTY);
        assertThat(published).isEmpty();
        assertThat(done).isEmpty();

        step(withLoss(only(SERVICE)), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE);
    }

    @Test
    void aClusterWhoseVolumesCannotBeListedIsLeftAlone() {
        snapshot = withStorage(view -> view);

        step(Planner::plan, Ledger.EMPTY);

        assertThat(done).isEmpty();
        assertThat(published)
                .singleElement()
                .satisfies(status ->
                        assertThat(status.message()).startsWith("this program does not support spec.storage"));
    }

    private KubernetesPort.Present withStorage(UnaryOperator<KubernetesView> change) {
        KubernetesPort.Present plain = present(false);
        return new KubernetesPort.Present(
                plain.declaration().withStorage(Optional.of(Storage.of("1Gi"))),
                plain.catalog(),
                change.apply(plain.view()),
                plain.published());
    }
}
