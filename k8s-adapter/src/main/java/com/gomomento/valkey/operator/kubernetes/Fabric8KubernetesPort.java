package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.File;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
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
    private final Mirror mirror = new Mirror();
    private final Watches watches;
    private final Observer observer;
    private final ActionExecutor executor;
    private final StatusWriter status;
    private final OwnedWriter writer;
    private final ReferencedSecrets secrets;
    private final EventWriter events;
    private final LoadPort load;
    private final AdoptionPort adoption;
    private final Duration patience;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("kubernetes-call-", 0).factory());

    private Fabric8KubernetesPort(Config config, Journal journal, InstantSource clock, Pace pace) {
        this.api = new ApiServer(config, pace);
        this.patience = pace.call();
        this.writer = new OwnedWriter(api, mirror);
        this.secrets = new ReferencedSecrets(api, journal, clock, pace);
        KnownCredentials known = new KnownCredentials();
        this.watches = new Watches(api, mirror, writer, journal, clock, pace);
        this.observer = new Observer(mirror, new LateReferences(api, mirror), known);
        this.events = new EventWriter(api, journal, clock);
        this.load = new KubernetesLoadPort(api, mirror, observer, events);
        this.adoption = new V06Objects(api, mirror, secrets, clock);
        this.status = new StatusWriter(writer, mirror, clock);
        this.executor = new ActionExecutor(writer, status, mirror, known);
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
        return new Fabric8KubernetesPort(config, journal, clock, pace);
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
        return switch (secrets.addTo(present.catalog(), present.declaration())) {
            case Decoded.Usable<Catalog>(Catalog catalog) ->
                new Present(present.declaration(), catalog, present.view(), present.published());
            case Decoded.Unusable<Catalog>(String sentence) -> new Undecodable(sentence);
        };
    }

    @Override
    public boolean refresh(ClusterDeclaration cluster) {
        ClusterKey key = cluster.key();
        Catalog catalog = mirror.catalog();
        return mirror.clusters.reread(api, ObjectName.of(key))
                && References.of(cluster, catalog).stream()
                        .allMatch(used -> mirror.of(LateReferences.kind(used.kind()))
                                .reread(api, new ObjectName("", used.name())))
                && secrets.reread(catalog, cluster)
                && Stream.of(Names.credentials(key), Names.rotation(key), Names.access(key), Names.certificates(key))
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

    private <A> List<ActionResult> all(List<A> actions, Function<A, ActionResult> run) {
        Semaphore turns = new Semaphore(ACTIONS_AT_ONCE, true);
        List<Future<ActionResult>> running = new ArrayList<>();
        for (A action : actions) {
            running.add(threads.submit(() -> inTurn(turns, () -> run.apply(action))));
        }
        List<ActionResult> results = new ArrayList<>();
        for (Future<ActionResult> future : running) {
            results.add(result(future));
        }
        return results;
    }

    /**
     * Runs the action when fewer than {@link #ACTIONS_AT_ONCE} are running. An action that waits too long is rejected
     * and planned again, so that the step ends even if the API server hangs.
     */
    private ActionResult inTurn(Semaphore turns, Supplier<ActionResult> action) {
        try {
            if (!turns.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                return new ActionResult.Rejected("not sent, because " + ACTIONS_AT_ONCE
                        + " other changes of this cluster are still waiting for the API server");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ActionResult.Unknown("interrupted");
        }
        try {
            return action.get();
        } finally {
            turns.release();
        }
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

    /** Returns the port for utilization and autoscaling. Use it only after {@link #awaitSynced} returned true. */
    public LoadPort load() {
        return load;
    }

    /** Stops all watches and calls. */
    @Override
    public void close() {
        watches.close();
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
