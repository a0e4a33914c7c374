package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.core.reconcile.Rest;
import com.gomomento.valkey.operator.core.reconcile.RestPace;
import com.gomomento.valkey.operator.logging.Span;
import com.gomomento.valkey.operator.logging.Spans;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the reconcile loop of each cluster on a virtual thread of its own, so that clusters don't wait for each other.
 * The thread ends when its cluster is gone. It is started again if a cluster with that name appears.
 */
final class Fleet implements AutoCloseable {

    /**
     * The {@code object.reason} of a step that no change caused. These texts are those of kube-rs, because users' log
     * pipelines know them.
     */
    private static final String TIMER = "reconciler requested retry";

    private static final String ERROR = "error policy requested retry";

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofSeconds(30);
    private static final Duration BETWEEN_WAKES = Duration.ofMillis(10);

    private static final Logger LOG = LoggerFactory.getLogger("operator.controller");
    private final Step loop;
    private final BiPredicate<ClusterKey, InstantSource> protection;
    private final Function<ClusterKey, Runnable> sampler;
    private final Clock clock;
    private final Map<ClusterKey, Runner> runners = new HashMap<>();
    private final WakeRateLimiter rateLimiter = new WakeRateLimiter();
    private final FirstSteps starts;
    private boolean closed;

    /** See {@link ReconcileLoop#step}. */
    interface Step {
        ReconcileLoop.Outcome step(ClusterKey key, Ledger ledger, InstantSource clock, Rest rest);
    }

    /**
     * Creates a fleet without clusters.
     *
     * @param protection see {@link ReconcileLoop#protect}
     * @param sampler what it returns for a cluster runs on a second thread, and is interrupted when the cluster is gone
     */
    Fleet(
            Step loop,
            BiPredicate<ClusterKey, InstantSource> protection,
            Function<ClusterKey, Runnable> sampler,
            FirstSteps starts,
            Clock clock) {
        this.starts = starts;
        this.protection = protection;
        this.sampler = sampler;
        this.loop = loop;
        this.clock = clock;
    }

    /** Makes the cluster's loop run soon. Returns at once. */
    synchronized void wake(ClusterKey key, String reason) {
        if (closed) {
            return;
        }
        Runner runner = runners.get(key);
        if (runner == null) {
            runner = new Runner(key);
            runners.put(key, runner);
            runner.mailbox.put(reason);
            starts.add(runner.start);
        } else {
            runner.mailbox.put(reason);
            runner.changed = true;
            starts.hurry(runner.start);
        }
    }

    /** Makes the loop of each cluster run soon, one after the other. A thousand steps at once would miss the answers of their servers. */
    synchronized void wakeAll(String reason) {
        List<Runner> all = List.copyOf(runners.values());
        Thread.startVirtualThread(() -> all.forEach(runner -> {
            runner.mailbox.put(reason);
            LockSupport.parkNanos(BETWEEN_WAKES.toNanos());
        }));
    }

    /** Queues the first step of a cluster that was only protected. It comes last, unless the cluster is unhealthy or has changed. */
    private synchronized void startLater(Runner runner, boolean healthy) {
        if (!closed) {
            starts.addProtected(runner.start, healthy);
            if (runner.changed) {
                starts.hurry(runner.start);
            }
        }
    }

    private synchronized int size() {
        return runners.size();
    }

    /** Stops all loops at once. A step can be interrupted anywhere, and the ports send nothing more for it. */
    @Override
    public synchronized void close() {
        closed = true;
        starts.clear();
        runners.values().forEach(runner -> runner.thread.interrupt());
        runners.clear();
    }

    /**
     * Removes a runner whose cluster is gone. If the cluster was woken in the meantime, the runner stays.
     *
     * @return the reason for the next step; empty if the runner was removed
     */
    private synchronized Optional<String> retire(Runner runner) throws InterruptedException {
        Optional<String> reason = runner.mailbox.take(Duration.ZERO);
        if (reason.isEmpty()) {
            runners.remove(runner.key);
        }
        return reason;
    }

    private final class Runner {
        private final ClusterKey key;
        private final Mailbox mailbox = new Mailbox();
        private final Rest rest = new Rest();
        private final Thread thread;
        private final CompletableFuture<Void> stepped = new CompletableFuture<>();
        private final Supplier<CompletableFuture<Void>> start = this::start;
        private volatile boolean changed;
        private boolean hadTurn;
        private Ledger ledger = Ledger.EMPTY;
        private Duration retry = FIRST_RETRY;

        Runner(ClusterKey key) {
            this.key = key;
            this.thread = Thread.ofVirtual().name("reconcile " + key).unstarted(this::run);
        }

        private CompletableFuture<Void> start() {
            boolean onlyProtects = !hadTurn && starts.isCrowded();
            hadTurn = true;
            if (onlyProtects) {
                return CompletableFuture.runAsync(() -> startLater(this, protect()), Thread::startVirtualThread);
            }
            thread.start();
            return stepped;
        }

        private boolean protect() {
            return Spans.call(span(key, "protecting primaries"), () -> {
                try {
                    return protection.test(key, clock);
                } catch (Throwable thrown) {
                    logBug(key, thrown);
                    return false;
                }
            });
        }

        private void run() {
            Thread sampling = Thread.ofVirtual().name("sample " + key).start(sampler.apply(key));
            try {
                Optional<String> reason = mailbox.take(Duration.ZERO);
                while (reason.isPresent()) {
                    ReconcileLoop.Outcome outcome = step(reason.get());
                    ledger = outcome.ledger();
                    stepped.complete(null);
                    reason = outcome.gone()
                            ? retire(this)
                            : Optional.of(next(RestPace.requeueAfter(outcome, size(), clock.instant())));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                sampling.interrupt();
            }
        }

        private String next(Duration requeueAfter) throws InterruptedException {
            String byItself = retry.equals(FIRST_RETRY) ? TIMER : ERROR;
            long begin = System.nanoTime();
            Optional<String> change = ledger.unsettledSince().isPresent()
                    ? mailbox.take(requeueAfter)
                    : CatchUp.await(requeueAfter, Fleet.this::size, mailbox::take);
            if (change.isPresent()) {
                rest.end();
                long now = System.nanoTime();
                Duration timer = Duration.ofNanos(Math.max(0, requeueAfter.toNanos() - (now - begin)));
                Thread.sleep(rateLimiter.delay(key.namespace(), now, timer));
            }
            return change.orElse(byItself);
        }

        /**
         * Runs one step in its span. Expected failures are return values, so an exception is a bug in the operator. It
         * is logged, and only this cluster waits: the step is repeated after a pause that grows from 2 s to 30 s.
         */
        private ReconcileLoop.Outcome step(String reason) {
            return Spans.call(span(key, reason), () -> {
                try {
                    ReconcileLoop.Outcome outcome = loop.step(key, ledger, clock, rest);
                    retry = FIRST_RETRY;
                    return outcome;
                } catch (Throwable thrown) {
                    logBug(key, thrown);
                    retry = retry.multipliedBy(2).compareTo(LAST_RETRY) < 0 ? retry.multipliedBy(2) : LAST_RETRY;
                    return new ReconcileLoop.Outcome(ledger, retry, false);
                }
            });
        }
    }

    /** Runs the reaction to a primary's closed connection in the cluster's span, so that its log lines have the namespace. */
    static void onHangUp(ClusterKey key, Runnable work) {
        Spans.in(span(key, "connection to primary ended"), work);
    }

    static void logBug(ClusterKey key, Throwable thrown) {
        LOG.atError().addKeyValue("cluster_name", key.name()).setCause(thrown).log("broken invariant, requeuing");
    }

    static Span span(ClusterKey key, String reason) {
        return Span.of(Level.INFO, "operator::controller", "reconciling object")
                .with("object.ref", reference(key))
                .with("object.reason", reason);
    }

    /** The cluster's name in log lines, {@code ValkeyCluster.v1alpha1.valkey.gomomento.com/NAME.NAMESPACE}. */
    private static String reference(ClusterKey key) {
        return "ValkeyCluster.v1alpha1.valkey.gomomento.com/" + key.name() + "." + key.namespace();
    }
}
