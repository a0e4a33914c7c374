package com.gomomento.valkey.operator.harness.scenario.status;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the administrator of one namespace does without further rights. */
@ScenarioTest
@LeavesOperatorAlone
class TeamTicketsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String ADMIN = " --as=admin-of-team -n";
    private static final String VIEW = " --as=viewer-of-team -n";

    @ParameterizedTest
    @CsvSource({"Standalone, 1, 0", "Cluster, 2, 1"})
    void aClusterHibernatesUnderWritesAndLosesNone(String mode, int shards, int replicas, Scenario scenario)
            throws IOException {
        Backups backups = new Backups(scenario);
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        shards,
                        replicas,
                        Map.of("mode", mode, "storage", Map.of("size", "1Gi"))));
        shop.awaitState("Active", LIMIT);
        String claims = kubectl(scenario, "get pvc -n -o name");
        // This key is in the first shard.
        Standalone server = new Standalone(scenario, shop, Door.USUAL);
        String primary = (shards == 1 ? server.primary() : shop.member(0, true))
                .getStatus()
                .getPodIP();
        long acknowledged = 0;
        try (RespConnection client = server.connect(primary)) {
            client.call("SET", "b", "0");
            shop.patch(Map.of("hibernate", true));
            Instant end = Instant.now().plusSeconds(60);
            while (Instant.now().isBefore(end)) {
                if (client.call("SET", "b", Long.toString(acknowledged + 1)).equals(new Reply.Text("OK"))) {
                    acknowledged++;
                }
                LockSupport.parkNanos(2_000_000);
            }
        } catch (IOException | UncheckedIOException e) {
            assertThat(acknowledged).as("writes before %s", e).isPositive();
        }

        kubectl(scenario, "wait --for=condition=Hibernating valkeycluster/shop -n --timeout=120s");
        Patience.until(LIMIT, "the pods to be gone", () -> shop.podNames().isEmpty());
        assertThat(kubectl(scenario, "valkey explain shop -n")).contains("is Active, 0/0 pods ready, and hibernates");
        assertThat(kubectl(scenario, "get pvc -n -o name")).isEqualTo(claims);

        shop.patch(Map.of("hibernate", false));

        kubectl(scenario, "wait --for=condition=Ready valkeycluster/shop -n --timeout=180s");
        assertThat(Long.parseLong(
                        kubectl(scenario, "valkey cli shop -n -- get b").strip()))
                .isBetween(acknowledged, acknowledged + 1);
        assertThat(backups.condition(shop, "DataLost")).isEmpty();
        assertThat(kubectl(scenario, "get pvc -n -o name"))
                .contains(claims.strip().split("\n"));
    }

    @Test
    void aUserHasItsOwnSecretUntilItIsRemoved(Scenario scenario) {
        Map<String, Object> user = Map.of(
                "username",
                "reports",
                "permissions",
                List.of(Map.of("roleRef", scenario.fullRole())),
                "secret",
                Map.of("name", "reports-app", "annotations", Map.of("example.com/mirror", "true")));
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("password", Map.of(), "acl", List.of(user))));
        shop.awaitState("Active", LIMIT);
        String host = shop.pods().getFirst().getStatus().getPodIP();
        Binding reports = new Binding(scenario, "reports");
        Door first = reports.door();
        assertThat(reports.value("username")).isEqualTo("reports");
        assertThat(first.opens(host)).isTrue();
        assertThat(kubectl(
                                scenario,
                                "get secrets -n -o 'jsonpath={.items[?(@.metadata.annotations.example\\.com/mirror)].metadata.name}'")
                        .strip())
                .isEqualTo("reports-app");

        kubectl(
                scenario,
                "patch secret shop-generated-password -n -p '{\"stringData\":{\"password-reports\":\"second\"}}'");
        Patience.until(
                LIMIT, "the new password", () -> reports.value("password").equals("second"));
        assertThat(reports.door().opens(host)).isTrue();
        assertThat(first.opens(host)).isTrue();

        kubectl(scenario, "delete secret shop-generated-password -n");
        Patience.until(
                LIMIT,
                "the password to be restored",
                () -> generated(scenario).contains("\"password-reports\":\"c2Vjb25k\""));

        Door second = reports.door();
        shop.patch(Map.of("acl", List.of()));
        Patience.until(LIMIT, "the login to end", () -> reports.secret().isEmpty() && !second.opens(host));
        assertThat(generated(scenario)).contains("\"password\":").doesNotContain("password-reports");
        assertThat(new Binding(scenario, "shop").door().opens(host)).isTrue();
    }

    private static String generated(Scenario scenario) {
        return kubectl(scenario, "get secret shop-generated-password -n --ignore-not-found -o 'jsonpath={.data}'");
    }

    @Test
    void aSlowCommandLeavesItsNameAndNoKey(Scenario scenario) {
        scenario.formed("shop", 1, 0);

        kubectl(scenario, "valkey cli shop -n -- eval 'for i = 1, 2e7 do end' 1 customer-4711");

        Patience.until(
                LIMIT, "the line", () -> scenario.operatorLines().stream().anyMatch(line -> line.says("slow command")));
        assertThat(kubectl(scenario, "valkey logs shop -n"))
                .containsPattern("slow command pod=\\S+ command=\"EVAL\" duration_ms=\\d+");
        assertThat(scenario.operatorLines())
                .noneMatch(line -> line.text().contains("4711\"") || line.text().contains("customer"));
    }

    @Test
    void thePluginWorksForAnAdministratorAndChangesNothingForAViewer(Scenario scenario) {
        Backups backups = new Backups(scenario);
        kubectl(scenario, "create rolebinding admin -n --clusterrole=admin --user=admin-of-team");
        kubectl(scenario, "create rolebinding view -n --clusterrole=view --user=viewer-of-team");
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(
                        scenario.plainConfig(), 2, 1, Map.of("backup", Map.of("store", backups.volume()))));
        scenario.check(shop).settled(LIMIT);
        Set<String> pods = shop.podNames();

        for (String who : List.of(ADMIN, VIEW)) {
            for (String command : List.of("status", "explain")) {
                assertThat(kubectl(scenario, "valkey " + command + " shop" + who))
                        .contains("shop is Active, 4/4")
                        .doesNotContain("operator");
            }
            assertThat(kubectl(scenario, "valkey report shop /dev/stdout" + who + " | cat"))
                    .contains("ValkeyNode");
            assertThatThrownBy(() -> kubectl(scenario, "valkey logs shop" + who))
                    .hasMessageContaining("Forbidden");
        }
        for (String command : List.of(
                "cli shop",
                "failover shop 0",
                "restart shop",
                "backup shop",
                "backups shop",
                "restore shop monday --yes")) {
            assertThatThrownBy(() -> kubectl(scenario, "valkey " + command + VIEW + " </dev/null"))
                    .hasMessageContaining("forbidden");
        }
        assertThat(shop.podNames()).isEqualTo(pods);

        kubectl(scenario, "valkey cli shop" + ADMIN + " -- set b first-shard");
        kubectl(scenario, "valkey cli shop" + ADMIN + " -- set a second-shard");
        assertThat(kubectl(scenario, "valkey cli shop" + ADMIN + " -- --memkeys"))
                .contains("# shard 0", "\"b\"", "# shard 1", "\"a\"");
        assertThat(kubectl(scenario, "valkey cli shop" + ADMIN + " -- dbsize")).contains("reaches only shard 0");
        kubectl(scenario, "valkey backup shop monday" + ADMIN);
        assertThat(kubectl(scenario, "valkey backups shop" + ADMIN)).contains("monday");
        assertThat(kubectl(scenario, "valkey restore shop monday --yes" + ADMIN))
                .contains("Completed, 2 keys");
        scenario.check(shop).settled(LIMIT);
        Pod primary = shop.member(0, true);
        kubectl(scenario, "valkey failover shop 0" + ADMIN);
        scenario.check(shop).replaced(primary, LIMIT);
        assertThat(kubectl(scenario, "valkey restart shop" + ADMIN)).contains("annotated");
    }
}
