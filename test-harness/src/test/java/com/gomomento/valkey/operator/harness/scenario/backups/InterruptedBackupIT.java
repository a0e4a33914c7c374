package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The operator and the mover are killed in the middle of a backup, and again in the middle of a refill. */
@ScenarioTest
@DisturbsOperator
class InterruptedBackupIT {
    @Test
    void bothAreFinishedAllTheSame(Scenario scenario) {
        Backups backups = new Backups(scenario);
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        1,
                        0,
                        Map.of("backup", Map.of("store", backups.volume(), "onShardLoss", "Restore"))));
        scenario.check(shop).settled(Backups.LIMIT);
        Canaries canaries = shop.writeCanaries();

        backups.ask("nightly", "shop");
        interrupt("shop-backup", shop, backups);
        backups.await("nightly", "state", "Completed");

        scenario.faults().kill(shop.member(0, true));
        interrupt("shop-restore", shop, backups);
        Patience.until(
                Backups.LIMIT,
                "the refill",
                () -> backups.status(shop, "restore.state").equals("Completed"));
        scenario.check(shop).settled(Backups.LIMIT);
        canaries.assertAll();
        assertThat(backups.status(shop, "restore.attempt")).isNotEqualTo("1");
    }

    private static void interrupt(String mover, ValkeyClusterHandle cluster, Backups backups) {
        Scenario scenario = backups.scenario();
        Patience.until(Backups.LIMIT, "pod " + mover, () -> backups.mover(mover).isPresent());
        Pod server = cluster.livePods().getFirst();
        // The mover can't finish while its server is frozen.
        scenario.faults().freeze(server);
        scenario.bench().operator().killAndHold();
        scenario.faults().kill(backups.awaitRunning(mover));
        scenario.faults().thaw(server);
        scenario.bench().operator().scale(1);
    }
}
