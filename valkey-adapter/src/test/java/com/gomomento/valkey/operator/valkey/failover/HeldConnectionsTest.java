package com.gomomento.valkey.operator.valkey.failover;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HeldConnectionsTest {

    private static final NodeName PRIMARY = new NodeName("cache-00001");

    private final BlockingQueue<NodeName> ended = new LinkedBlockingQueue<>();

    @Test
    void aLineThatWaitsForItsLoginReportsTheEndOfItsServer() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HeldConnections _ = holding(server, Duration.ofHours(1));
                Socket line = server.accept()) {
            line.shutdownOutput();

            assertThat(ended.take()).isEqualTo(PRIMARY);
            assertThat(line.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void fiftyLinesPingTogetherAndNoneTwiceInARow() {
        long moment = Duration.ofMillis(2_250 * 7).toNanos();

        assertThat(HeldConnections.untilFrequentPing(0, moment)).isEqualTo(Duration.ofMillis(2_250));
        assertThat(HeldConnections.untilFrequentPing(49, moment + 50_000_000)).isEqualTo(Duration.ofMillis(2_200));
        assertThat(HeldConnections.untilFrequentPing(49, moment - 1_000_000)).isEqualTo(Duration.ofMillis(2_251));
        assertThat(HeldConnections.untilFrequentPing(100, moment)).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void aLineLogsInWhenItsTurnComes() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HeldConnections _ = holding(server, Duration.ofMillis(50));
                Socket line = server.accept()) {
            assertThat(line.getInputStream().readNBytes(12)).asString(US_ASCII).endsWith("AUTH");
            assertThat(ended).isEmpty();

            line.shutdownOutput();

            assertThat(ended.take()).isEqualTo(PRIMARY);
        }
    }

    @Test
    void aPingWithoutAnAnswerIsReported() throws IOException, InterruptedException {
        BlockingQueue<NodeName> silent = new LinkedBlockingQueue<>();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HeldConnections _ =
                        holding(server, Duration.ZERO, Optional.of(new SilencePort.Watch(true, silent::add)));
                Socket line = server.accept()) {
            assertThat(silent.take()).isEqualTo(PRIMARY);
            assertThat(line.getInputStream().readNBytes(line.getInputStream().available()))
                    .asString(US_ASCII)
                    .contains("PING");
            assertThat(ended).isEmpty();
        }
    }

    @Test
    void aKnockIsAnsweredByAPortThatRefuses() throws IOException, InterruptedException {
        BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
        ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        closed.close();
        Target target = new Target(
                PRIMARY, closed.getInetAddress().getHostAddress(), closed.getLocalPort(), SecretText.of("secret"));
        try (FanOut fanOut = new FanOut();
                HeldConnections held = new HeldConnections(InternalUsers.OPERATOR, (_, report) -> report.run())) {
            new Silences(held, fanOut).knock(List.of(target), answers::add);
            assertThat(answers.take()).isTrue();
        }
    }

    private HeldConnections holding(ServerSocket server, Duration untilLogin) {
        return holding(server, untilLogin, Optional.empty());
    }

    private HeldConnections holding(ServerSocket server, Duration untilLogin, Optional<SilencePort.Watch> watch) {
        HeldConnections lines =
                new HeldConnections(InternalUsers.OPERATOR, (_, report) -> report.run(), _ -> untilLogin);
        Target target = new Target(
                PRIMARY, server.getInetAddress().getHostAddress(), server.getLocalPort(), SecretText.of("secret"));
        lines.hold(
                new ClusterKey("shop", "cache"),
                List.of(target),
                name -> () -> {
                    ended.add(name);
                    return Optional.empty();
                },
                watch);
        return lines;
    }
}
