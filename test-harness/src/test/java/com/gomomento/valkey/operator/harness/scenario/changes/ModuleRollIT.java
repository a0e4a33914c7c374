package com.gomomento.valkey.operator.harness.scenario.changes;

import static com.gomomento.valkey.operator.harness.valkey.RealModules.item;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.valkey.RealModules;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** One cluster gets real modules, is told to drop one that has data, and drops it when that data is gone. */
@ScenarioTest
@LeavesOperatorAlone
class ModuleRollIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Door APP = Door.OPEN.as("app", "password of app");

    @Test
    void modulesComeWithTheirDirectivesAndRulesAndGoOnlyWithoutTheirData(Scenario scenario) throws IOException {
        scenario.bench().machines().loadImage(RealModules.archive());
        String version = Scenario.SERVER_VERSION;
        String image = scenario.make(
                ValkeyKind.IMAGE,
                scenario.namespace(),
                Map.of(
                        "repository",
                        "docker.io/local/valkey-modules",
                        "tag",
                        version,
                        "version",
                        version,
                        "modules",
                        List.of(item("vectorset"))));
        String config = scenario.config("modules", image, Map.of());
        Map<String, Object> tester = Door.TESTER.binding(scenario.fullRole(), "*");
        ValkeyClusterHandle shop = scenario.handle("shop")
                .through(Door.TESTER)
                .create(Backups.spec(config, 1, 1, Map.of("acl", List.of(tester))));
        scenario.check(shop).settled(LIMIT);
        call(shop, Door.TESTER, "VADD", "points", "VALUES", "2", "1", "7", "first");
        Set<String> pods = shop.podNames();

        list(scenario, image, item("vectorset"), item("typo"));
        shop.awaitInvalid("typo.so: cannot open shared object file", LIMIT);
        assertThat(shop.podNames()).containsAll(pods);

        String role = scenario.make(
                ValkeyKind.ROLE,
                scenario.namespace() + "-app",
                Map.of(
                        "categories", List.of(Map.of("name", "foocategory", "access", "allow")),
                        "commands",
                                List.of(
                                        Map.of("name", "hellotype.insert", "access", "allow"),
                                        Map.of("name", "cluster", "subcommand", "slots", "access", "allow"))));
        list(
                scenario,
                image,
                item("vectorset"),
                item("hellotype"),
                item("moduleconfigs"),
                item("aclcheck"),
                item("testrdb", 0, "two words", true));
        scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of("moduleconfigs.numeric", 5)));
        shop.patch(Map.of("acl", List.of(tester, APP.binding(role, "*"))));
        shop.awaitMessage("until all pods have the new modules", LIMIT);
        scenario.check(shop).settled(LIMIT);
        assertThat(call(shop, APP, "HELLOTYPE.INSERT", "numbers", "4")).isEqualTo("1");
        assertThat(call(shop, Door.TESTER, "CONFIG", "GET", "moduleconfigs.numeric"))
                .endsWith(" 5");
        assertThat(call(shop, Door.TESTER, "MODULE", "LIST")).contains("args 0 two words yes");

        list(scenario, image, item("hellotype"), item("moduleconfigs"), item("aclcheck"));
        assertThat(shop.awaitMessage("would drop the module testrdb,vectorset", LIMIT)
                        .state())
                .isEqualTo("Invalid");
        Pod primary = shop.member(0, true);
        scenario.faults().kill(primary);
        scenario.check(shop).replacedThough(primary, "Invalid", LIMIT);
        pods = shop.podNames();

        shop.annotate("valkey.gomomento.com/drop-modules", "vectorset, testrdb");
        shop.awaitMessage("a full sync has data of a module that it lacks", LIMIT);
        assertThat(shop.podNames()).containsAll(pods);
        assertThat(call(shop, Door.TESTER, "VCARD", "points")).isEqualTo("1");

        call(shop, Door.TESTER, "DEL", "points");
        scenario.check(shop).settled(LIMIT);
        assertThat(call(shop, Door.TESTER, "MODULE", "LIST")).doesNotContain("vectorset");
        assertThat(call(shop, APP, "HELLOTYPE.INSERT", "numbers", "9")).isEqualTo("2");
    }

    private static void list(Scenario scenario, String image, Object... modules) {
        scenario.change(ValkeyKind.IMAGE, image, Map.of("modules", List.of(modules)));
    }

    /** Sends a command to the primary, and returns the words of its reply. */
    private static String call(ValkeyClusterHandle cluster, Door door, String... command) throws IOException {
        String primary = cluster.member(0, true).getStatus().getPodIP();
        try (ClusterClient client = new ClusterClient(() -> List.of(primary), door)) {
            return words(client.call(Duration.ofSeconds(30), "any", command));
        }
    }

    private static String words(Reply reply) {
        return reply instanceof Reply.Items list
                ? list.items().stream().map(ModuleRollIT::words).collect(Collectors.joining(" "))
                : reply.text();
    }
}
