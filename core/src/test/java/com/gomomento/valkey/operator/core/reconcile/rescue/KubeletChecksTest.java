package com.gomomento.valkey.operator.core.reconcile.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Without these checks, a firewall or a missing right would show only when a Kubernetes node dies, as an outage of a minute. */
class KubeletChecksTest implements KubeletPort {

    private static final ClusterKey ELSEWHERE = new ClusterKey("other-namespace", "cache");

    private Scene scene = Scene.active(1, 1);
    private BiPredicate<ClusterKey, NodeName> fails = (_, _) -> false;
    private int requests;
    private final List<Runnable> answers = new ArrayList<>();
    private final List<Journal.Entry> logged = new ArrayList<>();
    private final KubeletChecks checks = new KubeletChecks(this);

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        throw new AssertionError("a check needs the error");
    }

    @Override
    public void check(ClusterKey cluster, NodeName pod, Consumer<Optional<String>> error) {
        requests++;
        answers.add(() -> error.accept(fails.test(cluster, pod) ? Optional.of("x509: unknown") : Optional.empty()));
    }

    /** Takes a step of each cluster every 30 s, and returns the Events of the last cluster. */
    private List<ClusterEvent> steps(int count, ClusterKey... clusters) {
        List<ClusterEvent> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Optional<ClusterEvent> last = Optional.empty();
            for (ClusterKey cluster : clusters) {
                last = checks.run(cluster, scene.observation(), logged::add, scene.now);
                answers.forEach(Runnable::run);
                answers.clear();
            }
            last.ifPresent(events::add);
            scene.now = scene.now.plusSeconds(30);
        }
        return events;
    }

    @Test
    void theClustersOfANamespaceShareOneRoundOfRequestsInFiveMinutes() {
        assertThat(steps(20, Scene.KEY, new ClusterKey(Scene.KEY.namespace(), "second"), ELSEWHERE))
                .isEmpty();
        assertThat(requests).as("two pods in two namespaces, twice").isEqualTo(8);
        assertThat(logged).isEmpty();
    }

    @Test
    void aKubeletThatFailsIsReportedAgainAndAgainUntilItAnswers() {
        fails = (_, pod) -> pod.equals(scene.node(0, 1).name);

        assertThat(steps(3, Scene.KEY)).singleElement().satisfies(event -> {
            assertThat(event.warning()).isTrue();
            assertThat(event.message()).contains(scene.node(0, 1).machine, "pods/log", "x509: unknown");
        });
        assertThat(logged).singleElement().extracting(Journal.Entry::level).isEqualTo(Journal.Level.WARN);
        assertThat(steps(120, Scene.KEY)).hasSize(2);

        fails = (_, _) -> false;
        assertThat(steps(30, Scene.KEY)).extracting(ClusterEvent::reason).containsExactly("FastFailoverAvailable");
    }

    @Test
    void aRightThatIsRemovedLaterIsMissedInItsNamespaceAlone() {
        steps(4, Scene.KEY, ELSEWHERE);
        fails = (cluster, _) -> cluster.equals(ELSEWHERE);

        assertThat(steps(12, Scene.KEY, ELSEWHERE)).hasSize(1);
        assertThat(logged).hasSize(1);
    }

    @Test
    void oneFailureIsNotReported() {
        fails = (_, _) -> true;
        steps(1, Scene.KEY);
        fails = (_, _) -> false;

        assertThat(steps(20, Scene.KEY)).isEmpty();
    }

    @Test
    void aKubernetesNodeThatIsDownIsNotReported() {
        scene = Scene.active(1, 2);
        fails = (_, pod) -> pod.equals(scene.node(0, 0).name);
        scene.node(0, 0).answers = false;
        assertThat(steps(10, Scene.KEY)).isEmpty();

        scene.node(0, 0).answers = true;
        scene.node(0, 0).ready = false;
        assertThat(steps(10, Scene.KEY)).isEmpty();
    }

    @Test
    void aClusterWithoutReplicasNeedsNoLogs() {
        scene = Scene.active(3, 0);
        steps(3, Scene.KEY);

        assertThat(requests).isZero();
    }
}
