package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.docs.KeptVolumePage;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The volume of a primary that has run out of sight stays, and is reported if it has writes that the cluster lacks. */
@ScenarioTest
@DisturbsKubernetes
class LostWritesOnVolumesIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    @Test
    void aDeadNodeNeedsNoPersonAndAPartitionLeavesItsWritesOnAKeptVolume(Scenario scenario, @TempDir Path folder)
            throws IOException, InterruptedException {
        Map<String, ?> fields = Map.of("storage", Claims.STORAGE, "failover", Map.of("silenceSeconds", 4));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, Backups.spec(scenario.plainConfig(), 1, 1, fields));
        Claims claims = new Claims(scenario, jobs.cluster());
        Machines machines = scenario.bench().machines();
        jobs.settled();

        Pod dead = NodeLossIT.movePrimaryAwayFromTheOperator(jobs);
        jobs.store("before");
        machines.kill(dead.getSpec().getNodeName());
        try {
            jobs.awaitHeirOf(dead);
            Patience.until(
                    LIMIT, "its time to run", () -> claims.unused("expiresAt").containsKey(claimOf(dead)));
        } finally {
            machines.start(dead.getSpec().getNodeName());
        }
        jobs.replaced(Set.of(dead.getMetadata().getName()));
        Patience.until(
                LIMIT,
                "the reading",
                () -> "None".equals(claims.unused("lostWrites").get(claimOf(dead))));
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("reading volume") && line.text().contains(claimOf(dead)));
        assertThat(claims.condition("DataLost")).isEmpty();

        Pod cut = NodeLossIT.movePrimaryAwayFromTheOperator(jobs);
        machines.cut(cut.getSpec().getNodeName());
        try {
            // The primary takes writes only in the first 10 s of the partition.
            assertThat(jobs.call(cut.getStatus().getPodIP(), "SET", "entry", "kept"))
                    .isEqualTo(new Reply.Text("OK"));
            jobs.awaitHeirOf(cut);
        } finally {
            machines.mend(cut.getSpec().getNodeName());
        }
        jobs.replaced(Set.of(cut.getMetadata().getName()));
        assertKept(cut, claims);
        new KeptVolumePage(claims, claimOf(cut), Scenario.SERVER_VERSION, folder).copyBack();
        jobs.awaitKey("primary", "before");
    }

    /**
     * The old primary stops taking writes before Valkey elects its successor. The cluster is paused meanwhile, so the operator
     * has only the sync point from before. The server ends before it can replace its files.
     */
    @Test
    void theWritesOfAShardedPrimaryInAMinorityAreKept(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 3, 1, Map.of());
        claims.settled();
        ValkeyClusterHandle shop = claims.cluster();
        Pod old = shop.member(0, true);
        Pod heir = shop.member(0, false);
        Path file = claims.lastFile(old);

        shop.pause(LIMIT);
        try (RespConnection client = RespConnection.open(old.getStatus().getPodIP(), Door.USUAL, LIMIT)) {
            Reply ok = new Reply.Text("OK");
            int key = 0;
            while (!client.call("SET", "key" + key, "replicated").equals(ok)) {
                key++;
            }
            String name = "key" + key;
            try (NetworkCut _ = scenario.faults().cut(old, NetworkCut.Way.BOTH, NetworkCut.Traffic.ofAllPods())) {
                while (client.call("SET", name, "behind the partition").equals(ok)) {
                    Patience.pause(Duration.ofMillis(100));
                }
                Patience.until(
                        LIMIT, "the election", () -> shop.view(heir).self().isPrimary());
                scenario.faults().freeze(old);
            }
        }
        scenario.faults().kill(old);
        shop.patch(Map.of("paused", false));

        assertKept(old, claims);
        assertThat(file).content(StandardCharsets.ISO_8859_1).contains("behind the partition");
        shop.awaitState("Active", LIMIT);
    }

    /** The primary hands over at its SIGTERM, and its successor ends soon after. The pause stands for an operator that is slow or gone. */
    @Test
    void aHandoverThatNoOperatorHasSeenIsNoLoss(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 3, 1, Map.of());
        claims.settled();
        ValkeyClusterHandle shop = claims.cluster();
        Canaries canaries = shop.writeCanaries();
        Pod old = shop.member(0, true);
        Pod heir = shop.member(0, false);
        shop.pause(LIMIT);

        scenario.faults().delete(old);
        Patience.until(LIMIT, "the handover", () -> shop.view(heir).self().isPrimary());
        scenario.faults().delete(heir);
        claims.awaitGone(Set.of(old.getMetadata().getName(), heir.getMetadata().getName()));
        shop.patch(Map.of("paused", false));

        claims.settled();
        canaries.assertAll();
        assertThat(claims.condition("StartedFromVolume")).contains(claimOf(heir));
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    private static void assertKept(Pod old, Claims claims) {
        Patience.until(
                LIMIT,
                "the report",
                () -> claims.condition("DataLost").contains("volume " + claimOf(old) + " is kept"));
        Patience.until(
                LIMIT,
                "the advice",
                () -> claims.condition("NeedsAttention").contains("the skipped volume " + claimOf(old)));
        assertThat(claims.hasLostOnlyWrites()).isTrue();
    }

    private static String claimOf(Pod pod) {
        return Claims.of(pod).orElseThrow();
    }
}
