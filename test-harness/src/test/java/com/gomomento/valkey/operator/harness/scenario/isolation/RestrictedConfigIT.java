package com.gomomento.valkey.operator.harness.scenario.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Without restrictions, any tenant could name any ValkeyConfig and read the hashes of its shared users from a Secret. */
@ScenarioTest
@DisturbsOperator
class RestrictedConfigIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FIRST_HASH = "a1".repeat(32);
    private static final String NEXT_HASH = "b2".repeat(32);

    @Test
    void onlySelectedNamespacesGetItsUsers(Scenario scenario) {
        Map<String, Object> spec = new HashMap<>(Manifests.config(scenario.image(Scenario.SERVER_VERSION), Map.of()));
        spec.put("namespaceSelector", Map.of("matchLabels", Map.of("team", "shop")));
        spec.put("maxShards", 1);
        spec.put("acl", shared(FIRST_HASH));
        String base = scenario.make(ValkeyKind.CONFIG, scenario.namespace() + "-base", spec);
        String child = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-child",
                Map.of("baseRef", base, "namespaceSelector", Map.of(), "maxShards", 9));

        ValkeyClusterHandle shop = scenario.handle("shop").create(Manifests.cluster(child, 1, 1));
        shop.awaitMessage("may not be used in namespace '" + scenario.namespace() + "'", LIMIT);
        assertThat(secrets(scenario)).isEmpty();
        assertThat(shop.pods()).isEmpty();

        label(scenario, "team=shop");
        shop.awaitState("Active", LIMIT);
        assertThat(secrets(scenario)).contains(FIRST_HASH);

        scenario.bench().kubectl().run("-n", scenario.namespace(), "scale", "valkeycluster/shop", "--replicas=2");
        shop.awaitMessage("spec.shards is 2, but ValkeyConfig '" + base + "', a base of", LIMIT);

        label(scenario, "team-");
        shop.awaitMessage("may not be used in namespace", LIMIT);
        scenario.change(ValkeyKind.CONFIG, base, Map.of("acl", shared(NEXT_HASH)));
        scenario.bench().operator().kill();
        String lost = shop.view().nodes().stream()
                .filter(node -> node.role().equals("replica"))
                .findFirst()
                .orElseThrow()
                .name();
        scenario.faults().deleteAtOnce(shop.pod(lost));
        Patience.until(LIMIT, "the refused cluster to get a new replica", () -> {
            List<ClusterView.Node> nodes = shop.view().nodes();
            return nodes.size() == 2
                    && nodes.stream()
                            .allMatch(node -> node.ready()
                                    && node.lifecycle().equals("Active")
                                    && !node.name().equals(lost));
        });
        assertThat(shop.view().state()).isEqualTo("Invalid");
        assertThat(secrets(scenario)).contains(FIRST_HASH).doesNotContain(NEXT_HASH);
        scenario.bench().operator().awaitRunning(1);
    }

    private static List<Map<String, Object>> shared(String hash) {
        return List.of(Map.of("username", "shared", "passwordHashes", List.of(hash)));
    }

    private static void label(Scenario scenario, String label) {
        scenario.bench().kubectl().run("label", "namespace", scenario.namespace(), label);
    }

    private static String secrets(Scenario scenario) {
        return scenario.bench().client().secrets().inNamespace(scenario.namespace()).list().getItems().stream()
                .flatMap(secret -> secret.getData().values().stream())
                .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }
}
