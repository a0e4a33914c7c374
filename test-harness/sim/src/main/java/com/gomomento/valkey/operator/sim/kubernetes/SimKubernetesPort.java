package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.core.port.BusPolicyPort;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Gone;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.core.port.RolloutPort;
import com.gomomento.valkey.operator.core.port.VolumePort;
import com.gomomento.valkey.operator.core.rollout.Hold;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Kubernetes as the loop of one operator sees it. Reads come from the operator's mirror, and writes go to the API
 * server. The actions of one step run one after the other in random order, because the real adapter promises no order.
 */
public final class SimKubernetesPort implements KubernetesPort {

    private final List<ClusterEvent> events;
    private final Mirror mirror;
    private final ActionRunner runner;
    private final Dice dice;
    private final ApiClient client;
    private final Nodes nodes;
    private final Admission admission;
    private final KubeletPort kubelets;
    private final FailoverPolicy failover;
    private final SimBackupPort backups;
    private final SimVolumePort volumes;
    private final SimPasswordPort passwords;
    private final Optional<BusPolicyPort> busPolicies;
    private final ReaderImage readerImage;
    private final Optional<SimObjectPort> objects;
    private final Optional<SharedChanges> shared;

    /** The UIDs of the clusters in which an operator has begun to rotate the internal passwords. */
    private final Set<String> rotations;

    private final Set<String> sought = new TreeSet<>();

    /** Creates the port for the operator process with this {@code life}. */
    public SimKubernetesPort(
            ApiServer api,
            Mirror mirror,
            Timeline timeline,
            Dice dice,
            ApiWeather weather,
            Life life,
            WriteListener writes) {
        this.mirror = mirror;
        this.dice = dice;
        this.events = api.events();
        this.rotations = api.rotations;
        this.nodes = api.nodes;
        this.admission = api.admission();
        this.failover = api.failover();
        // A draw from the port's dice would turn each kept seed into another world.
        this.kubelets = new SimKubeletPort(api, timeline, new Dice(timeline.nowMillis()), weather, life);
        this.client = new ApiClient(api, timeline, dice.split(), weather, life, writes);
        this.runner = new ActionRunner(client, mirror);
        this.backups = new SimBackupPort(client, mirror);
        this.volumes = new SimVolumePort(client, mirror);
        this.passwords = new SimPasswordPort(api, client, mirror, new OwnedWriter(client, mirror));
        this.busPolicies = api.restores().flatMap(Restores::busPolicies).map(policies -> policies.port(client));
        this.readerImage = api.readerImage();
        this.shared = api.sharedChanges();
        this.objects = api.restores().map(restores -> new SimObjectPort(api, client, mirror, restores));
    }

    @Override
    public Snapshot observe(ClusterKey key) {
        Check.that(mirror.ready(), "observed before everything was listed");
        mirror.get(ObjectKey.cluster(key)).ifPresent(cluster -> fetchLatePods(key, cluster));
        return mirror.get(ObjectKey.cluster(key))
                .<Snapshot>map(cluster -> objects.isPresent()
                        ? objects.get().observe(cluster, read -> present(key, read))
                        : present(key, cluster))
                .orElseGet(Gone::new);
    }

    /** Like the real adapter, asks once for a pod that a ValkeyNode names and that the watch has not shown. */
    private void fetchLatePods(ClusterKey key, Stored cluster) {
        for (Stored record : mirror.ownedBy(Kind.NODE, cluster.uid())) {
            ObjectKey pod = ObjectKey.pod(key, new NodeName(record.key().name()));
            Optional<String> uid = record.node()
                    .status()
                    .podUid()
                    .filter(named -> mirror.of(Kind.POD).isUnknown(pod, named) && sought.add(named));
            if (uid.isPresent()
                    && client.get(pod) instanceof Reply.Found(Stored found)
                    && found.uid().equals(uid.get())) {
                mirror.of(Kind.POD).written(found);
            }
        }
    }

    @Override
    public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            order.add(dice.below(order.size() + 1), i);
        }
        ActionResult pending = new ActionResult.Unknown("not run yet");
        List<ActionResult> results = new ArrayList<>(Collections.nCopies(actions.size(), pending));
        for (int i : order) {
            results.set(i, runner.run(owner, actions.get(i)));
        }
        return List.copyOf(results);
    }

    @Override
    public ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        rotations.add(owner.uid());
        return runner.write(owner, write);
    }

    @Override
    public List<ActionResult> resize(ClusterDeclaration owner, List<ResizePod> resizes) {
        return resizes.stream().map(resize -> runner.resize(owner, resize)).toList();
    }

    @Override
    public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
        return runner.markPod(owner, mark, Optional.of(Long.parseLong(version)));
    }

    @Override
    public List<ActionResult> writeForClients(ClusterDeclaration owner, List<ClientAction> actions) {
        return actions.stream().map(action -> runner.run(owner, action)).toList();
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        return refreshInputs(cluster) && (!mirror.watches(Kind.CLAIM) || volumes.refresh());
    }

    @Override
    public boolean refreshInputs(ClusterDeclaration cluster) {
        ClusterKey key = cluster.key();
        boolean read = Stream.concat(
                        Stream.of(
                                ObjectKey.cluster(key),
                                ObjectKey.catalog(Kind.CONFIG, cluster.configRef()),
                                ObjectKey.access(key)),
                        References.secrets(cluster, mirror.catalog()).stream()
                                .map(name -> ObjectKey.catalog(Kind.SECRET, name)))
                .allMatch(this::reread);
        // The real adapter always reads these two. Here that would turn each kept seed into another world.
        return read
                && (!rotations.contains(cluster.uid())
                        || Stream.of(ObjectKey.credentials(key), ObjectKey.rotation(key))
                                .allMatch(secret -> new OwnedWriter(client, mirror).reread(secret)
                                        instanceof ActionResult.AlreadyDone));
    }

    private boolean reread(ObjectKey key) {
        Reply reply = client.get(key);
        if (reply instanceof Reply.Found(Stored object)) {
            mirror.of(key.kind()).written(object);
        }
        return reply instanceof Reply.Found || reply instanceof Reply.NotFound;
    }

    @Override
    public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
        return runner.publish(owner, observed, status);
    }

    @Override
    public void announce(ClusterDeclaration owner, ClusterEvent event) {
        events.add(event);
    }

    @Override
    public Optional<BackupPort> backups() {
        return mirror.watches(Kind.BACKUP) ? Optional.of(backups) : Optional.empty();
    }

    @Override
    public Optional<PasswordPort> passwords() {
        return Optional.of(passwords);
    }

    @Override
    public Optional<BusPolicyPort> busPolicies() {
        return busPolicies;
    }

    @Override
    public Optional<KubeletPort> kubelets() {
        return Optional.of(kubelets);
    }

    @Override
    public Optional<ObjectPort> objects() {
        return objects.map(ObjectPort.class::cast);
    }

    @Override
    public Optional<RolloutPort> rollouts() {
        if (!mirror.ready()) {
            return Optional.empty();
        }
        return shared.map(changes -> new SimRolloutPort(mirror, changes));
    }

    @Override
    public Optional<VolumePort> volumes() {
        return mirror.watches(Kind.CLAIM) ? Optional.of(volumes) : Optional.empty();
    }

    /** Returns the port for utilization and autoscaling. */
    public LoadPort load() {
        return new SimLoadPort(this, client, mirror);
    }

    private Present present(ClusterKey key, Stored cluster) {
        String uid = cluster.uid();
        SortedMap<NodeName, NodeRecord> records = new TreeMap<>();
        for (Stored node : mirror.ownedBy(Kind.NODE, uid)) {
            records.put(new NodeName(node.key().name()), MemberViews.record(node));
        }
        SortedMap<NodeName, PodView> pods = new TreeMap<>();
        for (Stored pod : mirror.ownedBy(Kind.POD, uid)) {
            pods.put(new NodeName(pod.key().name()), MemberViews.pod(pod, admission));
        }
        Optional<Credentials> credentials =
                own(ObjectKey.credentials(key), uid).flatMap(SimKubernetesPort::credentials);
        KubernetesView view = new KubernetesView(
                records,
                pods,
                own(ObjectKey.service(key), uid).isPresent(),
                own(ObjectKey.serverConfig(key), uid).flatMap(SimKubernetesPort::serverConfig),
                credentials,
                credentials.isPresent(),
                own(ObjectKey.access(key), uid).flatMap(SimKubernetesPort::access),
                own(ObjectKey.budget(key), uid)
                        .map(SimKubernetesPort::minAvailable)
                        .orElse(OptionalInt.empty()),
                own(ObjectKey.rotation(key), uid).map(secret -> ((Content.Rotating) secret).rotation()),
                Optional.empty(),
                nodes.surroundings());
        ClientObjects forClients = clientObjects(
                Stream.of(Kind.SERVICE, Kind.CONFIG_MAP).flatMap(kind -> mirror.ownedBy(kind, uid).stream()));
        // Other worlds do without the ConfigMap for applications, which would only make each of them longer.
        if (!cluster.cluster().spec().reach().equals(Reach.DEFAULT)
                || !cluster.cluster().spec().data().own().addresses().equals(Optional.of(Addresses.POD))
                || !forClients.byKey().isEmpty()) {
            view = view.withClientObjects(forClients);
        }
        ClusterDeclaration declaration =
                shared.map(changes -> changes.declaration(cluster)).orElseGet(() -> declaration(key, cluster));
        if (!failover.equals(FailoverPolicy.DEFAULT)) {
            declaration = declaration.withFailover(failover);
        }
        if (mirror.hasListed(Kind.BACKUP)) {
            view = view.withBackups(backups.view(declaration));
        }
        if (mirror.watches(Kind.CLAIM)) {
            view = view.withVolumes(volumes.view(declaration)).withReaderImage(readerImage.name());
        }
        view = view.withDetails(passwords
                .addTo(view.details(), declaration)
                .withShutDown(records.values().stream()
                        .filter(record -> record.status()
                                .podUid()
                                .filter(mirror.of(Kind.POD)::hasShutDown)
                                .isPresent())
                        .map(NodeRecord::name)
                        .toList())
                .withTakenServices(takenServices(cluster))
                .withApplicationHasName(applicationHasName(cluster))
                .withSharedServices(sharedServices(cluster, view)));
        return new Present(
                declaration,
                Hold.catalog(
                        declaration,
                        mirror.catalog(key.namespace()),
                        cluster.cluster().status()),
                view,
                cluster.cluster().status());
    }

    /** As the real adapter does, this looks only before the first pod exists. */
    private static List<String> sharedServices(Stored cluster, KubernetesView view) {
        Content.Cluster content = cluster.cluster();
        boolean getsFirstPods = view.pods().isEmpty()
                && content.formedAt().isEmpty()
                && view.aclFile().isPresent();
        return getsFirstPods && content.spec().data().own().chart() == OwnFields.Chart.SELECTS_PODS
                ? List.of(cluster.key().name() + "-headless")
                : List.of();
    }

    private static boolean applicationHasName(Stored cluster) {
        Content.Spec spec = cluster.cluster().spec();
        return spec.data().own().chart() == OwnFields.Chart.OF_APPLICATION
                && spec.reach().isStandalone();
    }

    private static List<String> takenServices(Stored cluster) {
        if (applicationHasName(cluster)) {
            return List.of(cluster.key().name());
        }
        DataSpec data = cluster.cluster().spec().data();
        String name = cluster.key().name();
        return data.own().chart() != OwnFields.Chart.GONE
                        && data.own().chart() != OwnFields.Chart.OF_APPLICATION
                        && data.bootstrap().isPresent()
                ? List.of(name, name + "-primary", name + "-replicas")
                : List.of();
    }

    /** Returns those of these objects by which clients find a cluster. */
    public static ClientObjects clientObjects(Stream<Stored> objects) {
        return ClientObjects.of(objects.flatMap(stored ->
                        stored.content() instanceof Content.ForClients(ClientObject object, Optional<String> address)
                                ? Stream.of(new ClientObjects.Seen(
                                        object, stored.uid(), Long.toString(stored.version()), true, address))
                                : Stream.empty())
                .toList());
    }

    /** The simulator keeps these fields only in the manifest. It ignores TLS and placement. */
    private static ClusterDeclaration withFieldsOf(ClusterDeclaration manifest, ClusterDeclaration cluster) {
        return cluster.with()
                .podOptions(manifest.podOptions())
                .backup(manifest.backup())
                .bootstrap(manifest.bootstrap())
                .storage(manifest.storage())
                .caSource(manifest.caSource())
                .conventions(manifest.conventions())
                .moverResources(manifest.moverResources())
                .moverAnnotations(manifest.moverAnnotations())
                .overrides(manifest.overrides())
                .password(manifest.password())
                .managedBudget(manifest.managedBudget())
                .failover(manifest.failover())
                .authentication(manifest.authentication())
                .managedNetworkPolicy(manifest.managedNetworkPolicy())
                .build();
    }

    /** Converts a ValkeyCluster to the type that the core uses. */
    public static ClusterDeclaration declaration(ClusterKey key, Stored cluster) {
        Content.Cluster content = cluster.cluster();
        ClusterDeclaration plain = ClusterDeclaration.builder(
                        key,
                        cluster.uid(),
                        content.spec().config(),
                        content.shards(),
                        content.spec().replicasPerShard())
                .generation(content.generation())
                .deleting(cluster.terminating())
                .formedAt(content.formedAt())
                .acl(content.spec().acl())
                .podAnnotations(content.spec().podAnnotations())
                .paused(content.spec().paused())
                .reach(content.spec().reach())
                .addresses(content.spec().data().own().addresses())
                .build();
        ClusterDeclaration declaration = content.spec()
                .data()
                .own()
                .manifest()
                .map(manifest -> withFieldsOf(manifest, plain))
                .orElse(plain);
        return content.spec().data().equals(DataSpec.NONE)
                ? declaration
                : content.spec().data().addTo(declaration);
    }

    /** Returns the limits that Kubernetes makes of these quantities. */
    public static PodView.Limits limits(String cpu, String memory) {
        return new PodView.Limits(
                Quantity.parse(cpu).orElseThrow().movePointRight(3).longValueExact(),
                Quantity.parse(memory).orElseThrow().longValueExact());
    }

    private Optional<Content> own(ObjectKey key, String uid) {
        return mirror.get(key).filter(object -> object.ownedBy(uid)).map(Stored::content);
    }

    private static Optional<String> serverConfig(Content content) {
        return content instanceof Content.ServerConfig(String file) ? Optional.of(file) : Optional.empty();
    }

    private static Optional<Credentials> credentials(Content content) {
        return content instanceof Content.Credentials(Credentials passwords)
                ? Optional.of(passwords)
                : Optional.empty();
    }

    private static Optional<AclFile> access(Content content) {
        return content instanceof Content.Access(AclFile file) ? Optional.of(file) : Optional.empty();
    }

    private static OptionalInt minAvailable(Content content) {
        return content instanceof Content.DisruptionBudget(int least) ? OptionalInt.of(least) : OptionalInt.empty();
    }
}
