package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.read.ReportReader;
import com.gomomento.valkey.operator.valkey.read.StandaloneReader;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import com.gomomento.valkey.operator.valkey.wire.RespSocket;
import com.gomomento.valkey.operator.valkey.wire.SocketProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The commands for one standalone server. They all use the connection on which {@link #look} was first answered. */
final class StandaloneSession implements StandalonePort.Session {
    /** How long to wait after {@code SHUTDOWN}. The server exits without a reply, which takes a while with much memory, and need not be awaited. */
    private static final Duration ENDING = Duration.ofMillis(50);

    private final Connections connections;
    private final Target target;
    private final Limits limits;

    /** {@code SHUTDOWN} blocks its connection until the server ends, so it gets one of its own. */
    private final RespSocket shutdown;

    private Optional<AdminConnection> connection = Optional.empty();

    StandaloneSession(Connections connections, Target target, Limits limits) {
        this.connections = connections;
        this.target = target;
        this.limits = limits;
        this.shutdown = new RespSocket(target);
    }

    @Override
    public StandaloneReport look() {
        List<List<String>> questions = StandaloneReader.questions(Set.of());
        try {
            List<Reply> replies = connection.isPresent()
                    ? connection.get().ask(questions, limits.observe())
                    : connections.ask(target, first -> {
                        List<Reply> answers = first.ask(questions, limits.observe());
                        connection = Optional.of(first);
                        return answers;
                    });
            return StandaloneReader.read(replies, Set.of());
        } catch (NoAnswer e) {
            return new StandaloneReport.Silence(e.report());
        }
    }

    @Override
    public ActionResult lead(String note) {
        return changeRole(note, List.of("REPLICAOF", "NO", "ONE"));
    }

    @Override
    public ActionResult follow(String ip, int port, String note) {
        return changeRole(note, List.of("REPLICAOF", ip, Integer.toString(port)));
    }

    private ActionResult changeRole(String note, List<String> replicaof) {
        return tell(
                List.of(
                        List.of("MULTI"),
                        List.of("CLIENT", "KILL", "USER", connections.user(), "SKIPME", "yes"),
                        ReportReader.configSet(Map.of(StandaloneReader.NOTE, note)),
                        replicaof,
                        List.of("EXEC")),
                limits.command());
    }

    @Override
    public ActionResult set(SortedMap<String, String> directives) {
        try {
            return ValkeyCommands.told(ask(ValkeyCommands.setAndGet(directives), limits.command()));
        } catch (NoAnswer e) {
            return new ActionResult.Unknown(e.sentence());
        }
    }

    @Override
    public ActionResult pause(Duration limit) {
        return tell(List.of(pauseFor(limit)), limits.command());
    }

    private static List<String> pauseFor(Duration limit) {
        return List.of("CLIENT", "PAUSE", Long.toString(limit.toMillis()), "WRITE");
    }

    @Override
    public void resume() {
        tell(List.of(List.of("CLIENT", "UNPAUSE")), limits.command());
    }

    @Override
    public ActionResult beginShutdown() {
        return SocketProbe.sendOnly(shutdown, connections.user(), List.of("SHUTDOWN", "NOSAVE"), limits.observe());
    }

    @Override
    public boolean awaitEnd() {
        return shutdown.isClosedByServer(limits.command());
    }

    /**
     * A server that is shutting down ignores {@code NOW}, so the running shutdown is aborted first. The server reads all three commands at once, and
     * the pause keeps clients from writing between them in any case.
     */
    @Override
    public void shutdownNow() {
        tell(
                List.of(
                        pauseFor(Duration.ofMinutes(1)),
                        List.of("SHUTDOWN", "ABORT"),
                        List.of("SHUTDOWN", "NOSAVE", "NOW")),
                ENDING);
    }

    @Override
    public void close() {
        shutdown.close();
    }

    private ActionResult tell(List<List<String>> commands, Duration limit) {
        try {
            for (Reply reply : ask(commands, limit)) {
                for (Reply part : reply instanceof Reply.Items(List<Reply> ofExec) ? ofExec : List.of(reply)) {
                    if (part instanceof Reply.Refusal(String words)) {
                        return new ActionResult.Rejected(words);
                    }
                }
            }
            return new ActionResult.Applied();
        } catch (NoAnswer e) {
            return new ActionResult.Unknown(e.sentence());
        }
    }

    private List<Reply> ask(List<List<String>> commands, Duration limit) throws NoAnswer {
        return connection
                .orElseThrow(() -> new IllegalStateException("a command came before a look at the server"))
                .ask(commands, limit);
    }
}
