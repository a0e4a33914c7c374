package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.Leadership;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.core.reconcile.RolloutLoop;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.operator.kubernetes.KubernetesUnavailableException;
import com.gomomento.valkey.operator.kubernetes.WatchHealth;
import com.gomomento.valkey.operator.logging.LogSetup;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import com.gomomento.valkey.operator.valkey.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's process. It logs nothing when it starts; its first lines are about reconciling. If it can't do its
 * work, it exits with a status other than 0, so that Kubernetes restarts it.
 */
public final class Main {

    private static final Path OWN_NAMESPACE = Path.of("/var/run/secrets/kubernetes.io/serviceaccount/namespace");
    private static final String DEFAULT_NAMESPACE = "valkey-operator";
    private static final Duration FIRST_CONFIG_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_CONFIG_RETRY = Duration.ofSeconds(8);
    private static final Duration EARLIER_OPERATOR_CHECK = Duration.ofSeconds(3);
    private static final Duration HEALTH_CHECK = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger("operator");

    private Main() {}

    /** Runs until the process is stopped. Takes no arguments; {@link OperatorConfig} and {@code RUST_LOG} configure it. */
    public static void main(String[] args) throws InterruptedException {
        LogSetup.installFromEnvironment();
        Thread.setDefaultUncaughtExceptionHandler(LogSetup.uncaughtExceptionHandler("operator"));
        if (Boolean.getBoolean("valkey.operator.training")) {
            Training.run();
            return;
        }
        Fabric8KubernetesPort kubernetes;
        try {
            kubernetes = Fabric8KubernetesPort.connect(new SlfJournal(), Clock.systemUTC());
        } catch (KubernetesUnavailableException e) {
            System.err.println("valkey-operator cannot start: " + e.getMessage());
            System.exit(1);
            return;
        }
        Optional<OperatorConfig> config = readConfig(kubernetes);
        if (config.isEmpty()) {
            System.exit(1);
            return;
        }
        awaitEarlierOperators(kubernetes);
        run(kubernetes, config.get());
    }

    /** In a rolling update of the Deployment, the old pod stops only after this one has started. */
    private static void awaitEarlierOperators(Fabric8KubernetesPort kubernetes) throws InterruptedException {
        while (true) {
            try {
                List<String> pods = kubernetes.earlierOperators(ownNamespace(), ownPod());
                if (pods.isEmpty()) {
                    return;
                }
                LOG.atWarn().addKeyValue("pod", pods.getFirst()).log("waiting for an earlier operator to stop");
            } catch (KubernetesUnavailableException e) {
                LOG.atWarn()
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("waiting for an earlier operator to stop");
            }
            Thread.sleep(EARLIER_OPERATOR_CHECK);
        }
    }

    private static void run(Fabric8KubernetesPort kubernetes, OperatorConfig config) throws InterruptedException {
        // The port would warn, too, but not with the line that LOGGING.md promises.
        Optional<String> fault = config.transport().whyUnavailable();
        fault.ifPresent(why -> LOG.atWarn().addKeyValue("error", why).log("GLIDE cannot be loaded, using sockets"));
        FirstSteps starts = new FirstSteps();
        GlideValkeyPort valkey = new GlideValkeyPort(
                GlideValkeyPort.Settings.DEFAULT.withTransport(fault.isEmpty() ? config.transport() : Transport.SOCKET),
                Clock.systemUTC(),
                (key, work) -> starts.giveWayTo(() -> Fleet.onHangUp(key, work)));
        Optional<Metrics> metrics = config.metricsPort().map(Main::serveMetrics);
        MemoryWatch memory = new MemoryWatch(kubernetes::memoryUsed, MemoryWatch::heapUsed);
        metrics.ifPresent(kept -> kept.watch(memory));
        Journal journal = metrics.map(kept -> kept.counting(new SlfJournal())).orElseGet(SlfJournal::new);
        Planning planning = metrics.map(Metrics::planning).orElse(Planner::plan);
        ReconcileLoop loop = new ReconcileLoop(kubernetes, valkey, journal, config.defaultZoneSpread(), planning);
        Clock clock = Clock.systemUTC();
        Leadership leadership =
                new Leadership(kubernetes.lease(ownNamespace(), ownPod(), clock), ownPod(), journal, clock);
        loop.follow(leadership);
        metrics.ifPresent(kept -> kept.watch(leadership::leads));
        Fleet fleet = new Fleet(
                metrics.map(counting -> counting.counted(loop)).orElse(loop::step),
                loop::protect,
                key -> new Sampler(
                        key, new LoadLoop(key, kubernetes.load(), valkey, journal), leadership::leads, clock),
                starts,
                clock);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(fleet, leadership, loop), "shutdown"));
        // A virtual thread would wait behind the steps of a large fleet, and the Lease would expire.
        Thread.ofPlatform()
                .daemon()
                .name("lease")
                .start(() -> repeat(() -> leadership.step(kubernetes.isSynced(), () -> fleet.wakeAll("lead changed"))));
        loop.watchNodes(key -> fleet.wake(key, "server is silent"));
        config.watchNamespace().ifPresent(kubernetes::restrictTo);
        config.moverImage()
                .ifPresentOrElse(kubernetes::runMoversFrom, () -> kubernetes.runMoversLike(ownNamespace(), ownPod()));
        kubernetes.runMoversWith(config.moverEnvironment());
        kubernetes.closeBusesExceptTo(ownNamespace());
        kubernetes.start(fleet::wake);
        Thread.ofVirtual().name("heap").start(new HeapTrimmer());
        RolloutLoop rollouts = new RolloutLoop(kubernetes, journal, key -> fleet.wake(key, "turn in rollout changed"));
        Thread.ofVirtual()
                .name("rollouts")
                .start(() -> repeat(() -> {
                    if (leadership.leads()) {
                        rollouts.step(Instant.now());
                    }
                    return RolloutLoop.EVERY;
                }));
        while (true) {
            Thread.sleep(HEALTH_CHECK);
            memory.check(Instant.now());
            for (WatchHealth watch : kubernetes.health()) {
                if (watch.ended()) {
                    // Without this watch, the operator would act on old data. So exit and let Kubernetes restart it.
                    LOG.atError()
                            .addKeyValue("kind", watch.kind())
                            .addKeyValue("reason", watch.trouble().orElse("it ended without a reason"))
                            .log("watch has ended for good, stopping");
                    System.exit(1);
                }
            }
        }
    }

    /** An API server that does not answer must not keep the process from ending. */
    private static void stop(Fleet fleet, Leadership leadership, ReconcileLoop loop) {
        fleet.close();
        var _ = CompletableFuture.runAsync(leadership::release, Thread::startVirtualThread)
                .completeOnTimeout(null, 2, TimeUnit.SECONDS)
                .join();
        var _ = CompletableFuture.supplyAsync(loop::lastTasks, Thread::startVirtualThread)
                .completeOnTimeout(List.of(), 2, TimeUnit.SECONDS)
                .thenCompose(tasks -> CompletableFuture.allOf(tasks.stream()
                        .map(task -> CompletableFuture.runAsync(task, Thread::startVirtualThread))
                        .toArray(CompletableFuture[]::new)))
                .completeOnTimeout(null, 10, TimeUnit.SECONDS)
                .join();
    }

    /** Takes steps for ever. Each returns the pause before the next. */
    private static void repeat(Supplier<Duration> step) {
        while (true) {
            Duration pause = Duration.ofSeconds(1);
            try {
                pause = step.get();
            } catch (RuntimeException e) {
                LOG.atError().setCause(e).log("broken invariant, requeuing");
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private static Metrics serveMetrics(int port) {
        Metrics metrics = new Metrics();
        try {
            metrics.serve(port);
        } catch (IOException e) {
            // Clusters need their repairs more than anybody needs metrics.
            LOG.atError().addKeyValue("error", String.valueOf(e.getMessage())).log("metrics port cannot be opened");
        }
        return metrics;
    }

    private static Optional<OperatorConfig> readConfig(Fabric8KubernetesPort kubernetes) throws InterruptedException {
        String namespace = ownNamespace();
        for (long pause = FIRST_CONFIG_RETRY.toMillis(); ; pause = Math.min(2 * pause, LAST_CONFIG_RETRY.toMillis())) {
            try {
                Map<String, String> data = new TreeMap<>(kubernetes
                        .readConfigMap(namespace, OperatorConfig.CONFIG_MAP)
                        .orElseGet(TreeMap::new));
                // v0.6 read this setting from its environment.
                Optional.ofNullable(System.getenv("DEFAULT_ZONE_SPREAD"))
                        .filter(spread -> !spread.isEmpty())
                        .ifPresent(spread -> data.put(OperatorConfig.DEFAULT_ZONE_SPREAD, spread));
                return Optional.of(OperatorConfig.parse(data));
            } catch (KubernetesUnavailableException e) {
                LOG.atWarn()
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("operator configuration cannot be read, retrying");
                Thread.sleep(pause);
            } catch (IllegalArgumentException e) {
                LOG.atError()
                        .addKeyValue("error", String.valueOf(e.getMessage()))
                        .log("operator configuration is invalid, stopping");
                return Optional.empty();
            }
        }
    }

    private static String ownPod() {
        return System.getenv().getOrDefault("HOSTNAME", "unknown");
    }

    private static String ownNamespace() {
        try {
            return Files.readString(OWN_NAMESPACE).strip();
        } catch (IOException e) {
            // Not in a pod, so use the namespace from the shipped manifests.
            return DEFAULT_NAMESPACE;
        }
    }
}
