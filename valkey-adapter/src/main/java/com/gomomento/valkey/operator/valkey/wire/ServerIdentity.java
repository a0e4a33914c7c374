package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Verifies which server listens at an address, before the password is sent there in plain text.
 *
 * <p>On the port for clients, a server tells nothing before a login. On the cluster bus, it answers anybody's PING with a PONG
 * that carries its node id, and does not remember the sender. The question does not contain the expected id.
 *
 * <p>A standalone server has no bus. It is asked for its {@code run_id} as a user that may do nothing else, with another password.
 */
public final class ServerIdentity {

    /** The size of a message of the bus without gossip, in version 1 of its protocol. */
    private static final int MESSAGE_BYTES = 2256;

    /** Where a message has its sender's node id. */
    private static final int ID_FROM = 40;

    private static final int ID_TO = 80;
    private static final byte[] SIGNATURE = ascii("RCmb");

    private static final String RUN_ID = "run_id:";
    private static final int LINES_BEFORE_RUN_ID = 100;

    private ServerIdentity() {}

    /**
     * Returns why the password must not be sent to a target; empty if it may. With TLS the certificate decides instead.
     *
     * @param limit for each of the two ports
     */
    public static Optional<Unreachable> doubt(Target target, Duration limit) {
        if (target.mustBe().isEmpty() || target.tls().isPresent()) {
            return Optional.empty();
        }
        if (target.mode() == ClusterMode.STANDALONE) {
            return standaloneStranger(target, target.mustBe().get(), limit);
        }
        // A firewall may close the bus to the operator. So only the port for clients tells whether a server is gone or
        // hangs.
        return silence(target, limit).or(() -> stranger(target, target.mustBe().get(), limit));
    }

    private static Optional<Unreachable> silence(Target target, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        RespSocket socket = new RespSocket(target);
        try (socket) {
            socket.connect(target.port(), limit);
            socket.send(ascii("PING\r\n"));
            socket.read(end);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(SocketProbe.failure(e, socket.wasAccepted(), limit));
        }
    }

    private static Optional<Unreachable> stranger(Target target, NodeId expected, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        int bus = target.port() + RespSocket.BUS_DISTANCE;
        try (RespSocket socket = new RespSocket(target)) {
            socket.connect(bus, limit);
            socket.send(ping());
            byte[] named = Arrays.copyOfRange(socket.read(ID_TO, end), ID_FROM, ID_TO);
            return Arrays.equals(named, ascii(expected.value())) ? Optional.empty() : another(target);
        } catch (IOException e) {
            return Optional.of(new Unreachable(
                    Reason.COMPLAINS,
                    "the server at " + target.ip() + " may be another pod's, and does not name its node id on port "
                            + bus + ", so the operator does not log in; open that port to the operator"));
        }
    }

    private static Optional<Unreachable> standaloneStranger(Target target, NodeId expected, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        RespSocket socket = new RespSocket(target);
        try (socket) {
            socket.connect(target.port(), limit);
            socket.send(List.of(
                    List.of(
                            "AUTH",
                            InternalUsers.IDENTITY,
                            InternalUsers.identityPassword(target.password()).reveal()),
                    List.of("INFO", "server")));
            String line = socket.line(end);
            for (int i = 0; i < LINES_BEFORE_RUN_ID && !line.startsWith("-") && !line.startsWith(RUN_ID); i++) {
                line = socket.line(end);
            }
            if (line.startsWith("-") && SocketProbe.complaint(line) != Reason.AUTHENTICATION) {
                return Optional.of(new Unreachable(
                        SocketProbe.complaint(line),
                        "the server at " + target.ip() + " does not name its id, so the operator does not log in"));
            }
            return line.equals(RUN_ID + expected) ? Optional.empty() : another(target);
        } catch (IOException e) {
            return Optional.of(SocketProbe.failure(e, socket.wasAccepted(), limit));
        }
    }

    private static Optional<Unreachable> another(Target target) {
        return Optional.of(new Unreachable(
                Reason.AUTHENTICATION,
                "another server has the address " + target.ip() + ", so the operator does not log in"));
    }

    /** A PING is the message of type 0. All that it could say about its sender stays zero. */
    private static byte[] ping() {
        return ByteBuffer.allocate(MESSAGE_BYTES)
                .put(SIGNATURE)
                .putInt(MESSAGE_BYTES)
                .putShort((short) 1)
                .array();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
