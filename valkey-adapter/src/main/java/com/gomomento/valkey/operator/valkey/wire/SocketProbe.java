package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks with a plain socket whether a server answers: connects, logs in, and sends {@code PING}. It tells a refused connection, a frozen
 * server and a wrong password apart. The socket is kept only after a good answer.
 */
public final class SocketProbe {

    private static final Pattern CLUSTER_SIZE = Pattern.compile("cluster_size:(\\d{1,5})");

    /** {@code cluster_size} is among the first lines of {@code CLUSTER INFO}. */
    private static final int MOST_LINES = 64;

    private SocketProbe() {}

    /**
     * Connects a socket and logs in. The caller closes it.
     *
     * @param limit for the whole check
     * @return why the server can't be used; empty if it can
     */
    static Optional<Unreachable> knock(Target target, String user, RespSocket socket, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        boolean awaitsLogin = false;
        try {
            socket.connect(target.port(), limit);
            awaitsLogin = true;
            List<List<String>> commands = new ArrayList<>(socket.introduction(user));
            commands.add(1, List.of("PING"));
            socket.send(commands);
            String login = socket.line(end);
            awaitsLogin = false;
            if (login.startsWith("-")) {
                return Optional.of(new Unreachable(complaint(login), words(login, target)));
            }
            if (!login.startsWith("+")) {
                return Optional.of(new Unreachable(
                        Reason.OTHER, "the program at this address is not a valkey-server: " + words(login, target)));
            }
            String pong = socket.line(end);
            if (pong.startsWith("-LOADING")) {
                return Optional.of(new Unreachable(Reason.LOADING, words(pong, target)));
            }
            for (int read = 2; read < commands.size(); read++) {
                socket.line(end);
            }
            socket.waitWithoutLimit();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(failure(e, awaitsLogin, limit));
        }
    }

    /** Sends one command as another user, with the target's password, over a connection of its own. */
    public static ActionResult tellAs(String user, Target target, List<String> command, Duration limit) {
        try (RespSocket socket = new RespSocket(target)) {
            socket.dial(limit);
            // One after the other, or the command would run as the default user if the login fails.
            for (List<String> words : List.of(socket.login(user), command)) {
                socket.send(List.of(words));
                String answer = socket.line(System.nanoTime() + limit.toNanos());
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

    /** Asks as another user how many primaries own slots. Empty if the server does not tell. */
    public static Optional<Integer> clusterSizeAs(String user, Target target, Duration limit) {
        try (RespSocket socket = new RespSocket(target)) {
            socket.dial(limit);
            long end = System.nanoTime() + limit.toNanos();
            socket.send(List.of(socket.login(user), List.of("CLUSTER", "INFO")));
            if (!socket.line(end).startsWith("+") || !socket.line(end).startsWith("$")) {
                return Optional.empty();
            }
            for (int read = 0; read < MOST_LINES; read++) {
                Matcher size = CLUSTER_SIZE.matcher(socket.line(end));
                if (size.matches()) {
                    return Optional.of(Integer.parseInt(size.group(1)));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Logs in on a new socket and sends one command, without waiting for its answer. The caller closes the socket. */
    public static ActionResult sendOnly(RespSocket socket, String user, List<String> command, Duration limit) {
        try {
            socket.dial(limit);
            socket.send(List.of(socket.login(user)));
            if (!socket.line(System.nanoTime() + limit.toNanos()).startsWith("+")) {
                return new ActionResult.Rejected("the server refused a second connection");
            }
        } catch (IOException e) {
            return new ActionResult.Rejected("connecting failed: " + e.getMessage());
        }
        try {
            socket.send(List.of(command));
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

    /** True if nothing listens on the port. The same exception also means an unreachable host, so its message decides. */
    private static boolean isRefusal(ConnectException failure) {
        return String.valueOf(failure.getMessage()).contains("refused");
    }

    /**
     * Tries both ports of a server, without sending anything.
     *
     * @param limit for each port
     */
    public static Listening listening(Target target, Duration limit) {
        Listening.Port clients = port(target, target.port(), limit);
        return new Listening(clients, port(target, target.port() + RespSocket.BUS_DISTANCE, limit));
    }

    /** Returns the ports of a server: the one for clients, and the bus. */
    public static List<Integer> ports(Target target) {
        return List.of(target.port(), target.port() + RespSocket.BUS_DISTANCE);
    }

    /** Tries one port, without sending anything. */
    public static Listening.Port port(Target target, int port, Duration limit) {
        try (RespSocket socket = new RespSocket(target)) {
            socket.connect(port, limit);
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

    private static String words(String line, Target target) {
        String words = line.startsWith("-") ? line.substring(1) : line;
        return ServerWords.redact(words.replaceAll("\\p{Cntrl}", "?"), target.password());
    }
}
