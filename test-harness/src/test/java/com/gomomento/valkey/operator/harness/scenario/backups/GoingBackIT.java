package com.gomomento.valkey.operator.harness.scenario.backups;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a FLUSHALL, the data comes back at the same address. */
@ScenarioTest
@LeavesOperatorAlone
class GoingBackIT {
    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void aRunningClusterGoesBackAndStaysThere(Scenario scenario, @TempDir Path folder) throws IOException {
        Backups backups = new Backups(scenario);
        String config = scenario.plainConfig();
        Map<String, Object> store = backups.volume();
        Map<String, Object> backup = Map.of("store", store, "onShardLoss", "Restore", "retention", Map.of("count", 1));
        ValkeyClusterHandle shop = scenario.handle("shop").create(Backups.spec(config, 2, 0, Map.of("backup", backup)));
        scenario.check(shop).settled(LIMIT);
        Canaries canaries = shop.writeCanaries();
        backups.take("good", shop);
        kubectl(scenario, "valkey cli shop -n -- --cluster call localhost:6379 flushall");
        kubectl(scenario, "valkey cli shop -n -- set mistake made");
        backups.take("flushed", shop);
        assertThat(shop.awaitEvent("KeysDropped", LIMIT)).contains("backup good", "has 3000", "retention keeps");
        Set<String> pods = shop.podNames();

        kubectl(scenario, "delete valkeybackup flushed -n");
        assertThat(kubectl(scenario, "valkey backups shop -n"))
                .containsPattern("(?s)good +20\\S+ +\\S+/shop +2 +3000 .*flushed .* 1 .*has no ValkeyBackup");
        assertThatThrownBy(() -> kubectl(scenario, "valkey restore shop god --yes -n"))
                .hasMessageContaining("the restore has failed");
        assertThat(backups.status(shop, "restoreRequest.message")).contains("nothing was changed", "good (20");
        assertThat(kubectl(scenario, "valkey cli shop -n -- get mistake")).contains("made");
        String refused = backups.status(shop, "restoreRequest.request");

        assertThat(kubectl(scenario, "valkey restore shop good -n <<<shop"))
                .contains("which has 3000 keys", "Completed, 3000 keys");

        canaries.assertAll();
        assertThat(kubectl(scenario, "valkey cli shop -n -- exists mistake").strip())
                .isEqualTo("0");
        assertThat(shop.podNames()).isEqualTo(pods);
        assertThat(backups.status(backups.status(shop, "restoreRequest.undoBackup"), "keys"))
                .isEqualTo("1");
        assertThat(scenario.history().statuses("shop"))
                .anyMatch(view ->
                        view.state().equals("Updating") && view.conditions().contains("Available=False"));

        shop.annotate(RestoreRequest.ANNOTATION, refused);
        assertThat(shop.awaitEvent("NeedsAttention", LIMIT)).contains("has no effect");
        // The newest backup has the mistake, and must not refill a shard.
        scenario.faults().kill(shop.member(0, true));
        Patience.until(
                LIMIT, "the refill", () -> backups.condition(shop, "DataLost").contains("get the data of backup good"));
        scenario.check(shop).settled(LIMIT);
        canaries.assertAll();

        Path report = folder.resolve("report.json");
        kubectl(scenario, "valkey report shop " + report + " -n");
        assertThat(Files.readString(report))
                .contains("restore completed")
                .doesNotContain(shop.operatorLogin().password());
        assertThat(kubectl(scenario, "valkey explain shop -f " + report)).contains("DataLost since");

        String loss = backups.condition(shop, "DataLost");
        shop.annotate("valkey.gomomento.com/acknowledge-data-loss", loss.substring(loss.lastIndexOf('=') + 1));
        Patience.until(
                LIMIT,
                "the acknowledgement",
                () -> backups.condition(shop, "DataLost").isEmpty());
        backups.take("latest", shop);
        ValkeyClusterHandle copy = scenario.handle("copy")
                .create(Backups.spec(
                        config, 1, 0, Map.of("bootstrap", Map.of("restore", Map.of("store", store, "newest", true)))));
        scenario.check(copy).settled(LIMIT);
        copy.canaries().assertAll();
        assertThat(backups.status(copy, "restore.backup")).isEqualTo("latest");
    }
}
