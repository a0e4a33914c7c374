package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Takes GLIDE through one round trip with a stand-in in this process. The first one loads hundreds of classes and starts GLIDE's threads.
 * With little CPU that takes longer than a server may need for its answer, so the first real server would be reported as silent.
 */
final class GlideRehearsal {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private GlideRehearsal() {}

    /** Returns true if the stand-in's answer has arrived. If not, the classes are loaded all the same. */
    static boolean run() {
        Limits limits = new Limits(LIMIT, LIMIT, LIMIT, LIMIT, 1, 1);
        try (ServerSocket standIn = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Connections connections = new Connections(limits, true, "default", System::nanoTime)) {
            Thread.ofVirtual().name("valkey-rehearsal").start(() -> agreeToAll(standIn));
            Target target = new Target(
                    new NodeName("rehearsal"),
                    standIn.getInetAddress().getHostAddress(),
                    standIn.getLocalPort(),
                    SecretText.of("none"));
            return connections.ask(target, List.of(List.of("PING"))).equals(List.of(new Reply.Text("OK")));
        } catch (IOException | NoAnswer e) {
            return false;
        }
    }

    private static void agreeToAll(ServerSocket standIn) {
        try (Socket client = standIn.accept()) {
            client.setTcpNoDelay(true);
            RespReader commands = new RespReader(client.getInputStream());
            while (true) {
                commands.command();
                client.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            // The rehearsal has closed its connection.
            return;
        }
    }
}
