package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steps of a cluster at rest read Kubernetes and make a plan. Times are seconds since the first step. */
class RestTest implements KubernetesPort, ValkeyPort {

    private final Scene scene = Scene.active(3, 1);
    private final Rest rest = new Rest();
    private final List<Long> ticks = new ArrayList<>();
    private final ReconcileLoop loop =
            new ReconcileLoop(this, this, this::noteTick, ZoneSpread.BEST_EFFORT, this::plan);
    private final List<Long> plans = new ArrayList<>();
    private final List<Long> reads = new ArrayList<>();
    private final List<Long> looks = new ArrayList<>();
    private Optional<Instant> nextBackup = Optional.empty();
    private List<SceneNode> unread = List.of();
    private Instant due = Scene.NOW;

    @BeforeEach
    void aSettledCluster() {
        for (SceneNode node : scene.nodes) {
            node.usedBytes = 20 << 20;
            node.commands = 1000;
        }
        scene.told = Optional.of(scene.plan().status());
    }

    @Test
    void serversAreAskedEveryFiveSecondsAndOnlyHeartbeatsMakeAPlan() {
        runUntil(60);

        assertThat(looks).hasSize(13);
        assertThat(plans).containsExactly(0L, 30L, 60L);
        assertThat(reads).containsOnly(0L, 30L, 60L);
    }

    @Test
    void aWatchedClusterThatStaysTheSameIsAskedOnlyWithItsHeartbeats() {
        loop.watchNodes(_ -> {});
        runUntil(120);
        assertThat(looks).hasSize(15).endsWith(55L, 60L, 90L, 120L);

        scene.node(2, 1).usedBytes += 2 << 20;
        runUntil(160);
        assertThat(looks).endsWith(120L, 150L, 155L, 160L);
    }

    @Test
    void aCalmClusterGetsAPlanWithEveryFourthHeartbeatAndLogsThemAll() {
        loop.watchNodes(_ -> {});
        runUntil(300);

        assertThat(plans).containsExactly(0L, 30L, 60L, 180L, 300L);
        assertThat(ticks).containsExactly(0L, 30L, 60L, 90L, 120L, 150L, 180L, 210L, 240L, 270L, 300L);

        scene.generation++;
        runUntil(330);
        assertThat(plans).as("after a change that no watch has reported").contains(330L);
    }

    @Test
    void aCalmClusterGetsAPlanForItsScheduledBackup() {
        nextBackup = Optional.of(Scene.NOW.plusSeconds(137));
        loop.watchNodes(_ -> {});
        runUntil(137);

        assertThat(plans).endsWith(137L).doesNotContain(120L);
    }

    @Test
    void aClusterThatWaitsForKubernetesIsNotWatched() {
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.empty());
        scene.told = Optional.of(scene.plan().status());
        loop.watchNodes(_ -> {});
        runUntil(120);

        assertThat(looks).hasSize(25);
    }

    @Test
    void usualTrafficMakesNoPlan() {
        runUntil(5);
        for (SceneNode node : scene.nodes) {
            node.offset += 1 << 30;
            node.usedBytes += 500_000;
            node.commands = 1400;
        }
        runUntil(25);

        assertThat(plans).containsExactly(0L);
    }

    @Test
    void oneSlowFsyncDoesNotKeepAClusterFromResting() {
        scene.node(2, 1).appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, false, 1));
        runUntil(60);

        assertThat(plans).containsExactly(0L, 30L, 60L);
    }

    static Stream<Named<Consumer<SceneNode>>> changes() {
        return Stream.of(
                Named.of("silence", node -> node.answers = false),
                Named.of("a broken link", node -> node.linkUp = false),
                Named.of("cluster_state:fail", node -> node.clusterOk = false),
                Named.of("an election", node -> node.succeeds(node.follows.orElseThrow(), 9)),
                Named.of(
                        "a forgotten peer",
                        node -> node.delusions.put(node.follows.orElseThrow().id, Optional.empty())),
                Named.of("a directive", node -> node.tells.put("rdbcompression", "yes")),
                Named.of("maxmemory", node -> node.maxBytes = 30 << 20),
                Named.of("more data", node -> node.usedBytes += 2 << 20),
                Named.of("more buffers", node -> node.keptBytes += 2 << 20),
                Named.of("twice the load", node -> node.commands *= 2),
                Named.of("a fork", node -> node.fork = Optional.of(new NodeReport.Fork(0, 0))),
                Named.of("a failed snapshot", node -> node.snapshotFailed = true),
                Named.of(
                        "an append-only file",
                        node -> node.appendOnlyFile = Optional.of(new AppendOnlyFile(0, 0, false, false, false, 0))));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeOfOneServerGetsAPlanAtTheNextLook(Consumer<SceneNode> change) {
        runUntil(5);
        change.accept(scene.node(2, 1));
        runUntil(10);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aSilentServerIsNotAskedTwiceBeforeThePlan() {
        runUntil(5);
        scene.node(2, 1).answers = false;
        runUntil(10);

        assertThat(looks).containsExactly(0L, 5L, 10L);
    }

    @Test
    void answersAreNotPlannedWithObjectsThatHaveChangedMeanwhile() {
        runUntil(5);
        scene.node(2, 1).answers = false;
        scene.generation++;
        runUntil(10);

        assertThat(looks).containsExactly(0L, 5L, 10L, 10L);
        assertThat(scene.told.orElseThrow().observedGeneration()).isEqualTo(scene.generation);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void aLookForWhichTheOperatorWasTooSlowMakesNoPlanAndIsRepeatedEverMoreRarely(int servers) {
        runUntil(5);
        unread = scene.nodes.subList(0, servers);
        runUntil(20);
        unread = List.of();
        runUntil(29);

        assertThat(looks).containsExactly(0L, 5L, 10L, 11L, 12L, 14L, 18L, 26L);
        assertThat(plans).containsExactly(0L, 26L);
        assertThat(scene.ledger.pending()).isEmpty();
    }

    @Test
    void anOperatorThatStaysTooSlowSaysSoInTheStatus() {
        runUntil(5);
        unread = scene.nodes;
        runUntil(80);

        assertThat(plans).containsExactly(0L, 76L);
        assertThat(scene.told.orElseThrow().message()).contains("the operator was too slow to read the answer");
    }

    @Test
    void oneUnreadAnswerDoesNotHideAnotherServersSilence() {
        runUntil(5);
        unread = List.of(scene.node(0, 1));
        scene.node(2, 0).answers = false;
        runUntil(10);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aChangeInKubernetesEndsTheRest() {
        runUntil(5);
        rest.end();
        runUntil(25);

        assertThat(plans).containsExactly(0L, 10L);
    }

    @Test
    void aClusterThatDiffersFromItsSpecDoesNotRest() {
        scene.node(2, 1).linkUp = false;
        runUntil(25);

        assertThat(plans).hasSameSizeAs(looks).hasSizeGreaterThan(5);
    }

    @Test
    void aScheduledBackupGetsItsPlanOnTime() {
        nextBackup = Optional.of(Scene.NOW.plusSeconds(17));
        runUntil(17);

        assertThat(plans).containsExactly(0L, 5L, 17L);
    }

    @Test
    void aCheckOfUsersThatIsDueReadsKubernetesButNeedsNoPlan() {
        checkUsersAt(Scene.NOW.plusSeconds(15));
        runUntil(15);

        assertThat(reads).containsOnly(0L, 15L);
        assertThat(plans).containsExactly(0L);

        scene.generation++;
        runUntil(20);

        assertThat(plans).as("after a change that no watch has reported").startsWith(0L, 20L);
    }

    /** Otherwise a check that is not yet due at one heartbeat misses all later ones, too, and the cluster has two looks in 30 s for good. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 10})
    void theChecksOfUsersOfACalmClusterJoinItsHeartbeats(int firstCheck) {
        loop.watchNodes(_ -> {});
        Instant check = Scene.NOW.plusSeconds(firstCheck);
        Instant last = Scene.NOW;
        while (seconds() < 180) {
            scene.now = due;
            if (!check.isAfter(scene.now)) {
                assertThat(Duration.between(last, scene.now)).isLessThanOrEqualTo(Duration.ofSeconds(30));
                last = scene.now;
                check = last.plusMillis(14_500);
            }
            checkUsersAt(check);
            step();
        }

        assertThat(looks).endsWith(90L, 120L, 150L, 180L);
    }

    @Test
    void aClockThatIsSetBackEndsTheRest() {
        runUntil(5);
        scene.nodes.forEach(node -> node.commands = 0);
        scene.now = Scene.NOW.minusSeconds(3600);
        step();

        assertThat(plans).containsExactly(0L, -3600L);
    }

    private void checkUsersAt(Instant time) {
        SceneNode node = scene.node(0, 0);
        AccessLedger.UsersCheck check =
                new AccessLedger.UsersCheck(node.id, scene.accessFile().fingerprint(), time, Optional.empty());
        scene.ledger = scene.ledger
                .of(scene.uid, scene.now)
                .withAccess(new AccessLedger(
                        new TreeMap<>(Map.of(node.name, check)), new TreeMap<>(), new TreeMap<>(), Optional.empty()));
    }

    private void runUntil(int seconds) {
        while (!due.isAfter(Scene.NOW.plusSeconds(seconds))) {
            scene.now = due;
            step();
        }
    }

    private void step() {
        ReconcileLoop.Outcome outcome = loop.step(Scene.KEY, scene.ledger, () -> scene.now, rest);
        scene.ledger = outcome.ledger();
        due = scene.now.plus(outcome.requeueAfter());
    }

    private void noteTick(Journal.Entry entry) {
        if (entry.message().equals("active tick")) {
            ticks.add(seconds());
        }
    }

    private long seconds() {
        return Duration.between(Scene.NOW, scene.now).toSeconds();
    }

    /** The real plan for the scene's spec, without its actions. */
    private Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        plans.add(seconds());
        Plan plan =
                Planner.plan(declaration, new Resolution.Resolved(scene.spec()), observation, published, ledger, now);
        return new Plan(
                List.of(),
                withBackup(plan.status()),
                plan.requeueAfter(),
                plan.reasons(),
                plan.events(),
                plan.ledger());
    }

    private ClusterStatus withBackup(ClusterStatus status) {
        return status.with()
                .backup(nextBackup.map(
                        _ -> new BackupSummary(Optional.empty(), Optional.empty(), nextBackup, Optional.empty())))
                .build();
    }

    @Override
    public Snapshot observe(ClusterKey key) {
        reads.add(seconds());
        return new Present(
                scene.declaration(),
                Catalog.of(Map.of(), Map.of()),
                scene.observation().kubernetes(),
                scene.told);
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        looks.add(seconds());
        SortedMap<NodeName, NodeReport> reports =
                new TreeMap<>(scene.observation().reports());
        unread.forEach(node -> reports.put(node.name, NodeReport.Unreachable.OPERATOR_LATE));
        return reports;
    }

    @Override
    public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
        return Collections.nCopies(actions.size(), new ActionResult.AlreadyDone());
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        return Collections.nCopies(actions.size(), new ActionResult.AlreadyDone());
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        return true;
    }

    @Override
    public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
        return execute(owner, List.of(mark)).getFirst();
    }

    @Override
    public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
        scene.told = Optional.of(status);
        return new ActionResult.AlreadyDone();
    }

    @Override
    public Optional<KubeletPort> kubelets() {
        return Optional.of((_, _, _) -> {});
    }

    @Override
    public Optional<FailoverPort> failovers() {
        return Optional.of(new IdleConnections());
    }
}
