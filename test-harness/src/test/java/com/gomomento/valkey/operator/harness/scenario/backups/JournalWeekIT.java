package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.harness.mover.Mover;
import com.gomomento.valkey.operator.harness.mover.MoverCluster;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.ApplicationData;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Plugin;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A cluster with TLS and users goes through the events of a week under writes. Random times of it come back, and so does its standby. */
@ScenarioTest
@DisturbsOperator
class JournalWeekIT {

    private static final Duration LIMIT = Backups.LIMIT;
    private static final int TIMES = 20;

    @Test
    void randomTimesAndTheStandbyHaveWhatTheClientWrote(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        Backups backups = new Backups(scenario);
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(365));
        scenario.secret("tls", files.data(""));
        try (SeaweedFs s3 = Backups.s3Server(folder);
                ValkeyServers servers = new ValkeyServers()) {
            Map<String, Object> store = backups.s3(s3, "shop");
            ValkeyClusterHandle shop = scenario.handle("shop")
                    .through(Door.TESTER.over(Authority.trusting(files.authorities())))
                    .create(Backups.spec(
                            scenario.plainConfig(),
                            2,
                            1,
                            Map.of(
                                    "tls", Map.of("secretRef", "tls"),
                                    "acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")),
                                    "backup", Journaled.backup(store))));
            Journaled journal = new Journaled(backups, shop);
            scenario.check(shop).settled(LIMIT);
            try (Tally tally = new Tally(shop)) {
                Instant from = journal.awaitNow();
                from = Collections.max(List.of(from, Instant.parse(journal.status("from"))));
                ValkeyClusterHandle standby = scenario.handle("standby")
                        .create(Backups.spec(
                                scenario.plainConfig(), 1, 0, Map.of("bootstrap", Journaled.following(store))));
                new ApplicationData(shop).write();
                goThroughTheWeek(scenario, journal);
                Instant until = journal.awaitNow();
                assertThat(journal.status("gaps")).isEmpty();

                journal.awaitNow(standby);
                tally.stop();
                Instant end = Instant.now();
                Patience.until(LIMIT, "the last file", () -> Instant.now().isAfter(end.plusSeconds(10)));
                Journaled.promote(standby);
                scenario.check(standby).settled(LIMIT);
                assertThat(Tally.read(standby)).isEqualTo(Tally.read(shop));
                new ApplicationData(standby).assertAll();

                standby.delete();
                shop.delete();
                MoverCluster target = MoverCluster.form(servers, Release.V9_1, 3, 0);
                Random random = new Random(Scenario.seed());
                for (int i = 0; i < TIMES; i++) {
                    Instant time = from.plusMillis(
                            random.nextLong(Duration.between(from, until).toMillis()));
                    ObjectNode task = Mover.task("restore", s3.toTask("shop"), "@" + time, "")
                            .set("cluster", target.toTask(MoverUser.RESTORE));
                    Instant reached = Instant.parse(Mover.assertEnded(Mover.run(folder, task), "Completed")
                            .path("takenAt")
                            .asString());
                    System.out.println("the restore of " + time + " is "
                            + Duration.between(reached, time).toMillis() + " ms older");
                    tally.assertOf(reached, time, Tally.read(target.primaries()));
                }
            }
        }
    }

    private static void goThroughTheWeek(Scenario scenario, Journaled journal) {
        ValkeyClusterHandle shop = journal.cluster();
        Set<String> pods = shop.podNames();
        Plugin.kubectl(scenario, "valkey restart shop -n");
        Patience.until(LIMIT, "the rolling update", () -> Collections.disjoint(pods, shop.podNames()));
        scenario.check(shop).settled(LIMIT);

        journal.backups().take("tuesday", shop);
        Pod primary = shop.member(0, true);
        scenario.faults().kill(primary);
        scenario.check(shop).replaced(primary, LIMIT);
        journal.awaitNow();

        assertThat(scenario.faults().evict(journal.backups().awaitRunning("shop-journal")))
                .isTrue();
        journal.awaitNow();
        scenario.bench().operator().kill();
        for (int shards : List.of(3, 2)) {
            shop.patch(Map.of("shards", shards));
            scenario.check(shop).settled(LIMIT);
            journal.awaitNow();
        }
    }
}
