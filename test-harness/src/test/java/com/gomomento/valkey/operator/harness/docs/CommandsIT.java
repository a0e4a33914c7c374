package com.gomomento.valkey.operator.harness.docs;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.OperatorLog;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every command that a page shows is run against this instance, and must print what the page shows after it. Those that would end the
 * instance or are this run themselves are on a list, each with its reason. A block that needs a real disaster has its reason on the page. The commands restart the operator and drain a Kubernetes node.
 */
@ScenarioTest
@DisturbsKubernetes
class CommandsIT {

    private static final Duration FORMED = Duration.ofMinutes(2);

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

    /** Each command has a limit of its own. All of them together can take a slow machine more than a scenario's usual ten minutes. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void doWhatThePagesSay(Scenario scenario) throws IOException, InterruptedException {
        LocalCluster instance = scenario.bench().cluster();
        for (String shared : List.of("deploy", "examples")) {
            Files.createSymbolicLink(folder.resolve(shared), Pages.ROOT.resolve(shared));
        }
        ValkeyClusterHandle myCluster = clusterOfTheLogPage(scenario);

        try {
            Patience.untilNone(
                    FORMED,
                    "my-cluster to be Active",
                    () -> scenario.check(myCluster).state());
            String pod = myCluster.livePods().getFirst().getMetadata().getName();
            Files.writeString(folder.resolve("log"), operatorLog(scenario));
            String image = GuestOperator.shipped(scenario, Deployment.class)
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .getContainers()
                    .getFirst()
                    .getImage();
            List<String> failures = new ArrayList<>();
            int run = 0;
            for (Pages.Block block : blocks()) {
                Optional<String> file = block.file().filter(name -> !name.contains("/"));
                if (file.isPresent()) {
                    Files.writeString(folder.resolve(file.get()), block.commands());
                }
                List<String> commands = Reader.commands(block).stream()
                        .filter(command -> !NOT_HERE.containsKey(command)
                                && !NEEDS_DOCKER.matcher(command).matches())
                        .map(command -> command.replace(POD_ON_THE_PAGE, pod).replace(IMAGE_ON_THE_PAGE, image))
                        .toList();
                failures.addAll(new Reader(instance, folder).run(block, commands));
                run += commands.size();
            }
            assertThat(failures).isEmpty();
            assertThat(run).as("commands that were run").isGreaterThan(100);

        } finally {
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
        assertThat(blocks().stream().flatMap(block -> Reader.commands(block).stream()))
                .containsAll(NOT_HERE.keySet());
    }

    /** The quickstart ends with the sample cluster that all other pages use. The README creates the cluster shop, and APPLICATION.md deletes it. */
    private static List<Pages.Block> blocks() {
        return Stream.concat(Stream.of("docs/user/START.md", "README.md"), Pages.all().stream())
                .distinct()
                .filter(page ->
                        !DataPagesIT.PAGES.contains(page) && !page.equals(MigrateIT.PAGE) && !Guide.isGuide(page))
                .flatMap(page -> Pages.blocks(page).stream())
                .toList();
    }

    /** What docs/user/LOGGING.md speaks of. */
    private static ValkeyClusterHandle clusterOfTheLogPage(Scenario scenario) {
        scenario.bench()
                .client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("my-app")
                        .endMetadata()
                        .build())
                .serverSideApply();
        return scenario.handle("my-app", "my-cluster").create(Manifests.cluster(scenario.plainConfig(), 1, 0));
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

    private static Path sample() {
        return Pages.ROOT.resolve("deploy/samples/cluster-3x1.yaml");
    }

    /** The pages' commands change the operator's environment and leave a sample behind. */
    private static void restore(Scenario scenario) {
        scenario.bench().kubectl().run("delete", "--ignore-not-found", "-f", sample().toString());
        scenario.bench()
                .kubectl()
                .run(
                        "delete",
                        "--ignore-not-found",
                        "-n",
                        "default",
                        "valkeycluster/secure",
                        "valkeycluster/legacy",
                        "valkeycluster/shop",
                        "pod/visitor",
                        "job/secure-benchmark",
                        "secret/secure-tls",
                        "secret/shop-password");
        scenario.bench().kubectl().run("uncordon", "node3");
        scenario.bench().client().namespaces().withName("my-app").delete();
        scenario.bench()
                .kubectl()
                .run("apply", "-f", Pages.ROOT.resolve("deploy/operator.yaml").toString());
        scenario.bench().operator().awaitRunning(1);
    }
}
