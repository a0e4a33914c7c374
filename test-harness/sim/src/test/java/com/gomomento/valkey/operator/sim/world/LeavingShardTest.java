package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One operator removes an empty shard. The other has yet to hear of the scale-in, and wants to give the shard slots again. */
class LeavingShardTest {

    private static final long SCALE_IN_MILLIS = 15_000;
    private static final long END_MILLIS = 60_000;

    /** The second operator comes while the deletion is on its way, or after the first one's lock has expired. The API server may refuse it. */
    @ParameterizedTest
    @CsvSource({"8.1.1, 50, 0", "9.1.2, 50, 0", "8.1.1, 22000, 0", "9.1.2, 22000, 0", "9.1.2, 22000, 1000"})
    void noSlotMovesToAPodThatIsDeleted(String version, long delayMillis, int refusedPerMille) {
        CompletableFuture<String> deleted = new CompletableFuture<>();
        World world = new World(scaleIn(version), false, new Program(reportingTo(deleted), Program.PRODUCTION.guard()));
        OperatorHost second = world.operators().getLast();
        world.timeline().after(SCALE_IN_MILLIS - 1, () -> {
            long before = world.api().history(Kind.CLUSTER).getLast().version();
            second.crash(END_MILLIS);
            second.apiWeather().refuse(refusedPerMille);
            var _ = deleted.thenAccept(podUid -> {
                String machine =
                        world.machines().container(podUid).orElseThrow().machine();
                staysEmpty(world, world.roster().inPod(podUid).orElseThrow());
                world.machines().cutKubeletOff(machine, false);
                world.operators().getFirst().apiWeather().slow(2_000, 1);
                world.timeline().after(delayMillis, () -> second.rewind(before, 5_000));
                world.timeline()
                        .after(delayMillis + 4_000, () -> world.machines().reconnect(machine));
            });
        });

        Course.Result result = Course.run(world);

        assertThat(result.violation()).isEmpty();
        assertThat(deleted).isCompleted();
    }

    /** Slots that arrive are often moved back before the server ends, so no invariant would notice them. */
    private static void staysEmpty(World world, Roster.Instance leaving) {
        if (leaving.exists()) {
            assertThat(leaving.server().report().self().slots())
                    .as("slots of %s", leaving)
                    .isEqualTo(SlotSet.EMPTY);
            world.timeline().after(50, () -> staysEmpty(world, leaving));
        }
    }

    private static Scenario scaleIn(String version) {
        return new Scenario(
                1,
                2,
                3,
                List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), version, 2, 0)),
                List.of(new Happening(SCALE_IN_MILLIS, Happening.Kind.WISH_SHARDS, Users.saltFor(1))),
                END_MILLIS);
    }

    /** Plans as usual, and reports the UID of the first pod that is to be deleted. */
    private static Planning reportingTo(CompletableFuture<String> deleted) {
        return (declaration, resolution, observation, published, ledger, now) -> {
            Plan plan = Planner.plan(declaration, resolution, observation, published, ledger, now);
            plan.actions().forEach(action -> {
                if (action instanceof KubernetesAction.DeletePod deletion) {
                    deleted.complete(deletion.uid());
                }
            });
            return plan;
        };
    }
}
