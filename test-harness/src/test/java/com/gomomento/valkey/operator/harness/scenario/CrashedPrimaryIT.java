package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The volume of a primary that has crashed stays, and DataLost tells exactly whether it has writes that the replica had not received. */
@ScenarioTest
@LeavesOperatorAlone
class CrashedPrimaryIT {
    private static final Duration LIMIT = Claims.LIMIT;

    /** The operator waits ever longer before it replaces young pods that die, so only a run by hand asks for many. */
    private static final int CRASHES =
            Integer.parseInt(System.getenv().getOrDefault("VALKEY_OPERATOR_IT_CRASHES", "2"));

    @ParameterizedTest
    @EachServerVersion
    void writesThatAStalledReplicaLacksAreKeptAndReported(String version, Scenario scenario) throws IOException {
        Standalone jobs = create(scenario, scenario.config("server", scenario.image(version), Map.of()));
        Claims claims = new Claims(scenario, jobs.cluster());
        Pod old = jobs.primary();
        Pod replica = jobs.cluster().pod(jobs.behind("replicas").getFirst());
        Path file = claims.lastFile(old);

        scenario.faults().freeze(replica);
        try (RespConnection client = RespConnection.open(old.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            // This is more than the sockets between the two servers hold.
            for (int i = 0; i < 1500; i++) {
                client.call("SET", "large" + i % 10, "x".repeat(10_000));
            }
            assertThat(client.call("SET", "entry", "never replicated")).isEqualTo(new Reply.Text("OK"));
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
        assertThat(file).content(StandardCharsets.ISO_8859_1).contains("never replicated");
        Patience.until(LIMIT, "the list", () -> claims.unused("lostWrites").equals(Map.of(claim, "Likely")));
    }

    /** The quota has room for one more claim than there are pods, as that of the guide to job queues. */
    @Test
    void harmlessCrashesAreQuietAndLeaveRoomForAnUpdate(Scenario scenario, @TempDir Path folder) throws IOException {
        Manifests.apply("quota", """
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: claims, namespace: NAME}
                spec:
                  hard: {persistentvolumeclaims: 3}
                """, scenario, folder);
        Standalone jobs = create(scenario, scenario.plainConfig());
        Claims claims = new Claims(scenario, jobs.cluster());

        for (int i = 0; i < CRASHES; i++) {
            Pod old = jobs.primary();
            try (RespConnection client = RespConnection.open(old.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
                for (int job = 0; job < 200; job++) {
                    client.call("EVAL", "redis.call('incr', KEYS[1]) redis.call('publish', 'done', 'x')", "1", "jobs");
                    client.call("SET", "job" + job, "result", "EX", "3600");
                }
                assertThat(client.call("WAIT", "1", "0")).isEqualTo(new Reply.Amount(1));
            }
            scenario.faults().kill(old);
            jobs.awaitHeirOf(old);
            jobs.replaced(Set.of(old.getMetadata().getName()));
            claims.awaitUnusedJudged();
            assertThat(claims.unused("lostWrites"))
                    .isEqualTo(Map.of(Claims.of(old).orElseThrow(), "None"));
            assertThat(claims.condition("DataLost")).isEmpty();
        }

        Set<String> pods = jobs.cluster().podNames();
        jobs.cluster().patch(Map.of("storage", Map.of("size", "300Mi")));
        jobs.replaced(pods);
        claims.awaitNoneUnused();
        assertThat(jobs.call(jobs.host("primary"), "GET", "jobs")).isEqualTo(new Reply.Text("" + 200 * CRASHES));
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

    private static Standalone create(Scenario scenario, String config) {
        Map<String, ?> fields = Map.of("storage", Map.of("size", "256Mi"));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, Backups.spec(config, 1, 1, fields));
        jobs.settled();
        return jobs;
    }
}
