package com.gomomento.valkey.operator.core.scene;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.LoadDetails;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** One member of a {@link Scene}. Its fields are bent by tests before they plan. */
public final class SceneNode {

    private static final int BYTES_A_COMMAND = 3500;

    public final int shard;
    public final int ordinal;
    public final NodeName name;
    public NodeId id;
    public String podUid;
    public String ip;

    /** What it announces in place of the name of its pod. */
    public Optional<String> hostname = Optional.empty();

    public boolean recorded = true;
    public boolean podExists = true;

    /** Its server is there whatever became of its pod. */
    public boolean runsOn;

    public boolean asked = true;

    /** Whether the ValkeyNode already names the pod and the id. */
    public boolean noted = true;

    /** Another pod that the ValkeyNode names instead. */
    public Optional<String> notedPodUid = Optional.empty();

    /** Status of its ValkeyNode, if it is not what the operator would have written of this node by now. */
    public Optional<NodeRecord.Status> written = Optional.empty();

    public boolean joined;
    public boolean met;
    public boolean ready = true;
    public Optional<Instant> unreadySince = Optional.empty();
    public boolean terminating;
    /** By when it is to have ended, if it is {@link #terminating}. */
    public Instant deadline = Scene.NOW.plusSeconds(30);

    public String machine;
    public boolean answers = true;
    public boolean hangs;
    public boolean accepts;

    /** Its server says that it loads its data, and nothing else. */
    public boolean loads;

    public boolean linkUp = true;
    public boolean syncing;

    /** Whether it has ever been in sync. */
    public boolean copied = true;

    /** For how long its link is down, if it is. */
    public long downSeconds;

    /** By how much the last ping of its primary is overdue, while its link is up. */
    public long pingOverdueSeconds;

    public boolean clusterOk = true;
    public PodView.Phase phase = PodView.Phase.RUNNING;
    public Optional<NodeName> replaces = Optional.empty();
    public Optional<PodView.Trouble> trouble = Optional.empty();
    public Optional<PodView.Exit> exit = Optional.empty();
    public Optional<String> template = Optional.empty();
    public Optional<String> origin = Optional.empty();
    public Optional<List<Sidecar>> sidecars = Optional.empty();
    public Optional<String> resources = Optional.empty();
    public Optional<Placement> placement = Optional.empty();
    public Optional<String> access = Optional.empty();

    /** What its server may use; empty in a Kubernetes that can't change it while the pod runs. */
    public Optional<PodView.Sizing> sizing = Optional.empty();

    public Optional<PodView.Limits> limits = Optional.empty();

    public boolean asCreated;
    public Optional<String> volume = Optional.empty();
    public Optional<Duration> nodeSilence = Optional.empty();
    public Optional<String> directives = Optional.empty();
    public Optional<String> told = Optional.empty();

    /** Its pod is of a release of the operator that noted nothing on it. */
    public boolean ofOldRelease;

    /** Directives as its server tells them. */
    public SortedMap<String, String> tells = new TreeMap<>();

    public Optional<SceneNode> follows = Optional.empty();
    public String version = "9.1.2";
    public String image = "docker.io/valkey/valkey:9.1.2";
    public SlotSet slots = SlotSet.EMPTY;
    public long epoch;
    public Instant createdAt;
    /** Annotations of its pod as somebody wrote them, if none of them is to follow the scene. */
    public Optional<SortedMap<String, String>> annotations = Optional.empty();

    /** Labels that somebody has changed. */
    public final SortedMap<String, String> wrongLabels = new TreeMap<>();

    public List<SlotMigration> migrations = List.of();
    public long offset;
    public long usedBytes;

    /** What its process holds beyond its data. */
    public long keptBytes;

    public Optional<AppendOnlyFile> appendOnlyFile = Optional.empty();

    public Optional<ReplicationHistory> history = Optional.empty();

    public Optional<LoadedModules> modules = Optional.empty();

    /** Commands that its clients send in a second. */
    public long commands;

    public long bytesPerCommand = BYTES_A_COMMAND;

    /** When its count of changes is read, if not at the time of the scene. */
    public Optional<Instant> countedAt = Optional.empty();

    public long maxBytes;
    public boolean snapshotFailed;
    public boolean hearsReplica;
    public Optional<NodeReport.Fork> fork = Optional.empty();

    /** Lines of this node's own view that differ from the truth. */
    public final SortedMap<NodeId, Optional<MemberBelief>> delusions = new TreeMap<>();

    private final Scene scene;

    SceneNode(Scene scene, int shard, int ordinal) {
        this(
                scene,
                shard,
                ordinal,
                new NodeName("cache-%05x".formatted(shard * 16 + ordinal + 256 * generationOf(scene, shard, ordinal))));
    }

    public SceneNode(Scene scene, int shard, int ordinal, NodeName name) {
        this.scene = scene;
        this.shard = shard;
        this.ordinal = ordinal;
        this.name = name;
        int number = scene.made++;
        // As those of real servers, ids differ in their first digits, which is where comparing them ends.
        this.id = new NodeId("%08x%032x".formatted(number + 1, 0));
        this.podUid = "pod-" + number;
        this.ip = "10.0.0." + (number + 1);
        this.createdAt = scene.now.minusSeconds(3600);
        this.machine = "machine-" + (shard + ordinal) % 3;
    }

    private static long generationOf(Scene scene, int shard, int ordinal) {
        return scene.nodes.stream()
                .filter(other -> other.shard == shard && other.ordinal == ordinal)
                .count();
    }

    /** Its pod stays as the present spec makes it, when the spec changes. */
    public void keepPresentSpec() {
        annotations = Optional.of(new TreeMap<>(new ScenePod(scene, this).annotations()));
        template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
    }

    /** Ended by itself. */
    public SceneNode died(String reason, int exitCode, String message) {
        phase = PodView.Phase.FAILED;
        ready = false;
        exit = Optional.of(new PodView.Exit(reason, Optional.of(exitCode), message));
        return this;
    }

    /** Its pod is there, and Kubernetes says why its server can't start. */
    public SceneNode blocked(PodView.Trouble why) {
        noted = false;
        phase = PodView.Phase.PENDING;
        trouble = Optional.of(why);
        return this;
    }

    /** It owns what another had, by election or because it was told to. */
    public SceneNode succeeds(SceneNode former, long newEpoch) {
        follows = Optional.empty();
        slots = former.slots;
        epoch = newEpoch;
        former.slots = SlotSet.EMPTY;
        return this;
    }

    /** It is elected with only four slots of its primary, which keeps the others. */
    public void succeedsInPart(SceneNode former) {
        follows = Optional.empty();
        slots = former.slots.first(4);
        epoch = 21;
        former.slots = former.slots.minus(slots);
    }

    /** Deleted from Kubernetes, by whoever. */
    public SceneNode vanished() {
        podExists = false;
        return this;
    }

    /** Its pod runs, and neither the operator nor its peers hear of its server. */
    public SceneNode frozen() {
        answers = false;
        hangs = true;
        return this;
    }

    /** As {@link #frozen()}, though its machine takes connections: it is the process that hangs. */
    public SceneNode hung() {
        accepts = true;
        return frozen();
    }

    /** Joined for good: introduced, following, written down. */
    public SceneNode joinedUnder(SceneNode primary) {
        met = true;
        joined = true;
        follows = Optional.of(primary);
        return this;
    }

    /** Whether its server runs and hears its peers. */
    public boolean inTouch() {
        return !hangs && (runsOn || (podExists && phase == PodView.Phase.RUNNING));
    }

    /** All others of its shard. */
    public List<SceneNode> mates() {
        return scene.nodes.stream()
                .filter(node -> node.shard == shard && node != this)
                .toList();
    }

    public Optional<NodeRecord> record() {
        if (!recorded) {
            return Optional.empty();
        }
        return Optional.of(new NodeRecord(
                name,
                "node-" + name,
                false,
                Scene.shard(shard),
                ordinal,
                replaces,
                written.orElseGet(this::writtenByNow)));
    }

    private NodeRecord.Status writtenByNow() {
        return noted
                ? new NodeRecord.Status(
                        joined ? Lifecycle.ACTIVE : Lifecycle.JOINING,
                        Optional.of(role()),
                        Optional.of(notedPodUid.orElse(podUid)),
                        Optional.of(ip),
                        Optional.of(id))
                : NodeRecord.Status.NEW;
    }

    public Optional<PodView> pod() {
        return new ScenePod(scene, this).view();
    }

    public NodeReport report() {
        boolean ends = terminating && scene.now.isBefore(deadline);
        boolean there = runsOn || (podExists && phase == PodView.Phase.RUNNING && !ends);
        if (!asked || !there) {
            return new NodeReport.NotAsked();
        }
        if (loads) {
            return new NodeReport.Unreachable(NodeReport.Unreachable.Reason.LOADING, "LOADING the data set");
        }
        if (!answers) {
            return new NodeReport.Unreachable(
                    accepts ? NodeReport.Unreachable.Reason.HUNG : NodeReport.Unreachable.Reason.TIMEOUT,
                    "no answer within 1.5 s");
        }
        SortedMap<NodeId, MemberBelief> view = new TreeMap<>();
        for (SceneNode other : scene.nodes) {
            if (other == this || (met && other.met)) {
                view.put(other.id, other.line());
            }
        }
        delusions.forEach((subject, line) -> {
            view.remove(subject);
            line.ifPresent(belief -> view.put(subject, belief));
        });
        return new NodeReport.Reachable(
                id,
                version,
                role(),
                follows.map(primary -> new NodeReport.ReplicaLink(linkUp, syncing, down(), primary.ip)),
                new ReplicationOffset(offset),
                clusterOk,
                view.values().stream()
                        .mapToLong(line -> line.epoch().value())
                        .max()
                        .orElse(0),
                scene.beliefs(new Beliefs(view)),
                migrations,
                new NodeReport.MemoryUse(usedBytes, maxBytes, usedBytes + keptBytes),
                tells,
                new NodeReport.Load(
                        commands
                                * Duration.between(Scene.NOW, countedAt.orElse(scene.now))
                                        .toSeconds(),
                        commands,
                        commands * bytesPerCommand,
                        fork,
                        LoadDetails.NONE
                                .withAppendOnlyFile(appendOnlyFile)
                                .withHistory(history)
                                .withModules(modules)
                                .withSnapshotFailed(snapshotFailed)
                                .withHearsReplica(hearsReplica)
                                .withPingOverdueSeconds(pingOverdueSeconds)));
    }

    private OptionalLong down() {
        return linkUp || !copied ? OptionalLong.empty() : OptionalLong.of(downSeconds);
    }

    /** How all others see this node. */
    public MemberBelief line() {
        boolean dead = !runsOn && (hangs || !podExists || phase != PodView.Phase.RUNNING);
        return new MemberBelief(
                id,
                Optional.of(ip),
                hostname.or(() -> Optional.of(name + ".cache.shop.svc.cluster.local")),
                role(),
                follows.map(primary -> primary.id),
                dead ? MemberBelief.Health.FAILED : MemberBelief.Health.OK,
                false,
                !dead,
                new ConfigEpoch(epoch),
                slots,
                List.of());
    }

    Role role() {
        return follows.isPresent() ? Role.REPLICA : Role.PRIMARY;
    }
}
