package com.gomomento.valkey.operator.core.reconcile.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The evidence that a Kubernetes node is lost. The tests decide when each knock and each request ends. */
class InquiriesTest implements SilencePort, KubeletPort {
    private static final ClusterKey OTHER = new ClusterKey("shop", "other");

    private final Scene scene = Scene.active(1, 1);
    private final NodeName primary = scene.node(0, 0).name;
    private final NodeName replica = scene.node(0, 1).name;
    private final Deque<Consumer<Boolean>> knocks = new ArrayDeque<>();
    private final List<Map.Entry<NodeName, Consumer<Boolean>>> requests = new ArrayList<>();
    private final List<ClusterKey> woken = new ArrayList<>();
    private final Inquiries inquiries = new Inquiries(this, this, woken::add);

    @Override
    public void hold(
            ClusterKey cluster, List<Target> servers, Function<NodeName, FailoverPort.HangUp> hungUp, Watch watch) {
        throw new AssertionError("an inquiry holds no connection");
    }

    @Override
    public void knock(List<Target> servers, Consumer<Boolean> answered) {
        knocks.add(answered);
    }

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        requests.add(Map.entry(pod, answered));
    }

    private void report(ClusterKey cluster) {
        Target server = new Target(primary, scene.node(0, 0).ip, 6379, SecretText.of("secret"));
        inquiries.open(
                Suspicion.of(
                                cluster,
                                FailoverPolicy.DEFAULT,
                                scene.observation().kubernetes(),
                                primary,
                                server)
                        .orElseThrow(),
                REPORTED_AFTER,
                () -> scene.now);
    }

    /** Lets knocks go unanswered. Requests for the pods in {@code results} end at once, and all others hang. */
    private void silence(int count, Map<NodeName, Boolean> results) {
        for (int i = 0; i < count; i++) {
            scene.now = scene.now.plus(KNOCK);
            knocks.remove().accept(false);
            requests.stream()
                    .filter(request -> results.containsKey(request.getKey()))
                    .forEach(request -> request.getValue().accept(results.get(request.getKey())));
            requests.removeIf(request -> results.containsKey(request.getKey()));
        }
    }

    private List<Inquiry.Verdict> verdicts(ClusterKey cluster) {
        return inquiries.findings(cluster, scene.now).stream()
                .map(Inquiries.Finding::verdict)
                .toList();
    }

    @Test
    void allClustersShareTheKnocksAndAreWokenForEachVerdict() {
        report(Scene.KEY);
        report(OTHER);
        assertThat(knocks).hasSize(1);

        silence(4, Map.of(replica, true));
        assertThat(verdicts(OTHER)).isEmpty();
        silence(1, Map.of(replica, true));
        assertThat(verdicts(OTHER)).containsExactly(Inquiry.Verdict.ELECT);
        silence(6, Map.of(replica, true));
        assertThat(verdicts(OTHER)).containsExactly(Inquiry.Verdict.ELECT);
        silence(1, Map.of(replica, true));
        assertThat(verdicts(OTHER)).containsExactly(Inquiry.Verdict.TAKE_OVER);
        assertThat(woken).containsExactly(Scene.KEY, OTHER, Scene.KEY, OTHER);
    }

    @Test
    void aKubeletThatAnswersOrFailsIsNotSilent() {
        report(Scene.KEY);
        silence(20, Map.of(replica, true, primary, true));
        silence(20, Map.of(replica, true, primary, false));

        assertThat(woken).isEmpty();
    }

    @Test
    void aSingleRequestThatHangsIsNotEnough() {
        report(Scene.KEY);
        silence(1, Map.of(replica, true));
        requests.clear();
        silence(20, Map.of(primary, false));

        assertThat(woken).isEmpty();
    }

    @Test
    void theKubeletOfTheReplicaMustAnswer() {
        report(Scene.KEY);
        silence(20, Map.of());
        assertThat(woken).isEmpty();

        silence(2, Map.of(replica, true));
        assertThat(verdicts(Scene.KEY)).containsExactly(Inquiry.Verdict.TAKE_OVER);
    }

    @Test
    void timeInWhichTheOperatorStandsStillDoesNotCount() {
        report(Scene.KEY);
        scene.now = scene.now.plusSeconds(60);
        silence(2, Map.of(replica, true));
        assertThat(verdicts(Scene.KEY)).isEmpty();

        silence(10, Map.of(replica, true));
        scene.now = scene.now.plusMillis(501);
        assertThat(verdicts(Scene.KEY)).isEmpty();
        woken.clear();
        silence(1, Map.of());
        assertThat(woken).containsExactly(Scene.KEY);
    }

    @Test
    void aClusterThatJoinsLateNeedsAKnockAtItsOwnPods() {
        report(Scene.KEY);
        silence(20, Map.of(replica, true));
        report(OTHER);
        silence(1, Map.of());
        assertThat(verdicts(OTHER)).isEmpty();

        silence(1, Map.of());
        assertThat(verdicts(OTHER)).containsExactly(Inquiry.Verdict.TAKE_OVER);
    }

    @Test
    void oneAnswerEndsTheInquiryAndWakesItsClusters() {
        report(Scene.KEY);
        silence(20, Map.of(replica, true));
        woken.clear();
        knocks.remove().accept(true);

        assertThat(verdicts(Scene.KEY)).isEmpty();
        assertThat(knocks).isEmpty();
        assertThat(woken).containsExactly(Scene.KEY);
        assertThat(inquiries.hasJustReturned(Scene.KEY, scene.now)).isTrue();
        assertThat(inquiries.hasJustReturned(Scene.KEY, scene.now.plusSeconds(5)))
                .isFalse();
    }

    @Test
    void anInquiryWithoutClustersEnds() {
        report(Scene.KEY);
        inquiries.leave(Scene.KEY);
        silence(1, Map.of());

        assertThat(knocks).isEmpty();
        assertThat(requests).isEmpty();
    }
}
