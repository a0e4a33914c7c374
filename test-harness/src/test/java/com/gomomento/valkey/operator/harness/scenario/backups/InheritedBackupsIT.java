package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Backups follow the data from one ValkeyCluster to the next, and do not follow its name. */
@ScenarioTest
@LeavesOperatorAlone
class InheritedBackupsIT {

    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void aRestoredClusterIsRefilledAlsoAfterItsReturnFromVolumes(Scenario scenario) throws IOException {
        Backups backups = new Backups(scenario);
        String config = scenario.plainConfig();
        Map<String, Object> refills = Map.of("store", backups.volume(), "onShardLoss", "Restore");
        Map<String, Object> plain = Backups.spec(config, 1, 0, Map.of("backup", refills));
        ValkeyClusterHandle old = scenario.handle("old").create(plain);
        scenario.check(old).settled(LIMIT);
        old.writeCanaries();
        backups.take("good", old);
        try (ClusterClient client = new ClusterClient(old::addresses)) {
            assertThat(client.call(LIMIT, "canary:1", "FLUSHALL").text()).isEqualTo("OK");
        }
        backups.take("flushed", old);
        old.delete();

        Map<String, Object> restore = Map.of("restore", Map.of("backupRef", "good"));
        Claims shop = Claims.create(scenario, config, 2, 0, Map.of("backup", refills, "bootstrap", restore));
        old = scenario.handle("old").create(plain);
        shop.settled();
        loseShard(0, shop, backups);

        scenario.check(old).settled(LIMIT);
        scenario.faults().kill(old.member(0, true));
        ValkeyClusterHandle unrelated = old;
        Patience.until(
                LIMIT,
                "the unrelated cluster to come back empty",
                () -> backups.condition(unrelated, "DataLost").contains("has no Completed ValkeyBackup"));

        shop.cluster().delete();
        shop = Claims.create(scenario, config, 2, 0, Map.of("backup", refills));
        shop.settled();
        assertThat(backups.status(shop.cluster(), "backup.lastBackup")).isEqualTo("good");
        loseShard(1, shop, backups);
    }

    private static void loseShard(int shard, Claims shop, Backups backups) {
        Scenario scenario = shop.scenario();
        Pod pod = shop.cluster().member(shard, true);
        scenario.bench()
                .kubectl()
                .run("-n", scenario.namespace(), "delete", "pvc", Claims.of(pod).orElseThrow(), "--wait=false");
        scenario.faults().kill(pod);
        Patience.until(LIMIT, "the loss", () -> shop.condition("DataLost").contains("the lost slots"));
        shop.settled();
        assertThat(shop.condition("DataLost")).contains("get the data of backup good");
        assertThat(backups.status(shop.cluster(), "restore.state")).isEqualTo("Completed");
        shop.cluster().canaries().assertAll();
    }
}
