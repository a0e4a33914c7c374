package com.gomomento.valkey.operator.valkey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.read.NodesTable;
import com.gomomento.valkey.operator.valkey.read.ReportBudget;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import com.gomomento.valkey.operator.valkey.wire.Resp;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever may edit a pod can make it answer anything. Each call still ends, with a result for that server alone. */
class FalseServersTest {

    private static final NodeName NAME = new NodeName("false");
    private static final Duration LIMIT = Duration.ofSeconds(1);

    /** Only a test that is about time limits should meet one. */
    private static final GlideValkeyPort.Settings PATIENT = settings(Duration.ofSeconds(20));

    private static GlideValkeyPort.Settings settings(Duration limit) {
        return new GlideValkeyPort.Settings(limit, limit, limit, Duration.ofMinutes(2), 64, 8);
    }

    /** Writes what follows a command. */
    private interface Answer {
        void to(String command, OutputStream out) throws IOException, InterruptedException;
    }

    /** Accepts every login, and leaves all other commands to an {@link Answer}. */
    private static final class Server implements AutoCloseable {

        private final ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final AtomicInteger logins = new AtomicInteger();
        private final Thread doorman;

        Server(Answer answer) throws IOException {
            doorman = Thread.startVirtualThread(() -> {
                try {
                    while (true) {
                        Socket client = door.accept();
                        Thread.startVirtualThread(() -> serve(client, answer));
                    }
                } catch (IOException e) {
                    return;
                }
            });
        }

        private void serve(Socket client, Answer answer) {
            try (client) {
                client.setTcpNoDelay(true);
                RespReader in = new RespReader(client.getInputStream());
                while (Resp.read(in, ISO_8859_1) instanceof Reply.Items(List<Reply> words)) {
                    String command = words.stream()
                            .limit(2)
                            .map(word -> ((Reply.Text) word).value())
                            .collect(Collectors.joining(" "));
                    if (command.startsWith("AUTH")) {
                        logins.incrementAndGet();
                    }
                    if (command.matches("AUTH .*|PING|CLIENT (SETINFO|NO-EVICT)")) {
                        write(client.getOutputStream(), "+OK\r\n");
                    } else {
                        answer.to(command, client.getOutputStream());
                    }
                }
            } catch (IOException | InterruptedException e) {
                return;
            }
        }

        List<Target> targets() {
            return List.of(new Target(NAME, "127.0.0.1", door.getLocalPort(), SecretText.of("s3cret")));
        }

        @Override
        public void close() throws IOException {
            door.close();
            doorman.interrupt();
        }
    }

    private static void write(OutputStream out, String bytes) throws IOException {
        out.write(bytes.getBytes(ISO_8859_1));
    }

    @Test
    void aReplyWithoutEndIsCutOffAndNotAskedForAgainAtOnce() throws IOException {
        try (GlideValkeyPort port = new GlideValkeyPort(PATIENT, InstantSource.system());
                Server server = new Server((_, out) -> {
                    write(out, "*1000\r\n");
                    for (int i = 0; i < 1000; i++) {
                        write(out, "$100000\r\n" + "x".repeat(100_000) + "\r\n");
                    }
                })) {
            for (int i = 0; i < 20; i++) {
                assertThat(port.observe(server.targets()))
                        .containsEntry(
                                NAME,
                                new Unreachable(
                                        Reason.COMPLAINS,
                                        "its reply to CLUSTER MYID exceeds the operator's limit of 4 MiB"));
            }
            assertThat(server.logins.get()).isLessThan(10);
        }
    }

    @Test
    void aReplyThatTricklesEndsAtTheLimit() throws IOException {
        try (GlideValkeyPort port = new GlideValkeyPort(settings(LIMIT), InstantSource.system());
                Server server = new Server((_, out) -> {
                    write(out, "$1000\r\n");
                    for (int i = 0; i < 1000; i++) {
                        write(out, "x");
                        Thread.sleep(100);
                    }
                })) {
            assertThat(port.observe(server.targets()).get(NAME)).isInstanceOf(Unreachable.class);
        }
    }

    @Test
    void drawnRepliesGiveNoReportAndHarmNoOtherCall() throws IOException {
        Random random = new Random(1);
        try (GlideValkeyPort port = new GlideValkeyPort(settings(LIMIT), InstantSource.system());
                Server server = new Server((_, out) -> write(out, draw(random, 0)))) {
            for (int i = 0; i < 100; i++) {
                assertThat(port.observe(server.targets()).get(NAME))
                        .isInstanceOfSatisfying(
                                Unreachable.class,
                                report -> assertThat(report.detail()).hasSizeLessThan(2100));
                assertThat(port.sample(server.targets())).isEmpty();
                assertThat(port.users().orElseThrow().list(server.targets()).values())
                        .allMatch(users -> users.accounts().isEmpty());
            }
        }
    }

    private static String draw(Random random, int depth) {
        int count = random.nextInt(5);
        return switch (random.nextInt(depth < 3 ? 4 : 2)) {
            case 0 ->
                List.of(
                                        ":7",
                                        ":x",
                                        "$-1",
                                        "*-1",
                                        "+\u00ff",
                                        "-\u00ff",
                                        "-",
                                        "-MOVED",
                                        "-MOVED 1 :0",
                                        "-ERR " + "word ".repeat(1000))
                                .get(random.nextInt(10))
                        + "\r\n";
            case 1 -> "$" + count + "\r\n" + "\u00fe".repeat(count) + "\r\n";
            default ->
                "*" + count + "\r\n"
                        + Stream.generate(() -> draw(random, depth + 1))
                                .limit(count)
                                .collect(Collectors.joining());
        };
    }

    @Test
    void theReportsOfOneClusterKeepOnlySoMuch() throws MalformedReply {
        ReportBudget budget = new ReportBudget(20);
        List<NodeReport> reports = new ArrayList<>();
        for (int server = 0; server < 20; server++) {
            reports.add(budget.admit(listing(server, 2000, budget)));
        }
        assertThat(reports.getFirst()).isInstanceOf(Reachable.class);
        assertThat(reports).filteredOn(Reachable.class::isInstance).hasSizeLessThan(5);
        assertThat(reports.getLast())
                .isEqualTo(new Unreachable(
                        Reason.COMPLAINS,
                        "its replies exceed what the operator keeps for a cluster of this size; it lists 2000 nodes"));
        assertThat(budget.admit(listing(20, 20, budget)))
                .as("a server with a usual view")
                .isInstanceOf(Reachable.class);
    }

    /** Returns the report of a server that lists nodes which no other one knows. */
    private static Reachable listing(int server, int nodes, ReportBudget budget) throws MalformedReply {
        NodesTable table = NodesTable.parse(
                IntStream.range(0, nodes)
                        .mapToObj(node -> "%020x%020x 10.0.0.1:6379@16379 %smaster - 0 0 0 connected\n"
                                .formatted(server, node, node == 0 ? "myself," : ""))
                        .collect(Collectors.joining()),
                budget.known());
        return new Reachable(
                table.self(),
                "9.1.2",
                Role.PRIMARY,
                Optional.empty(),
                new ReplicationOffset(0),
                true,
                0,
                table.view(),
                List.of(),
                new NodeReport.MemoryUse(0, 0),
                new TreeMap<>());
    }
}
