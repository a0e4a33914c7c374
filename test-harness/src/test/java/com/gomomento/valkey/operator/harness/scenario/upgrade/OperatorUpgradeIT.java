package com.gomomento.valkey.operator.harness.scenario.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Deployment is upgraded with the commands of docs/user/UPGRADING.md. If the old pod stopped first, an image that can't be pulled
 * would leave no operator. If an operator of another format worked beside the new one, they would undo each other's work.
 */
@ScenarioTest
@DisturbsOperator
class OperatorUpgradeIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ABSENT = "unpublished.invalid/absent";

    /** An earlier operator that does nothing. It ignores SIGTERM, so the test decides when it is gone. */
    private static final String STAND_IN = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: valkey-operator, namespace: valkey-operator}
        spec:
          replicas: 1
          selector: {matchLabels: {LABEL: valkey-operator}}
          template:
            metadata: {labels: {LABEL: valkey-operator}}
            spec:
              serviceAccountName: valkey-operator
              terminationGracePeriodSeconds: 600
              securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: valkey-operator
                  image: docker.io/valkey/valkey:VERSION
                  command: [sleep, "3600"]
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        """;

    @TempDir
    private Path folder = Path.of(".");

    @AfterEach
    void restore(Scenario scenario) {
        kubectl(scenario, "delete", "replicaset", "-l", "!app");
        kubectl(scenario, "delete", "pod", "-l", "!app", "--force");
        kubectl(scenario, "delete", "pod", "-l", "!app.kubernetes.io/name", "--force");
        scenario.bench().operator().install();
    }

    @Test
    void anAbsentImageStopsNothing(Scenario scenario) throws IOException {
        String released = HostCommand.run(30, List.of("git", "show", "6594c212:deploy/operator.yaml"), "");
        // Only the Deployment, because today's image needs today's rights.
        String deployment = released.substring(released.lastIndexOf("---"));
        assertThat(deployment).contains("type: Recreate");
        apply(scenario, withImage(deployment, image(scenario)));
        kubectl(scenario, "rollout", "status", "deployment/valkey-operator", "--timeout=120s");
        scenario.bench().operator().awaitRunning(1);
        Pod old = scenario.bench().operator().pods().getFirst();

        apply(scenario, withImage(shipped(scenario), ABSENT + ":kubectl"));
        awaitFailedPull(scenario, ABSENT + ":kubectl", old);

        Path overlay = Files.createDirectory(folder.resolve("overlay")).toRealPath();
        Files.writeString(overlay.resolve("kustomization.yaml"), """
            resources: [%s]
            images: [{name: unpublished.invalid/valkey-operator, newName: %s, newTag: kustomize}]
            """.formatted(
                        overlay.relativize(deploy(scenario).toRealPath()), ABSENT));
        scenario.bench().kubectl().run("apply", "-k", overlay.toString());
        awaitFailedPull(scenario, ABSENT + ":kustomize", old);

        scenario.formed("shop", 1, 0);
        assertThat(scenario.operatorLines())
                .isNotEmpty()
                .allMatch(line -> line.pod().equals(name(old)));
    }

    @Test
    void v06StopsBeforeTheWorkBegins(Scenario scenario) throws IOException {
        Pod old = standIn(scenario, "app");
        apply(scenario, withImage(shipped(scenario), ABSENT + ":v06"));
        awaitFailedPull(scenario, ABSENT + ":v06", old);

        apply(scenario, shipped(scenario));
        worksOnlyAfter(scenario, old, () -> {});
    }

    /** Its Deployment has another selector, and kubectl apply --force would delete its pod at once. */
    @Test
    void anEarlyBuildIsOrphanedFirst(Scenario scenario) throws IOException {
        Pod old = standIn(scenario, "app.kubernetes.io/name");
        kubectl(scenario, "delete", "deployment", "valkey-operator", "--cascade=orphan");
        apply(scenario, withImage(shipped(scenario), ABSENT + ":early"));
        awaitFailedPull(scenario, ABSENT + ":early", old);

        apply(scenario, shipped(scenario));
        worksOnlyAfter(
                scenario,
                old,
                () -> kubectl(scenario, "delete", "replicaset", "-l", "app.kubernetes.io/name=valkey-operator,!app"));
    }

    private static void worksOnlyAfter(Scenario scenario, Pod old, Runnable lastStep) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 1, 0);
        Patience.until(
                LIMIT,
                "the new operator to wait for " + name(old) + " twice",
                () -> scenario.bench().log().lines().stream()
                                .filter(line -> line.says("waiting for an earlier operator to stop"))
                                .filter(line -> line.text().contains(name(old)))
                                .count()
                        >= 2);
        lastStep.run();
        Patience.until(LIMIT, name(old) + " to be told to stop", () -> isStopping(scenario, old));
        assertThat(cluster.pods()).isEmpty();
        assertThat(scenario.operatorLines()).isEmpty();

        kubectl(scenario, "delete", "pod", name(old), "--force");
        scenario.check(cluster).settled(LIMIT);
    }

    private Pod standIn(Scenario scenario, String label) throws IOException {
        kubectl(scenario, "delete", "deployment", "valkey-operator");
        scenario.bench().operator().awaitRunning(0);
        apply(scenario, STAND_IN.replace("LABEL", label).replace("VERSION", Scenario.SERVER_VERSION));
        kubectl(scenario, "rollout", "status", "deployment/valkey-operator", "--timeout=120s");
        return pods(scenario).findFirst().orElseThrow();
    }

    private static void awaitFailedPull(Scenario scenario, String image, Pod old) {
        Patience.until(
                LIMIT,
                "the pull of " + image + " to fail",
                () -> pods(scenario)
                        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
                        .filter(status -> status.getImage().equals(image))
                        .map(status -> status.getState().getWaiting())
                        .anyMatch(waiting ->
                                waiting != null && waiting.getReason().contains("ImagePull")));
        assertThat(isStopping(scenario, old)).as("the old pod is stopping").isFalse();
    }

    private static boolean isStopping(Scenario scenario, Pod old) {
        return pods(scenario)
                .noneMatch(
                        pod -> name(pod).equals(name(old)) && pod.getMetadata().getDeletionTimestamp() == null);
    }

    private static Stream<Pod> pods(Scenario scenario) {
        return scenario.bench().client().pods().inNamespace(Operator.NAMESPACE).list().getItems().stream();
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    private static String image(Scenario scenario) {
        return scenario.bench()
                .operator()
                .pods()
                .getFirst()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    private static String withImage(String manifest, String image) {
        return manifest.replaceFirst("image: .*", "image: " + image);
    }

    private static Path deploy(Scenario scenario) {
        return scenario.bench().cluster().repository().resolve("deploy");
    }

    private static String shipped(Scenario scenario) throws IOException {
        return Files.readString(deploy(scenario).resolve("operator.yaml"));
    }

    private void apply(Scenario scenario, String manifest) throws IOException {
        kubectl(
                scenario,
                "apply",
                "-f",
                Files.writeString(folder.resolve("manifest.yaml"), manifest).toString());
    }

    private static void kubectl(Scenario scenario, String... arguments) {
        scenario.bench()
                .kubectl()
                .run(Stream.concat(Stream.of("-n", Operator.NAMESPACE), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
