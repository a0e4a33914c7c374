package com.gomomento.valkey.operator.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which steps of a cluster at rest read Kubernetes and make a plan. Times are seconds since the first step. */
class RestTest extends RestingCluster {

    @Test
    void serversAreAskedEveryFiveSecondsAndOnlyHeartbeatsMakeAPlan() {
        runUntil(60);

        assertThat(looks).hasSize(13);
        assertThat(plans).containsExactly(0L, 30L, 60L);
        assertThat(reads).containsOnly(0L, 30L, 60L);
    }

    @Test
    void aWatchedClusterThatStaysTheSameIsAskedOnlyWithItsHeartbeats() {
        loop.watchNodes(_ -> {});
        runUntil(120);
        assertThat(looks).hasSize(15).endsWith(55L, 60L, 90L, 120L);

        scene.node(2, 1).usedBytes += 2 << 20;
        runUntil(160);
        assertThat(looks).endsWith(120L, 150L, 155L, 160L);
    }

    @Test
    void aCalmClusterGetsAPlanWithEveryFourthHeartbeatAndLogsThemAll() {
        loop.watchNodes(_ -> {});
        runUntil(300);

        assertThat(plans).containsExactly(0L, 30L, 60L, 180L, 300L);
        assertThat(ticks).containsExactly(0L, 30L, 60L, 90L, 120L, 150L, 180L, 210L, 240L, 270L, 300L);

        scene.generation++;
        runUntil(330);
        assertThat(plans).as("after a change that no watch has reported").contains(330L);
    }

    @Test
    void aCalmClusterGetsAPlanForItsScheduledBackup() {
        nextBackup = Optional.of(Scene.NOW.plusSeconds(137));
        loop.watchNodes(_ -> {});
        runUntil(137);

        assertThat(plans).endsWith(137L).doesNotContain(120L);
    }

    @Test
    void aClusterThatWaitsForKubernetesIsNotWatched() {
        scene.failover = new FailoverPolicy(FailoverPolicy.OnNodeLoss.WAIT_FOR_KUBERNETES, Optional.empty());
        scene.told = Optional.of(scene.plan().status());
        loop.watchNodes(_ -> {});
        runUntil(120);

        assertThat(looks).hasSize(25);
    }

    @Test
    void usualTrafficMakesNoPlan() {
        runUntil(5);
        for (SceneNode node : scene.nodes) {
            node.offset += 1 << 30;
            node.usedBytes += 500_000;
            node.commands = 1400;
        }
        runUntil(25);

        assertThat(plans).containsExactly(0L);
    }

    @Test
    void oneSlowFsyncDoesNotKeepAClusterFromResting() {
        scene.node(2, 1).appendOnlyFile = Optional.of(new AppendOnlyFile(1000, 1000, false, false, false, 1));
        runUntil(60);

        assertThat(plans).containsExactly(0L, 30L, 60L);
    }

    @Test
    void aScheduledBackupGetsItsPlanOnTime() {
        nextBackup = Optional.of(Scene.NOW.plusSeconds(17));
        runUntil(17);

        assertThat(plans).containsExactly(0L, 5L, 17L);
    }

    @Test
    void aCheckOfUsersThatIsDueReadsKubernetesButNeedsNoPlan() {
        checkUsersAt(Scene.NOW.plusSeconds(15));
        runUntil(15);

        assertThat(reads).containsOnly(0L, 15L);
        assertThat(plans).containsExactly(0L);

        scene.generation++;
        runUntil(20);

        assertThat(plans).as("after a change that no watch has reported").startsWith(0L, 20L);
    }

    /** Otherwise a check that is not yet due at one heartbeat misses all later ones, too, and the cluster has two looks in 30 s for good. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 10})
    void theChecksOfUsersOfACalmClusterJoinItsHeartbeats(int firstCheck) {
        loop.watchNodes(_ -> {});
        Instant check = Scene.NOW.plusSeconds(firstCheck);
        Instant last = Scene.NOW;
        while (seconds() < 180) {
            scene.now = due;
            if (!check.isAfter(scene.now)) {
                assertThat(Duration.between(last, scene.now)).isLessThanOrEqualTo(Duration.ofSeconds(30));
                last = scene.now;
                check = last.plusMillis(14_500);
            }
            checkUsersAt(check);
            step();
        }

        assertThat(looks).endsWith(90L, 120L, 150L, 180L);
    }

    private void checkUsersAt(Instant time) {
        SceneNode node = scene.node(0, 0);
        AccessLedger.UsersCheck check =
                new AccessLedger.UsersCheck(node.id, scene.accessFile().fingerprint(), time, Optional.empty());
        scene.ledger = scene.ledger
                .of(scene.uid, scene.now)
                .withAccess(new AccessLedger(
                        new TreeMap<>(Map.of(node.name, check)), new TreeMap<>(), new TreeMap<>(), Optional.empty()));
    }
}
