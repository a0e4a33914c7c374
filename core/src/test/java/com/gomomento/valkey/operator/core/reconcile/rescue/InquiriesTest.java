package com.gomomento.valkey.operator.core.reconcile.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The evidence that a Kubernetes node is lost. The tests decide when each knock and each request ends. */
class InquiriesTest implements SilencePort, KubeletPort {
    private static final ClusterKey OTHER = new ClusterKey("shop", "other");
    private static final String OTHERS_ADDRESS = "10.9.9.9";

    private final Scene scene = Scene.active(1, 1);
    private final NodeName primary = scene.node(0, 0).name;
    private final NodeName replica = scene.node(0, 1).name;
    private final Deque<Consumer<Boolean>> knocks = new ArrayDeque<>();
    private final Set<String> answeringAddresses = new HashSet<>();
    private final Set<ClusterKey> withoutRightToLogs = new HashSet<>();
    private final List<Consumer<Boolean>> refused = new ArrayList<>();
    private final Map<Consumer<Boolean>, Instant> timeLimits = new HashMap<>();
    private final List<Map.Entry<NodeName, Consumer<Boolean>>> requests = new ArrayList<>();
    private final List<Journal.Entry> logged = new ArrayList<>();
    private final List<ClusterKey> woken = new ArrayList<>();
    private final Inquiries inquiries = new Inquiries(this, this, woken::add);

    @Override
    public void hold(
            ClusterKey cluster, List<Target> servers, Function<NodeName, FailoverPort.HangUp> hungUp, Watch watch) {
        throw new AssertionError("an inquiry holds no connection");
    }

    @Override
    public void knock(List<Target> servers, Consumer<Boolean> answered) {
        knocks.add(result ->
                answered.accept(result || servers.stream().map(Target::ip).anyMatch(answeringAddresses::contains)));
    }

    @Override
    public void ask(ClusterKey cluster, NodeName pod, Consumer<Boolean> answered) {
        if (withoutRightToLogs.contains(cluster)) {
            refused.add(answered);
        } else {
            requests.add(Map.entry(pod, answered));
            timeLimits.put(answered, scene.now.plusSeconds(5));
        }
    }

    private void report(ClusterKey cluster) {
        report(cluster, FailoverPolicy.DEFAULT);
    }

    private void report(ClusterKey cluster, FailoverPolicy policy) {
        Target server = new Target(primary, scene.node(0, 0).ip, 6379, SecretText.of("secret"));
        Suspicion like = Suspicion.of(cluster, policy, scene.observation().kubernetes(), primary, server)
                .orElseThrow();
        List<Target> pods = cluster.equals(OTHER) ? List.of(server.at(primary, OTHERS_ADDRESS)) : like.pods();
        inquiries.open(
                new Suspicion(cluster, policy, like.machine(), like.primary(), pods, like.witnesses(), true),
                REPORTED_AFTER,
                logged::add,
                () -> scene.now);
    }

    /** Returns how long after its beginning a silence that is reported now leads to a takeover. */
    private Duration untilTakeover(ClusterKey cluster, int silenceSeconds) {
        Instant begin = scene.now.minus(REPORTED_AFTER);
        report(cluster, new FailoverPolicy(FailoverPolicy.OnNodeLoss.FAST, Optional.of(silenceSeconds)));
        for (int i = 0; i < 200 && !verdicts(cluster).contains(Inquiry.Verdict.TAKE_OVER); i++) {
            silence(1, Map.of(replica, true));
        }
        return Duration.between(begin, scene.now);
    }

    /** Lets knocks go unanswered. Requests for the pods in {@code results} end at once, and all others hang for 5 s. */
    private void silence(int count, Map<NodeName, Boolean> results) {
        for (int i = 0; i < count; i++) {
            scene.now = scene.now.plus(KNOCK);
            for (int round = knocks.size(); round > 0; round--) {
                knocks.remove().accept(false);
            }
            refused.forEach(request -> request.accept(false));
            refused.clear();
            for (Map.Entry<NodeName, Consumer<Boolean>> request : List.copyOf(requests)) {
                if (!scene.now.isBefore(timeLimits.getOrDefault(request.getValue(), Instant.MAX))) {
                    requests.remove(request);
                    request.getValue().accept(false);
                }
            }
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
        silence(7, Map.of(replica, true));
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

    /** The other cluster is behind a NetworkPolicy, so its inquiry runs while the kubelet answers. Then the Kubernetes node dies. */
    @ParameterizedTest
    @CsvSource({"5, 4", "5, 10", "15, 4", "60, 4", "60, 15", "200, 4", "298, 4"})
    void anOlderSilenceOfAnotherClusterNeitherHastensNorDelaysAFailover(int olderBySeconds, int silenceSeconds) {
        report(OTHER);
        silence(4 * olderBySeconds, Map.of(replica, true, primary, true));

        Duration wanted = Duration.ofSeconds(silenceSeconds);
        assertThat(untilTakeover(Scene.KEY, silenceSeconds)).isBetween(wanted, wanted.plus(KNOCK));
        assertThat(inquiries.findings(Scene.KEY, scene.now).getFirst().silence())
                .isBetween(wanted, wanted.plus(KNOCK));
    }

    @Test
    void aClusterWhoseLogsAreForbiddenDelaysNoOther() {
        withoutRightToLogs.add(OTHER);
        report(OTHER);

        assertThat(untilTakeover(new ClusterKey("zoo", "last"), 4)).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void aClusterNeedsEvidenceFromItsOwnTime() {
        report(OTHER);
        silence(100, Map.of(replica, true));
        report(Scene.KEY);
        silence(40, Map.of());

        assertThat(verdicts(Scene.KEY)).isEmpty();
    }

    @Test
    void anAnswerOfAnotherClustersPodDoesNotRestartTheCount() {
        report(Scene.KEY);
        report(OTHER);
        silence(6, Map.of(replica, true));
        answeringAddresses.add(OTHERS_ADDRESS);
        silence(6, Map.of(replica, true));

        assertThat(verdicts(OTHER)).isEmpty();
        assertThat(verdicts(Scene.KEY)).containsExactly(Inquiry.Verdict.TAKE_OVER);
    }

    /** Only three pods get each knock. */
    @Test
    void aCrowdLearnsAtOnceThatTheKubernetesNodeIsBack() {
        List<ClusterKey> crowd = IntStream.range(0, 30)
                .mapToObj(i -> new ClusterKey("shop", "c" + i))
                .toList();
        crowd.forEach(this::report);
        silence(20, Map.of(replica, true));
        assertThat(knocks).hasSize(3);

        answeringAddresses.add(scene.node(0, 0).ip);
        silence(2, Map.of());
        assertThat(crowd).allMatch(cluster -> inquiries.hasJustReturned(cluster, scene.now));
    }

    @Test
    void aKubeletThatFallsSilentLongAfterThePodsIsNoticed() {
        report(Scene.KEY);
        silence(200, Map.of(replica, true, primary, true));
        silence(80, Map.of(replica, true));

        assertThat(verdicts(Scene.KEY)).containsExactly(Inquiry.Verdict.TAKE_OVER);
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

    private Journal.Entry lineAfter(int count, Map<NodeName, Boolean> results) {
        report(Scene.KEY);
        silence(count, results);
        knocks.remove().accept(true);
        requests.clear();
        assertThat(logged).hasSize(1);
        return logged.removeFirst();
    }

    @Test
    void anInquiryThatEndsLogsWhichEvidenceItLacked() {
        String here = scene.node(0, 0).machine;
        String there = scene.node(0, 1).machine;

        Journal.Entry firewall = lineAfter(40, Map.of());
        assertThat(firewall.level()).isEqualTo(Journal.Level.WARN);
        assertThat(firewall.fields())
                .containsEntry("lacked", "a log from the kubelet of " + there + ", where a replica runs")
                .containsEntry("namespace", Scene.KEY.namespace())
                .containsEntry("silent_seconds", 11L);

        Journal.Entry forbidden = lineAfter(40, Map.of(primary, false, replica, false));
        assertThat(forbidden.level()).isEqualTo(Journal.Level.WARN);
        assertThat((String) forbidden.fields().get("lacked")).contains(here, "failed with errors", there);

        Journal.Entry alive = lineAfter(40, Map.of(primary, true, replica, true));
        assertThat(alive.level()).isEqualTo(Journal.Level.INFO);
        assertThat(alive.fields())
                .containsEntry("lacked", "the silence of the kubelet of " + here + " (it has answered)");

        Journal.Entry brief = lineAfter(2, Map.of(replica, true));
        assertThat(brief.level()).isEqualTo(Journal.Level.INFO);
        assertThat((String) brief.fields().get("lacked")).startsWith("a silence of 2 s");
    }

    @Test
    void neitherALostPacketNorCompleteEvidenceIsLogged() {
        report(Scene.KEY);
        knocks.remove().accept(true);
        report(Scene.KEY);
        silence(20, Map.of(replica, true));
        inquiries.leave(Scene.KEY);

        assertThat(logged).isEmpty();
    }

    @Test
    void theSilenceOfAKubernetesNodeBeginsAfterItsKubeletsLastAnswer() {
        report(Scene.KEY, FailoverPolicy.DEFAULT.forVolumes());
        silence(60, Map.of(replica, true, primary, true));
        silence(60, Map.of(replica, true));
        assertThat(verdicts(Scene.KEY)).isEmpty();

        silence(20, Map.of(replica, true));
        assertThat(verdicts(Scene.KEY)).containsExactly(Inquiry.Verdict.TAKE_OVER);
    }

    @Test
    void othersGiveWayOnlyToFailoversThatAreNear() {
        String machine = scene.node(0, 0).machine;
        report(Scene.KEY, FailoverPolicy.DEFAULT.forVolumes());
        silence(39, Map.of(replica, true));
        assertThat(inquiries.queueOn(machine, OTHER, scene.now)).isEmpty();

        silence(1, Map.of(replica, true));
        assertThat(inquiries.queueOn(machine, OTHER, scene.now))
                .contains(new Inquiries.Queue(1, Duration.ofSeconds(11), false));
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
