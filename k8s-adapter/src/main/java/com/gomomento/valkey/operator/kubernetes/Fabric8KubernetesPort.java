package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.core.port.BusPolicyPort;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.port.ObjectPort;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.core.port.RolloutPort;
import com.gomomento.valkey.operator.core.port.VolumePort;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.KnownCredentials;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.NamespaceLabels;
import com.gomomento.valkey.operator.kubernetes.cache.OtherServices;
import com.gomomento.valkey.operator.kubernetes.cache.SilentNodes;
import com.gomomento.valkey.operator.kubernetes.cache.StorageClasses;
import com.gomomento.valkey.operator.kubernetes.cache.UncachedLists;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.v06.EarlierOperators;
import com.gomomento.valkey.operator.kubernetes.v06.V06Objects;
import com.gomomento.valkey.operator.kubernetes.watch.BackupViews;
import com.gomomento.valkey.operator.kubernetes.watch.Kubelets;
import com.gomomento.valkey.operator.kubernetes.watch.ObjectViews;
import com.gomomento.valkey.operator.kubernetes.watch.OtherPolicyKinds;
import com.gomomento.valkey.operator.kubernetes.watch.ReferencedSecrets;
import com.gomomento.valkey.operator.kubernetes.watch.VolumeViews;
import com.gomomento.valkey.operator.kubernetes.watch.Watches;
import com.gomomento.valkey.operator.kubernetes.write.BackupWriter;
import com.gomomento.valkey.operator.kubernetes.write.BusPolicies;
import com.gomomento.valkey.operator.kubernetes.write.ClientWriter;
import com.gomomento.valkey.operator.kubernetes.write.EventWriter;
import com.gomomento.valkey.operator.kubernetes.write.InternalSecretWriter;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesActions;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesLoadPort;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesRolloutPort;
import com.gomomento.valkey.operator.kubernetes.write.Leases;
import com.gomomento.valkey.operator.kubernetes.write.MoverImage;
import com.gomomento.valkey.operator.kubernetes.write.ObjectWriter;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.ParallelActions;
import com.gomomento.valkey.operator.kubernetes.write.PasswordWriter;
import com.gomomento.valkey.operator.kubernetes.write.StatusWriter;
import com.gomomento.valkey.operator.kubernetes.write.VolumeWriter;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.File;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Connects the core to Kubernetes, with fabric8's client for the connection.
 *
 * <p>Call {@link #connect}, {@link #start} and {@link #awaitSynced} in this order. Then use the port from any thread,
 * and {@link #close} it at the end. If a watch fails, the view of its kind stays as it was; {@link #health} reports the
 * failure.
 */
public final class Fabric8KubernetesPort implements KubernetesPort, AutoCloseable {

    private final ApiServer api;
    private final Mirror mirror;
    private final Watches watches;
    private final Snapshots snapshots;
    private final VolumeWriter volumes;
    private final KubernetesActions executor;
    private final StatusWriter status;
    private final OwnedWriter writer;
    private final ReferencedSecrets secrets;
    private final EventWriter events;
    private final LoadPort load;
    private final KubernetesRolloutPort rollouts;
    private final AdoptionPort adoption;
    private final EarlierOperators earlier;
    private final MoverImage moverImage;
    private final BackupWriter backups;
    private final ObjectPort objects;
    private final BackupViews backupViews;
    private final ParallelActions parallel;
    private final OtherServices otherServices;
    private final OtherPolicyKinds policyKinds;
    private volatile Optional<BusPolicyPort> busPolicies = Optional.empty();

    private Fabric8KubernetesPort(
            Config config, Journal journal, InstantSource clock, CallTimeouts timeouts, Mirror mirror) {
        this.mirror = mirror;
        this.api = new ApiServer(config, timeouts);
        this.parallel = new ParallelActions(timeouts.call());
        this.writer = new OwnedWriter(api, mirror);
        this.secrets = new ReferencedSecrets(api, mirror.memory, journal, clock, timeouts);
        KnownCredentials known = new KnownCredentials();
        this.watches = new Watches(api, mirror, writer, journal, clock, timeouts);
        ClusterObserver observer = new ClusterObserver(mirror, api, known);
        this.events = new EventWriter(api, journal, clock);
        this.load = new KubernetesLoadPort(api, mirror, observer, events);
        this.rollouts = new KubernetesRolloutPort(api, mirror);
        this.moverImage = new MoverImage(api);
        SilentNodes silentNodes = new SilentNodes();
        this.backups = new BackupWriter(api, mirror, writer, moverImage, silentNodes);
        this.objects = new ObjectWriter(writer, parallel, clock);
        this.backupViews = new BackupViews(api, mirror, watches, silentNodes);
        this.volumes = new VolumeWriter(api, mirror, writer, moverImage);
        this.otherServices = new OtherServices(api, mirror);
        this.policyKinds = new OtherPolicyKinds(api, watches::wakeAll);
        this.snapshots = new Snapshots(
                api,
                mirror,
                writer,
                observer,
                secrets,
                new NamespaceLabels(api),
                backupViews,
                new VolumeViews(mirror, watches, volumes, new StorageClasses(api)),
                new ObjectViews(api, mirror, watches),
                new UncachedLists(api, mirror),
                otherServices);
        this.adoption = new V06Objects(api, mirror, snapshots::complete, clock);
        this.earlier = new EarlierOperators(api, clock);
        this.status = new StatusWriter(writer, mirror, clock);
        this.executor = new KubernetesActions(writer, status, mirror, known, volumes);
    }

    /**
     * Connects with the configuration of this process: {@code KUBECONFIG} or {@code ~/.kube/config}, otherwise the
     * pod's service account. Sends nothing yet.
     *
     * @param journal receives failures of watches and objects that can't be read
     * @throws KubernetesUnavailableException if there is no such configuration or it can't be used
     */
    public static Fabric8KubernetesPort connect(Journal journal, InstantSource clock)
            throws KubernetesUnavailableException {
        boolean inPod = System.getenv("KUBERNETES_SERVICE_HOST") != null;
        boolean hasFile = Config.getKubeconfigFilenames().stream().anyMatch(name -> new File(name).isFile());
        if (!inPod && !hasFile) {
            throw new KubernetesUnavailableException(
                    "no connection to Kubernetes is configured. Run the operator in a pod, or let"
                            + " KUBECONFIG name a kubeconfig file. KUBERNETES_SERVICE_HOST is not set, and none of these"
                            + " files exists: " + String.join(", ", Config.getKubeconfigFilenames()));
        }
        try {
            return connect(Config.autoConfigure(null), journal, clock);
        } catch (KubernetesClientException | IllegalArgumentException e) {
            throw new KubernetesUnavailableException(
                    "the Kubernetes client can't be created; check the kubeconfig file or the service account: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Connects with {@code config}. No other method of this module has a fabric8 type in its signature. */
    public static Fabric8KubernetesPort connect(Config config, Journal journal, InstantSource clock) {
        return connect(config, journal, clock, CallTimeouts.USUAL);
    }

    static Fabric8KubernetesPort connect(Config config, Journal journal, InstantSource clock, CallTimeouts timeouts) {
        return connect(config, journal, clock, timeouts, new Mirror());
    }

    static Fabric8KubernetesPort connect(
            Config config, Journal journal, InstantSource clock, CallTimeouts timeouts, Mirror mirror) {
        return new Fabric8KubernetesPort(config, journal, clock, timeouts, mirror);
    }

    /** Watches one namespace only, so that a Role is enough for all that is in namespaces. Call it before {@link #start}. */
    public void restrictTo(String namespace) {
        Stream.of(ResourceKind.values()).forEach(kind -> mirror.of(kind).restrictTo(namespace));
        rollouts.stopReporting();
    }

    /**
     * Starts the watches and returns at once. From then on it writes one thing by itself: it gives a member's pod or claim its labels back.
     * The watches run until {@link #close} and reconnect after every failure.
     *
     * @param listener is called once for each cluster when all kinds have been listed, and then for each change
     */
    public void start(WakeListener listener) {
        secrets.start(listener);
        watches.start(listener);
    }

    /**
     * Waits until all kinds have been listed once.
     *
     * @return false if that took longer than {@code patience}; {@link #health} then shows which kinds are missing
     */
    public boolean awaitSynced(Duration patience) throws InterruptedException {
        return watches.awaitSynced(patience);
    }

    /** True once all kinds have been listed. */
    public boolean isSynced() {
        return watches.synced();
    }

    /** The state of each watch. */
    public List<WatchHealth> health() {
        return watches.health();
    }

    /** Returns how much of the memory for the objects of all clusters is taken. From 0.75 on, new clusters may be halted. */
    public double memoryUsed() {
        return mirror.memory.used();
    }

    /** All ValkeyClusters in the mirror. */
    public SortedSet<ClusterKey> clusters() {
        return mirror.clusterKeys();
    }

    /**
     * Reads a ConfigMap directly from the API server. Used for the operator's own configuration, which is not watched.
     *
     * @return the ConfigMap's data; empty if there is no such ConfigMap
     * @throws KubernetesUnavailableException if the ConfigMap can't be read, with the reason
     */
    public Optional<SortedMap<String, String>> readConfigMap(String namespace, String name)
            throws KubernetesUnavailableException {
        Answer answer = api.get(ResourceKind.CONFIG_MAP.path(new ObjectName(namespace, name)));
        if (answer.successful()) {
            return Optional.of(answer.body().texts("data"));
        }
        if (answer.notFound()) {
            return Optional.empty();
        }
        throw new KubernetesUnavailableException(
                "ConfigMap " + namespace + "/" + name + " can't be read: " + answer.words());
    }

    /**
     * Asks the API server for pods of v0.6 or of the first builds of 0.7 in the operator's own namespace. Such an operator
     * would undo what this one does, so call {@link #start} only once there is none.
     *
     * @param ownPod the name of this process's pod; it and its copies don't count
     * @return the names of the pods that may still run; empty also without the right to list pods there
     * @throws KubernetesUnavailableException if the API server does not tell, with the reason
     */
    public List<String> earlierOperators(String namespace, String ownPod) throws KubernetesUnavailableException {
        return earlier.beside(new ObjectName(namespace, ownPod));
    }

    /**
     * {@inheritDoc} Call it only after {@link #awaitSynced} returned true. In a partly filled mirror, members would
     * look lost.
     */
    @Override
    public Snapshot observe(ClusterKey key) {
        Check.that(watches.synced(), "observed before everything was listed");
        return snapshots.observe(key);
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        return snapshots.refresh(cluster);
    }

    @Override
    public boolean refreshInputs(ClusterDeclaration cluster) {
        return snapshots.refreshInputs(cluster);
    }

    @Override
    public ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        return new InternalSecretWriter(writer, mirror).write(owner, write);
    }

    @Override
    public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
        return parallel.all(actions, action -> executor.run(owner, action));
    }

    @Override
    public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
        return executor.markPod(owner, mark, Optional.of(version));
    }

    @Override
    public List<ActionResult> writeForClients(ClusterDeclaration owner, List<ClientAction> actions) {
        ClientWriter clients = new ClientWriter(writer, mirror, otherServices);
        return parallel.all(actions, action -> clients.run(owner, action));
    }

    @Override
    public List<ActionResult> resize(ClusterDeclaration owner, List<ResizePod> resizes) {
        return parallel.all(resizes, resize -> executor.resize(owner, resize));
    }

    @Override
    public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus wanted) {
        return publish(owner, observed, wanted, List.of());
    }

    @Override
    public ActionResult publish(
            ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus wanted, List<String> nextSteps) {
        return status.publish(owner, observed, wanted, nextSteps);
    }

    @Override
    public void announce(ClusterDeclaration owner, ClusterEvent event) {
        events.announce(owner, event);
    }

    @Override
    public Optional<AdoptionPort> adoption() {
        return Optional.of(adoption);
    }

    /** {@inheritDoc} It is empty until all kinds are listed, and while the CRDs are too old for it. */
    @Override
    public Optional<RolloutPort> rollouts() {
        return watches.synced() && status.keepsConfig() ? Optional.of(rollouts) : Optional.empty();
    }

    @Override
    public Optional<KubeletPort> kubelets() {
        return Optional.of(new Kubelets(api));
    }

    @Override
    public Optional<ObjectPort> objects() {
        return Optional.of(objects);
    }

    @Override
    public Optional<PasswordPort> passwords() {
        return Optional.of(new PasswordWriter(writer));
    }

    @Override
    public Optional<BackupPort> backups() {
        return Optional.of(backups);
    }

    @Override
    public Optional<VolumePort> volumes() {
        return Optional.of((owner, actions) -> parallel.all(actions, action -> volumes.run(owner, action)));
    }

    @Override
    public Optional<BusPolicyPort> busPolicies() {
        return busPolicies;
    }

    /** Closes the buses of clusters to all but their own pods and the operator, which runs in this namespace. Call it once, before {@link #start}. */
    public void closeBusesExceptTo(String operatorNamespace) {
        policyKinds.start();
        busPolicies = Optional.of(new BusPolicies(
                writer,
                mirror,
                operatorNamespace,
                () -> watches.hasListed(ResourceKind.NETWORK_POLICY),
                policyKinds::served));
    }

    /** Runs movers from this image. Call it, or {@link #runMoversLike}, if clusters have backups or volumes. */
    public void runMoversFrom(String image) {
        moverImage.set(image);
    }

    /** Runs movers from the image of this pod, which is the operator's own. */
    public void runMoversLike(String namespace, String pod) {
        moverImage.takeFrom(new ObjectName(namespace, pod));
    }

    /** Gives these environment variables to each new mover, for example {@code HTTPS_PROXY}. */
    public void runMoversWith(Map<String, String> environment) {
        backups.runMoversWith(environment);
    }

    /** Returns the Lease in the namespace of this pod, which is the operator's own. */
    public LeasePort lease(String namespace, String pod, InstantSource clock) {
        return new Leases(api, new ObjectName(namespace, pod), clock, executor.onlyOperator());
    }

    /** Returns the port for utilization and autoscaling. Use it only after {@link #awaitSynced} returned true. */
    public LoadPort load() {
        return load;
    }

    /** Stops all watches and calls. */
    @Override
    public void close() {
        watches.close();
        policyKinds.close();
        backupViews.close();
        secrets.close();
        events.close();
        parallel.close();
        api.close();
    }
}
