package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.valkey.Transport;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** What a connection to a real server must do, whichever transport carries it, with and without TLS. */
@ParameterizedClass
@CsvSource({"SOCKET, false", "SOCKET, true", "GLIDE, false", "GLIDE, true"})
@Execution(ExecutionMode.CONCURRENT)
class TransportsIT {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String HOST = "cache.shop.svc.cluster.local";
    private static final List<List<String>> PING = List.of(List.of("PING"));

    private final ValkeyServers servers = new ValkeyServers().standalone();
    private final Transport transport;
    private final Connections connections;
    private final ValkeyServer server;
    private final Target target;

    TransportsIT(Transport transport, boolean tls, @TempDir Path folder) throws IOException {
        assertThat(transport.whyUnavailable()).isEmpty();
        this.transport = transport;
        this.connections = new Connections(
                new Limits(LIMIT, LIMIT, LIMIT, Duration.ofMinutes(2), 8, 8),
                transport == Transport.GLIDE,
                InternalUsers.OPERATOR,
                System::nanoTime);
        Optional<Trust> trust = tls ? Optional.of(serveTls(folder)) : Optional.empty();
        this.server = servers.start(Release.V9_1);
        allowWrites();
        this.target = new Target(
                server.name(),
                server.ip(),
                tls ? 6380 : ValkeyServer.PORT,
                servers.credentials().operator(),
                new TreeSet<>(),
                trust);
    }

    /** A standalone server starts as a replica, and the operator's user may touch few keys. */
    private void allowWrites() {
        server.call("REPLICAOF", "NO", "ONE");
        server.call("ACL", "SETUSER", "_operator", "allkeys", "+@all", "-flushall");
    }

    private Trust serveTls(Path folder) throws IOException {
        TlsFiles files = Authority.root(folder.resolve("ca")).issue(HOST, Duration.ofDays(1));
        for (Map.Entry<String, String> file : files.data(files.prefix()).entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        TlsFiles.directives(files.prefix())
                .forEach((name, path) -> servers.with(name + " " + path.replace(TlsFiles.DIR, folder.toString())));
        servers.with("tls-port 6380");
        return new Trust(HOST, files.authorities(), Optional.of(files));
    }

    @AfterEach
    void end() {
        connections.close();
        servers.close();
    }

    private Reply ask(String... command) throws NoAnswer {
        return connections
                .to(target)
                .ask(List.of(List.of(command)), LIMIT, StandardCharsets.ISO_8859_1)
                .getFirst();
    }

    @Test
    void onlyTheChosenTransportIsUsedAndFailoversGetASocket() throws NoAnswer {
        Reply own = ask("CLIENT", "ID");
        Reply ofFailovers = connections
                .sockets()
                .ask(target, List.of(List.of("CLIENT", "ID")))
                .getFirst();

        assertThat(own.equals(ofFailovers)).isEqualTo(transport == Transport.SOCKET);
        // Only GLIDE tells the server a version.
        assertThat(ask("CLIENT", "INFO").toString().matches("(?s).*lib-ver=\\S.*"))
                .isEqualTo(transport == Transport.GLIDE);
    }

    @Test
    void everyByteOfAKeyAndOfItsValueArrives() throws NoAnswer {
        String bytes = IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining()) + "\r\n";

        assertThat(ask("SET", bytes, bytes)).isEqualTo(new Reply.Text("OK"));
        assertThat(ask("GET", bytes)).isEqualTo(new Reply.Text(bytes));
        assertThat(ask("KEYS", "*")).isEqualTo(new Reply.Items(List.of(new Reply.Text(bytes))));
    }

    @Test
    void nilIsEmptyTextAndNumbersAreText() throws NoAnswer {
        assertThat(ask("GET", "missing")).isEqualTo(new Reply.Text(""));
        assertThat(ask("INCRBY", "count", "-7")).isEqualTo(new Reply.Text("-7"));
        assertThat(ask("MGET", "missing", "count"))
                .isEqualTo(new Reply.Items(List.of(new Reply.Text(""), new Reply.Text("-7"))));
        assertThat(ask("LRANGE", "missing", "0", "-1")).isEqualTo(new Reply.Items(List.of()));
        assertThat(ask("CONFIG", "GET", "databases"))
                .isEqualTo(new Reply.Items(List.of(new Reply.Text("databases"), new Reply.Text("16"))));
    }

    @Test
    void anErrorHasTheServersWordsAndSparesTheOtherCommands() throws NoAnswer {
        List<Reply> replies = connections.ask(
                target,
                List.of(
                        List.of("SET", "word", "a"),
                        List.of("INCR", "word"),
                        List.of("LPOP", "word"),
                        List.of("FLUSHALL"),
                        List.of("GET", "word")));

        assertThat(replies)
                .containsExactly(
                        new Reply.Text("OK"),
                        new Reply.Refusal("ERR value is not an integer or out of range"),
                        new Reply.Refusal("WRONGTYPE Operation against a key holding the wrong kind of value"),
                        new Reply.Refusal("NOPERM User _operator has no permissions to run the 'flushall' command"),
                        new Reply.Text("a"));
    }

    @Test
    void anOversizedReplyIsRefusedByNameAndTheNextQuestionIsAnswered() throws NoAnswer {
        ask("SETRANGE", "large", Integer.toString(5 << 20), "x");

        assertThatExceptionOfType(NoAnswer.class)
                .isThrownBy(() -> ask("GET", "large"))
                .satisfies(failure -> assertThat(failure.oversized()).contains("GET"));
        assertThat(ask("PING")).isEqualTo(new Reply.Text("PONG"));
    }

    @Test
    void aFrozenServerTimesOutAndItsLateReplyReachesNoLaterQuestion() throws NoAnswer {
        ask("PING");
        AdminConnection connection = connections.to(target);
        server.freeze();

        assertThatExceptionOfType(NoAnswer.class)
                .isThrownBy(() -> connection.ask(List.of(List.of("ECHO", "early")), Duration.ofMillis(300)))
                .satisfies(failure -> assertThat(failure.report())
                        .matches(report -> report.reason() == Reason.TIMEOUT
                                || report.equals(NodeReport.Unreachable.OPERATOR_LATE)));
        server.thaw();
        assertThat(ask("ECHO", "late")).isEqualTo(new Reply.Text("late"));
    }

    @Test
    void aConnectionThatWasResetFailsAndNeverConnectsAgainByItself() throws NoAnswer {
        ask("PING");
        AdminConnection connection = connections.to(target);
        server.kill();
        server.start();
        allowWrites();

        assertThatExceptionOfType(NoAnswer.class)
                .isThrownBy(() -> connection.ask(List.of(List.of("INCR", "sent")), LIMIT));
        assertThat(ask("GET", "sent")).isEqualTo(new Reply.Text(""));
        assertThat(connections.ask(target, PING)).containsExactly(new Reply.Text("PONG"));
    }
}
