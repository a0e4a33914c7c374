package com.gomomento.valkey.operator.core.scene;

import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Surroundings;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Explanation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sets up what the planner sees, in a few words: by default every object that a cluster leans on exists, and nodes that have
 * met agree on everything. Tests then bend what they are about.
 */
public final class Scene {

    public static final ClusterKey KEY = new ClusterKey("shop", "cache");
    public static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");
    public static final Credentials CREDENTIALS =
            new Credentials(SecretText.of("operator-pw"), SecretText.of("repl-pw"));

    public final List<SceneNode> nodes = new ArrayList<>();
    public int made;
    public int shards;
    public int replicas;
    public long generation = 1;
    public String uid = "uid-1";
    public boolean formed;
    public boolean support = true;
    public boolean paused;

    public FailoverPolicy failover = FailoverPolicy.DEFAULT;

    /** Release that is wished. */
    public String version = "9.1.2";

    /** Release that its image is said to hold, if another. */
    public Optional<String> release = Optional.empty();

    public Resources resources = new Resources("1", "100Mi", 104857600L);

    public Placement placement = Placement.ANYWHERE;

    public Optional<ClusterState> published = Optional.empty();

    /** The whole status that is published, if more of it matters than {@link #published}. */
    public Optional<ClusterStatus> told = Optional.empty();

    /** What the PodDisruptionBudget says, if it is not what the spec alone would make it. */
    public OptionalInt budget = OptionalInt.empty();

    public Optional<String> unusable = Optional.empty();
    public Credentials credentials = CREDENTIALS;
    public Optional<Rotation> rotation = Optional.empty();
    public final Map<String, Machine> machines = new HashMap<>();
    public Ledger ledger = Ledger.EMPTY;
    public Instant now = NOW;
    public List<AclUser> users = List.of();
    public List<Sidecar> sidecars = List.of();
    public Optional<Exporter> exporter = Optional.empty();
    public SortedMap<String, String> directives = new TreeMap<>();

    public SortedMap<String, String> podAnnotations = new TreeMap<>();

    private final Map<Beliefs, Beliefs> shared = new HashMap<>();

    private Scene(int shards, int replicas) {
        this.shards = shards;
        this.replicas = replicas;
    }

    public static Scene of(int shards, int replicas) {
        return new Scene(shards, replicas);
    }

    /** Every member that the wish asks for, running and reachable, knowing nobody and owning nothing. */
    public Scene withFreshNodes() {
        for (int shard = 0; shard < shards; shard++) {
            for (int ordinal = 0; ordinal <= replicas; ordinal++) {
                nodes.add(new SceneNode(this, shard, ordinal));
            }
        }
        return this;
    }

    /** A formed cluster in perfect order, Active before. */
    public static Scene active(int shards, int replicas) {
        Scene scene = Scene.of(shards, replicas).withFreshNodes();
        scene.formed = true;
        scene.published = Optional.of(ClusterState.ACTIVE);
        for (SceneNode node : scene.nodes) {
            node.met = true;
            node.joined = true;
            if (node.ordinal == 0) {
                node.slots = SlotSet.share(node.shard, shards);
                node.epoch = node.shard + 1L;
            } else {
                node.follows = Optional.of(scene.node(node.shard, 0));
            }
        }
        return scene;
    }

    public SceneNode node(int shard, int ordinal) {
        return nodes.stream()
                .filter(node -> node.shard == shard && node.ordinal == ordinal)
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    public SceneNode node(NodeId id) {
        return nodes.stream().filter(node -> node.id.equals(id)).findFirst().orElseThrow();
    }

    public SceneNode node(NodeName name) {
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
    }

    /** Greater than that of anybody. */
    public long nextEpoch() {
        return 1 + nodes.stream().mapToLong(node -> node.epoch).max().orElse(0);
    }

    public SceneNode add(int shard, int ordinal) {
        SceneNode node = new SceneNode(this, shard, ordinal);
        nodes.add(node);
        return node;
    }

    /** Adds a primary that has joined the cluster, and has no slots yet. */
    public SceneNode addEmptyShard(int shard) {
        SceneNode node = add(shard, 0);
        node.met = true;
        node.joined = true;
        return node;
    }

    /** Nodes that believe the same are given the same object, as adapters do. */
    public Beliefs beliefs(Beliefs beliefs) {
        return shared.computeIfAbsent(beliefs, same -> same);
    }

    public ClusterSpec spec() {
        return new ClusterSpec(
                KEY,
                generation,
                shards,
                replicas,
                new ServerSpec(
                                "docker.io/valkey/valkey:" + version,
                                ServerVersion.parse(release.orElse(version)),
                                resources,
                                directives)
                        .withExporter(exporter)
                        .withSidecars(sidecars),
                placement,
                users,
                podAnnotations,
                PodOptions.NONE,
                Endpoint.PLAIN);
    }

    public AclFile accessFile() {
        return AccessFile.render(List.of(), credentials);
    }

    public ClusterDeclaration declaration() {
        return ClusterDeclaration.builder(KEY, uid, "config", shards, replicas)
                .generation(generation)
                .formedAt(formed ? Optional.of(NOW.minusSeconds(3600)) : Optional.empty())
                .podAnnotations(podAnnotations)
                .paused(paused)
                .build()
                .withFailover(failover);
    }

    public Observation observation() {
        SortedMap<NodeName, NodeRecord> records = new TreeMap<>();
        SortedMap<NodeName, PodView> pods = new TreeMap<>();
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
        for (SceneNode node : nodes) {
            node.record().ifPresent(record -> records.put(node.name, record));
            node.pod().ifPresent(pod -> pods.put(node.name, pod));
            reports.put(node.name, node.report());
        }
        KubernetesView view = support
                ? new KubernetesView(
                        records,
                        pods,
                        true,
                        Optional.of(ServerConfig.file()),
                        Optional.of(credentials),
                        true,
                        Optional.of(accessFile()),
                        budget.isPresent() ? budget : OptionalInt.of(shards * (1 + replicas) - Math.min(1, replicas)),
                        rotation,
                        Optional.empty())
                : new KubernetesView(
                        records,
                        pods,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        OptionalInt.empty());
        return new Observation(view.withSurroundings(new Surroundings(machines, List.of(), false)), reports);
    }

    /** Everything that the planner is given. */
    public record Input(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        public Plan plan() {
            return Planner.plan(declaration, resolution, observation, published, ledger, now);
        }
    }

    public Input input() {
        Resolution resolution =
                unusable.<Resolution>map(Resolution.Unusable::new).orElseGet(() -> new Resolution.Resolved(spec()));
        Optional<ClusterStatus> status = told.or(() -> published.map(state -> ClusterStatus.builder(state, generation)
                .shards(shards)
                .endpoint("cache:6379")
                .build()));
        return new Input(declaration(), resolution, observation(), status, ledger, now);
    }

    public Plan plan() {
        return input().plan();
    }

    /** Plans, and says why. */
    public Explanation explain() {
        Input input = input();
        return Planner.explain(
                input.declaration(),
                input.resolution(),
                input.observation(),
                input.published(),
                input.ledger(),
                input.now());
    }

    /** Plans with this status published. */
    public Plan plan(ClusterStatus told) {
        Input input = input();
        return new Input(
                        input.declaration(),
                        input.resolution(),
                        input.observation(),
                        Optional.of(told),
                        input.ledger(),
                        input.now())
                .plan();
    }

    /** Plans, and remembers for the next plan what the planner wants remembered. */
    public Plan planAndRemember() {
        Plan plan = plan();
        ledger = plan.ledger();
        return plan;
    }

    public static ShardId shard(int index) {
        return new ShardId(index);
    }

    public static SortedMap<String, String> sorted(Map<String, String> map) {
        return new TreeMap<>(map);
    }

    /** Returns the status of an Active cluster that a mover fills. */
    public ClusterStatus statusWith(Fill fill) {
        return ClusterStatus.builder(ClusterState.ACTIVE, generation)
                .shards(shards)
                .endpoint("cache:6379")
                .fill(Optional.of(fill))
                .build();
    }
}
