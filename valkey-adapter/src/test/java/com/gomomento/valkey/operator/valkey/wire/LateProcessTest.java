package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While all carriers of virtual threads are busy, time limits run out although servers answer. */
class LateProcessTest {

    private static final NodeName NAME = new NodeName("server");
    private static final GlideValkeyPort.Settings SETTINGS = new GlideValkeyPort.Settings(
            Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofMinutes(2), 8, 1);

    @AfterEach
    void otherTestsFindAProcessThatIsOnTime() throws InterruptedException {
        while (Deadline.isProcessLate()) {
            Thread.sleep(50);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAnswerThatNobodyHadTimeToReadIsNotTheServersFault(ClusterMode mode) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                GlideValkeyPort port = new GlideValkeyPort(SETTINGS, InstantSource.system())) {
            Future<NodeReport> report = observe(port, server, mode);
            try (Socket operator = server.accept()) {
                BufferedReader words =
                        new BufferedReader(new InputStreamReader(operator.getInputStream(), StandardCharsets.UTF_8));
                operator.getOutputStream().write("+OK\r\n+PONG\r\n+OK\r\n+OK\r\n".getBytes(StandardCharsets.UTF_8));
                assertThat(words.lines().anyMatch("INFO"::equals)).isTrue();
                occupyAllCarriers(Duration.ofSeconds(3));
                operator.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.UTF_8));

                assertThat(report.get()).isEqualTo(Unreachable.OPERATOR_LATE);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void norIsAnAnswerThatAnInterruptedThreadDidNotWaitFor(ClusterMode mode) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                GlideValkeyPort port = new GlideValkeyPort(SETTINGS, InstantSource.system())) {
            FutureTask<NodeReport> report = new FutureTask<>(() -> ask(port, server, mode));
            Thread step = Thread.startVirtualThread(report);
            try (Socket _ = server.accept()) {
                step.interrupt();

                assertThat(report.get()).isEqualTo(Unreachable.INTERRUPTED);
            }
        }
    }

    @Test
    void aServerThatHangsIsNotExcused() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                GlideValkeyPort port = new GlideValkeyPort(SETTINGS, InstantSource.system())) {
            Deadline.after(Duration.ofSeconds(-1), () -> {}).close();
            assertThat(Deadline.isProcessLate()).isTrue();

            assertThat(observe(port, server, ClusterMode.CLUSTER).get().hung()).isTrue();
        }
    }

    private static Future<NodeReport> observe(GlideValkeyPort port, ServerSocket server, ClusterMode mode) {
        return CompletableFuture.supplyAsync(() -> ask(port, server, mode), Thread::startVirtualThread);
    }

    private static NodeReport ask(GlideValkeyPort port, ServerSocket server, ClusterMode mode) {
        List<Target> targets =
                List.of(new Target(NAME, "127.0.0.1", server.getLocalPort(), SecretText.of("s3cret")).in(mode));
        return mode == ClusterMode.STANDALONE
                ? why(port.standalone()
                        .orElseThrow()
                        .observe(targets)
                        .firstEntry()
                        .getValue())
                : port.observe(targets).firstEntry().getValue();
    }

    private static NodeReport why(StandaloneReport report) {
        return report instanceof StandaloneReport.Silence(var why) ? why : new NodeReport.NotAsked();
    }

    private static void occupyAllCarriers(Duration time) throws InterruptedException {
        int carriers = Runtime.getRuntime().availableProcessors();
        CountDownLatch occupied = new CountDownLatch(carriers);
        long end = System.nanoTime() + time.toNanos();
        for (int i = 0; i < carriers; i++) {
            Thread.startVirtualThread(() -> {
                occupied.countDown();
                while (System.nanoTime() - end < 0) {
                    Thread.onSpinWait();
                }
            });
        }
        occupied.await();
    }
}
