package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Covers answers that a healthy valkey-server can't be made to give. The integration tests cover the others. */
class SocketProbeTest {

    private static final Duration LIMIT = Duration.ofMillis(300);

    private static Target target(int port) {
        return new Target(new NodeName("a"), "127.0.0.1", port, SecretText.of("s3cret"));
    }

    /**
     * Checks a fake server. It reads the greeting, sends {@code bytes} with a pause after each, and keeps the
     * connection open.
     */
    private static Optional<Unreachable> knock(String bytes, int pauseMillis) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread answering = Thread.startVirtualThread(() -> answer(server, bytes, pauseMillis));
            try {
                return knock(server.getLocalPort());
            } finally {
                answering.interrupt();
            }
        }
    }

    private static void answer(ServerSocket server, String bytes, int pauseMillis) {
        try (Socket client = server.accept()) {
            for (byte next : bytes.getBytes(StandardCharsets.UTF_8)) {
                client.getOutputStream().write(next);
                Thread.sleep(pauseMillis);
            }
            Thread.sleep(2000);
        } catch (IOException | InterruptedException e) {
            // The probe has closed the connection.
            return;
        }
    }

    private static Optional<Unreachable> knock(int port) throws IOException {
        try (RespSocket socket = new RespSocket(target(port))) {
            return SocketProbe.knock(target(port), InternalUsers.OPERATOR, socket, LIMIT);
        }
    }

    @Test
    void findsNothingWrongWithAGoodAnswer() throws IOException {
        assertThat(knock("+OK\r\n+PONG\r\n+OK\r\n+OK\r\n", 0)).isEmpty();
        assertThat(knock("+OK\r\n-MASTERDOWN Link with MASTER is down\r\n+OK\r\n-NOPERM\r\n", 0))
                .isEmpty();
    }

    /** A long garbage collection between connecting and asking must not make a server look hung. */
    @Test
    void waitsForAnAnswerEvenIfTheLimitHadPassedBeforeTheQuestion() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RespSocket socket = new RespSocket(target(server.getLocalPort()))) {
            long passed = System.nanoTime();
            socket.connect(server.getLocalPort(), LIMIT);
            Thread answering = Thread.startVirtualThread(() -> answer(server, "+PONG\r\n", 1));
            socket.send(List.of(List.of("PING")));

            assertThat(socket.line(passed)).isEqualTo("+PONG");
            answering.interrupt();
        }
    }

    @Test
    void tellsAnswersApart() throws IOException {
        assertThat(knock("-WRONGPASS invalid username-password pair\r\n", 0))
                .hasValue(new Unreachable(Reason.AUTHENTICATION, "WRONGPASS invalid username-password pair"));
        assertThat(knock("+OK\r\n-LOADING Valkey is loading the dataset in memory\r\n", 0))
                .hasValue(new Unreachable(Reason.LOADING, "LOADING Valkey is loading the dataset in memory"));
        assertThat(knock("-ERR max number of clients reached\r\n", 0))
                .hasValue(new Unreachable(Reason.COMPLAINS, "ERR max number of clients reached"));
        assertThat(knock("HTTP/1.1 400 Bad Request\r\n", 0))
                .hasValueSatisfying(it -> assertThat(it.detail()).contains("not a valkey-server"));
        assertThat(knock("x".repeat(5000), 0))
                .hasValueSatisfying(it -> assertThat(it.detail()).contains("not a valkey-server"));
    }

    @Test
    void keepsTheLimitWhenTheServerSendsSlowly() throws IOException {
        long start = System.nanoTime();
        assertThat(knock("+OK and so on and on and on", 100))
                .hasValue(new Unreachable(Reason.HUNG, "no answer within 300 ms"));
        assertThat(knock("+OK\r\nand so on and on and on", 30))
                .hasValue(new Unreachable(Reason.TIMEOUT, "no answer within 300 ms"));
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMillis(1500));
    }

    @Test
    void tellsARefusedConnection() throws IOException {
        int closed;
        try (ServerSocket server = new ServerSocket(0)) {
            closed = server.getLocalPort();
        }
        assertThat(knock(closed))
                .hasValueSatisfying(it -> assertThat(it.reason()).isEqualTo(Reason.REFUSED));
    }

    @Test
    void readsTheSizeOfTheClusterOnlyAfterALogin() throws IOException {
        String info = "$58\r\ncluster_state:ok\r\ncluster_known_nodes:6\r\ncluster_size:3\r\n\r\n";
        assertThat(clusterSize("+OK\r\n" + info)).contains(3);
        assertThat(clusterSize("-WRONGPASS\r\n" + info)).isEmpty();
        assertThat(clusterSize("+OK\r\n-NOPERM\r\n")).isEmpty();
    }

    private static Optional<Integer> clusterSize(String bytes) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread answering = Thread.startVirtualThread(() -> answer(server, bytes, 0));
            try {
                return SocketProbe.clusterSizeAs("old", target(server.getLocalPort()), Duration.ofSeconds(2));
            } finally {
                answering.interrupt();
            }
        }
    }

    @Test
    void showsNoSecretThatIsEchoed() throws IOException {
        assertThat(knock("-ERR what is s3cret\r\n", 0))
                .hasValueSatisfying(it -> assertThat(it.detail()).isEqualTo("ERR what is [redacted]"));
    }
}
