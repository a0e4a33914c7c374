package com.gomomento.valkey.operator.valkey.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionsTest {

    /** A knock at a dead machine takes the whole time limit. It must not delay connections to other servers. */
    @Test
    void aSilentServerDoesNotDelayConnectionsToOthers() throws Exception {
        GlideValkeyPort.Settings oneAtATime = new GlideValkeyPort.Settings(
                Duration.ofSeconds(20), Duration.ofMillis(200), Duration.ofSeconds(2), Duration.ofMinutes(2), 8, 1);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                GlideValkeyPort port = new GlideValkeyPort(oneAtATime, InstantSource.system())) {
            Thread waiting = Thread.startVirtualThread(() -> port.observe(List.of(target("silent", silent))));
            try (Socket knocking = silent.accept()) {
                assertThat(knocking.getInputStream().read()).isPositive();
                Thread answering = Thread.startVirtualThread(() -> refuse(other));

                assertThat(port.observe(List.of(target("other", other))))
                        .containsEntry(new NodeName("other"), new Unreachable(Reason.AUTHENTICATION, "WRONGPASS no"));

                answering.join();
            }
            waiting.join();
        }
    }

    private static Target target(String name, ServerSocket server) {
        return new Target(new NodeName(name), "127.0.0.1", server.getLocalPort(), SecretText.of("s3cret"));
    }

    private static void refuse(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("-WRONGPASS no\r\n".getBytes(StandardCharsets.UTF_8));
            // Wait until the probe closes the connection.
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            return;
        }
    }
}
