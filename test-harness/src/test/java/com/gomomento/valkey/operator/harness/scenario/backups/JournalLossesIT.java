package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Plugin;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal undoes a mistake, refills a lost shard and expires. Its standby follows all of that, but not into an empty cluster. */
@ScenarioTest
@LeavesOperatorAlone
class JournalLossesIT {

    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void aMistakeIsUndoneAndALossDoesNotReachTheStandby(Scenario scenario, @TempDir Path folder) throws IOException {
        Backups backups = new Backups(scenario);
        try (SeaweedFs s3 = Backups.s3Server(folder)) {
            Map<String, Object> store = backups.s3(s3, "shop");
            ValkeyClusterHandle standby = scenario.handle("standby")
                    .create(Backups.spec(
                            scenario.plainConfig(),
                            1,
                            1,
                            Map.of(
                                    "bootstrap", Journaled.following(store),
                                    "backup", Journaled.backup(Backups.store(s3, "standby")))));
            standby.awaitMessage("has no journal", LIMIT);
            ValkeyClusterHandle shop = scenario.handle("shop")
                    .create(Backups.spec(scenario.plainConfig(), 1, 1, Map.of("backup", Journaled.backup(store))));
            Journaled journal = new Journaled(backups, shop);
            scenario.check(shop).settled(LIMIT);
            Canaries canaries = shop.writeCanaries();
            try (Tally tally = new Tally(shop)) {
                expire(journal, s3);
                undoAMistake(scenario, journal, tally, store);
                canaries.assertAll();

                scenario.faults().delete(standby.member(0, true));
                loseAllPods(scenario, journal, "Restore");
                assertThat(backups.condition(shop, "DataLost")).contains("get the data of the journal");
                canaries.assertAll();
                journal.awaitNow(standby);
                assertThat(journal.status("gaps[*].until")).isNotEmpty();
                assertThat(Plugin.kubectl(scenario, "valkey status standby -n"))
                        .contains("Restore: Following", "s behind");

                loseAllPods(scenario, journal, "Empty");
                standby.awaitMessage("the standby keeps the data from before", LIMIT);
                assertThat(Plugin.kubectl(scenario, "valkey backups shop -n")).contains("a journal of the times since");
            }
            s3.kill();
            Journaled.promote(standby);
            scenario.check(standby).settled(LIMIT);
            standby.canaries().assertAll();
            assertThat(backups.status(standby, "restore.message")).contains("the journal may have later writes");
            assertThatThrownBy(() -> standby.patch(Map.of("bootstrap", Journaled.following(store))))
                    .hasMessageContaining("a promotion cannot be undone");

            s3.start();
            try (Tally _ = new Tally(standby)) {
                new Journaled(backups, standby).awaitNow();
            }
            assertThat(s3.keys("standby/journal_" + standby.view().uid())).isNotEmpty();
        }
    }

    private static void expire(Journaled journal, SeaweedFs s3) {
        journal.awaitNow();
        String first = s3.keys("shop/journal_").getFirst();
        journal.awaitNow();
        journal.backups().take("monday", journal.cluster());
        assertThat(s3.keys(first)).as("the times before the first backup").isNotEmpty();
        journal.backups().take("tuesday", journal.cluster());
        Patience.until(
                LIMIT,
                "the first file and the snapshot to expire",
                () -> s3.keys("shop/journal_").stream().noneMatch(key -> key.equals(first) || key.endsWith(".rdb")));
        journal.awaitNow();
        assertThat(Instant.parse(journal.status("from")))
                .isAfter(Instant.parse(journal.backups().status("monday", "takenAt")));
    }

    private static void undoAMistake(Scenario scenario, Journaled journal, Tally tally, Map<String, Object> store)
            throws IOException {
        Instant before = journal.awaitNow();
        Plugin.kubectl(scenario, "valkey cli shop -n -- del canary:1 canary:1");
        ValkeyClusterHandle copy = scenario.handle("copy")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        2,
                        0,
                        Map.of(
                                "bootstrap",
                                Map.of("restore", Map.of("store", store, "time", "2020-01-01 02:00+02:00")))));
        assertThat(copy.awaitState("Failed", LIMIT).message())
                .contains("the time is 2020-01-01T00:00:00Z, allowed is ");
        copy.patch(Map.of("bootstrap", Map.of("restore", Map.of("time", before.toString()))));
        scenario.check(copy).settled(LIMIT);
        tally.assertOf(Instant.parse(journal.backups().status(copy, "restore.reached")), before, Tally.read(copy));
        copy.delete();

        assertThat(Plugin.kubectl(scenario, "valkey restore shop --time " + before + " --yes -n"))
                .contains("Completed", "the data is of 2");
        journal.awaitNow();
    }

    private static void loseAllPods(Scenario scenario, Journaled journal, String onShardLoss) {
        ValkeyClusterHandle shop = journal.cluster();
        shop.patch(Map.of("backup", Map.of("onShardLoss", onShardLoss)));
        scenario.check(shop).settled(LIMIT);
        Set<String> pods = shop.podNames();
        scenario.faults().killTogether(shop.livePods());
        Patience.until(LIMIT, "new pods", () -> Collections.disjoint(pods, shop.podNames()));
        scenario.check(shop).settled(LIMIT);
    }
}
