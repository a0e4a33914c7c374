package com.gomomento.valkey.operator.harness.scenario.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The addresses that a sharded cluster tells its clients. Real client libraries are in {@code ./dev test applications}. */
@ScenarioTest
@LeavesOperatorAlone
class StableAddressesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    @Test
    void eachNameThatAClientHasLearnedStillLeadsToItsShard(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 1);
        Map<String, String> learned = owners(cluster, Door.USUAL);
        assertThat(learned.keySet())
                .allMatch(
                        host -> host.matches("shop-[01][abc]\\." + scenario.namespace() + "\\.svc\\.cluster\\.local"));
        Canaries canaries = cluster.writeCanaries();

        Set<String> pods = cluster.podNames();
        try (Writer writer = cluster.startWriter(() -> List.copyOf(learned.keySet()))) {
            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
            Patience.until(LIMIT, "the rolling update", () -> Collections.disjoint(cluster.podNames(), pods));
            scenario.check(cluster).settled(LIMIT);
            writer.assertNothingLost();
        }
        assertLeadToTheirShards(learned, Door.USUAL);

        kubectl(scenario, "delete", "services", "-l", "app.kubernetes.io/instance=shop");
        assertLeadToTheirShards(learned, Door.USUAL);
        scenario.check(cluster).settled(LIMIT);
        canaries.assertAll();
        scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(3));

        loseAllPods(scenario, cluster);
        assertLeadToTheirShards(learned, Door.USUAL);
    }

    @Test
    void theCertificateOfValkey8CoversTheNames(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        String host = "shop." + scenario.namespace() + ".svc.cluster.local";
        TlsFiles files = Authority.root(folder).issue(host, Duration.ofDays(365));
        scenario.secret("shop-tls", files.data(""));
        Door door = Door.TESTER.over(Authority.trusting(files.authorities()));
        Map<String, Object> spec =
                new HashMap<>(Manifests.cluster(scenario.config("old", scenario.image("8.1.1"), Map.of()), 2, 0));
        spec.put("tls", Map.of("secretRef", "shop-tls"));
        spec.put("acl", List.of(door.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle cluster = scenario.handle("shop").through(door).create(spec);
        cluster.awaitState("Active", LIMIT);
        Map<String, String> learned = owners(cluster, door);
        assertThat(learned.keySet()).containsExactly("shop-0a." + host, "shop-1a." + host);

        loseAllPods(scenario, cluster);
        assertLeadToTheirShards(learned, door);
    }

    @Test
    void aRunningClusterChangesOnlyWhenTheFieldSaysSo(Scenario scenario) throws IOException {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 0));
        spec.put("addresses", "Pod");
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);
        scenario.check(cluster).settled(LIMIT);
        Set<String> pods = cluster.podNames();
        cluster.patch(Collections.singletonMap("addresses", null));
        scenario.check(cluster).settled(LIMIT);
        assertTellsPods(scenario, cluster);

        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("addresses", "Stable"));
            scenario.check(cluster).settled(LIMIT);
            assertThat(owners(cluster, Door.USUAL).keySet()).allMatch(host -> host.startsWith("shop-"));

            cluster.patch(Map.of("addresses", "Pod"));
            scenario.check(cluster).settled(LIMIT);
            writer.assertNothingLost();
            assertThat(writer.failures()).isEmpty();
        }
        assertTellsPods(scenario, cluster);
        assertThat(cluster.podNames()).isEqualTo(pods);
    }

    @Test
    void aClusterUnderATightQuotaServesAndLeavesTheRoomToItsApplication(Scenario scenario) {
        kubectl(scenario, "create", "quota", "few", "--hard=services=3");
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 0);

        Claims claims = new Claims(scenario, cluster);
        Patience.until(
                LIMIT, "the condition", () -> claims.condition("NeedsAttention").contains("exceeded quota: few"));
        Patience.until(LIMIT, "the Services to go", () -> services(scenario).equals(List.of("service/shop")));
        assertTellsPods(scenario, cluster);
    }

    private static void loseAllPods(Scenario scenario, ValkeyClusterHandle cluster) {
        Set<String> pods = cluster.podNames();
        scenario.faults().killTogether(cluster.livePods());
        Patience.until(LIMIT, "new pods", () -> Collections.disjoint(cluster.podNames(), pods));
        cluster.awaitState("Active", LIMIT);
    }

    private static void assertTellsPods(Scenario scenario, ValkeyClusterHandle cluster) {
        assertThat(owners(cluster, Door.USUAL).keySet()).containsExactlyInAnyOrderElementsOf(cluster.addresses());
        assertThat(services(scenario)).containsExactly("service/shop");
    }

    /** The server behind each name must be the primary of the shard that the name had, or a replica of it. */
    private static void assertLeadToTheirShards(Map<String, String> learned, Door door) {
        Patience.untilNone(LIMIT, "the names to lead to their shards", () -> {
            List<String> problems = new ArrayList<>();
            learned.forEach((host, firstSlot) -> {
                try (RespConnection server = RespConnection.open(host, door, ANSWER)) {
                    Reply id = server.call("CLUSTER", "MYID");
                    boolean inShard = server.call("CLUSTER", "SLOTS").items().stream()
                            .filter(range -> range.items().getFirst().text().equals(firstSlot))
                            .flatMap(range -> range.items().stream().skip(2))
                            .anyMatch(node -> node.items().get(2).equals(id));
                    if (!inShard) {
                        problems.add(host + " leads to " + id + ", which lacks slot " + firstSlot);
                    }
                } catch (IOException e) {
                    problems.add(host + ": " + e);
                }
            });
            return problems;
        });
    }

    /** Returns the first slot of each primary, by the host that clients are told. */
    private static Map<String, String> owners(ValkeyClusterHandle cluster, Door door) {
        Map<String, String> owners = new TreeMap<>();
        try (RespConnection server = RespConnection.open(cluster.addresses().getFirst(), door, ANSWER)) {
            for (Reply range : server.call("CLUSTER", "SLOTS").items()) {
                owners.putIfAbsent(
                        range.items().get(2).items().getFirst().text(),
                        range.items().getFirst().text());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return owners;
    }

    private static List<String> services(Scenario scenario) {
        return kubectl(scenario, "get", "services", "-o", "name").lines().toList();
    }

    private static String kubectl(Scenario scenario, String... words) {
        List<String> all = new ArrayList<>(List.of("-n", scenario.namespace()));
        all.addAll(List.of(words));
        return scenario.bench().kubectl().run(all.toArray(String[]::new));
    }
}
