package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A busy valkey-py and an idle redis-py with the blocks of the manual, and an idle redis-py with only the address, the login and the CA. Each
 * is one process for as long as its cluster has its address.
 */
final class RealClients implements AutoCloseable {

    private static final int SHOWN_LINES = 5;

    private record Client(String name, Process process, Path log) {}

    private final Tenant tenant;
    private final List<Client> clients = new ArrayList<>();
    private Map<String, String> connection = Map.of();
    private int questions;

    /** The sharded cluster that an earlier release has created. It keeps {@code addresses: Pod}, which strands clients with defaults. */
    private final Optional<String> withAddressesOfPods;

    RealClients(Tenant tenant, Day first) {
        this.tenant = tenant;
        this.withAddressesOfPods = first.operation() == Operation.UPGRADE_OPERATOR
                        && !first.before().has(Feature.STANDALONE)
                ? Optional.of(tenant.cluster().name())
                : Optional.empty();
    }

    /** Requires that all reach every shard. Call it while the cluster is well. */
    void work() {
        // The servers of such a cluster name themselves by a domain that only clients outside of Kubernetes can
        // resolve.
        if (tenant.specs().shape().has(Feature.OUTSIDE)
                && !tenant.specs().shape().has(Feature.STANDALONE)) {
            close();
            return;
        }
        try {
            Map<String, String> now = tenant.scenario()
                    .bench()
                    .client()
                    .configMaps()
                    .inNamespace(tenant.scenario().namespace())
                    .withName(tenant.cluster().name() + "-connection")
                    .require()
                    .getData();
            if (!Objects.equals(now.get("VALKEY_URL"), connection.get("VALKEY_URL"))) {
                close();
                connection = now;
                start("valkey-py", "busy");
                start("redis-py", "idle");
                if (!withAddressesOfPods.equals(Optional.of(tenant.cluster().name()))) {
                    start("redis-py", "defaults");
                }
            }
            questions++;
            for (Client client : clients) {
                ask(client);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(String library, String way) throws IOException {
        Path root = tenant.scenario().bench().cluster().repository();
        Path folder = Files.createTempDirectory(
                Files.createDirectories(root.resolve("test-harness/target/clients")), library);
        ServerView.Login login = tenant.door()
                .login()
                .or(() -> Door.OPEN.as("default", "any").login())
                .orElseThrow();
        Files.writeString(folder.resolve("username"), login.user());
        Files.writeString(folder.resolve("password"), login.password());
        Files.writeString(folder.resolve("ca.crt"), connection.getOrDefault("ca.crt", ""));
        ProcessBuilder builder = new ProcessBuilder(
                        "python3",
                        "-B",
                        root.resolve("test-harness/clients/probes/week_probe.py")
                                .toString(),
                        library,
                        way)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().putAll(connection);
        builder.environment()
                .putAll(Map.of(
                        "VALKEY_LOGIN", folder.toString(),
                        "VALKEY_CA", folder.resolve("ca.crt").toString(),
                        "PYTHONPATH",
                                System.getenv("VALKEY_OPERATOR_IT_PYTHON_CLIENTS") + ":"
                                        + root.resolve("examples/clients")));
        clients.add(new Client(library + " (" + way + ")", builder.start(), folder.resolve("log")));
    }

    private void ask(Client client) throws IOException {
        if (client.process().isAlive()) {
            client.process().getOutputStream().write("\n".getBytes(StandardCharsets.UTF_8));
            client.process().getOutputStream().flush();
        }
        Patience.untilNone(Checks.LIMIT, "CLIENT: " + client.name() + " to reach every shard", () -> {
            List<String> lines = printed(client);
            if (lines.stream().filter("ok"::equals).count() >= questions) {
                return List.of();
            }
            String last = "it has printed " + lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
            if (!client.process().isAlive()) {
                throw new ScenarioFailure("CLIENT: " + client.name() + " has ended; " + last);
            }
            return List.of(last);
        });
    }

    private static List<String> printed(Client client) {
        try {
            return Files.readAllLines(client.log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        clients.forEach(client -> client.process().destroyForcibly());
        clients.clear();
        connection = Map.of();
        questions = 0;
    }
}
