package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.harness.scenario.ApplicationData;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All Kubernetes nodes lose their power, and their disks lose what was not synced. */
@ScenarioTest
@DisturbsKubernetes
class PowerCutIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The power fails again during the recovery, and then one node stays away. Each step takes long, so four clusters go through them together. */
    @Test
    void whatWasSyncedOutlivesTwoPowerCuts(Scenario scenario) throws IOException, InterruptedException {
        ValkeyClusterHandle pair = pairAwayFromOperator(scenario);
        ValkeyClusterHandle shop = scenario.handle("shop").create(spec(scenario.plainConfig(), 3, 1, "Always"));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, spec(scenario.plainConfig(), 1, 1, "EverySecond"));
        // The oldest server moves slots key by key, so that a slot can be on two volumes.
        String keyByKey =
                scenario.config("old", scenario.image(Scenario.serverVersions().getLast()), Map.of());
        ValkeyClusterHandle growing = scenario.handle("growing").create(spec(keyByKey, 1, 0, "EverySecond"));
        for (ValkeyClusterHandle cluster : List.of(pair, shop, growing)) {
            scenario.check(cluster).settled(LIMIT);
        }
        jobs.settled();
        Canaries ofPair = pair.writeCanaries();
        List<Canaries> ofOthers = List.of(shop.writeCanaries(), growing.writeCanaries());
        storeOnDisk(jobs, "synced");
        Pod stranded = pair.member(0, true);
        Machines machines = scenario.bench().machines();

        try (Writer writer = shop.startWriter()) {
            try {
                stopInResharding(scenario, growing);
                cutPowerTwice(scenario);
                machines.startAllBut(stranded.getSpec().getNodeName());
                goOnWithout(stranded, pair, scenario);
                ofPair.assertAll();
            } finally {
                scenario.history().note("all nodes have power");
                machines.startAll();
            }
            for (ValkeyClusterHandle cluster : List.of(shop, growing)) {
                scenario.check(cluster).settled(LIMIT);
            }
            writer.stop();
            assertThat(writer.acknowledged()).isPositive();
            writer.assertNothingLost();
        }

        ofOthers.forEach(Canaries::assertAll);
        assertThat(growing.slotCounts()).containsExactly(8192, 8192);
        jobs.settled();
        jobs.awaitKey("replicas", "synced");
        for (ValkeyClusterHandle cluster : List.of(shop, growing, jobs.cluster())) {
            assertThat(scenario.history().statuses(cluster.name()))
                    .as("statuses of " + cluster.name())
                    .noneMatch(view -> view.conditions().contains("DataLost=True"))
                    .anyMatch(view -> view.conditions().contains("StartedFromVolume=True"));
        }
        // The skipped volume is back, and must not replace what the shard has written since.
        scenario.check(pair).settled(LIMIT);
        assertThat(call(pair, "GET", "since")).isEqualTo(new Reply.Text("skipped"));
        ofPair.assertAll();
    }

    @Test
    void anInvalidClusterComesBackWithItsData(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(365));
        scenario.secret("shop-tls", files.data(""));
        Door tester = Door.TESTER.over(Authority.trusting(files.authorities()));
        Map<String, Object> spec = spec(scenario.plainConfig(), 1, 1, "Always");
        spec.put("tls", Map.of("secretRef", "shop-tls"));
        spec.put("acl", List.of(tester.binding(scenario.fullRole(), "*")));
        ValkeyClusterHandle shop = scenario.handle("shop").through(tester).create(spec);
        Claims claims = new Claims(scenario, shop);
        claims.active();
        ApplicationData data = new ApplicationData(shop).write();
        Set<String> pods = shop.podNames();

        scenario.secret("shop-tls", Map.of("tls.crt", "rubbish"));
        shop.awaitInvalid("tls.crt is not valid PEM", LIMIT);
        scenario.delete(ValkeyKind.CONFIG, scenario.plainConfig());
        scenario.delete(ValkeyKind.IMAGE, scenario.image(Scenario.SERVER_VERSION));
        shop.awaitInvalid("there is no ValkeyConfig", LIMIT);
        Machines machines = scenario.bench().machines();
        try {
            machines.killAll();
            scenario.history().note("all nodes have lost their power");
        } finally {
            machines.startAll();
        }

        claims.awaitGone(pods);
        Patience.until(
                LIMIT,
                "both pods to be back",
                () -> new Backups(scenario).status(shop, "ready").equals("2/2")
                        && shop.livePods().size() == 2);
        data.assertAll();
        assertThat(shop.view().state()).isEqualTo("Invalid");
        assertThat(claims.condition("StartedFromVolume")).isNotEmpty();
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    /** Kubernetes would move the operator off a node that stays away only after minutes. */
    private static ValkeyClusterHandle pairAwayFromOperator(Scenario scenario) {
        String node = scenario.bench().operator().pods().getFirst().getSpec().getNodeName();
        scenario.faults().cordon(node, true);
        try {
            ValkeyClusterHandle pair = scenario.handle("pair").create(spec(scenario.plainConfig(), 1, 1, "Always"));
            Patience.until(
                    LIMIT,
                    "both pods of pair to have a node",
                    () -> pair.pods().stream()
                                    .map(pod -> pod.getSpec().getNodeName())
                                    .filter(Objects::nonNull)
                                    .count()
                            == 2);
            return pair;
        } finally {
            scenario.faults().cordon(node, false);
        }
    }

    /** Freezes the servers once some keys have moved, because the resharding might end before the power does. */
    private static void stopInResharding(Scenario scenario, ValkeyClusterHandle growing) {
        Pod giver = growing.member(0, true);
        growing.patch(Map.of("shards", 2));
        Patience.until(
                LIMIT,
                "the first slots to move",
                () -> growing.view(giver).self().slotCount() < 16_384);
        growing.livePods().forEach(scenario.faults()::freeze);
        assertThat(growing.view().state()).isNotEqualTo("Active");
    }

    /** The second cut comes when the first server runs on an old volume. */
    private static void cutPowerTwice(Scenario scenario) throws InterruptedException {
        CountDownLatch recovering = new CountDownLatch(1);
        scenario.history().onPod(pod -> {
            if (pod.getMetadata().getAnnotations().containsKey(Start.ANNOTATION)
                    && "Running".equals(pod.getStatus().getPhase())) {
                recovering.countDown();
            }
        });
        Machines machines = scenario.bench().machines();
        machines.killAll();
        scenario.history().note("all nodes have lost their power");
        machines.startAll();
        assertThat(recovering.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("a server runs on an old volume")
                .isTrue();
        machines.killAll();
        scenario.history().note("all nodes have lost their power again");
    }

    /** Does what the status says, word for word. */
    private static void goOnWithout(Pod stranded, ValkeyClusterHandle pair, Scenario scenario) throws IOException {
        String claim = Claims.of(stranded).orElseThrow();
        ClusterView waiting = pair.awaitMessage("skip-volumes=" + claim, LIMIT);
        Patience.until(
                LIMIT,
                "the status to name the Kubernetes node",
                () -> pair.view().message().contains(stranded.getSpec().getNodeName()));
        assertThat(waiting.conditions()).doesNotContain("DataLost=True");

        String command = waiting.message().replaceFirst(".*kubectl (annotate [^;]*).*", "$1");
        scenario.history().note("kubectl " + command);
        scenario.bench().kubectl().run(command.split(" "));

        Patience.until(LIMIT, "pair to serve again", () -> pair.view().slotsAssigned() == 16_384);
        assertThat(call(pair, "SET", "since", "skipped")).isEqualTo(new Reply.Text("OK"));
        assertThat(pair.view().conditions()).contains("DataLost=True");
    }

    private static Reply call(ValkeyClusterHandle cluster, String... command) throws IOException {
        try (ClusterClient client = new ClusterClient(cluster::addresses, Door.USUAL)) {
            return client.call(LIMIT, command[1], command);
        }
    }

    private static void storeOnDisk(Standalone jobs, String key) throws IOException {
        try (RespConnection primary = RespConnection.open(jobs.host("primary"), jobs.door(), LIMIT)) {
            primary.call("SET", key, key);
            assertThat(primary.call("WAITAOF", "1", "0", "0").items()).startsWith(new Reply.Amount(1));
        }
    }

    private static Map<String, Object> spec(String config, int shards, int replicas, String fsync) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(config, shards, replicas));
        spec.put("storage", Map.of("size", "128Mi", "storageClassName", Machines.DISK, "fsync", fsync));
        return spec;
    }
}
