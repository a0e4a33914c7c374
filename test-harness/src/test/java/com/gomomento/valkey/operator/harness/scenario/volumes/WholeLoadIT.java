package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.ApplicationData;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.KeysOfEveryKind;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that starts from a volume has all its data, or the shard stays down and says why. No other volume is deleted until then. */
@ScenarioTest
@LeavesOperatorAlone
class WholeLoadIT {

    private static final Duration LIMIT = Claims.LIMIT;
    private static final String ACCEPT = "valkey.gomomento.com/accept-partial-load";

    /** Valkey replays transactions with the rights of the default user, which is off in one case and has few rights in the other. */
    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"Cluster, newest, false", "Standalone, 8.1.1, true"})
    void transactionsAndScriptsOutliveARestartWithUsers(
            String mode, String version, boolean listsDefault, Scenario scenario) throws IOException {
        List<Object> users = new ArrayList<>(List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        if (listsDefault) {
            users.add(Map.of(
                    "username",
                    "default",
                    "noPassword",
                    true,
                    "permissions",
                    List.of(Map.of("roleRef", scenario.fullRole(), "keys", List.of(Map.of("pattern", "public:*"))))));
        }
        String config = scenario.config(
                "own",
                scenario.image(version.replace("newest", Scenario.SERVER_VERSION)),
                Map.of("maxmemory-policy", "volatile-lru"));
        Claims claims = Claims.create(scenario, config, 1, 1, Map.of("mode", mode, "acl", users));
        ValkeyClusterHandle shop = claims.cluster().through(Door.TESTER);
        claims.active();
        ApplicationData data = new ApplicationData(shop).write();

        claims.killAll();
        claims.active();

        data.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
        for (String address : shop.addresses()) {
            try (RespConnection anonymous = RespConnection.open(address, Door.OPEN, LIMIT);
                    RespConnection tester = RespConnection.open(address, Door.TESTER, LIMIT)) {
                assertThat(anonymous.call("GET", "{a}plain").toString()).contains(listsDefault ? "NOPERM" : "NOAUTH");
                assertThat(tester.call("ACL", "LIST").items())
                        .noneMatch(user -> user.text().matches("user default .*~\\* .*"));
                assertThat(tester.call("CONFIG", "GET", "maxmemory-policy", "propagation-error-behavior")
                                .toString())
                        .contains("volatile-lru", "ignore");
                // A server loads with the value 1. After that, only the primary requires a replica.
                String required = tester.call("ROLE").items().getFirst().text().equals("master") ? "1" : "0";
                Patience.until(
                        LIMIT,
                        "min-replicas-to-write " + required,
                        () -> requiredReplicas(tester).equals(required));
            }
        }
    }

    private static String requiredReplicas(RespConnection server) {
        try {
            return server.call("CONFIG", "GET", "min-replicas-to-write")
                    .items()
                    .getLast()
                    .text();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aFileThatTheManifestsServerCannotLoadIsKept(Scenario scenario) throws IOException {
        String wide = scenario.config("wide", scenario.image(Scenario.SERVER_VERSION), Map.of("databases", "32"));
        Claims claims = Claims.create(scenario, wide, 1, 1, Map.of("mode", "Standalone"));
        ValkeyClusterHandle shop = claims.cluster();
        claims.active();
        ApplicationData data = new ApplicationData(shop).write();
        try (ClusterClient client = shop.client()) {
            client.call(LIMIT, "", "SELECT", "20");
            client.call(LIMIT, "", "SET", "far", "away");
            client.awaitCopies(LIMIT);
        }
        Set<String> volumes = claims.names();
        claims.deleteCluster();

        // Without conda there is only one release.
        boolean downgrade = Scenario.serverVersions().size() > 1;
        String config =
                downgrade ? scenario.config("older", scenario.image("8.1.1"), Map.of()) : scenario.plainConfig();
        Claims.create(scenario, config, 1, 1, Map.of("mode", "Standalone"));
        if (downgrade) {
            shop.awaitInvalid(
                    "was written by Valkey " + Scenario.SERVER_VERSION + ", and Valkey 8.1.1 can't read it", LIMIT);
            assertThat(shop.view().message()).doesNotContain("valkey-check-aof");
            shop.patch(Map.of("configRef", scenario.plainConfig()));
        }

        String message = shop.awaitMessage(ACCEPT, LIMIT).message();
        assertThat(message).contains("'DB index is out of range' after processing the command 'select'");
        assertThat(claims.names()).isEqualTo(volumes);

        String volume = volumes.stream()
                .filter(name -> message.contains(ACCEPT + "=" + name))
                .findFirst()
                .orElseThrow();
        shop.annotate(ACCEPT, volume);
        shop.awaitState("Active", LIMIT);
        data.assertAll();
        assertThat(claims.condition("DataLost"))
                .contains("starts from volume " + volume + " without 1 of its commands");
        assertThat(claims.condition("NeedsAttention")).contains("the skipped volume");
        assertThat(claims.names()).containsAll(volumes);
    }

    @Test
    void noKeyIsEvictedBecauseTheManifestHasLessMemory(Scenario scenario) throws IOException {
        String image = scenario.image(Scenario.SERVER_VERSION);
        String roomy = scenario.config("roomy", image, Map.of("maxmemory-policy", "allkeys-lru"));
        String tight = scenario.config("tight", image, Map.of("maxmemory-policy", "allkeys-lru", "maxmemory", "10mb"));
        Claims claims = Claims.create(scenario, roomy, 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.active();
        KeysOfEveryKind keys;
        try (ClusterClient client = shop.client()) {
            keys = KeysOfEveryKind.write(client);
        }
        claims.deleteCluster();

        Claims.create(scenario, tight, 1, 0, Map.of());
        shop.awaitMessage("it would evict keys down to 10 MiB; raise resources.memory or maxmemory", LIMIT);
        shop.patch(Map.of("configRef", roomy));

        claims.active();
        try (ClusterClient client = shop.client()) {
            keys.assertAll(client);
        }
        assertThat(claims.condition("DataLost")).isEmpty();
    }
}
