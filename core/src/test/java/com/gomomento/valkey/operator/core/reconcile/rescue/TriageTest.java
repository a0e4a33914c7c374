package com.gomomento.valkey.operator.core.reconcile.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which actions run while several clusters have lost their primaries with one Kubernetes node. */
class TriageTest {
    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    private int others = 1;

    private Optional<Plan> after(int seconds) {
        Observation seen = scene.observation();
        Target server = new Target(primary.name, primary.ip, 6379, SecretText.of("secret"));
        Suspicion suspicion = Suspicion.of(Scene.KEY, FailoverPolicy.DEFAULT, seen.kubernetes(), primary.name, server)
                .orElseThrow();
        return Triage.of(scene.plan(), seen, new Inquiries.Part(suspicion, Duration.ofSeconds(seconds), others));
    }

    @Test
    void nothingIsWrittenWhileEvidenceIsGatheredButNoLonger() {
        primary.answers = false;

        assertThat(scene.plan().actions()).isNotEmpty();
        assertThat(after(5).orElseThrow().actions()).isEmpty();
        assertThat(after(6)).isEmpty();

        others = 101;
        assertThat(after(15)).isPresent();
        assertThat(after(16)).isEmpty();
    }

    @Test
    void aLateFailoverRunsAloneButNotForEver() {
        primary.answers = false;
        primary.nodeSilence = Optional.of(Duration.ofSeconds(20));
        replica.pingOverdueSeconds = 19;
        assertThat(after(20).orElseThrow().actions()).singleElement().isInstanceOf(KubernetesAction.DeletePod.class);

        primary.terminating = true;
        assertThat(after(20).orElseThrow().actions()).singleElement().isInstanceOf(ValkeyAction.Failover.class);
        assertThat(after(24)).isEmpty();
    }

    @Test
    void theWholePlanRunsOnceTheShardHasAPrimary() {
        primary.answers = false;
        replica.succeeds(primary, 9);

        assertThat(after(3)).isEmpty();
    }

    @Test
    void theStatusDoesNotWaitIfNoReplicaAnswers() {
        primary.answers = false;
        replica.answers = false;

        assertThat(after(3)).isEmpty();
    }

    @Test
    void repairsWaitForACrowdOfFailoversButNotForEver() {
        primary.answers = false;
        replica.succeeds(primary, 9);
        Plan plan = scene.plan();
        assertThat(plan.actions()).anyMatch(KubernetesAction.class::isInstance);

        assertThat(Triage.behind(new Inquiries.Queue(3, Duration.ofSeconds(19), true), plan)
                        .orElseThrow()
                        .actions())
                .noneMatch(KubernetesAction.class::isInstance);
        assertThat(Triage.behind(new Inquiries.Queue(2, Duration.ofSeconds(19), true), plan))
                .isEmpty();
        assertThat(Triage.behind(new Inquiries.Queue(3, Duration.ofSeconds(20), true), plan))
                .isEmpty();
    }

    @Test
    void aClusterThatDoesNotServeGivesNoWay() {
        primary.answers = false;
        replica.answers = false;

        assertThat(Triage.behind(new Inquiries.Queue(100, Duration.ofSeconds(1), true), scene.plan()))
                .isEmpty();
    }

    @Test
    void aClusterWithASilentReplicaStillProtectsItsPrimaryFromEvictions() {
        replica.answers = false;

        assertThat(Triage.behind(new Inquiries.Queue(100, Duration.ofSeconds(3), false), scene.plan())
                        .orElseThrow()
                        .actions())
                .singleElement()
                .isInstanceOf(KubernetesAction.ApplyDisruptionBudget.class);
    }
}
