package com.gomomento.valkey.operator.harness.docs;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.OperatorLog;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows each page alone, as a reader does who has only done the quickstart. Every command must print what the page shows after it.
 * Commands that would end this instance, or that are this run themselves, are on a list with their reasons. A block that needs a real
 * disaster has its reason on the page. {@code VALKEY_OPERATOR_IT_PAGES} chooses pages by a regular expression.
 */
@ScenarioTest
@DisturbsKubernetes
class CommandsIT {

    private static final Duration FORMED = Duration.ofMinutes(2);
    private static final List<String> SHARED = List.of("deploy", "examples");
    private static final String CATALOG = "deploy/catalog.yaml";
    private static final String SAMPLE = "deploy/samples/cluster-3x1.yaml";
    private static final String LOG_PAGE = "docs/user/LOGGING.md";

    private static final String OWN_INSTANCE = "starts an instance of its own; the group week plays a day of it";
    private static final String WRITES =
            "writes into the checkout; ./dev test quick runs the same tests without writing";

    /** Commands that are not run here, and why that proves them all the same. */
    private static final Map<String, String> NOT_HERE = Map.ofEntries(
            entry("./dev up", "the start of this instance takes the same steps, and ./dev test local runs it"),
            entry("./dev down", "this instance ends with it, and ./dev test local runs it"),
            entry("./dev test", "./dev test all runs it before this test"),
            entry("./dev test all", "it runs this test"),
            entry("./dev test soak", OWN_INSTANCE),
            entry("./dev test soak --minutes 60", OWN_INSTANCE),
            entry("./dev test soak --seed 6681 --days 2", OWN_INSTANCE),
            entry("./dev test soak --list", OWN_INSTANCE),
            entry(
                    "./mvnw -q -pl core test -Dtest='PlanTranscript*,DecisionTableTest'"
                            + " -Dtest.jvm.args=-Dtranscripts.write=true",
                    WRITES),
            entry(
                    "./mvnw -q -pl test-harness -am test -Dtest=WeekTest -Dsurefire.failIfNoSpecifiedTests=false"
                            + " -Dtest.jvm.args=-Dtranscripts.write=true",
                    WRITES),
            entry("./dev sim --seeds 2000 --from 1", "./dev test all runs as many"),
            entry("./dev sim --small-scope", "./dev test all explores most of these states"),
            entry("./dev sim --probe", "./dev test all runs a part of these journeys"),
            entry("git diff", "shows what the line before it wrote"));

    /** The test machine has neither Docker nor kind. This instance has the operator's image already. */
    private static final Pattern NEEDS_DOCKER =
            Pattern.compile("(docker (build|push)|kind load docker-image) .*|kind create cluster");

    /** The reader's own image, for which the one in this instance stands. */
    private static final String IMAGE_ON_THE_PAGE = "YOUR/IMAGE:TAG";

    /** A pod that a page names, of a cluster that this test makes. */
    private static final String POD_ON_THE_PAGE = "my-cluster-8c04d";

    @TempDir
    private Path folder = Path.of(".");

    static List<String> pages() {
        String chosen = System.getenv().getOrDefault("VALKEY_OPERATOR_IT_PAGES", "");
        return Pages.all().stream()
                .filter(Pattern.compile(chosen).asPredicate())
                .filter(page -> !commands(page).isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void doWhatThePagesSay(String page, Scenario scenario) throws IOException, InterruptedException {
        for (String shared : SHARED) {
            Files.createSymbolicLink(folder.resolve(shared), Pages.ROOT.resolve(shared));
        }
        Reader reader = new Reader(scenario.bench().cluster(), folder);
        String image = GuestOperator.shipped(scenario, Deployment.class)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
        try {
            createWhatThePageAssumes(page, scenario);
            String pod = page.equals(LOG_PAGE) ? podOfTheLogPage(scenario) : POD_ON_THE_PAGE;
            List<String> failures = new ArrayList<>();
            for (Pages.Block block : blocks(page)) {
                Optional<String> file = block.file().filter(name -> !name.contains("/"));
                if (file.isPresent()) {
                    Files.writeString(folder.resolve(file.get()), block.commands());
                }
                List<String> commands = Reader.commands(block).stream()
                        .filter(CommandsIT::runsHere)
                        .map(command -> command.replace(POD_ON_THE_PAGE, pod).replace(IMAGE_ON_THE_PAGE, image))
                        .toList();
                failures.addAll(reader.run(block, commands));
            }
            assertThat(failures).as(page).isEmpty();
        } finally {
            for (String shared : SHARED) {
                Files.delete(folder.resolve(shared));
            }
            restore(scenario);
        }
    }

    @Test
    void manifestsOnPagesApply(Scenario scenario) throws IOException {
        int applied = 0;
        for (String page : Pages.all().stream()
                .filter(name -> !Guide.isGuide(name) && !name.equals(MigrateIT.PAGE))
                .toList()) {
            for (Pages.Block block : Pages.blocks(page, "yaml")) {
                // This instance has no Prometheus operator and no cert-manager, whose example "./dev bench tls" runs.
                if (block.commands().contains("apiVersion:")
                        && !block.commands().contains("monitoring.coreos.com/")
                        && !block.commands().contains("cert-manager.io/")) {
                    Path file = folder.resolve("manifest-" + applied + ".yaml");
                    // The namespace that examples name does not exist here.
                    Files.writeString(file, block.commands().replace("namespace: shop", "namespace: default"));
                    scenario.bench().kubectl().run("apply", "--dry-run=server", "-f", file.toString());
                    applied++;
                }
            }
        }
        assertThat(applied).isPositive();
    }

    @Test
    void onlyWhatThePagesShowIsExcused() {
        List<String> shown = Pages.all().stream()
                .flatMap(page -> blocks(page).stream())
                .flatMap(block -> Reader.commands(block).stream())
                .toList();
        assertThat(shown).containsAll(NOT_HERE.keySet());
        assertThat(shown).filteredOn(CommandsIT::runsHere).hasSizeGreaterThan(100);
    }

    /** Returns the blocks that no other test follows. */
    private static List<Pages.Block> blocks(String page) {
        if (Guide.isGuide(page) || page.equals(MigrateIT.PAGE) || page.equals(DataPagesIT.TLS_SWITCH)) {
            return List.of();
        }
        List<Pages.Block> keptVolume = Pages.section(KeptVolumePage.PAGE, KeptVolumePage.HEADING);
        return Pages.blocks(page).stream()
                .filter(block -> !keptVolume.contains(block))
                .toList();
    }

    private static List<String> commands(String page) {
        return blocks(page).stream()
                .flatMap(block -> Reader.commands(block).stream())
                .filter(CommandsIT::runsHere)
                .toList();
    }

    private static boolean runsHere(String command) {
        return !NOT_HERE.containsKey(command) && !NEEDS_DOCKER.matcher(command).matches();
    }

    /** A guide may assume the catalog and the quickstart's cluster. A page for developers may assume the cluster of {@code ./dev up}. */
    private void createWhatThePageAssumes(String page, Scenario scenario) throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        String commands = String.join("\n", commands(page));
        Pages.Block shop = Pages.oneObject();
        boolean hasManifest =
                blocks(page).stream().anyMatch(block -> block.file().equals(shop.file()));
        if (hasManifest && commands.contains(CATALOG)) {
            // The quickstart and the README begin from nothing.
            return;
        }
        kubectl.run("apply", "-f", Pages.ROOT.resolve(CATALOG).toString());
        Path manifest = Files.writeString(folder.resolve(shop.file().orElseThrow()), shop.commands());
        if (!hasManifest && commands.contains("shop-valkey")) {
            create(manifest, "shop-valkey", scenario);
        }
        if (!page.startsWith("docs/user/") && commands.contains("sample")) {
            create(Pages.ROOT.resolve(SAMPLE), "sample", scenario);
        }
    }

    private static void create(Path manifest, String cluster, Scenario scenario) {
        scenario.bench().kubectl().run("apply", "-n", "default", "-f", manifest.toString());
        scenario.handle("default", cluster).awaitState("Active", FORMED);
    }

    /** Creates the cluster that the page about logs speaks of, saves the operator's log, and returns a pod of that cluster. */
    private String podOfTheLogPage(Scenario scenario) throws IOException {
        scenario.bench().kubectl().run("create", "namespace", "my-app");
        ValkeyClusterHandle cluster =
                scenario.handle("my-app", "my-cluster").create(Manifests.cluster(scenario.plainConfig(), 1, 0));
        cluster.awaitState("Active", FORMED);
        Files.writeString(folder.resolve("log"), operatorLog(scenario));
        return cluster.livePods().getFirst().getMetadata().getName();
    }

    /** A log with at least one line for every filter on the page. */
    private static String operatorLog(Scenario scenario) {
        List<OperatorLog.Line> lines = Patience.untilFound(
                Duration.ofSeconds(60),
                "a heartbeat of my-cluster",
                () -> Optional.of(scenario.bench().log().of("my-app"))
                        .filter(found -> found.stream().anyMatch(line -> line.says("ACL reconcile tick"))));
        String warning = lines.getFirst().text().replaceFirst("\"level\":\"INFO\"", "\"level\":\"WARN\"");
        return lines.stream().map(OperatorLog.Line::text).collect(Collectors.joining("\n")) + "\n" + warning + "\n";
    }

    /** No page may depend on what another has left behind. */
    private static void restore(Scenario scenario) {
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run("delete", "valkeyclusters,valkeybackups,jobs", "--all", "-n", "default");
        kubectl.run("delete", "pods", "--all", "-n", "default", "--grace-period=1");
        kubectl.run("delete", "pvc,secrets,networkpolicies", "--all", "-n", "default");
        for (String file : List.of(SAMPLE, CATALOG)) {
            kubectl.run(
                    "delete",
                    "--ignore-not-found",
                    "-f",
                    Pages.ROOT.resolve(file).toString());
        }
        kubectl.run("delete", "--ignore-not-found", "--wait=false", "namespace", "my-app");
        kubectl.run("uncordon", "node1", "node2", "node3");
        kubectl.run("apply", "-f", Pages.ROOT.resolve("deploy/operator.yaml").toString());
        scenario.bench().operator().scale(1);
    }
}
