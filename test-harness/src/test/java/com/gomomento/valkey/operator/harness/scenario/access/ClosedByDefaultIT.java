package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Plugin;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A manifest that says nothing of users gives a closed cluster, and only its own {@code None} opens one. */
@ScenarioTest
@LeavesOperatorAlone
class ClosedByDefaultIT {

    private static final Duration LIMIT = Standalone.LIMIT;

    @Test
    void onlyItsOwnNoneOpensAClusterAndClosingItChangesTheInternalPasswords(Scenario scenario) throws IOException {
        String config = scenario.plainConfig();
        scenario.change(ValkeyKind.CONFIG, config, Collections.singletonMap("authentication", null));
        ValkeyClusterHandle cluster = scenario.cluster("shop", 1, 1);
        cluster.awaitState("Active", LIMIT);
        Door application = new Binding(scenario, "shop").door();
        List<String> hosts = cluster.addresses();
        assertThat(hosts).allMatch(application::opens).noneMatch(Door.OPEN::opens);
        Patience.until(
                LIMIT,
                "the status to name the Secret",
                () -> new Backups(scenario).condition(cluster, "Ready").equals("the password is in Secret shop-app"));
        assertThat(Plugin.kubectl(scenario, "valkey cli shop -n -- set greeting hello"))
                .contains("OK");
        assertThat(Plugin.kubectl(scenario, "valkey cli shop -n -- msetex 1 a b ex 60"))
                .contains("NOPERM");

        scenario.change(ValkeyKind.CONFIG, config, Map.of("authentication", "None"));
        Patience.throughout(
                Duration.ofSeconds(5),
                "the cluster to stay closed",
                () -> hosts.stream().filter(Door.OPEN::opens).toList());

        cluster.patch(Map.of("authentication", "None"));
        cluster.awaitState("Active", LIMIT);
        Door replica;
        try (RespConnection stranger = RespConnection.open(hosts.getFirst(), Door.OPEN, LIMIT)) {
            replica = Door.OPEN.as(directive(stranger, "primaryuser"), directive(stranger, "primaryauth"));
        }
        assertThat(hosts).allMatch(replica::opens);

        cluster.patch(Collections.singletonMap("authentication", null));
        Patience.until(
                LIMIT,
                "what the stranger has read to be useless",
                () -> hosts.stream().noneMatch(host -> replica.opens(host) || Door.OPEN.opens(host)));
        cluster.awaitState("Active", LIMIT);
        assertThat(Plugin.kubectl(scenario, "valkey cli shop -n -- get greeting"))
                .contains("hello");
        assertThat(scenario.history().podNames()).hasSize(2);
    }

    private static String directive(RespConnection connection, String name) throws IOException {
        return connection.call("CONFIG", "GET", name).items().getLast().text();
    }
}
