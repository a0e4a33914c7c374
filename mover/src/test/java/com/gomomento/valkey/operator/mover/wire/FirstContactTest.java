package com.gomomento.valkey.operator.mover.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without these tries, each attempt of a backup fails if the mover starts faster than the network plugin learns of its pod. */
class FirstContactTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicInteger pauses = new AtomicInteger();

    @Test
    void connectsOnceItIsAdmitted() throws IOException {
        try (Socket holder = new Socket();
                ServerSocket server = new ServerSocket()) {
            server.setReuseAddress(true);
            Runnable pause = () -> {
                if (pauses.incrementAndGet() == 3) {
                    assertThatCode(() -> server.bind(holder.getLocalSocketAddress()))
                            .doesNotThrowAnyException();
                }
            };
            FirstContact.open(refusing(holder), TIMEOUT, pause).close();
        }
        assertThat(pauses).hasValue(3);
    }

    @Test
    void givesUpWithTheRefusal() throws IOException {
        try (Socket holder = new Socket()) {
            Endpoint endpoint = refusing(holder);
            assertThatThrownBy(() -> FirstContact.open(endpoint, TIMEOUT, pauses::incrementAndGet))
                    .isInstanceOf(ConnectException.class);
        }
        assertThat(pauses).hasValue(10);
    }

    /** Until its login, a connection belongs to the user default, whose connections the operator closes before a restore. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void logsInAgainIfTheServerClosesTheConnection(boolean reset) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> assertThatCode(() -> {
                        try (Socket first = server.accept()) {
                            first.getInputStream().read(new byte[1024]);
                            first.setSoLinger(reset, 0);
                        }
                        try (Socket second = server.accept()) {
                            second.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
                            second.getInputStream().readAllBytes();
                        }
                    })
                    .doesNotThrowAnyException());
            Endpoint endpoint = new Endpoint(
                    server.getInetAddress().getHostAddress(),
                    server.getLocalPort(),
                    Optional.empty(),
                    Optional.of(Login.of("mover", "secret")));

            assertThatCode(() -> FirstContact.open(endpoint, TIMEOUT, pauses::incrementAndGet)
                            .close())
                    .doesNotThrowAnyException();
        }
    }

    /** Takes a port without listening on it. */
    private static Endpoint refusing(Socket holder) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        holder.setReuseAddress(true);
        holder.bind(new InetSocketAddress(loopback, 0));
        return new Endpoint(loopback.getHostAddress(), holder.getLocalPort(), Optional.empty(), Optional.empty());
    }
}
