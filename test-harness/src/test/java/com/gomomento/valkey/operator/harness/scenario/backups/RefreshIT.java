package com.gomomento.valkey.operator.harness.scenario.backups;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Staging takes the newest backup of production in place, and an upgrade that can't be undone gets its backup. */
@ScenarioTest
@LeavesOperatorAlone
class RefreshIT {
    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void thePluginAndTheCronJobRefreshStaging(Scenario scenario, @TempDir Path folder) throws IOException {
        Backups backups = new Backups(scenario);
        Map<String, Object> store = backups.volume();
        ValkeyClusterHandle production = scenario.handle("production")
                .create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("backup", Map.of("store", store))));
        scenario.check(production).settled(LIMIT);
        backUp("first", production, backups);
        Path claim = Files.writeString(folder.resolve("claim.yaml"), """
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: undo},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """);
        kubectl(scenario, "apply -n -f " + claim);
        ValkeyClusterHandle staging = scenario.handle("shop-valkey")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        1,
                        0,
                        Map.of(
                                "password", Map.of(),
                                "backup", Map.of("store", Map.of("volume", Map.of("claimName", "undo"))),
                                "bootstrap", Map.of("restore", Map.of("store", store, "newest", true)))));
        staging.awaitState("Active", LIMIT);
        String password = new Binding(scenario, "shop-valkey").value("password");
        backUp("second", production, backups);

        kubectl(scenario, "apply -n -f " + Files.writeString(folder.resolve("refresh.yaml"), cronJob(scenario)));
        kubectl(scenario, "create job monday -n --from=cronjob/refresh-shop-valkey");
        Patience.until(
                LIMIT,
                "the Job to end",
                () -> kubectl(scenario, "get job monday -n -o 'jsonpath={.status.conditions[*].type}'")
                        .matches("(?s).*(Complete|Failed).*"));

        assertThat(kubectl(scenario, "logs job/monday -n"))
                .contains("backup second is restored", "The data is of 2", "valkeybackup.valkey.gomomento.com/");
        assertThat(kubectl(scenario, "valkey cli shop-valkey -n -- get week").strip())
                .isEqualTo("second");
        assertThatThrownBy(() -> kubectl(scenario, "valkey restore shop-valkey --from-source third --yes -n"))
                .hasMessageContainingAll("nothing was changed", "second");
        assertThat(kubectl(scenario, "valkey restore shop-valkey --from-source first --yes -n"))
                .contains("Completed", "the data is of 2");
        assertThatThrownBy(() -> kubectl(scenario, "valkey restore production --from-source -n"))
                .hasMessageContaining("production names no store that it was made from");
        assertThat(kubectl(scenario, "valkey cli shop-valkey -n -- get week").strip())
                .isEqualTo("first");
        assertThat(new Binding(scenario, "shop-valkey").value("password")).isEqualTo(password);
    }

    @ParameterizedTest(name = "named during a hibernation: {0}")
    @ValueSource(booleans = {false, true})
    void anUpgradeToANewFormatWaitsForItsBackup(boolean hibernates, Scenario scenario) {
        Backups backups = new Backups(scenario);
        String old =
                scenario.config("old", scenario.image(Scenario.serverVersions().getLast()), Map.of());
        Map<String, Object> fields = new HashMap<>(Map.of("backup", Map.of("store", backups.volume())));
        if (hibernates) {
            fields.put("storage", Map.of("size", "1Gi"));
        }
        ValkeyClusterHandle shop = scenario.handle("shop").create(Backups.spec(old, 1, 0, fields));
        scenario.check(shop).settled(LIMIT);
        shop.writeCanaries();
        Pod before = shop.member(0, true);

        if (hibernates) {
            shop.patch(Map.of("hibernate", true));
            kubectl(scenario, "wait --for=condition=Hibernating valkeycluster/shop -n --timeout=120s");
        }

        shop.patch(Map.of("configRef", scenario.plainConfig(), "hibernate", false));

        scenario.check(shop).replaced(before, LIMIT);
        assertThat(backups.names()).singleElement().asString().startsWith("shop-before-valkey-9-1-");
        ValkeyClusterHandle back = scenario.handle("back")
                .create(Backups.spec(
                        old,
                        1,
                        0,
                        Map.of(
                                "bootstrap",
                                Map.of(
                                        "restore",
                                        Map.of("backupRef", backups.names().getFirst())))));
        scenario.check(back).settled(LIMIT);
        back.canaries().assertAll();
    }

    private static void backUp(String week, ValkeyClusterHandle production, Backups backups) {
        kubectl(backups.scenario(), "valkey cli production -n -- set week " + week);
        backups.take(week, production);
    }

    /** This Kubernetes can't pull an image with kubectl. So the server's image stands for it, with the host's kubectl. */
    private static String cronJob(Scenario scenario) throws IOException {
        scenario.bench()
                .kubectl()
                .run(
                        "label",
                        "--overwrite",
                        "namespace",
                        scenario.namespace(),
                        "pod-security.kubernetes.io/enforce=privileged");
        return Files.readString(Path.of("../deploy/samples/refresh-staging.yaml"))
                .replaceFirst(
                        "image: .*",
                        "image: docker.io/valkey/valkey:" + Scenario.SERVER_VERSION
                                + "\n              volumeMounts: [{name: kubectl, mountPath: /usr/local/bin/kubectl}]")
                .replace(
                        "          containers:",
                        "          volumes: [{name: kubectl, hostPath: {path: "
                                + Path.of(System.getenv("VALKEY_OPERATOR_IT_BIN_DIR"), "kubectl")
                                        .toRealPath() + "}}]\n          containers:");
    }
}
