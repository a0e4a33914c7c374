package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.operator.logging.Spans;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the code of a start and of a failover, so that the image's ahead-of-time cache has its classes. Loading them takes seconds, and
 * clients wait for that if the operator was lost with their primary. It connects only to loopback ports of its own, and exits by itself.
 */
final class Training {

    private static final String LOOPBACK = "127.0.0.1";
    private static final ClusterKey CLUSTER = new ClusterKey("training", "training");
    private static final int MOST_STEPS = 30;
    private static final Duration STEP = Duration.ofSeconds(5);

    private static final Map<String, String> MANIFESTS = Map.of(
            "valkeyimages", """
            {"metadata": {"name": "training"}, "spec": {"repository": "valkey", "tag": "9.1.0", "version": "9.1.0"}}""",
            "valkeyconfigs", """
            {"metadata": {"name": "training"}, "spec": {"imageRef": "training", "resources": {"cpu": "1", "memory": "1Gi"},
             "valkey": {"maxmemory-policy": "allkeys-lru"}}}""",
            "valkeyclusters", """
            {"metadata": {"namespace": "training", "name": "training"},
             "spec": {"configRef": "training", "mode": "Standalone", "shards": 1, "replicasPerShard": 1}}""",
            "nodes", """
            {"metadata": {"name": "node-2"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}""");

    private final Journal journal;
    private final TrainingServers servers = new TrainingServers();
    private Instant now = Instant.now();

    Training(Journal journal) {
        this.journal = journal;
    }

    static void run() throws InterruptedException {
        // Otherwise each answer of the API server waits for a delayed acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        Training training = new Training(new SlfJournal());
        try {
            training.callSilentPort();
            training.createAndHeal();
        } catch (IOException e) {
            throw new UncheckedIOException("the training run got no port on the loopback address", e);
        }
        System.exit(0);
    }

    /** Uses what the stand-ins leave out: the beginning of a TLS handshake, and the client for Valkey. */
    private void callSilentPort() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.ofLiteral(LOOPBACK));
                Fabric8KubernetesPort kubernetes = connect("https", silent.getLocalPort());
                GlideValkeyPort valkey = new GlideValkeyPort()) {
            ReconcileLoop loop = new ReconcileLoop(kubernetes, valkey, journal, ZoneSpread.BEST_EFFORT);
            try (Fleet fleet =
                    new Fleet(loop::step, loop::protect, _ -> () -> {}, new FirstSteps(), Clock.systemUTC())) {
                kubernetes.start(fleet::wake);
                kubernetes.awaitSynced(Duration.ofMillis(500));
                valkey.observe(List.of(new ValkeyPort.Target(
                        new NodeName("training"), LOOPBACK, silent.getLocalPort(), SecretText.of("training"))));
            }
        }
    }

    /** One operator creates a cluster, and the next one finds its primary lost. Returns true if both have made it Active. */
    boolean createAndHeal() throws IOException, InterruptedException {
        try (TrainingApiServer api = new TrainingApiServer(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0))) {
            for (Map.Entry<String, String> manifest : MANIFESTS.entrySet()) {
                api.create(manifest.getKey(), manifest.getValue());
            }
            if (!operateUntilActive(api)) {
                return false;
            }
            api.patch("pods/" + servers.losePrimary().orElseThrow(), """
                    {"status": {"conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": "%s"}]}}""".formatted(now));
            return operateUntilActive(api);
        }
    }

    private boolean operateUntilActive(TrainingApiServer api) throws InterruptedException {
        try (Fabric8KubernetesPort kubernetes = connect("http", api.port())) {
            LeasePort lease = kubernetes.lease(CLUSTER.namespace(), "training", Clock.systemUTC());
            var _ = lease.read().flatMap(seen -> lease.replace(seen, "training", 0));
            kubernetes.closeBusesExceptTo(CLUSTER.namespace());
            kubernetes.start((_, _) -> {});
            if (!kubernetes.awaitSynced(Duration.ofMinutes(1))) {
                return false;
            }
            ReconcileLoop loop = new ReconcileLoop(kubernetes, servers, journal, ZoneSpread.BEST_EFFORT);
            Ledger ledger = Ledger.EMPTY;
            for (int step = 0; step < MOST_STEPS; step++) {
                now = now.plus(STEP);
                ledger = step(loop, ledger);
                if (kubernetes.observe(CLUSTER) instanceof KubernetesPort.Present cluster
                        && cluster.published().map(ClusterStatus::state).equals(Optional.of(ClusterState.ACTIVE))) {
                    // A standalone cluster has no bus, so no step has built a NetworkPolicy.
                    var _ = kubernetes.busPolicies().orElseThrow().write(cluster.declaration());
                    return true;
                }
            }
            return false;
        }
    }

    private Ledger step(ReconcileLoop loop, Ledger ledger) {
        return Spans.call(Fleet.span(CLUSTER, "training"), () -> loop.step(CLUSTER, ledger, () -> now))
                .ledger();
    }

    private Fabric8KubernetesPort connect(String scheme, int port) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(scheme + "://" + LOOPBACK + ":" + port)
                .build();
        return Fabric8KubernetesPort.connect(config, journal, Clock.systemUTC());
    }
}
