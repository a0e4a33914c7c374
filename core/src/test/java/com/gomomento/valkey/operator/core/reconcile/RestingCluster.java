package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterKey;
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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;

/** A settled cluster under the real loop. It notes when the loop reads, looks and plans, in seconds since the first step. */
abstract class RestingCluster implements KubernetesPort, ValkeyPort {

    final Scene scene = Scene.active(3, 1);
    final Rest rest = new Rest();
    final List<Long> ticks = new ArrayList<>();
    final ReconcileLoop loop = new ReconcileLoop(this, this, this::noteTick, ZoneSpread.BEST_EFFORT, this::plan);
    final List<Long> plans = new ArrayList<>();
    final List<Long> reads = new ArrayList<>();
    final List<Long> looks = new ArrayList<>();
    Optional<Instant> nextBackup = Optional.empty();
    List<SceneNode> unread = List.of();
    Instant due = Scene.NOW;

    @BeforeEach
    void aSettledCluster() {
        for (SceneNode node : scene.nodes) {
            node.usedBytes = 20 << 20;
            node.commands = 1000;
        }
        scene.told = Optional.of(scene.plan().status());
    }

    void runUntil(int seconds) {
        while (!due.isAfter(Scene.NOW.plusSeconds(seconds))) {
            scene.now = due;
            step();
        }
    }

    void step() {
        ReconcileLoop.Outcome outcome = loop.step(Scene.KEY, scene.ledger, () -> scene.now, rest);
        scene.ledger = outcome.ledger();
        due = scene.now.plus(outcome.requeueAfter());
    }

    private void noteTick(Journal.Entry entry) {
        if (entry.message().equals("active tick")) {
            ticks.add(seconds());
        }
    }

    long seconds() {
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
                .backup(nextBackup.map(_ -> new BackupSummary(
                        Optional.empty(),
                        Optional.empty(),
                        nextBackup,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())))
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
