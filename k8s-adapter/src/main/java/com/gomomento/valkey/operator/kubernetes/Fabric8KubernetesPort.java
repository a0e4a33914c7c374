package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Undecodable;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.kubernetes.cache.KnownCredentials;
import com.gomomento.valkey.operator.kubernetes.cache.LateReferences;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.NamespaceLabels;
import com.gomomento.valkey.operator.kubernetes.cache.Observer;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.Pace;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.v06.EarlierOperators;
import com.gomomento.valkey.operator.kubernetes.v06.V06Objects;
import com.gomomento.valkey.operator.kubernetes.watch.BackupViews;
import com.gomomento.valkey.operator.kubernetes.watch.ReferencedSecrets;
import com.gomomento.valkey.operator.kubernetes.watch.Watches;
import com.gomomento.valkey.operator.kubernetes.write.BackupWriter;
import com.gomomento.valkey.operator.kubernetes.write.ClientWriter;
import com.gomomento.valkey.operator.kubernetes.write.EventWriter;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesActions;
import com.gomomento.valkey.operator.kubernetes.write.KubernetesLoadPort;
import com.gomomento.valkey.operator.kubernetes.write.MoverImage;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter;
import com.gomomento.valkey.operator.kubernetes.write.SecretWriter;
import com.gomomento.valkey.operator.kubernetes.write.StatusWriter;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.File;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Connects the core to Kubernetes, with fabric8's client for the connection.
 *
 * <p>Call {@link #connect}, {@link #start} and {@link #awaitSynced} in this order. Then use the port from any thread,
 * and {@link #close} it at the end. If a watch fails, the view of its kind stays as it was; {@link #health} reports the
 * failure.
 */
public final class Fabric8KubernetesPort implements KubernetesPort, AutoCloseable {

    /**
     * How many actions one cluster runs at once. All clusters share {@code ApiServer}'s limit of parallel calls.
     * Without this limit, one cluster behind a slow webhook could use all of them.
     */
    private static final int ACTIONS_AT_ONCE = 8;

    private final ApiServer api;
    private final Mirror mirror;
    private final Watches watches;
    private final Observer observer;
    private final KubernetesActions executor;
    private final StatusWriter status;
    private final OwnedWriter writer;
    private final ReferencedSecrets secrets;
    private final NamespaceLabels namespaces;
    private final EventWriter events;
    private final LoadPort load;
    private final AdoptionPort adoption;
    private final EarlierOperators earlier;
    private final MoverImage moverImage;
    private final BackupPort backups;
    private final BackupViews backupViews;
    private final Duration patience;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("kubernetes-call-", 0).factory());

    private Fabric8KubernetesPort(Config config, Journal journal, InstantSource clock, Pace pace, Mirror mirror) {
        this.mirror = mirror;
        this.api = new ApiServer(config, pace);
        this.patience = pace.call();
        this.writer = new OwnedWriter(api, mirror);
        this.secrets = new ReferencedSecrets(api, mirror.memory, journal, clock, pace);
        this.namespaces = new NamespaceLabels(api);
        KnownCredentials known = new KnownCredentials();
        this.watches = new Watches(api, mirror, writer, journal, clock, pace);
        this.observer = new Observer(mirror, new LateReferences(api, mirror), known);
        this.events = new EventWriter(api, journal, clock);
        this.load = new KubernetesLoadPort(api, mirror, observer, events);
        this.adoption = new V06Objects(api, mirror, this::complete, clock);
        this.moverImage = new MoverImage(api);
        this.backups = new BackupWriter(api, mirror, writer, moverImage);
        this.backupViews = new BackupViews(api, mirror, watches);
        this.earlier = new EarlierOperators(api, clock);
        this.status = new StatusWriter(writer, mirror, clock);
        this.executor = new KubernetesActions(writer, status, mirror, known);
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
        return connect(config, journal, clock, Pace.USUAL);
    }

    static Fabric8KubernetesPort connect(Config config, Journal journal, InstantSource clock, Pace pace) {
        return connect(config, journal, clock, pace, new Mirror());
    }

    static Fabric8KubernetesPort connect(
            Config config, Journal journal, InstantSource clock, Pace pace, Mirror mirror) {
        return new Fabric8KubernetesPort(config, journal, clock, pace, mirror);
    }

    /** Watches one namespace only, so that a Role is enough for all that is in namespaces. Call it before {@link #start}. */
    public void restrictTo(String namespace) {
        Stream.of(ResourceKind.values()).forEach(kind -> mirror.of(kind).restrictTo(namespace));
    }

    /**
     * Starts the watches and returns at once. From then on it writes one thing by itself: it gives a member's pod its label back.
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

    /** The state of each watch. */
    public List<WatchHealth> health() {
        return watches.health();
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
        if (answer instanceof Answer.Reply reply) {
            if (reply.successful()) {
                return Optional.of(reply.body().texts("data"));
            }
            if (reply.notFound()) {
                return Optional.empty();
            }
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
        Snapshot snapshot = observer.observe(key);
        if (!(snapshot instanceof Present present)) {
            secrets.forget(key);
            return snapshot;
        }
        return switch (complete(present.catalog(), present.declaration())) {
            case Decoded.Usable<Catalog>(Catalog catalog) ->
                new Present(
                        present.declaration(),
                        catalog,
                        backupViews.addTo(present.view(), present.declaration()),
                        present.published());
            case Decoded.Unusable<Catalog>(String sentence) -> new Undecodable(sentence);
        };
    }

    /** Adds what is read by its name: the cluster's Secrets, and the labels of its namespace. */
    private Decoded<Catalog> complete(Catalog catalog, ClusterDeclaration cluster) {
        if (!Restrictions.needLabels(cluster, catalog)) {
            return secrets.addTo(catalog, cluster);
        }
        return switch (namespaces.of(cluster.key().namespace())) {
            case Decoded.Unusable<Optional<Map<String, String>>>(String sentence) -> new Decoded.Unusable<>(sentence);
            case Decoded.Usable<Optional<Map<String, String>>>(Optional<Map<String, String>> labels) ->
                secrets.addTo(
                        catalog.withTenant(labels.map(catalog.tenant()::withNamespaceLabels)
                                .orElse(catalog.tenant())),
                        cluster);
        };
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        ClusterKey key = cluster.key();
        Catalog catalog = mirror.catalog();
        Set<References.Reference> references = References.of(cluster, catalog);
        References.missing(cluster, catalog).stream()
                .skip(LateReferences.MOST_MISSING)
                .forEach(references::remove);
        return mirror.clusters.reread(api, ObjectName.of(key))
                && references.stream()
                        .allMatch(used -> mirror.of(LateReferences.kind(used.kind()))
                                .reread(api, new ObjectName("", used.name())))
                && (!Restrictions.needLabels(cluster, catalog)
                        || namespaces.read(key.namespace()) instanceof Decoded.Usable)
                && secrets.reread(key)
                && Observer.reads(ResourceKind.SECRET, key).stream()
                        .allMatch(own -> writer.fetch(ResourceKind.SECRET, own) instanceof Answer.Reply reply
                                && (reply.successful() || reply.notFound()));
    }

    @Override
    public ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        return new SecretWriter(writer, mirror).write(owner, write);
    }

    @Override
    public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
        return all(actions, action -> executor.run(owner, action));
    }

    /**
     * Runs {@link #ACTIONS_AT_ONCE} actions at a time. An action that waits too long is rejected and planned again, so that the
     * step ends even if the API server hangs. A waiting action has no thread, because a plan may have a thousand.
     */
    private <A> List<ActionResult> all(List<A> actions, Function<A, ActionResult> run) {
        long end = System.nanoTime() + patience.toNanos();
        Semaphore turns = new Semaphore(ACTIONS_AT_ONCE);
        List<Future<ActionResult>> running = new ArrayList<>();
        ActionResult unsent = new ActionResult.Rejected("not sent, because " + ACTIONS_AT_ONCE
                + " other changes of this cluster are still waiting for the API server");
        try {
            for (A action : actions) {
                if (!turns.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    break;
                }
                running.add(threads.submit(() -> {
                    try {
                        return run.apply(action);
                    } finally {
                        turns.release();
                    }
                }));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Stream.concat(running.stream().map(Fabric8KubernetesPort::result), Stream.generate(() -> unsent))
                .limit(actions.size())
                .toList();
    }

    @Override
    public List<ActionResult> writeForClients(ClusterDeclaration owner, List<ClientAction> actions) {
        ClientWriter clients = new ClientWriter(writer, mirror);
        return all(actions, action -> clients.run(owner, action));
    }

    @Override
    public List<ActionResult> resize(ClusterDeclaration owner, List<ResizePod> resizes) {
        return all(resizes, resize -> executor.resize(owner, resize));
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

    @Override
    public Optional<BackupPort> backups() {
        return Optional.of(backups);
    }

    /** Runs movers from this image. Call it, or {@link #runMoversLike}, if clusters have backups. */
    public void runMoversFrom(String image) {
        moverImage.set(image);
    }

    /** Runs movers from the image of this pod, which is the operator's own. */
    public void runMoversLike(String namespace, String pod) {
        moverImage.takeFrom(new ObjectName(namespace, pod));
    }

    /** Returns the port for utilization and autoscaling. Use it only after {@link #awaitSynced} returned true. */
    public LoadPort load() {
        return load;
    }

    /** Stops all watches and calls. */
    @Override
    public void close() {
        watches.close();
        backupViews.close();
        secrets.close();
        events.close();
        threads.shutdownNow();
        api.close();
    }

    private static ActionResult result(Future<ActionResult> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ActionResult.Unknown("interrupted");
        } catch (ExecutionException e) {
            // This is a bug in the operator. The caller pauses only the cluster it concerns.
            throw new IllegalStateException("an action broke an invariant", e.getCause());
        }
    }
}
