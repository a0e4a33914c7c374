package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.MainScenario;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Users change on running servers. */
@ScenarioTest
@MainScenario
@LeavesOperatorAlone
class UsersIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Door APP = Door.OPEN.as("app", "first password of app");

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void whatIsRevokedEndsAndAllElseStays(String version, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Manifests.cluster(scenario.config("own", scenario.image(version), Map.of()), 1, 1));
        scenario.check(cluster).settled(LIMIT);
        String host = cluster.member(0, true).getStatus().getPodIP();
        String all = scenario.fullRole();
        try (RespConnection stranger = connect(host, Door.OPEN)) {
            users(scenario, cluster, List.of(APP.binding(all, "キャッシュ:*")));
            assertClosed(stranger);
            assertThat(cluster.addresses()).noneMatch(Door.OPEN::opens).allMatch(APP::opens);
        }
        try (RespConnection bystander = connect(host, Door.TESTER);
                RespConnection app = connect(host, APP)) {
            app.call("SET", "キャッシュ:1", "x").text();
            assertThat(app.call("SET", "other", "x")).isInstanceOf(Reply.Failure.class);

            scenario.secret("app", Map.of("password", "zweites Paßwort\n"));
            Door second = Door.OPEN.as("app", "zweites Paßwort");
            Map<String, Object> binding = new HashMap<>(APP.binding(all, "*"));
            binding.put("passwordSecretRefs", List.of(Map.of("name", "app")));
            users(scenario, cluster, List.of(binding));
            assertThat(cluster.addresses()).allMatch(second::opens);
            assertThat(app.call("SET", "other", "x").text())
                    .as("more passwords and keys close nothing")
                    .isEqualTo("OK");

            scenario.secret("app", Map.of("password", "third password"));
            Patience.until(
                    LIMIT,
                    "the Secret to be followed",
                    () -> cluster.addresses().stream().noneMatch(second::opens));
            assertClosed(app);

            binding.put("enabled", false);
            for (List<Map<String, Object>> less :
                    List.of(List.of(APP.binding(all, "few:*")), List.of(binding), List.<Map<String, Object>>of())) {
                users(scenario, cluster, List.of(APP.binding(all, "*")));
                try (RespConnection revoked = connect(host, APP)) {
                    users(scenario, cluster, less);
                    assertClosed(revoked);
                }
            }
            assertThat(bystander.call("PING").text()).isEqualTo("PONG");
        }
        assertThat(scenario.history().podNames()).hasSize(2);
        scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(3));
    }

    @Test
    void aTypoAndEditsByHandHarmNothing(Scenario scenario) throws IOException {
        String role = scenario.make(ValkeyKind.ROLE, scenario.namespace() + "-app", allowing("pnig"));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 1));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*"), APP.binding(role, "*")));
        ValkeyClusterHandle cluster =
                scenario.handle("shop").through(Door.TESTER).create(spec);
        assertThat(cluster.awaitState("Invalid", LIMIT).message()).contains("'+pnig'", role, "Unknown command");
        assertThat(cluster.addresses()).noneMatch(Door.OPEN::opens);
        scenario.change(ValkeyKind.ROLE, role, allowing("ping"));
        scenario.check(cluster).settled(LIMIT);

        scenario.change(ValkeyKind.ROLE, role, allowing("json.get"));
        cluster.awaitMessage("'+json.get'", LIMIT);
        scenario.secret("shop-access", Map.of("users.acl", "user default on nopass +@all\n"));
        Patience.pause(Duration.ofSeconds(2));
        scenario.deleteSecret("shop-access");
        Pod lost = cluster.member(0, true);
        scenario.faults().kill(lost);
        scenario.check(cluster).replacedThough(lost, "Invalid", LIMIT);
        assertThat(cluster.addresses()).allMatch(APP::opens).noneMatch(Door.OPEN::opens);
        assertThat(scenario.history().podNames()).hasSize(3);

        String host = cluster.addresses().getFirst();
        try (RespConnection admin = connect(host, Door.TESTER)) {
            admin.call("ACL", "SETUSER", "default", "on", "nopass", "+@all").text();
        }
        Patience.until(
                LIMIT,
                "one line about it",
                () -> scenario.operatorLines().stream()
                                .filter(line -> line.says("users were changed by somebody else, setting them back"))
                                .count()
                        == 1);
        assertThat(Door.OPEN.opens(host)).isFalse();
        assertThat(scenario.operatorLines()).anyMatch(line -> line.says("ACL LOAD failed, will retry next tick"));
    }

    @Test
    void internalPasswordsRotateUnderWrites(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 1);
        try (Writer writer = cluster.startWriter()) {
            for (String turn : List.of("1", "2")) {
                Door old = new Door(Optional.of(cluster.operatorLogin()), Optional.empty());
                cluster.annotate(ClusterDeclaration.ROTATE, turn);
                Patience.until(
                        LIMIT,
                        "the old password to be refused",
                        () -> cluster.addresses().stream().noneMatch(old::opens));
                scenario.check(cluster).settled(LIMIT);
            }
            ServerView.Login rotated = cluster.operatorLogin();
            scenario.deleteSecret("shop-internal");
            Pod lost = cluster.member(0, false);
            scenario.faults().kill(lost);
            scenario.check(cluster).replaced(lost, LIMIT);
            assertThat(cluster.operatorLogin()).isEqualTo(rotated);
            writer.stop();
            assertThat(writer.failures()).isEmpty();
            writer.assertNothingLost();
        }
        assertThat(scenario.history().podNames()).hasSize(5);
    }

    private static Map<String, Object> allowing(String command) {
        return Map.of("commands", List.of(Map.of("name", command, "access", "allow")));
    }

    /** Returns as soon as the state is Active, which must mean that these users and the tester are in force. */
    private static void users(Scenario scenario, ValkeyClusterHandle cluster, List<Map<String, Object>> others) {
        cluster.patch(Map.of(
                "acl",
                Stream.concat(others.stream(), Stream.of(Door.TESTER.binding(scenario.fullRole(), "*")))
                        .toList()));
        cluster.awaitState("Active", LIMIT);
    }

    private static RespConnection connect(String host, Door door) throws IOException {
        return RespConnection.open(host, door, LIMIT);
    }

    private static void assertClosed(RespConnection connection) {
        assertThatThrownBy(() -> connection.call("PING")).isInstanceOf(IOException.class);
    }
}
