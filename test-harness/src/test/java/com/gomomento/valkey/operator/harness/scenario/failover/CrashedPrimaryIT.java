package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.docs.KeptVolumePage;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.PlainWriter;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The volume of a primary that has crashed stays, and DataLost tells exactly whether it has writes that the replica had not received. */
@ScenarioTest
@LeavesOperatorAlone
class CrashedPrimaryIT {
    private static final Duration LIMIT = Claims.LIMIT;

    /** The operator waits ever longer before it replaces young pods that die, so further crashes get further clusters. */
    private static final int CRASHES_OF_A_CLUSTER = 2;

    static IntStream clusters() {
        int crashes = Integer.parseInt(System.getenv().getOrDefault("VALKEY_OPERATOR_IT_CRASHES", "2"));
        return IntStream.range(0, Math.ceilDiv(crashes, CRASHES_OF_A_CLUSTER));
    }

    @ParameterizedTest
    @EachServerVersion
    void writesThatAStalledReplicaLacksAreKeptAndReported(String version, Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        Standalone jobs = create(scenario, scenario.config("server", scenario.image(version), Map.of()), 1);
        Claims claims = new Claims(scenario, jobs.cluster());
        Pod old = jobs.primary();
        Pod replica = jobs.cluster().pod(jobs.behind("replicas").getFirst());

        scenario.faults().freeze(replica);
        try (RespConnection client = RespConnection.open(old.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            // This is more than the sockets between the two servers hold.
            for (int i = 0; i < 1500; i++) {
                client.call("SET", "large" + i % 10, "x".repeat(10_000));
            }
            assertThat(client.call("SET", "entry", "kept")).isEqualTo(new Reply.Text("OK"));
            // While an fsync runs, the server answers writes that are not in its file yet.
            client.call("WAITAOF", "1", "0", "0");
        }
        scenario.faults().kill(old);
        scenario.faults().thaw(replica);

        jobs.replaced(Set.of(old.getMetadata().getName()));
        String claim = Claims.of(old).orElseThrow();
        Patience.until(
                LIMIT, "the report", () -> claims.condition("DataLost").contains("volume " + claim + " is kept"));
        assertThat(jobs.call(jobs.host("primary"), "GET", "entry")).isInstanceOf(Reply.Nothing.class);
        Patience.until(LIMIT, "the list", () -> claims.unused("lostWrites").equals(Map.of(claim, "Likely")));
        new KeptVolumePage(claims, claim, version, folder).copyBack();
    }

    /**
     * The first crash comes as soon as a new replica has made the cluster Active. The quota has room for one more claim than there are
     * pods, as that of the guide to job queues.
     */
    @ParameterizedTest
    @MethodSource("clusters")
    void harmlessCrashesAreQuietAndLeaveRoomForAnUpdate(int cluster, Scenario scenario, @TempDir Path folder)
            throws IOException {
        Manifests.apply("quota", """
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: claims, namespace: NAME}
                spec:
                  hard: {persistentvolumeclaims: 3}
                """, scenario, folder);
        String version = Scenario.serverVersions()
                .get(cluster % Scenario.serverVersions().size());
        Standalone jobs = create(scenario, scenario.config("server", scenario.image(version), Map.of()), 0);
        Claims claims = new Claims(scenario, jobs.cluster());

        try (PlainWriter writer = new PlainWriter(jobs)) {
            jobs.cluster().patch(Map.of("replicasPerShard", 1));
            jobs.cluster().awaitState("Active", LIMIT);
            for (int i = 0; i < CRASHES_OF_A_CLUSTER; i++) {
                Pod old = jobs.primary();
                writer.betweenTwoWrites(() -> scenario.faults().kill(old));
                jobs.replaced(Set.of(old.getMetadata().getName()));
                writer.assertNothingLost();
                assertQuiet(old, claims);
            }

            Set<String> pods = jobs.cluster().podNames();
            jobs.cluster().patch(Map.of("storage", Map.of("size", "300Mi")));
            jobs.replaced(pods);
            claims.awaitNoneUnused();
            writer.assertNothingLost();
        }
    }

    private static void assertQuiet(Pod crashed, Claims claims) {
        claims.awaitUnusedJudged();
        assertThat(claims.unused("lostWrites"))
                .isEqualTo(Map.of(Claims.of(crashed).orElseThrow(), "None"));
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    void theVolumeOfAShardedPrimaryGoesWhenItsTimeIsUp(Scenario scenario) {
        Claims claims =
                Claims.create(scenario, scenario.plainConfig(), 1, 1, Map.of("storage", Map.of("size", "256Mi")));
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod old = shop.member(0, true);

        scenario.faults().kill(old);
        scenario.check(shop).replaced(old, LIMIT);
        claims.settled();

        String claim = Claims.of(old).orElseThrow();
        assertThat(claims.unused("lostWrites")).isEqualTo(Map.of(claim, "None"));
        assertThat(Instant.parse(claims.unused("expiresAt").get(claim)))
                .isAfter(Instant.now().plus(Duration.ofHours(71)));
        shop.patch(Map.of("storage", Map.of("keepUnusedSeconds", 10)));
        claims.awaitNoneUnused();
        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    private static Standalone create(Scenario scenario, String config, int replicas) {
        Map<String, ?> fields = Map.of("storage", Map.of("size", "256Mi"));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, Backups.spec(config, 1, replicas, fields));
        jobs.settled();
        return jobs;
    }
}
