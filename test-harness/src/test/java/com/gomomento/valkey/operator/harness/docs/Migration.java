package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Follows the page about Helm charts in a scenario's namespace, with a stand-in for the chart. */
final class Migration {
    static final Path CHARTS = Pages.ROOT.resolve("test-harness/charts");

    /** A stand-in with its options, and the key of the Secret in which the release has its password. */
    enum Chart {
        BITNAMI("bitnami-valkey", "", "shop-valkey", "valkey-password"),
        BITNAMI_WITHOUT_REPLICAS("bitnami-valkey", "--set architecture=standalone", "shop-valkey", "valkey-password"),
        BITNAMI_CACHE(
                "bitnami-valkey",
                "--set architecture=standalone --set-json"
                        + " 'commonConfiguration=\"maxmemory-policy allkeys-lru\\nnotify-keyspace-events Ex\"'",
                "shop-valkey",
                "valkey-password"),
        OFFICIAL("official-valkey", "", "shop-valkey-auth", "default-password");

        private final String folder;
        private final String options;
        private final String secret;
        private final String key;

        Chart(String folder, String options, String secret, String key) {
            this.folder = folder;
            this.options = options;
            this.secret = secret;
            this.key = key;
        }
    }

    private final Scenario scenario;
    private final Path folder;
    private final String config;

    Migration(Scenario scenario, Path folder) {
        this.scenario = scenario;
        this.folder = folder;
        this.config = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-overrides",
                Map.of(
                        "baseRef",
                        scenario.plainConfig(),
                        "overrides",
                        Map.of(
                                "maxMemory",
                                "1Gi",
                                "directives",
                                List.of("maxmemory-policy", "notify-keyspace-events"))));
    }

    /** Installs a stand-in as the release shop, and returns its password. */
    String install(Chart chart) throws IOException, InterruptedException {
        return installAs("shop", chart);
    }

    String installAs(String release, Chart chart) throws IOException, InterruptedException {
        run("helm install " + release + " " + CHARTS.resolve(chart.folder) + " -n default --wait " + chart.options, "");
        return password(chart);
    }

    /** Follows these steps of a section, or the whole section if it has no steps. */
    void follow(String heading, int... steps) throws IOException, InterruptedException {
        List<Pages.Block> blocks = new ArrayList<>();
        for (int step : steps.length == 0 ? new int[] {0} : steps) {
            assertThat(blocks.addAll(blocks(heading, step)))
                    .as("step %d of '%s' has a block", step, heading)
                    .isTrue();
        }
        for (Pages.Block block : blocks) {
            scenario.history().note("follow " + block);
            if (block.file().isPresent()) {
                Files.writeString(folder.resolve(block.file().get()), here(block.commands()));
            }
            List<String> commands =
                    Reader.commands(block).stream().map(this::here).toList();
            assertThat(new Reader(scenario.bench().cluster(), folder).run(block, commands))
                    .isEmpty();
        }
    }

    /** Runs a command that the page does not have, and checks that it prints this text. */
    void run(String command, String expected) throws IOException, InterruptedException {
        Pages.Block none = new Pages.Block(MigrateIT.PAGE, Integer.MAX_VALUE, "sh", command);
        assertThat(new Reader(scenario.bench().cluster(), folder).run(none, List.of(here(command))))
                .isEmpty();
        assertThat(Files.readString(folder.resolve("output"))).contains(expected);
    }

    /** Returns the commands of a step as the page has them. */
    static List<String> commands(String heading, int step) {
        return blocks(heading, step).stream()
                .flatMap(block -> Reader.commands(block).stream())
                .toList();
    }

    String config() {
        return config;
    }

    String host(String service) {
        return service + "." + scenario.namespace() + ".svc.cluster.local";
    }

    String clusterIp(String name) {
        Service service = scenario.bench()
                .client()
                .services()
                .inNamespace(scenario.namespace())
                .withName(name)
                .require();
        return service.getSpec().getClusterIP();
    }

    /** Returns the password that the Secret of the chart's release has now. */
    String password(Chart chart) {
        return password(chart.secret, chart.key);
    }

    String password(String secret, String key) {
        Map<String, String> data = scenario.bench()
                .client()
                .secrets()
                .inNamespace(scenario.namespace())
                .withName(secret)
                .require()
                .getData();
        return new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.UTF_8);
    }

    /** Returns the members of a set on the server at this address. */
    static List<String> members(String host, String password, String key) throws IOException {
        try (RespConnection server =
                RespConnection.open(host, Door.OPEN.as("default", password), Duration.ofSeconds(10))) {
            return server.call("SMEMBERS", key).items().stream()
                    .map(Reply::text)
                    .toList();
        }
    }

    private static List<Pages.Block> blocks(String heading, int step) {
        List<String> lines = Pages.lines(MigrateIT.PAGE);
        return Pages.blocks(MigrateIT.PAGE).stream()
                .filter(block -> isIn(lines.subList(0, block.line()), heading, step))
                .toList();
    }

    /** True if the last of these lines is under this heading, and in this step. The text before the first step is step 0. */
    private static boolean isIn(List<String> lines, String heading, int step) {
        int found = 0;
        for (String line : lines.reversed()) {
            if (line.startsWith("##")) {
                return line.endsWith("# " + heading) && found == step;
            }
            if (found == 0 && line.matches("\\d\\. .*")) {
                found = line.charAt(0) - '0';
            }
        }
        return false;
    }

    private String here(String text) {
        String helm = Objects.requireNonNull(
                System.getenv("VALKEY_OPERATOR_IT_HELM"), "./dev test it sets VALKEY_OPERATOR_IT_HELM");
        return text.replaceAll("(?<=namespace: |NAMESPACE=|-n |\\.)default\\b(?!-)", scenario.namespace())
                .replaceAll("configRef: .*", "configRef: " + config)
                .replace("memory: 512Mi", "memory: 128Mi")
                .replaceFirst("^helm ", helm + " ");
    }
}
