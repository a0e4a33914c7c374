package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks with a plain socket whether a server answers: connects, logs in, and sends {@code PING}. Unlike GLIDE, it can
 * tell a refused connection, a frozen server and a wrong password apart. A GLIDE client is created only after a good
 * answer. So a dead address costs no more than a socket for a moment.
 */
final class SocketProbe {

    /** A valkey-server's replies to these commands are shorter than this. */
    private static final int LONGEST_LINE = 1024;

    /** The cluster bus has its port this far above the one for clients. */
    private static final int BUS_DISTANCE = 10_000;

    private SocketProbe() {}

    /**
     * Connects a socket and logs in. The caller closes it.
     *
     * @param limit for the whole check
     * @return why the server can't be used; empty if it can
     */
    static Optional<Unreachable> knock(Target target, Socket socket, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        boolean ignored = false;
        try {
            socket.setTcpNoDelay(true);
            socket.connect(
                    new InetSocketAddress(target.ip(), target.port()), Math.toIntExact(Math.max(1, limit.toMillis())));
            ignored = true;
            socket.getOutputStream().write(greeting(target));
            String login = line(socket, end);
            ignored = false;
            if (login.startsWith("-")) {
                return Optional.of(new Unreachable(complaint(login), words(login, target)));
            }
            if (!login.startsWith("+")) {
                return Optional.of(new Unreachable(
                        Reason.OTHER, "the program at this address is not a valkey-server: " + words(login, target)));
            }
            String pong = line(socket, end);
            socket.setSoTimeout(0);
            return pong.startsWith("-LOADING")
                    ? Optional.of(new Unreachable(Reason.LOADING, words(pong, target)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(failure(e, ignored, limit));
        }
    }

    /** Sends one command as another user, with the target's password, over a connection of its own. */
    static ActionResult tellAs(String user, Target target, List<String> command, Duration limit) {
        try (Socket wire = new Socket()) {
            wire.connect(new InetSocketAddress(target.ip(), target.port()), Math.toIntExact(limit.toMillis()));
            wire.setSoTimeout(Math.toIntExact(limit.toMillis()));
            Socket socket = target.tls().isPresent()
                    ? TlsSockets.secure(wire, target.tls().get())
                    : wire;
            // One after the other, or the command would run as the default user if the login fails.
            for (List<String> words :
                    List.of(List.of("AUTH", user, target.password().reveal()), command)) {
                socket.getOutputStream().write(Resp.encode(List.of(words), StandardCharsets.UTF_8));
                String answer = line(socket, System.nanoTime() + limit.toNanos());
                // A complaint about an ACL file may quote its lines, with their hashes.
                if (!answer.startsWith("+")) {
                    return new ActionResult.Rejected(words(answer, target).replaceAll("\\p{XDigit}{64}", "[redacted]"));
                }
            }
            return new ActionResult.Applied();
        } catch (IOException e) {
            return new ActionResult.Unknown(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Says why connecting failed.
     *
     * @param accepted whether the server's kernel took the connection, which it does even if the process hangs
     */
    static Unreachable failure(IOException failure, boolean accepted, Duration limit) {
        if (failure instanceof SocketTimeoutException) {
            return new Unreachable(
                    accepted ? Reason.HUNG : Reason.TIMEOUT, "no answer within " + limit.toMillis() + " ms");
        }
        boolean refused = failure instanceof ConnectException refusal && isRefusal(refusal);
        return new Unreachable(refused ? Reason.REFUSED : Reason.OTHER, "connecting failed: " + failure.getMessage());
    }

    /** True if nothing listens on the port. The same exception also means an unreachable host, so its words decide. */
    private static boolean isRefusal(ConnectException failure) {
        return String.valueOf(failure.getMessage()).contains("refused");
    }

    /**
     * Tries both ports of a server, without a word to it.
     *
     * @param limit for each port
     */
    static Listening listening(Target target, Duration limit) {
        Listening.Port clients = port(target.ip(), target.port(), limit);
        return new Listening(clients, port(target.ip(), target.port() + BUS_DISTANCE, limit));
    }

    private static Listening.Port port(String ip, int port, Duration limit) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(ip, port), Math.toIntExact(limit.toMillis()));
            return Listening.Port.OPEN;
        } catch (ConnectException e) {
            return isRefusal(e) ? Listening.Port.REFUSED : Listening.Port.SILENT;
        } catch (IOException e) {
            return Listening.Port.SILENT;
        }
    }

    static Reason complaint(String error) {
        if (error.startsWith("-LOADING")) {
            return Reason.LOADING;
        }
        boolean login = error.startsWith("-WRONGPASS") || error.startsWith("-NOAUTH") || error.startsWith("-ERR AUTH");
        return login ? Reason.AUTHENTICATION : Reason.COMPLAINS;
    }

    private static byte[] greeting(Target target) {
        return Resp.encode(List.of(login(target), List.of("PING")), StandardCharsets.UTF_8);
    }

    /** What to send over a connection that is to stay open, so that {@code CLIENT LIST} shows whose it is. */
    static List<List<String>> introduction(Target target) {
        return List.of(login(target), List.of("CLIENT", "SETINFO", "LIB-NAME", "valkey-operator"));
    }

    private static List<String> login(Target target) {
        return List.of("AUTH", InternalUsers.OPERATOR, target.password().reveal());
    }

    /** Reads one line, byte by byte. So the limit also holds for a server that sends very slowly. */
    private static String line(Socket socket, long end) throws IOException {
        InputStream answers = socket.getInputStream();
        StringBuilder line = new StringBuilder();
        while (true) {
            long rest = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            // A reply that has arrived counts even if the limit has passed, because this process may have been slow.
            if (rest <= 0 && answers.available() == 0) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout(Math.toIntExact(Math.max(1, rest)));
            int next = answers.read();
            if (next == '\n') {
                return line.toString().stripTrailing();
            }
            if (next < 0) {
                throw new IOException("the server closed the connection without an answer");
            }
            if (line.length() == LONGEST_LINE) {
                throw new IOException("the program at this address is not a valkey-server");
            }
            line.append((char) next);
        }
    }

    private static String words(String line, Target target) {
        String words = line.startsWith("-") ? line.substring(1) : line;
        return ServerWords.redact(words.replaceAll("\\p{Cntrl}", "?"), target.password());
    }
}
