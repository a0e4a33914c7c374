package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.Schedule;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** When backups are taken, given up and deleted. */
class BackupTest {
    private static final Schedule HOURLY =
            after -> Optional.of(after.truncatedTo(ChronoUnit.HOURS).plusSeconds(3600));

    private final BackupScene world = new BackupScene(Scene.active(2, 1));

    @Test
    void readsReplicasAndHoldsAReshardingMeanwhile() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        assertThat(world.movers.getFirst().sources())
                .containsExactly(world.scene.node(0, 1).name, world.scene.node(1, 1).name);

        world.report(MoverReport.Stage.COPYING, "");
        world.scene.shards = 3;
        world.scene.add(2, 0).met = true;
        world.scene.add(2, 1).met = true;
        assertThat(world.step().status().message()).contains("once ValkeyBackup one is over");

        world.report(MoverReport.Stage.COMPLETED, "");
        Plan plan = world.steps(2);
        assertThat(plan.status().backup().orElseThrow().lastBackup()).contains("one");
        assertThat(plan.status().message()).doesNotContain("backup");
        assertThat(world.movers).isEmpty();
    }

    /** Users must see which backup holds their update up. */
    @Test
    void holdsARollingUpdateWhileItRunsAndIsNamed() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        world.steps(3);
        world.report(MoverReport.Stage.COPYING, "");
        world.scene.nodes.forEach(node -> node.template = Optional.of("00000000000000aa"));

        Plan plan = world.steps(2);

        assertThat(VolumeScene.only(KubernetesAction.CreateMember.class, plan)).isEmpty();
        assertThat(plan.status().message()).contains("the next pod is replaced once ValkeyBackup one is over");

        world.report(MoverReport.Stage.COMPLETED, "");
        assertThat(VolumeScene.only(KubernetesAction.CreateMember.class, world.steps(3)))
                .hasSize(1);
    }

    @Test
    void givesWayToANewReplicaOfThePrimaryThatItReads() {
        BackupScene alone = new BackupScene(Scene.active(1, 0));
        alone.add("one", Scene.NOW, BackupStatus.NEW);
        alone.steps(3);
        alone.report(MoverReport.Stage.COPYING, "");

        alone.scene.replicas = 1;
        alone.scene.add(0, 1);
        alone.steps(2);

        assertThat(alone.movers).isEmpty();
        assertThat(alone.backups.getFirst().status().message()).contains("gave way to a full sync");
    }

    @Test
    void failsAfterThreeTriesAndThenRemovesItsFiles() {
        world.add("one", Scene.NOW, BackupStatus.NEW);
        for (int i = 0; i < 3; i++) {
            world.steps(15);
            world.report(MoverReport.Stage.FAILED, "the bucket is full");
        }
        assertThat(world.steps(3)
                        .status()
                        .condition("BackupFailing")
                        .orElseThrow()
                        .message())
                .isEqualTo("ValkeyBackup one has failed: the bucket is full");
        assertThat(world.movers.getFirst().token()).startsWith("delete-");

        world.report(MoverReport.Stage.COMPLETED, "");
        world.steps(2);
        assertThat(world.backups.getFirst().status().leftovers()).isFalse();
        assertThat(world.movers).isEmpty();
    }

    @Test
    void makesUpForOneMissedTimeAndTellsOfABackupThatCannotStart() {
        world.ask(Optional.of(HOURLY), BackupSpec.Retention.FOR_EVER, BackupSpec.OnShardLoss.EMPTY);
        world.usersAreInForce = false;
        world.step();
        world.scene.now = world.scene.now.plus(Duration.ofHours(5));
        assertThat(world.steps(4).status().condition("BackupFailing")).isEmpty();

        world.scene.now = world.scene.now.plus(Duration.ofHours(2));

        assertThat(world.steps(2)
                        .status()
                        .condition("BackupFailing")
                        .orElseThrow()
                        .reason())
                .isEqualTo("Overdue");
        assertThat(world.backups).hasSize(1);
    }

    @Test
    void retentionSparesTheNewestThoseFromBeforeALossAndThoseOfOthers() {
        Random random = new Random(40);
        int expired = 0;
        for (int round = 0; round < 200; round++) {
            BackupScene drawn = new BackupScene(Scene.active(1, 0));
            int count = 1 + random.nextInt(3);
            drawn.ask(
                    Optional.empty(),
                    new BackupSpec.Retention(Optional.of(count), Optional.of(Duration.ofHours(1 + random.nextInt(20)))),
                    BackupSpec.OnShardLoss.EMPTY);
            Instant loss = Scene.NOW.minus(Duration.ofHours(random.nextInt(30)));
            ClusterStatus active = drawn.step().status();
            drawn.published = Optional.of(ClusterStatus.builder(active.state(), 1)
                    .conditions(active.conditions())
                    .shards(1)
                    .nodes(active.nodes())
                    .readyNodes(1)
                    .desiredNodes(1)
                    .slotsAssigned(SlotSet.COUNT)
                    .version(active.version())
                    .backup(Optional.of(new BackupSummary(
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(loss),
                            Optional.empty(),
                            Optional.empty())))
                    .build());
            for (int hours = 1 + random.nextInt(5); hours < 24; hours += 1 + random.nextInt(4)) {
                Instant at = Scene.NOW.minus(Duration.ofHours(hours));
                drawn.add(
                        "b" + hours,
                        at,
                        BackupScene.completed(random.nextInt(4) == 0 ? "earlier" : drawn.scene.uid, at));
            }
            Optional<Backup> newest = drawn.backups.stream()
                    .filter(backup -> backup.isOf(drawn.scene.uid))
                    .findFirst();

            drawn.step();

            for (Backup backup :
                    drawn.backups.stream().filter(each -> !each.isGood()).toList()) {
                assertThat(backup.isOf(drawn.scene.uid) && backup.createdAt().isAfter(loss))
                        .as("round %d", round)
                        .isTrue();
                assertThat(backup.name()).isNotEqualTo(newest.orElseThrow().name());
                expired++;
            }
            assertThat(drawn.backups)
                    .filteredOn(backup -> backup.isGood()
                            && backup.isOf(drawn.scene.uid)
                            && backup.createdAt().isAfter(loss))
                    .hasSizeLessThanOrEqualTo(count);
        }
        assertThat(expired).isGreaterThan(100);
    }
}
