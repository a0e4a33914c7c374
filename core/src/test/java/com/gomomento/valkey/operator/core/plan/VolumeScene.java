package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link Scene} in which every member has a volume. The test plays the pods that read them. */
final class VolumeScene {

    static final long GIB = 1L << 30;
    static final AppendOnlyFile WRITTEN = new AppendOnlyFile(1000, 1000, false, false, false, 0);
    static final AppendOnlyFile REWRITING = new AppendOnlyFile(1000, 1000, true, false, false, 0);

    final Scene scene;
    final Reach reach;
    final StartingPods pods = new StartingPods(this);
    final SortedMap<String, Volume> volumes = new TreeMap<>();
    final SortedMap<String, VolumeReader> readers = new TreeMap<>();
    final SortedMap<String, VolumeView.Drawback> drawbacks = new TreeMap<>();
    final Map<String, String> requests = new HashMap<>();
    Optional<Storage> storage = Optional.of(Storage.of("1Gi"));
    Optional<Bootstrap> bootstrap = Optional.empty();
    Optional<BackupSpec> backup = Optional.empty();
    List<Backup> backups = List.of();
    AccessReport access = AccessReport.NONE;
    Optional<String> readerImage = Optional.empty();

    /** The term in the EndpointSlice of a standalone cluster. */
    Optional<Term> routed = Optional.empty();

    /** Returns an Active cluster whose volumes have their notes. */
    VolumeScene(int shards, int replicas) {
        this(shards, replicas, Reach.DEFAULT);
    }

    VolumeScene(int shards, int replicas, Reach reach) {
        this.reach = reach;
        scene = Scene.active(shards, replicas);
        scene.nodes.forEach(this::giveVolume);
        step();
    }

    static String volumeOf(SceneNode node) {
        return node.name + "-data";
    }

    Volume volume(SceneNode node) {
        return Objects.requireNonNull(volumes.get(volumeOf(node)));
    }

    void giveVolume(SceneNode node) {
        node.volume = Optional.of(volumeOf(node));
        node.appendOnlyFile = Optional.of(WRITTEN);
        node.tells.put(VolumeDirectives.FSYNC, "everysec");
        volumes.put(
                volumeOf(node),
                new Volume(
                        volumeOf(node),
                        "uid-" + node.name,
                        "1",
                        Scene.shard(node.shard),
                        Optional.empty(),
                        true,
                        false,
                        Optional.of("standard"),
                        GIB,
                        GIB,
                        VolumeNotes.ofNew(scene.uid, reach.mode(), node.name),
                        Optional.empty()));
    }

    void change(SceneNode node, Consumer<EditedVolume> change) {
        change(volume(node), change);
    }

    /** Stores the changed volume. With another name, it is a second volume. */
    void change(Volume volume, Consumer<EditedVolume> change) {
        EditedVolume edited = new EditedVolume(volume);
        change.accept(edited);
        volumes.put(edited.name, edited.volume());
    }

    void note(SceneNode node, VolumeNotes.Standing standing) {
        change(node, volume -> volume.notes.put(VolumeNotes.STANDING, standing.name()));
    }

    /** The node's server has left as planned, and its volume has the receipt. */
    void retire(SceneNode node) {
        change(node, volume -> volume.notes.put(Finding.ANNOTATION, Finding.RETIRED.name()));
    }

    /** The operator has last seen the node's server in this place. */
    void note(SceneNode node, Role role, long epoch, SlotSet slots) {
        String position = VolumeNotes.text(new Position(node.id, role, epoch, slots));
        change(node, volume -> volume.notes.put(VolumeNotes.POSITION, position));
    }

    /** Kubernetes has refused the action of this key, and the next try is due in 10 s. */
    void refuse(String key, String words, int times) {
        scene.ledger = scene.ledger.withResults(
                Map.of(key, new Ledger.Refusal(words, true, times, scene.now.plusSeconds(10))),
                scene.ledger.pending(),
                scene.ledger.directives());
    }

    void onShardLoss(BackupSpec.OnShardLoss choice) {
        backup = Optional.of(new BackupSpec(
                BackupScene.STORE, Optional.empty(), BackupSpec.Retention.FOR_EVER, choice, Optional.empty(), false));
    }

    /** The status says that a mover fills the shard of this primary from a backup. */
    void refill(SceneNode primary) {
        Fill.Lost lost = new Fill.Lost(primary.slots, List.of(Scene.shard(primary.shard)));
        scene.told = Optional.of(scene.statusWith(Fill.begin(MoverUser.RESTORE, Optional.of(lost), 0)));
    }

    /** Plans, and carries out the writes to annotations. */
    Plan step() {
        Scene.Input input = scene.input();
        Observation seen = input.observation();
        KubernetesView view = seen.kubernetes()
                .withVolumes(new VolumeView(volumes, readers, drawbacks))
                .withReaderImage(readerImage);
        if (!backups.isEmpty()) {
            view = view.withBackups(new BackupView(backups, Optional.empty(), List.of()));
        }
        if (routed.isPresent()) {
            view = view.withClientObjects(ClientObjects.of(List.of(slice(routed.get()))));
        }
        Plan plan = Planner.plan(
                input.declaration()
                        .withStorage(storage)
                        .withReach(reach)
                        .withBackup(backup)
                        .withBootstrap(bootstrap)
                        .withRequestsAmong(requests),
                scene.unusable.isPresent() ? input.resolution() : new Resolution.Resolved(spec()),
                new Observation(view, seen.reports(), access),
                input.published(),
                scene.ledger,
                scene.now);
        scene.ledger = plan.ledger();
        for (VolumeAction.Mark mark : only(VolumeAction.Mark.class, plan)) {
            change(mark.volume(), volume -> {
                volume.notes.putAll(mark.annotations());
                volume.owner = mark.owned() ? Optional.of(scene.uid) : Optional.empty();
            });
        }
        return plan;
    }

    private ClusterSpec spec() {
        ClusterSpec spec = scene.spec();
        return new ClusterSpec(
                spec.key(),
                spec.generation(),
                spec.shards(),
                spec.replicasPerShard(),
                spec.server(),
                spec.placement(),
                spec.acl(),
                spec.podAnnotations(),
                spec.podOptions(),
                new Endpoint(Endpoint.PLAIN.dnsDomain(), Optional.empty(), Optional.empty(), reach));
    }

    private static ClientObjects.Seen slice(Term term) {
        ClientObject slice = new ClientObject.EndpointSlice(
                ServiceName.PRIMARY, ClientObject.Service.CLIENT_PORT, new TreeMap<>(), Optional.of(term));
        return new ClientObjects.Seen(slice, "slice", "1", true, Optional.empty());
    }

    /** Plans once now, so that waits begin, and once after this time. */
    Plan stepAfter(int seconds) {
        step();
        scene.now = scene.now.plusSeconds(seconds);
        return step();
    }

    static <A> List<A> only(Class<A> kind, Plan plan) {
        return plan.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns how the new members of a plan start on old volumes, by shard. */
    static List<Start> starts(Plan plan) {
        return only(KubernetesAction.CreateMember.class, plan).stream()
                .flatMap(member -> member.volume().stream())
                .flatMap(volume -> volume instanceof MemberVolume.Old old ? Stream.of(old.start()) : Stream.empty())
                .toList();
    }

    static List<String> startedVolumes(Plan plan) {
        return starts(plan).stream().map(Start::volume).toList();
    }

    /** Returns the first member that a plan creates. */
    static KubernetesAction.CreateMember created(Plan plan) {
        return only(KubernetesAction.CreateMember.class, plan).getFirst();
    }

    static List<NodeName> deletedPods(Plan plan) {
        return only(KubernetesAction.DeletePod.class, plan).stream()
                .map(KubernetesAction.DeletePod::name)
                .toList();
    }

    /** Returns the servers on old volumes that a plan lets into a sharded cluster. */
    static List<NodeName> released(Plan plan) {
        return only(ValkeyAction.Forget.class, plan).stream()
                .filter(forget -> forget.forgotten().equals(Start.PLACEHOLDER))
                .map(ValkeyAction.Forget::node)
                .toList();
    }

    static List<String> deletedVolumes(Plan plan) {
        return only(VolumeAction.Delete.class, plan).stream()
                .map(delete -> delete.volume().name())
                .toList();
    }

    /** Returns all reasons of a plan, a line each. The status message has room only for the first. */
    static String said(Plan plan) {
        return plan.reasons().stream().map(reason -> reason.text() + "\n").collect(Collectors.joining());
    }

    /** Returns the message of the condition NeedsAttention; empty text without it. */
    static String advice(Plan plan) {
        return plan.status()
                .condition("NeedsAttention")
                .map(ClusterStatus.Condition::message)
                .orElse("");
    }

    /** All servers end just after the image was changed. Returns the first pod for shard 0. */
    KubernetesAction.CreateMember startDuringUpdate() {
        pods.keepOld();
        scene.version = "9.1.99";
        kill(scene.nodes);
        return created(step());
    }

    /** Deletes the pod of a server that follows nobody. The server runs on, and only its peers reach it. */
    void deleteEmptyPodThatPeersStillReach(SceneNode node, boolean podExists) {
        node.follows = Optional.empty();
        node.podExists = podExists;
        node.runsOn = true;
        node.terminating = true;
        node.deadline = scene.now.minusSeconds(1);
        node.answers = false;
    }

    /** Ends these servers, and has their volumes read as they were. */
    void kill(List<SceneNode> nodes) {
        nodes.forEach(node -> {
            node.died("Error", 137, "");
            read(node, Reading.State.COMPLETE);
        });
    }

    void read(SceneNode node, Reading.State state, OpenSlot... open) {
        read(node, state, scene.nextEpoch() - 1, open);
    }

    void read(SceneNode node, Reading.State state, long currentEpoch, OpenSlot... open) {
        SceneNode lead = node.follows.orElse(node);
        Position position =
                new Position(node.id, lead.equals(node) ? Role.PRIMARY : Role.REPLICA, lead.epoch, lead.slots);
        // Replicas write last, so no test passes because of the time.
        Reading reading = new Reading(
                state,
                "",
                reach.isStandalone()
                        ? Optional.empty()
                        : Optional.of(new Reading.Nodes(position, currentEpoch, List.of(open))),
                Scene.NOW.plusSeconds(node.ordinal),
                0,
                GIB,
                "stamp");
        report(node, Optional.empty(), Optional.of(reading.text()));
    }

    /** Changes what was read from a node's volume. */
    void reread(SceneNode node, Consumer<EditedReading> change) {
        EditedReading edited = new EditedReading(Objects.requireNonNull(readers.get(volumeOf(node)))
                .result()
                .flatMap(Reading::parse)
                .orElseThrow());
        change.accept(edited);
        report(node, Optional.empty(), Optional.of(edited.reading().text()));
    }

    /** A power cut has left this node's {@code nodes.conf} empty. */
    void readWithoutNodes(SceneNode node) {
        reread(node, files -> files.nodes = Optional.empty());
    }

    /** The pod that reads this node's volume has just been created. */
    void stillReading(SceneNode node) {
        report(node, Optional.empty(), Optional.empty());
    }

    /** The pod that is to read this node's volume can't be scheduled. */
    void away(SceneNode node) {
        report(node, Optional.of("volume node affinity conflict"), Optional.empty());
    }

    void skip(SceneNode node) {
        requests.put("valkey.gomomento.com/skip-volumes", "other, persistentvolumeclaim/" + volumeOf(node));
    }

    void report(SceneNode node, Optional<String> trouble, Optional<String> result) {
        readers.put(
                volumeOf(node),
                new VolumeReader(volumeOf(node), "reader", scene.now, false, Optional.empty(), trouble, result));
    }

    /** True if a plan reports lost writes on the volume of a node. Such a volume must be skipped, too. */
    boolean isReported(SceneNode node, Plan plan) {
        boolean told = plan.status().loss().orElse("").contains("volume " + volumeOf(node) + " is kept");
        assertThat(VolumeNotes.standing(volume(node)) == VolumeNotes.Standing.SKIPPED)
                .isEqualTo(told);
        return told;
    }

    /** All replicas vanish, and the spec asks for none. */
    void dropReplicas() {
        scene.replicas = 0;
        scene.nodes.removeIf(node -> node.follows.isPresent());
    }

    /** A node's volume is read as complete, with these differences. */
    void readAs(SceneNode node, Consumer<EditedReading> files) {
        read(node, Reading.State.COMPLETE);
        reread(node, files);
    }
}
