package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** One step from observation to status. */
class ReconcileLoopTest extends StepFixture {

    private static final Ledger REMEMBERED = Ledger.EMPTY.withResults(
            Map.of("x", new Ledger.Refusal("no", true, 1, NOW.plusSeconds(99))), Map.of(), Map.of());
    private static final ValkeyAction REPLICATE = new ValkeyAction.Replicate(NAME, ME, PRIMARY);

    @Test
    void aClusterThatIsGoneIsForgotten() {
        snapshot = new KubernetesPort.Gone();
        assertThat(step(Planner::plan, REMEMBERED))
                .isEqualTo(new ReconcileLoop.Outcome(Ledger.EMPTY, Duration.ZERO, true));
    }

    @Test
    void aClusterThatCannotBeDecodedIsNamedAndLeftAlone() {
        snapshot = new KubernetesPort.Undecodable("spec.shards is a text");
        assertThat(step(Planner::plan, REMEMBERED))
                .isEqualTo(new ReconcileLoop.Outcome(REMEMBERED, Duration.ofSeconds(30), false));
        assertThat(told)
                .containsExactly("WARN reconcile error, requeuing {cluster_name=cache, action=read ValkeyCluster,"
                        + " error=spec.shards is a text}");
        assertThat(done).isEmpty();
    }

    /** Otherwise the status would stay Active, or seem to come from a dead operator. */
    @Test
    void aClusterWithAMemberThatCannotBeDecodedSaysSoAndIsLeftAlone() {
        snapshot = new KubernetesPort.Obscured(
                present(false).declaration(), Optional.empty(), "ValkeyNode cache-1: spec.shard is missing");

        ReconcileLoop.Outcome outcome = step(Planner::plan, REMEMBERED);
        assertThat(outcome.requeueAfter()).isEqualTo(Duration.ofSeconds(30));
        assertThat(outcome.ledger().refusals()).isEqualTo(REMEMBERED.refusals());
        assertThat(told).contains("INFO ACL reconcile tick {cluster_name=cache}");
        told.clear();
        step(Planner::plan, outcome.ledger());
        assertThat(told).noneMatch(line -> line.contains("tick"));
        assertThat(done).isEmpty();
        assertThat(published.subList(0, 1))
                .extracting(ClusterStatus::state, ClusterStatus::message)
                .containsExactly(tuple(
                        ClusterState.INVALID,
                        "ValkeyNode cache-1: spec.shard is missing; until that is corrected, the operator changes and repairs"
                                + " nothing in this cluster"));

        snapshot = new KubernetesPort.Obscured(present(true).declaration(), Optional.empty(), "");
        step(Planner::plan, REMEMBERED);
        assertThat(published).hasSize(2);
    }

    @Test
    void aClusterThatIsBeingDeletedIsLeftToKubernetes() {
        snapshot = present(true);

        step(Planner::plan, Ledger.EMPTY);

        assertThat(done).isEmpty();
        assertThat(published).extracting(ClusterStatus::message).containsExactly("the cluster is being deleted");
    }

    @Test
    void whatIsMissingIsMadeAndTheStatusSaysSo() {
        ReconcileLoop.Outcome outcome = step(Planner::plan, Ledger.EMPTY);

        assertThat(done)
                .extracting(Action::key)
                .contains("apply Service", "apply ConfigMap", "create credentials Secret", "apply PodDisruptionBudget");
        assertThat(published).extracting(ClusterStatus::state).containsExactly(ClusterState.CREATING);
        assertThat(told)
                .contains(
                        "INFO ACL reconcile tick {cluster_name=cache}",
                        "INFO creating headless Service {cluster_name=cache}");
        assertThat(outcome.gone()).isFalse();
        assertThat(outcome.ledger().lastGood()).isPresent();
    }

    @Test
    void afterAChangeTheNextLookComesAtOnceAndAfterANoOpSoon() {
        assertThat(step(only(SERVICE), Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofMillis(10));
        ofActions = DONE;
        assertThat(step(only(SERVICE), Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofMillis(250));
        ofActions = new ActionResult.Rejected("quota");
        assertThat(step(only(SERVICE), Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofSeconds(4));
        assertThat(step(only(), Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void aLookThatIsDueEarlierIsNotPutOff() {
        Planning soon = (declaration, resolution, observation, before, ledger, now) -> {
            Plan plan = only(SERVICE).plan(declaration, resolution, observation, before, ledger, now);
            return new Plan(
                    plan.actions(), plan.status(), Duration.ofMillis(3), plan.reasons(), plan.events(), plan.ledger());
        };
        assertThat(step(soon, Ledger.EMPTY).requeueAfter()).isEqualTo(Duration.ofMillis(3));
    }

    @Test
    void aRefusalIsToldAndRememberedAndClearedByASuccess() {
        ofActions = new ActionResult.Rejected("quota");
        Ledger after = step(only(SERVICE, REPLICATE), Ledger.EMPTY).ledger();

        assertThat(after.refusals())
                .containsOnlyKeys(SERVICE.key(), REPLICATE.key())
                .containsEntry(SERVICE.key(), new Ledger.Refusal("quota", true, 1, NOW.plusSeconds(1)));
        assertThat(told)
                .containsExactly(
                        "WARN reconcile error, requeuing {cluster_name=cache, action=apply Service, error=quota}",
                        "WARN reconcile error, requeuing {cluster_name=cache, node=" + NAME + ", action=replicate "
                                + NAME + ", error=quota}");
        ofActions = APPLIED;
        assertThat(step(only(SERVICE, REPLICATE), after).ledger().refusals()).isEmpty();
    }

    @Test
    void aCommandWithoutAnAnswerIsTriedSoonerAndMayHaveBeenDone() {
        ofActions = new ActionResult.Unknown("time-out");
        Ledger after = step(only(FAILOVER, REPLICATE), Ledger.EMPTY).ledger();

        assertThat(after.refusals())
                .containsEntry(FAILOVER.key(), new Ledger.Refusal("time-out", false, 1, NOW.plusSeconds(2)));
        assertThat(after.pending()).containsEntry(FAILOVER.key(), NOW.plusSeconds(5));
        assertThat(told)
                .contains("WARN reconcile error, requeuing {cluster_name=cache, node=" + NAME + ", action=failover to "
                        + NAME + ", error=no answer, it may have been done: time-out}");
    }

    @Test
    void aTakeoverWithoutAnAnswerStillHasTheLineThatUsersAlertOn() {
        ofActions = new ActionResult.Unknown("time-out");

        step(only(new ValkeyAction.Failover(NAME, ME, PRIMARY, ValkeyAction.Failover.Mode.TAKEOVER)), Ledger.EMPTY);

        assertThat(told).hasSize(2).first().asString().startsWith("INFO no quorum — issued TAKEOVER on replica");
    }

    /** What a deleted cluster of the same name has left is gone in a moment; a quota stays. */
    @Test
    void aRefusalIsTriedAgainSoonAndThenEveryTenSeconds() {
        assertThat(pausesAfter(new ActionResult.Rejected("quota"))).containsExactly(1L, 2L, 4L, 8L, 10L, 10L);
    }

    /** A move of a key of gigabytes blocks both servers, and would again and again. */
    @Test
    void aCommandThatNeverGetsAnAnswerIsTriedEverLater() {
        assertThat(pausesAfter(new ActionResult.Unknown("time-out"))).containsExactly(2L, 4L, 8L, 16L, 32L, 32L);
    }

    private List<Long> pausesAfter(ActionResult result) {
        ofActions = result;
        Ledger ledger = Ledger.EMPTY;
        List<Long> pauses = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            ledger = step(only(FAILOVER), ledger).ledger();
            // A server that the command blocks is not asked for the same until it answers again.
            ledger = step(only(), ledger).ledger();
            ledger.refusals()
                    .values()
                    .forEach(refusal ->
                            pauses.add(Duration.between(NOW, refusal.retryAt()).toSeconds()));
        }
        return pauses;
    }

    @Test
    void whatWasGivenIsPendingUntilItMustShow() {
        Ledger after = step(only(FAILOVER), Ledger.EMPTY).ledger();
        assertThat(after.pending()).containsEntry(FAILOVER.key(), NOW.plusSeconds(5));
        assertThat(step(only(), after).ledger().pending()).isEqualTo(after.pending());

        Ledger shown = after.withResults(Map.of(), Map.of(FAILOVER.key(), NOW, "later", NOW.plusMillis(1)), Map.of());
        assertThat(step(only(), shown).ledger().pending()).containsOnlyKeys("later");
        ofActions = new ActionResult.Rejected("no");
        assertThat(step(only(FAILOVER), Ledger.EMPTY).ledger().pending()).isEmpty();
        ofActions = DONE;
        assertThat(step(only(FAILOVER), Ledger.EMPTY).ledger().pending()).isEmpty();
    }

    @Test
    void aRoleIsMarkedAgainAtOnceAndNobodyIsFoughtOverAnnotations() {
        SortedMap<String, String> none = new TreeMap<>();
        SortedMap<String, String> marks = new TreeMap<>(Map.of("name", "value"));
        NodeName pod = new NodeName("cache-00001");
        assertThat(step(only(new KubernetesAction.MarkPod(pod, "uid", marks, none)), Ledger.EMPTY)
                        .ledger()
                        .pending())
                .isEmpty();
        assertThat(step(only(new KubernetesAction.MarkPod(pod, "uid", none, marks)), Ledger.EMPTY)
                        .ledger()
                        .pending())
                .hasSize(1);
    }

    @Test
    void podsAreDeletedOneByOneAndNoMoreOnceNobodyAnswers() {
        KubernetesAction first = new KubernetesAction.DeletePod(new NodeName("cache-00001"), "uid-a", "1", 0);
        KubernetesAction second = new KubernetesAction.DeletePod(new NodeName("cache-00002"), "uid-b", "1", 0);
        step(only(first, second, SERVICE), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE, first, second);

        done.clear();
        ofActions = new ActionResult.Unknown("time-out");
        step(only(first, second), Ledger.EMPTY);
        assertThat(done).containsExactly(first);
    }

    @Test
    void aStatusThatCouldNotBeWrittenIsTold() {
        ofPublish = new ActionResult.Rejected("another has written");
        step(only(), Ledger.EMPTY);
        ofPublish = new ActionResult.Unknown("time-out");
        step(only(), Ledger.EMPTY);
        ofPublish = DONE;
        step(only(), Ledger.EMPTY);

        assertThat(told)
                .containsExactly(
                        "WARN reconcile error, requeuing {cluster_name=cache, action=write status,"
                                + " error=another has written}",
                        "WARN reconcile error, requeuing {cluster_name=cache, action=write status, error=time-out}");
    }

    @Test
    void whatWasDoneIsToldAndWhatHadBeenDoneIsNot() {
        step(only(SERVICE), Ledger.EMPTY);
        assertThat(told).containsExactly("INFO creating headless Service {cluster_name=cache}");
        ofActions = DONE;
        step(only(SERVICE), Ledger.EMPTY);
        assertThat(told).hasSize(1);
    }

    @Test
    void anExecutorThatOwesAResultIsABrokenInvariant() {
        missingResults = 1;
        assertThatThrownBy(() -> step(only(SERVICE), Ledger.EMPTY))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("1 actions gave 0 results");
    }

    @Test
    void onlyServersThatRunAreAskedAndOnlyWithAPassword() {
        for (PodView pod : List.of(
                pod("cache-00001", PodView.Phase.RUNNING, false, Optional.of("10.0.0.1")),
                pod("cache-00002", PodView.Phase.RUNNING, true, Optional.of("10.0.0.2")),
                pod("cache-00003", PodView.Phase.PENDING, false, Optional.of("10.0.0.3")),
                pod("cache-00004", PodView.Phase.RUNNING, false, Optional.empty()))) {
            pods.put(pod.name(), pod);
        }
        snapshot = present(false);
        step(only(), Ledger.EMPTY);
        assertThat(asked).isEmpty();

        SecretText password = SecretText.of("operator-pw");
        credentials = Optional.of(new Credentials(password, SecretText.of("other")));
        snapshot = present(false);
        step(only(), Ledger.EMPTY);
        assertThat(asked)
                .containsExactly(new ValkeyPort.Target(
                        NAME,
                        "10.0.0.1",
                        6379,
                        password,
                        new TreeSet<>(List.of(
                                "client-output-buffer-limit",
                                "cluster-link-sendbuf-limit",
                                "cluster-node-timeout",
                                "cluster-preferred-endpoint-type",
                                "import-mode",
                                "maxclients",
                                "maxmemory-clients",
                                "min-io-threads-avoid-copy-reply",
                                "min-string-size-avoid-copy-reply",
                                "min-string-size-avoid-copy-reply-threaded",
                                "proto-max-bulk-len",
                                "repl-backlog-size",
                                "timeout",
                                "oom-score-adj",
                                "oom-score-adj-values",
                                "propagation-error-behavior",
                                "rdbcompression",
                                "repl-diskless-sync-delay",
                                "repl-ping-replica-period"))));

        // It was to have ended by now.
        asked.clear();
        step(only(), Ledger.EMPTY, NOW.plusSeconds(30));
        assertThat(asked).hasSize(2);
    }

    /** Counted from the start of the step, the pause after a time-out of 10 s would be over before it begins. */
    @Test
    void theTimeOfAnActionCountsFromItsEnd() {
        effort = Duration.ofSeconds(10);
        assertThat(step(only(FAILOVER), Ledger.EMPTY).ledger().pending().get(FAILOVER.key()))
                .isEqualTo(NOW.plusSeconds(10 + 5));
        ofActions = new ActionResult.Unknown("time-out");
        assertThat(step(only(SERVICE), Ledger.EMPTY).ledger().refusals().values())
                .extracting(Ledger.Refusal::retryAt)
                .containsExactly(NOW.plusSeconds(20 + 2));
    }

    /** The API server had not answered for ten seconds, and two machines were lost meanwhile. */
    @Test
    void aHandoverThatWasDecidedOnAWhileAgoIsDecidedOnAnew() {
        effort = Duration.ofSeconds(2);
        step(only(FAILOVER), Ledger.EMPTY);
        assertThat(done).containsExactly(FAILOVER);
        done.clear();
        ReconcileLoop.Outcome outcome = step(only(SERVICE, FAILOVER), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE);
        assertThat(outcome.ledger().pending()).isEmpty();

        ValkeyAction urgent = new ValkeyAction.Failover(NAME, ME, PRIMARY, ValkeyAction.Failover.Mode.TAKEOVER);
        step(only(SERVICE, urgent), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE, SERVICE, urgent);
    }

    /** Whom it was to copy had died meanwhile, and it had the last copy of another. */
    @Test
    void whoWasToFollowAnotherAWhileAgoIsDecidedOnAnew() {
        effort = Duration.ofSeconds(2);
        step(only(SERVICE, REPLICATE), Ledger.EMPTY);
        assertThat(done).containsExactly(SERVICE);
        done.clear();
        step(only(REPLICATE), Ledger.EMPTY);
        assertThat(done).containsExactly(REPLICATE);
    }
}
