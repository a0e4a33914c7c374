package com.gomomento.valkey.operator.harness.scenario.backups;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An empty shard, a mistake or a drill's copy must not take the place of good data, in the cluster or as the newest backup. */
@ScenarioTest
@LeavesOperatorAlone
class NewestBackupIT {
    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void aLostShardWaitsAndItsEmptyBackupIsNotTheNewest(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> store = backups.volume();
        ValkeyClusterHandle shop = backedUp(store, backups);

        scenario.faults().kill(shop.member(0, true));
        Patience.until(
                LIMIT,
                "the shard to wait or to come back",
                () -> shop.view().message().contains("onShardLoss is Wait")
                        || (!backups.condition(shop, "DataLost").isEmpty()
                                && shop.view().state().equals("Active")));
        assertThat(shop.view().message()).contains("onShardLoss is Wait", "the data of backup good");
        run("kubectl (patch [^;]*Empty[^;]*')", shop.view().message(), scenario);
        scenario.check(shop).settled(LIMIT);
        backups.take("empty", shop);
        shop.delete();

        ValkeyClusterHandle recovered = fromNewest("shop", store, scenario);
        scenario.check(recovered).settled(LIMIT);
        assertThat(backups.status(recovered, "restore.backup")).isEqualTo("good");
        assertThat(backups.status(recovered, "restore.message")).contains("passed over", "empty");
        recovered.canaries().assertAll();
        assertThat(end("recovered", recovered, backups)).isEqualTo("Completed");
    }

    @Test
    void aRepairedFlushIsNotTheNewestAndRetainedVolumesKeepTheirFolder(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> store = backups.volume();
        Map<String, Object> more = Map.of("backup", Map.of("store", store));
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, more);
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        shop.writeCanaries();
        backups.take("good", shop);
        kubectl(scenario, "valkey cli shop -n -- flushall");
        backups.take("flushed", shop);
        assertThat(backups.awaitRestore(backups.askForRestore("good", shop), shop))
                .isTrue();

        ValkeyClusterHandle copy = fromNewest("copy", store, scenario);
        scenario.check(copy).settled(LIMIT);
        assertThat(backups.status(copy, "restore.backup")).isEqualTo("good");
        copy.canaries().assertAll();

        shop.delete();
        Claims again = Claims.create(scenario, scenario.plainConfig(), 1, 0, more);
        again.settled();
        assertThat(end("again", again.cluster(), backups)).isEqualTo("Completed");
    }

    @Test
    void aDrillsCopyAsksBeforeItWritesAndNewestAsksAfterwards(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> store = backups.volume();
        backedUp(store, backups);
        ValkeyClusterHandle drill = fromNewest("drill", store, scenario);
        scenario.check(drill).settled(LIMIT);

        assertThat(end("unasked", drill, backups)).isEqualTo("Failed");
        run("kubectl (annotate .*)", backups.status("unasked", "message"), scenario);
        backups.take("asked", drill);
        drill.delete();

        ValkeyClusterHandle next = fromNewest("drill", store, scenario);
        assertThat(next.awaitState("Failed", LIMIT).message()).contains("several clusters", "good (", "asked (");
    }

    private static ValkeyClusterHandle backedUp(Map<String, Object> store, Backups backups) {
        Scenario scenario = backups.scenario();
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("backup", Map.of("store", store))));
        scenario.check(shop).settled(LIMIT);
        shop.writeCanaries();
        backups.take("good", shop);
        return shop;
    }

    /** Creates a cluster that restores the newest backup of a store, and has the same store for its own backups. */
    private static ValkeyClusterHandle fromNewest(String name, Map<String, Object> store, Scenario scenario) {
        Map<String, Object> more = Map.of(
                "backup", Map.of("store", store),
                "bootstrap", Map.of("restore", Map.of("store", store, "newest", true)));
        return scenario.handle(name).create(Backups.spec(scenario.plainConfig(), 1, 0, more));
    }

    /** Asks for a backup, and returns the state in which it ends. */
    private static String end(String name, ValkeyClusterHandle cluster, Backups backups) {
        backups.ask(name, cluster.name());
        return Patience.untilFound(
                LIMIT,
                "ValkeyBackup " + name + " to end",
                () -> Optional.of(backups.status(name, "state")).filter(state -> state.matches("Completed|Failed")));
    }

    /** Runs the command that a message names. */
    private static void run(String pattern, String message, Scenario scenario) {
        Matcher command = Pattern.compile(pattern).matcher(message);
        assertThat(command.find()).as(message).isTrue();
        scenario.bench().kubectl().run(command.group(1).replace("'", "").split(" ", -1));
    }
}
