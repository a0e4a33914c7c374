package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Schedule;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.Surroundings;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A {@link Scene} with backups: it keeps what each step publishes, and the test plays the mover. */
final class BackupScene {
    static final Store STORE = Backups.VOLUME;

    final List<Backup> backups = new ArrayList<>();
    final List<Mover> movers = new ArrayList<>();
    final List<MoverTask> tasks = new ArrayList<>();
    Scene scene;

    /** The note on the ConfigMap. Without one, the adapter gives no view of objects. */
    Optional<ClusterNote> note = Optional.empty();

    Optional<Bootstrap> bootstrap = Optional.empty();
    MoverResources moverResources = MoverResources.NONE;
    Optional<BackupSpec> backupSpec = Optional.of(new BackupSpec(
            STORE,
            Optional.empty(),
            BackupSpec.Retention.FOR_EVER,
            BackupSpec.OnShardLoss.EMPTY,
            Optional.empty(),
            false));

    /** The annotations of the ValkeyCluster. */
    final Map<String, String> annotations = new TreeMap<>();

    /** The names of the cluster's Services that belong to somebody else. */
    List<String> takenServices = List.of();

    boolean backupsCanBeListed = true;
    boolean heldByFinalizer;
    boolean usersAreInForce = true;
    boolean scheduled = true;
    Optional<ClusterStatus> published;
    List<BackupAction> writes = List.of();

    BackupScene(Scene scene) {
        this.scene = scene;
        this.published = scene.input().published();
    }

    /** Returns a cluster of two shards that has served, and whose servers are all new and empty. */
    static Scene afterTotalLoss() {
        Scene scene = Scene.of(2, 0).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.UPDATING);
        return scene;
    }

    /** Returns a new cluster of two shards whose slots have no owners yet. */
    static BackupScene creating(Bootstrap bootstrap) {
        BackupScene world = new BackupScene(Scene.of(2, 0).withFreshNodes());
        world.bootstrap = Optional.of(bootstrap);
        world.backupSpec = Optional.empty();
        return world;
    }

    /** Returns a new cluster of two shards whose mover copies. */
    static BackupScene copying(Bootstrap bootstrap) {
        BackupScene world = creating(bootstrap);
        world.form();
        world.report(MoverReport.Stage.COPYING, "");
        world.step();
        return world;
    }

    /** Gives a new cluster its slots, and takes the steps in which a mover can start. */
    Plan form() {
        step();
        scene = Scene.active(2, 0);
        return steps(3);
    }

    void onShardLoss(BackupSpec.OnShardLoss onLoss) {
        ask(Optional.empty(), BackupSpec.Retention.FOR_EVER, onLoss);
    }

    void ask(Optional<Schedule> schedule, BackupSpec.Retention retention, BackupSpec.OnShardLoss onLoss) {
        backupSpec = Optional.of(new BackupSpec(STORE, schedule, retention, onLoss, Optional.empty(), false));
    }

    /** Lets the API server refuse an action for the time being. */
    void refuse(String key, int times) {
        refuse(key, times, "exceeded quota: pods");
    }

    void refuse(String key, int times, String words) {
        Ledger.Refusal refusal = new Ledger.Refusal(words, true, times, scene.now.plusSeconds(10));
        scene.ledger = scene.ledger.withResults(new TreeMap<>(Map.of(key, refusal)), Map.of(), Map.of());
    }

    Backup add(String name, Instant createdAt, BackupStatus status) {
        Backup backup =
                new Backup(name, "uid-" + name, "1", createdAt, Scene.KEY.name(), scheduled, Optional.empty(), status);
        backups.add(backup);
        return backup;
    }

    static BackupStatus completed(String clusterUid, Instant at) {
        return Backups.completed(clusterUid, STORE, at);
    }

    /** Plans, publishes, and carries out the writes for backups. */
    Plan step() {
        Scene.Input input = scene.input();
        ClusterDeclaration declaration = input.declaration()
                .withBackup(backupSpec)
                .withBootstrap(bootstrap)
                .withMoverResources(moverResources)
                .withRequestsAmong(annotations)
                .with()
                .deleting(heldByFinalizer)
                .build();
        Observation seen = input.observation();
        List<NodeName> proven = usersAreInForce ? List.copyOf(seen.reports().keySet()) : List.of();
        KubernetesView view = withNote(seen.kubernetes())
                .withSurroundings(new Surroundings(scene.machines, List.of(), heldByFinalizer));
        view = view.withDetails(view.details().withTakenServices(takenServices));
        Observation observation = new Observation(
                backupsCanBeListed
                        ? view.withBackups(
                                new BackupView(backups, backups.stream().findFirst(), movers, List.of(), requested()))
                        : view,
                seen.reports(),
                new AccessReport(
                        Optional.of(new AccessReport.Users(Optional.of(scene.accessFile()), proven)),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
        Plan plan = Planner.plan(declaration, input.resolution(), observation, published, scene.ledger, scene.now);
        scene.ledger = plan.ledger();
        writes = published
                .map(status -> BackupPlanner.actions(declaration, observation, status, plan, plan.ledger(), scene.now))
                .orElse(List.of());
        writes.stream()
                .filter(write -> !scene.ledger.refusals().containsKey(write.key()))
                .forEach(this::write);
        VolumeScene.only(ObjectAction.Mark.class, plan).stream()
                .flatMap(mark ->
                        mark.change().annotations().getOrDefault(ClusterNote.ANNOTATION, Optional.empty()).stream())
                .forEach(text -> note = ClusterNote.parse(text));
        published = Optional.of(plan.status());
        scene.now = scene.now.plusSeconds(1);
        return plan;
    }

    Plan steps(int count) {
        for (int i = 1; i < count; i++) {
            step();
        }
        return step();
    }

    /** Lets the only mover report. */
    void report(MoverReport.Stage stage, String message) {
        report(MoverReport.of(stage, message));
    }

    void report(MoverReport report) {
        assertThat(movers).hasSize(1);
        movers.replaceAll(mover -> mover.with(report));
    }

    /** Takes steps until a mover exists, and returns the time of the last one. */
    Instant awaitMover() {
        for (int i = 0; i < 100 && movers.isEmpty(); i++) {
            step();
        }
        assertThat(movers).hasSize(1);
        return movers.getFirst().createdAt();
    }

    void pass(Duration time) {
        scene.now = scene.now.plus(time);
    }

    BackupStatus status(String backup) {
        return backups.stream()
                .filter(each -> each.name().equals(backup))
                .findFirst()
                .orElseThrow()
                .status();
    }

    /** Returns the job of the latest mover, which must be of this kind. */
    <J extends MoverTask.Job> J job(Class<J> kind) {
        assertThat(tasks).isNotEmpty();
        return kind.cast(tasks.getLast().job());
    }

    Fill fill() {
        return published.orElseThrow().fill().orElseThrow();
    }

    private Optional<Backup> requested() {
        String name = RestoreRequest.backupIn(annotations.getOrDefault(RestoreRequest.ANNOTATION, ""));
        return backups.stream().filter(backup -> backup.name().equals(name)).findFirst();
    }

    private KubernetesView withNote(KubernetesView view) {
        ObjectView.Config config =
                new ObjectView.Config(new ObjectRef(ObjectRef.Kind.CONFIG_MAP, "config", "uid", "1"), note);
        return note.isEmpty()
                ? view
                : view.withObjects(
                        new ObjectView(Scene.NOW, Optional.empty(), Optional.of(config), List.of(), false, List.of()));
    }

    private void write(BackupAction action) {
        if (action instanceof BackupAction.Start(MoverTask task)) {
            tasks.add(task);
        }
        switch (action) {
            case BackupAction.Create(String name) -> add(name, scene.now, BackupStatus.NEW);
            case BackupAction.WriteStatus(Backup old, BackupStatus status) ->
                backups.set(
                        backups.indexOf(old),
                        new Backup(
                                old.name(),
                                old.uid(),
                                old.version(),
                                old.createdAt(),
                                old.clusterRef(),
                                old.scheduled(),
                                old.keep(),
                                status,
                                new Backup.Note(old.note().original(), true)));
            case BackupAction.Delete(Backup backup) -> backups.remove(backup);
            case BackupAction.Start(MoverTask task) ->
                movers.add(new Mover(
                        task.job().user(),
                        "pod",
                        task.token(),
                        sources(task),
                        scene.now,
                        Optional.empty(),
                        false,
                        MoverReport.of(MoverReport.Stage.STARTING, "")));
            case BackupAction.Stop stop -> movers.remove(stop.mover());
            case BackupAction.KeepFrom(Mover mover, Instant time) ->
                movers.set(movers.indexOf(mover), mover.keeping(Optional.of(time)));
            case BackupAction.CutOver(Mover mover, boolean asked) ->
                movers.set(
                        movers.indexOf(mover),
                        new Mover(
                                mover.user(),
                                mover.uid(),
                                mover.token(),
                                mover.sources(),
                                mover.createdAt(),
                                mover.deadline(),
                                asked,
                                mover.report()));
        }
    }

    private static List<NodeName> sources(MoverTask task) {
        if (!(task.job() instanceof MoverTask.Take)) {
            return List.of();
        }
        return task.servers().stream()
                .flatMap(servers -> servers.shards().stream())
                .map(MoverTask.Shard::source)
                .toList();
    }
}
