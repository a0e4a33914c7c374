package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Clusters with {@code spec.storage} whose servers and pods are lost. {@code PowerCutIT} cuts the power of Kubernetes nodes. */
@ScenarioTest
@LeavesOperatorAlone
class VolumesIT {

    private static final Duration LIMIT = Claims.LIMIT;

    @Test
    void noWriteIsLostWhenOneServerIsKilledOrAllAreOrAllPodsAreDeleted(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 3, 1, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();

        Pod primary = shop.member(0, true);
        scenario.faults().kill(primary);
        scenario.check(shop).replaced(primary, LIMIT);
        assertThat(claims.condition("StartedFromVolume"))
                .as("the replica has taken over")
                .isEmpty();

        try (Writer writer = shop.startWriter()) {
            Patience.until(LIMIT, "writes", () -> writer.acknowledged() > 50);
            String newest = Claims.of(shop.member(0, true)).orElseThrow();
            claims.killAll();
            claims.settled();
            assertThat(claims.condition("StartedFromVolume")).contains("shard 0 was started from volume " + newest);

            Set<String> pods = shop.podNames();
            scenario.bench().kubectl().run("-n", scenario.namespace(), "delete", "pods", "--all", "--wait=false");
            claims.awaitGone(pods);
            scenario.check(shop).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
            claims.awaitUnusedJudged();
        }
        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
        scenario.check(shop).calmWithin(LIMIT, Duration.ofSeconds(3));
    }

    /** A local SSD is empty after its machine was stopped. */
    @Test
    void aShardWhosePrimarysDiskWasWipedStartsFromItsReplicasVolume(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 1, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod primary = shop.member(0, true);
        Pod replica = shop.member(0, false);
        try (RespConnection connection = RespConnection.open(primary.getStatus().getPodIP(), LIMIT)) {
            connection.call("SET", "last", "1");
            assertThat(connection.call("WAITAOF", "1", "1", "60000").items()).containsOnly(new Reply.Amount(1));
        }

        scenario.faults().freeze(replica);
        scenario.faults().freeze(primary);
        try (Stream<Path> files = Files.walk(claims.folder(primary))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
        claims.killAll();
        claims.settled();

        canaries.assertAll();
        assertThat(claims.condition("DataLost"))
                .contains("older volume " + Claims.of(replica).orElseThrow());
    }

    @Test
    void aShardWithoutReplicasComesBackFromItsVolumeAndOnlyWithoutOneFromTheBackup(Scenario scenario)
            throws IOException {
        Backups backups = new Backups(scenario);
        Claims claims = Claims.create(
                scenario,
                scenario.plainConfig(),
                2,
                0,
                Map.of("backup", Map.of("store", backups.volume(), "onShardLoss", "Restore")));
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        backups.take("before", shop);
        // This key is in the first half of the slots.
        call(shop, "SET", "b", "after the backup");

        Pod first = shop.member(0, true);
        scenario.faults().freeze(first);
        Files.writeString(claims.lastFile(first), "*3\r\n$3\r\nSE" + "\0".repeat(4086), StandardOpenOption.APPEND);
        scenario.faults().kill(first);
        scenario.check(shop).replaced(first, LIMIT);
        assertThat(call(shop, "GET", "b")).isEqualTo(new Reply.Text("after the backup"));
        assertThat(claims.condition("StartedFromVolume")).contains("4096 bytes of an unfinished write were cut off");
        assertThat(claims.condition("DataLost")).isEmpty();

        Pod second = shop.member(0, true);
        String claim = Claims.of(second).orElseThrow();
        Path file = claims.lastFile(second);
        scenario.faults().freeze(second);
        Files.writeString(file, "rubbish" + Files.readString(file));
        scenario.faults().kill(second);
        assertThat(shop.awaitMessage("waits for volume " + claim, LIMIT).message())
                .contains("it is damaged", "skip-volumes=" + claim);
        shop.annotate("valkey.gomomento.com/skip-volumes", claim);
        scenario.check(shop).replaced(second, LIMIT);
        canaries.assertAll();
        assertThat(call(shop, "GET", "b")).isInstanceOf(Reply.Nothing.class);
        assertThat(claims.condition("DataLost")).contains("backup before");
        assertThat(claims.condition("NeedsAttention")).contains("the skipped volume " + claim);
        assertThat(claims.names()).contains(claim);
    }

    @ParameterizedTest
    @EachServerVersion
    void noKeyIsLostWhenAllServersAreKilledDuringAResharding(String version, Scenario scenario) throws IOException {
        Claims claims = Claims.create(
                scenario,
                scenario.config("server", scenario.image(version), Map.of()),
                1,
                0,
                Map.of("storage", Map.of("size", "256Mi")));
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();

        shop.patch(Map.of("shards", 2));
        Patience.until(
                LIMIT,
                "the first slots to move",
                () -> shop.livePods().size() == 2 && shop.slotCounts().size() == 2);
        claims.killAll();

        claims.settled();
        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
        assertThat(call(shop, "CONFIG GET", "appendfsync").toString()).contains("everysec");
    }

    /** A power cut can empty these files, because servers replace them without a sync. The oldest server moves slots slowly enough. */
    @Test
    void noKeyIsLostWhenBothEndsOfAMoveLoseTheirNodesFile(Scenario scenario) throws IOException {
        String keyByKey =
                scenario.config("old", scenario.image(Scenario.serverVersions().getLast()), Map.of());
        Claims claims = Claims.create(scenario, keyByKey, 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod giver = shop.member(0, true);

        shop.patch(Map.of("shards", 2));
        Patience.until(
                LIMIT, "the first slots to move", () -> shop.view(giver).self().slotCount() < 16_384);
        List<Pod> ends = shop.livePods();
        ends.forEach(scenario.faults()::freeze);
        for (Pod end : ends) {
            Files.writeString(claims.folder(end).resolve("nodes.conf"), "");
        }
        claims.killAll();

        claims.settled();
        canaries.assertAll();
        assertThat(shop.slotCounts()).containsExactly(8192, 8192);
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    void aStandaloneClusterGetsVolumesGrowsThemAndKeepsThemWithoutStorage(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        ValkeyClusterHandle cluster = jobs.cluster();
        Claims claims = new Claims(scenario, cluster);
        jobs.store("first");

        Set<String> pods = cluster.podNames();
        cluster.patch(Map.of("storage", Map.of("size", "256Mi", "storageClassName", "missing")));
        cluster.awaitMessage("is Pending; check with kubectl describe pvc that StorageClass missing exists", LIMIT);
        cluster.patch(Map.of("storage", Map.of("storageClassName", "local")));
        jobs.replaced(pods);
        jobs.store("second");
        claims.killAll();
        jobs.settled();
        jobs.awaitKey("replicas", "second");
        claims.awaitUnusedJudged();
        Set<String> crashed = claims.unused("expiresAt").keySet();

        pods = cluster.podNames();
        cluster.patch(Map.of("storage", Map.of("size", "300Mi")));
        jobs.replaced(pods);
        claims.awaitUnusedJudged();
        assertThat(claims.all())
                .filteredOn(claim -> !crashed.contains(claim.getMetadata().getName()))
                .hasSize(2)
                .allSatisfy(claim ->
                        assertThat(claim.getStatus().getCapacity()).containsEntry("storage", new Quantity("300Mi")));

        pods = cluster.podNames();
        Set<String> before = claims.names();
        cluster.patch(Collections.singletonMap("storage", null));
        jobs.replaced(pods);
        Patience.until(
                LIMIT, "the list", () -> claims.unused("lostWrites").keySet().equals(before));
        assertThat(claims.unused("expiresAt")).isEmpty();
        assertThat(claims.names()).isEqualTo(before);
        jobs.awaitKey("primary", "first");
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    void aClusterOfTheSameNameFindsTheDataOfADeletedOneAndNoOtherDoes(Scenario scenario) {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 2, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Set<String> kept = claims.names();

        shop.delete();
        ValkeyClusterHandle other = scenario.handle("other")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        1,
                        0,
                        Map.of("storage", Map.of("size", "256Mi", "whenDeleted", "Delete"))));
        shop.create(
                Backups.spec(scenario.plainConfig(), 1, 0, Map.of("storage", Claims.STORAGE, "mode", "Standalone")));
        assertThat(shop.awaitState("Invalid", LIMIT).message()).contains("had another spec.mode");
        assertThat(claims.names()).isEqualTo(kept);

        shop.delete();
        shop.create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("storage", Claims.STORAGE)));
        claims.settled();
        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();

        scenario.check(other).settled(LIMIT);
        assertThat(call(other, "GET", "canary:1")).isInstanceOf(Reply.Nothing.class);
        other.delete();
        Patience.until(
                LIMIT,
                "its claim to be deleted",
                () -> new Claims(scenario, other).all().isEmpty());
    }

    private static Reply call(ValkeyClusterHandle cluster, String command, String key, String... more) {
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            return client.call(
                    LIMIT,
                    key,
                    Stream.of(command.split(" "), new String[] {key}, more)
                            .flatMap(Stream::of)
                            .toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
