package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyAclFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.ApplyDisruptionBudget;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.SetDirectives;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports accept each write and never show it, as if another operator undid it at once. */
class UndoneWritesTest extends StepFixture {

    private static void steps(ReconcileLoop loop, int count, Instant now) {
        for (int step = 0; step < count; step++) {
            loop.step(KEY, Ledger.EMPTY, () -> now);
        }
    }

    @Test
    void theSameWriteComesThreeTimesAtOnceAndThenWaitsForTwoSeconds() {
        ReconcileLoop loop = loop(only(SERVICE));
        steps(loop, 30, NOW);
        assertThat(done).hasSize(3);
        assertThat(published).hasSize(3);
        assertThat(loop.step(KEY, Ledger.EMPTY, () -> NOW).requeueAfter()).isEqualTo(Duration.ofMillis(250));

        steps(loop, 30, NOW.plusMillis(1_999));
        assertThat(done).hasSize(3);

        steps(loop, 30, NOW.plusSeconds(2));
        assertThat(done).hasSize(4);
        assertThat(published).hasSize(4);
    }

    @Test
    void thePauseBeginsWhenTheWriteIsNeededAgain() {
        ReconcileLoop loop = loop(only(SERVICE));
        steps(loop, 3, NOW);
        steps(loop, 30, NOW.plusSeconds(3));
        steps(loop, 30, NOW.plusSeconds(4));
        assertThat(done).hasSize(3);

        steps(loop, 30, NOW.plusSeconds(5));
        assertThat(done).hasSize(4);
    }

    @Test
    void aWriteThatLastsForSomeSecondsNeverWaits() {
        ReconcileLoop loop = loop(only(SERVICE));
        for (int round = 0; round < 30; round++) {
            steps(loop, 1, NOW.plusSeconds(5L * round));
        }
        assertThat(done).hasSize(30);
    }

    @Test
    void aStatusThatWaitsBringsTheNextStepSoon() {
        ReconcileLoop loop = loop(only());
        steps(loop, 3, NOW);
        assertThat(loop.step(KEY, Ledger.EMPTY, () -> NOW).requeueAfter()).isEqualTo(Duration.ofMillis(500));
    }

    /** During a rolling update, no two statuses have the same words. Two operators still overwrote each other six times a second. */
    @Test
    void aStatusOverAnotherOperatorsWaitsWhateverItsWordsAre() {
        AtomicInteger pods = new AtomicInteger();
        ReconcileLoop loop = loop((declaration, resolution, observation, before, ledger, now) -> {
            Plan plan = only().plan(declaration, resolution, observation, before, ledger, now);
            ClusterStatus status = plan.status().withMessage(pods.incrementAndGet() + " pods done");
            return new Plan(List.of(), status, plan.requeueAfter(), plan.reasons(), List.of(), plan.ledger());
        });

        steps(loop, 30, NOW);

        assertThat(published).hasSize(3);
    }

    @Test
    void newPodsForOneSeatWaitWhateverTheirNamesAre() {
        Scene scene = Scene.active(1, 1);
        AtomicInteger made = new AtomicInteger();
        Fingerprint any = Fingerprint.of("any");
        ReconcileLoop loop = loop((declaration, resolution, observation, before, ledger, now) -> {
            NodeName name = new NodeName("cache-%05d".formatted(made.incrementAndGet()));
            CreateMember member =
                    new CreateMember(name, Scene.shard(0), 1, Optional.empty(), scene.spec(), any, any, List.of());
            return only(member).plan(declaration, resolution, observation, before, ledger, now);
        });
        steps(loop, 30, NOW);
        assertThat(done).hasSize(3);
    }

    @Test
    void theAclFileNeverWaitsBecauseNewPodsNeedIt() {
        steps(loop(only(new ApplyAclFile(Scene.active(1, 0).accessFile()))), 30, NOW);
        assertThat(done).hasSize(30);
    }

    @Test
    void aClockThatIsSetBackDelaysNothing() {
        ReconcileLoop loop = loop(only(SERVICE));
        steps(loop, 30, NOW);
        steps(loop, 1, NOW.minusSeconds(3_600));
        assertThat(done).hasSize(4);
    }

    @Test
    void aWriteThatHasFailedDoesNotCount() {
        ofActions = new ActionResult.Unknown("no answer");
        steps(loop(only(SERVICE)), 30, NOW);
        assertThat(done).hasSize(30);
    }

    @ParameterizedTest
    @CsvSource({"cluster-announce-hostname, 3", "maxmemory, 30"})
    void ofTheDirectivesOnlyTheAddressForClientsWaits(String directive, int sent) {
        ofActions = new ActionResult.Told(new TreeMap<>());
        steps(loop(only(new SetDirectives(NAME, ME, new TreeMap<>(Map.of(directive, "1"))))), 30, NOW);
        assertThat(done).hasSize(sent);
    }

    /** During an upgrade, the earlier operator puts its own eviction policy back, and the view has no number for such a budget. */
    @Test
    void aBudgetThatAnEarlierReleaseKeepsRewritingWaits() {
        steps(loop(only(new ApplyDisruptionBudget(5))), 30, NOW);
        assertThat(done).hasSize(3);
    }

    @Test
    void theBudgetIsOpenedSlowlyAndClosedAtOnce() {
        minAvailable = OptionalInt.of(5);
        snapshot = present(false);
        steps(loop(only(new ApplyDisruptionBudget(4))), 30, NOW);
        assertThat(done).hasSize(3);

        done.clear();
        steps(loop(only(new ApplyDisruptionBudget(6))), 30, NOW);
        assertThat(done).hasSize(30);
    }
}
