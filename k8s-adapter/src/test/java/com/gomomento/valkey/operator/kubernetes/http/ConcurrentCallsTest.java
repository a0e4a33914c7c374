package com.gomomento.valkey.operator.kubernetes.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.Fabric8KubernetesPort;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** All clusters share the limit of parallel calls, and no cluster may use all of them. */
class ConcurrentCallsTest {

    @Test
    void aNamespaceWithSlowAnswersLeavesCallsToOthers() throws Exception {
        Semaphore arrived = new Semaphore(0);
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    if (exchange.getRequestURI().getPath().contains("/slow/")) {
                        arrived.release();
                        Thread.sleep(Duration.ofMinutes(5));
                    }
                    FakeApiServer.json(exchange, 200, "{}");
                });
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            List<Thread> slow = IntStream.range(0, 100)
                    .mapToObj(_ -> Thread.startVirtualThread(() -> api.get(ResourceKind.POD.path("slow"))))
                    .toList();
            arrived.acquire(ApiServer.CALLS_PER_NAMESPACE);

            assertThat(api.get(ResourceKind.POD.path("shop"))).isInstanceOf(Answer.Reply.class);
            assertThat(arrived.availablePermits()).isZero();
            slow.forEach(Thread::interrupt);
        }
    }

    @Test
    void whatAFailoverNeedsPassesTheCallsThatWait() throws Exception {
        Semaphore answers = new Semaphore(0);
        BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    arrived.add(exchange.getRequestMethod());
                    answers.acquire();
                    FakeApiServer.json(exchange, 200, "{}");
                });
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            List<Runnable> calls = new ArrayList<>(Collections.nCopies(
                    ApiServer.CALLS_PER_NAMESPACE + 5, () -> api.get(ResourceKind.POD.path("shop"))));
            calls.add(() -> api.delete(ResourceKind.POD.path("shop") + "/old", Map.of()));
            calls.add(() -> api.merge(ResourceKind.ENDPOINT_SLICE.path("shop") + "/primary", Map.of()));
            for (Runnable call : calls) {
                Thread caller = Thread.startVirtualThread(call);
                while (caller.getState() != Thread.State.TIMED_WAITING) {
                    Thread.sleep(1);
                }
            }
            for (int i = 0; i < ApiServer.CALLS_PER_NAMESPACE; i++) {
                assertThat(arrived.take()).isEqualTo("GET");
            }

            for (String next : List.of("DELETE", "PATCH", "GET")) {
                answers.release();
                assertThat(arrived.take()).isEqualTo(next);
            }
            answers.release(calls.size());
        }
    }

    @Test
    void aCallerThatGivesUpTakesNoTurnAlong() throws Exception {
        Turns turns = new Turns(1);
        assertThat(turns.acquire(false, 0)).isTrue();
        assertThat(turns.acquire(true, 1)).isFalse();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> turns.acquire(false, Long.MAX_VALUE));
        Thread caller = Thread.startVirtualThread(waiting);
        while (caller.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        caller.interrupt();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);

        turns.release();

        assertThat(turns.acquire(false, 0)).isTrue();
        assertThat(turns.acquire(false, 0)).isFalse();
    }

    /** A step that SIGTERM has interrupted has missed answers, so what it would write is wrong. */
    @Test
    void anInterruptedCallerGetsNoTurnEvenIfOneIsFree() throws Exception {
        Turns turns = new Turns(1);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> turns.acquire(false, 0)).isInstanceOf(InterruptedException.class);
        } finally {
            Thread.interrupted();
        }

        assertThat(turns.acquire(false, 0)).isTrue();
    }

    @Test
    void aListThatBreaksOffLateIsReadInPages() throws Exception {
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    String query = String.valueOf(exchange.getRequestURI().getQuery());
                    if (!query.contains("limit=")) {
                        Thread.sleep(Duration.ofMinutes(5));
                    }
                    String more = query.contains("continue=next") ? "" : "next";
                    FakeApiServer.json(exchange, 200, """
                            {"metadata": {"resourceVersion": "7", "continue": "%s"}, "items": [{"page": "%s"}]}""".formatted(more, more));
                });
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            Lists lists = new Lists(api, DecodeLimits.USUAL, Duration.ofSeconds(2));
            List<KubeObject> items = new ArrayList<>();

            assertThatThrownBy(() -> lists.read("/pods", items::add)).isInstanceOf(WatchFailure.class);
            assertThat(lists.read("/pods", items::add)).isEqualTo("7");
            assertThat(items)
                    .extracting(item -> item.text("page").orElse("last"))
                    .containsExactly("next", "last");
        }
    }

    @Test
    void oneClustersStepTakesNoMoreThanAQuarterOfAllCalls() throws Exception {
        FakeApiServer.Crowd crowd = new FakeApiServer.Crowd();
        List<KubernetesAction> actions = IntStream.range(0, 60)
                .<KubernetesAction>mapToObj(
                        i -> new KubernetesAction.DeletePod(new NodeName("orders-" + i), "uid-" + i, "5", 0))
                .toList();
        try (FakeApiServer server = new FakeApiServer(crowd);
                Fabric8KubernetesPort port =
                        Fabric8KubernetesPort.connect(server.config(), _ -> {}, InstantSource.system())) {
            assertThat(port.execute(Fixtures.declaration(), actions))
                    .hasSize(60)
                    .containsOnly(new ActionResult.Applied());
        }
        assertThat(crowd.most()).isBetween(2, 8);
    }
}
