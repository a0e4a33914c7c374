package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FleetTest {

    private static final ClusterKey KEY = new ClusterKey("shop", "cache");

    /**
     * While the loop finds out that a cluster is gone, changes of its last objects arrive. They cause one more step and
     * no further ones.
     */
    @Test
    void aClusterThatIsGoneCausesOneStepForEachWakeUp() throws InterruptedException {
        Empty kubernetes = new Empty();
        ReconcileLoop loop = new ReconcileLoop(kubernetes, new NoServers(), new SlfJournal(), ZoneSpread.BEST_EFFORT);
        try (Fleet fleet = new Fleet(loop::step, loop::protect, _ -> () -> {}, new FirstSteps(), Clock.systemUTC())) {
            kubernetes.meanwhile = () -> fleet.wake(KEY, "related object updated");
            fleet.wake(KEY, "object updated");
            assertThat(kubernetes.looks.tryAcquire(2, 10, TimeUnit.SECONDS)).isTrue();
            assertThat(kubernetes.looks.tryAcquire(200, TimeUnit.MILLISECONDS))
                    .as("a third step, which has no reason")
                    .isFalse();

            fleet.wake(KEY, "object updated");
            assertThat(kubernetes.looks.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Expected failures are return values. So an exception means that somebody must look at the code. */
    @Test
    void anExceptionInAStepIsLoggedAsAnErrorAndTheStepIsRepeated() throws InterruptedException {
        ListAppender<ILoggingEvent> told = new ListAppender<>();
        told.start();
        Logger log = (Logger) LoggerFactory.getLogger("operator.controller");
        log.setLevel(Level.WARN);
        log.addAppender(told);
        Empty kubernetes = new Empty();
        kubernetes.meanwhile = () -> {
            throw new IllegalStateException("a shard without a number");
        };
        ReconcileLoop loop = new ReconcileLoop(kubernetes, new NoServers(), new SlfJournal(), ZoneSpread.BEST_EFFORT);
        try (Fleet fleet = new Fleet(loop::step, loop::protect, _ -> () -> {}, new FirstSteps(), Clock.systemUTC())) {
            fleet.wake(KEY, "object updated");
            assertThat(kubernetes.looks.tryAcquire(10, TimeUnit.SECONDS))
                    .as("a second step")
                    .isTrue();
        } finally {
            log.detachAppender(told);
        }
        assertThat(told.list).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.ERROR);
            assertThat(event.getMessage()).isEqualTo("broken invariant, requeuing");
            assertThat(event.getThrowableProxy().getMessage()).isEqualTo("a shard without a number");
        });
    }

    /** The first turns are held back, so that all others wait as they do after a restart. */
    @Test
    void aCrowdIsProtectedBeforeItsStepsExceptClustersThatAreUnwellOrHaveChanged() throws InterruptedException {
        int clusters = 400;
        CompletableFuture<Void> allWoken = new CompletableFuture<>();
        List<String> turns = new CopyOnWriteArrayList<>();
        CountDownLatch steps = new CountDownLatch(clusters);
        Fleet.Step step = (key, ledger, _, _) -> {
            allWoken.join();
            turns.add("step " + key.name());
            steps.countDown();
            return new ReconcileLoop.Outcome(ledger, Duration.ofHours(1), false);
        };
        BiPredicate<ClusterKey, InstantSource> protection = (key, _) -> {
            allWoken.join();
            turns.add("protect " + key.name());
            return !key.name().equals("c100");
        };

        try (Fleet fleet = new Fleet(step, protection, _ -> () -> {}, new FirstSteps(), Clock.systemUTC())) {
            IntStream.range(0, clusters).forEach(i -> fleet.wake(new ClusterKey("shop", "c" + i), "object updated"));
            fleet.wake(new ClusterKey("shop", "c300"), "related object updated");
            allWoken.complete(null);
            assertThat(steps.await(60, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(turns)
                .doesNotHaveDuplicates()
                .containsSubsequence("protect c300", "step c300", "protect c399")
                .containsSubsequence("protect c100", "step c100", "protect c399", "step c200");
    }

    /** A Kubernetes API in which the cluster is gone. */
    private static final class Empty implements KubernetesPort {
        private final Semaphore looks = new Semaphore(0);
        private volatile Runnable meanwhile = () -> {};

        @Override
        public Snapshot observe(ClusterKey key) {
            Runnable once = meanwhile;
            meanwhile = () -> {};
            once.run();
            looks.release();
            return new Gone();
        }

        @Override
        public List<ActionResult> execute(ClusterDeclaration owner, List<KubernetesAction> actions) {
            throw new AssertionError("the cluster is gone, yet the loop wants " + actions);
        }

        @Override
        public boolean refresh(ClusterDeclaration cluster) {
            return true;
        }

        @Override
        public ActionResult markIfUnchanged(ClusterDeclaration owner, KubernetesAction.MarkPod mark, String version) {
            return execute(owner, List.of(mark)).getFirst();
        }

        @Override
        public ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
            throw new AssertionError("the cluster is gone, yet it gets the status " + status);
        }
    }

    /** There are no servers, so none may be called. */
    private static final class NoServers implements ValkeyPort {
        @Override
        public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
            throw new AssertionError("the loop asks servers: " + targets);
        }

        @Override
        public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
            throw new AssertionError("the loop sends commands: " + actions);
        }
    }
}
