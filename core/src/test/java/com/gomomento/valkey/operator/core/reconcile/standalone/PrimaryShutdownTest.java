package com.gomomento.valkey.operator.core.reconcile.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.standalone.MemoryServer;
import com.gomomento.valkey.operator.core.standalone.StandaloneFixture;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A living primary ends only when its heir has every write (invariant S23). */
class PrimaryShutdownTest extends StandaloneFixture {
    private static final ActionResult APPLIED = new ActionResult.Applied();

    private final MemoryServer primary = first.leads(1).at(100);
    private final MemoryServer heir = second.follows(first, 1).at(100);
    private long millis;

    @Test
    void thePrimaryPausesAndThenEndsIfTheReplicaHasAllWrites() {
        assertThat(handOver(() -> {})).isEqualTo(APPLIED);

        assertThat(primary.commands).containsExactly("pause", "beginShutdown", "shutdownNow");
        assertThat(heir.commands).isEmpty();
    }

    @Test
    void clientsWriteOnUntilANewReplicaGetsItsFirstWrites() {
        heir.at(0);

        assertThat(handOver(() -> {
                    if (millis < 900) {
                        assertThat(primary.paused).isFalse();
                    } else {
                        heir.at(100);
                    }
                }))
                .isEqualTo(APPLIED);
    }

    @Test
    void aReplicaThatCatchesUpOnlyDuringThePauseStillTakesOver() {
        heir.at(0);

        assertThat(handOver(() -> heir.at(primary.paused ? 100 : 0))).isEqualTo(APPLIED);
    }

    @Test
    void thePrimaryGoesOnIfTheReplicaStaysBehind() {
        heir.at(99);

        assertThat(handOver(() -> {}))
                .isEqualTo(new ActionResult.Unknown("the replica did not receive the last writes within 2 s"));
        assertThat(primary.commands).containsExactly("pause", "resume");
    }

    @Test
    void clientsWaitTwoSecondsForAReplicaThatFallsBehind() {
        primary.beforeLook = () -> primary.at(200);

        assertThat(handOver(() -> {})).isInstanceOf(ActionResult.Unknown.class);
        assertThat(millis).isBetween(2000L, 2100L);
        assertThat(primary.paused).isFalse();
    }

    @Test
    void clientsDoNotWaitForAReplicaThatHasLostItsLink() {
        heir.at(99).losesLink();

        assertThat(handOver(() -> {})).isInstanceOf(ActionResult.Unknown.class);
        assertThat(millis).isLessThan(100);
        assertThat(primary.commands).containsExactly("pause", "resume");
    }

    @Test
    void thePrimaryGoesOnIfTheReplicaStopsAnswering() {
        assertThat(handOver(heir::silent)).isInstanceOf(ActionResult.Unknown.class);
        assertThat(primary.commands).containsExactly("pause", "resume");
    }

    @Test
    void aPrimaryThatDoesNotAnswerDuringThePauseIsNotStopped() {
        primary.beforeLook = primary::silent;

        assertThat(handOver(() -> {})).isInstanceOf(ActionResult.Unknown.class);
        assertThat(primary.commands).containsExactly("pause", "resume");
    }

    @Test
    void aPrimaryThatRefusesThePauseIsNotStopped() {
        ActionResult refusal = new ActionResult.Rejected("NOPERM");
        primary.failures.put("pause", refusal);

        assertThat(handOver(() -> {})).isEqualTo(refusal);
        assertThat(primary.commands).containsExactly("pause");
    }

    @Test
    void aPrimaryThatRefusesToShutDownTakesWritesAgain() {
        ActionResult refusal = new ActionResult.Rejected("NOPERM");
        primary.failures.put("beginShutdown", refusal);

        assertThat(handOver(() -> {})).isEqualTo(refusal);
        assertThat(primary.commands).containsExactly("pause", "beginShutdown", "resume");
    }

    @Test
    void aShutdownThatArrivesLateStillEndsThePrimary() {
        primary.failures.put("beginShutdown", new ActionResult.Unknown("no answer"));
        primary.beforeLook = () -> primary.stopping = ++millis > 5;

        assertThat(handOver(() -> {})).isEqualTo(APPLIED);
        assertThat(primary.stopping).isTrue();
        assertThat(primary.stopped).isTrue();
    }

    @Test
    void theHandOverFailsIfTheShutdownNeverArrives() {
        primary.failures.put("beginShutdown", new ActionResult.Unknown("no answer"));

        assertThat(handOver(() -> {}))
                .isEqualTo(new ActionResult.Unknown("the old primary was told to stop, and has not been seen to"));
        assertThat(primary.stopped).isFalse();
    }

    @Test
    void thePrimaryIsNotCutShortWhileTheReplicaLacksAWriteFromJustBeforeTheShutdown() {
        primary.beforeLook = () -> primary.at(primary.stopping ? 101 : 100);

        assertThat(handOver(() -> {})).isInstanceOf(ActionResult.Unknown.class);
        assertThat(primary.commands).containsExactly("pause", "beginShutdown");
    }

    @Test
    void aReplicaThatIsKnownToLackAWriteDoesNotTakeOver() {
        primary.beforeLook = () -> primary.at(primary.stopping ? 101 : 100);

        assertThat(handOver(() -> {
                    if (primary.stopping) {
                        heir.losesLink();
                        primary.stopped = true;
                    }
                }))
                .isInstanceOf(ActionResult.Unknown.class);
    }

    @Test
    void afterThePrimaryHasEndedByItselfTheReplicaReadsItsLinkToTheEnd() {
        primary.beforeLook = () -> primary.stopped = primary.stopping;

        assertThat(handOver(() -> {
                    if (millis == 50) {
                        heir.losesLink();
                    }
                }))
                .isEqualTo(APPLIED);
        assertThat(millis).isGreaterThanOrEqualTo(50);
    }

    @Test
    void aReplicaWhoseLinkOutlastsThePrimaryDoesNotTakeOverYet() {
        primary.beforeLook = () -> primary.stopped = primary.stopping;

        assertThat(handOver(() -> {})).isInstanceOf(ActionResult.Unknown.class);
    }

    /** Each look at the heir takes a millisecond, in which {@code meanwhile} happens. */
    private ActionResult handOver(Runnable meanwhile) {
        heir.beforeLook = () -> {
            millis++;
            meanwhile.run();
        };
        return new PrimaryShutdown(primary, heir, () -> Instant.ofEpochMilli(millis))
                .run(primary.answer(), heir.answer());
    }
}
