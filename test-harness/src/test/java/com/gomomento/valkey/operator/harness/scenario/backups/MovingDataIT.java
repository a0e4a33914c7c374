package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups, restores and imports with the operator's image, real servers, an S3 server and volumes. */
@ScenarioTest
@LeavesOperatorAlone
class MovingDataIT {
    private static final Duration LIMIT = Backups.LIMIT;

    @Test
    void theStoreAloneRestoresASecuredClusterOfValkey8IntoOtherShardsOfValkey9(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        Backups backups = new Backups(scenario);
        Authority ca = Authority.root(folder);
        String host = "old." + scenario.namespace() + ".svc.cluster.local";
        TlsFiles files = ca.issue(host, Duration.ofDays(365));
        scenario.secret("tls", files.data(""));
        try (SeaweedFs s3 = Backups.s3Server(folder)) {
            Map<String, Object> store = backups.s3(s3);
            backups.ask("early", "old");
            backups.await("early", "message", "has no such ValkeyCluster");
            backups.secretKey("wrong");
            ValkeyClusterHandle old = scenario.handle("old")
                    .through(Door.TESTER.over(Authority.trusting(files.authorities())))
                    .create(Backups.spec(
                            scenario.config("eight", scenario.image("8.1.1"), Map.of()),
                            2,
                            0,
                            Map.of(
                                    "tls", Map.of("secretRef", "tls"),
                                    "acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")),
                                    "backup", Map.of("store", store))));
            backups.await("early", "state", "Failed");
            assertThat(old.awaitEvent("BackupFailing", LIMIT)).contains("ValkeyBackup early has failed", "Secret s3");

            backups.secretKey(SeaweedFs.SECRET_KEY);
            old.writeCanaries();
            backups.take("good", old);
            assertThat(backups.status("good", "keys")).isEqualTo("3000");
            assertThat(backups.status("good", "location")).isEqualTo("s3://backups/shop/valkey/good");
            Patience.until(
                    LIMIT,
                    "the condition to end",
                    () -> backups.condition(old, "BackupFailing").isEmpty());
            assertThat(s3.uploads("")).isEmpty();
            old.delete();
            scenario.bench().kubectl().run("-n", scenario.namespace(), "delete", "valkeybackups", "--all");

            s3.kill();
            ValkeyClusterHandle fresh = scenario.handle("fresh")
                    .create(Backups.spec(
                            scenario.plainConfig(),
                            3,
                            0,
                            Map.of("bootstrap", Map.of("restore", Map.of("store", store, "name", "good")))));
            assertThat(fresh.awaitMessage("is tried again", LIMIT).state()).isEqualTo("Creating");
            assertRefused(fresh, "canary:1");
            s3.start();
            scenario.check(fresh).settled(LIMIT);
            fresh.canaries().assertAll();
            assertThat(backups.status(fresh, "restore.copiedKeys")).isEqualTo("3000");
            Patience.until(
                    LIMIT,
                    "the mover to go",
                    () -> backups.mover("fresh-restore").isEmpty());
            scenario.check(fresh).calmWithin(LIMIT, Duration.ofSeconds(3));

            // Only the operator's note still knows where the files are.
            Map<String, Object> later = new HashMap<>();
            later.put("bootstrap", null);
            later.put("backup", Map.of("store", backups.volume(), "onShardLoss", "Restore"));
            fresh.patch(later);
            scenario.check(fresh).settled(LIMIT);
            scenario.faults().kill(fresh.member(1, true));
            Patience.until(
                    LIMIT,
                    "the refill",
                    () -> backups.condition(fresh, "DataLost").contains("the lost slots"));
            scenario.check(fresh).settled(LIMIT);
            assertThat(backups.condition(fresh, "DataLost")).contains("the data of backup good, which was taken at");
            fresh.canaries().assertAll();
        }
    }

    @Test
    void aLostShardWaitsAndIsRefilledWhileTheOthersServe(Scenario scenario) throws IOException {
        Backups backups = new Backups(scenario);
        ValkeyClusterHandle shop = scenario.handle("shop")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        3,
                        0,
                        Map.of(
                                "backup",
                                Map.of(
                                        "store",
                                        backups.volume(),
                                        "onShardLoss",
                                        "Wait",
                                        "retention",
                                        Map.of("count", 1)))));
        scenario.check(shop).settled(LIMIT);
        Canaries canaries = shop.writeCanaries();
        backups.take("before", shop);
        // These keys are in the first and in the last third of the slots.
        call(shop, "b", "SET", "b", "written after the backup");
        call(shop, "a", "SET", "a", "written after the backup");

        scenario.faults().kill(shop.member(0, true));
        Patience.until(
                LIMIT,
                "the slots to have an owner",
                () -> shop.view().slotsAssigned() == SlotSet.COUNT
                        && shop.view().message().contains("onShardLoss is Wait"));
        assertRefused(shop, "b");
        assertThat(call(shop, "a", "GET", "a")).isEqualTo(new Reply.Text("written after the backup"));

        shop.patch(Map.of("backup", Map.of("onShardLoss", "Restore")));
        scenario.check(shop).settled(LIMIT);
        canaries.assertAll();
        assertThat(call(shop, "b", "GET", "b")).isInstanceOf(Reply.Nothing.class);
        assertThat(call(shop, "a", "GET", "a")).isEqualTo(new Reply.Text("written after the backup"));
        assertThat(backups.condition(shop, "DataLost"))
                .contains("backup before, which was taken at " + backups.status("before", "takenAt"), "before the loss")
                .doesNotContain("empty");

        backups.take("second", shop);
        backups.take("third", shop);
        Patience.until(LIMIT, "retention", () -> backups.names().equals(List.of("before", "third")));
    }

    @Test
    void aStandaloneClusterIsBackedUpOnScheduleAndComesBack(Scenario scenario) throws IOException {
        Backups backups = new Backups(scenario);
        Standalone jobs = Standalone.create(
                scenario,
                Door.USUAL,
                Backups.spec(
                        scenario.plainConfig(),
                        1,
                        1,
                        Map.of(
                                "backup",
                                Map.of(
                                        "store",
                                        backups.volume(),
                                        "onShardLoss",
                                        "Restore",
                                        "schedule",
                                        "61 * * * *"))));
        ValkeyClusterHandle cluster = jobs.cluster();
        jobs.settled();
        assertThat(backups.condition(cluster, "BackupFailing"))
                .contains("spec.backup.schedule is '61 * * * *', allowed");
        jobs.store("job");
        // More than the tight configuration below takes.
        for (int i = 0; i < 14; i++) {
            jobs.call(jobs.host("primary"), "SETRANGE", "large:" + i, "1500000", "x");
        }

        cluster.patch(Map.of("backup", Map.of("schedule", "* * * * *", "timeZone", "Asia/Kolkata")));
        String name = Patience.untilFound(
                LIMIT,
                "a scheduled backup",
                () -> Optional.of(backups.status(cluster, "backup.lastBackup")).filter(found -> !found.isEmpty()));
        cluster.patch(Map.of("backup", Map.of("suspend", true)));
        Set<String> pods = cluster.podNames();
        scenario.faults().killTogether(cluster.livePods());
        jobs.replaced(pods);
        jobs.awaitKey("primary", "job");
        jobs.awaitKey("replicas", "job");
        assertThat(backups.condition(cluster, "DataLost")).contains("get the data of backup jobs-");
        cluster.delete();

        String config = scenario.config("tight", scenario.image(Scenario.SERVER_VERSION), Map.of("maxmemory", "8mb"));
        ValkeyClusterHandle copy = scenario.handle("copy")
                .create(Backups.spec(config, 1, 0, Map.of("bootstrap", Map.of("restore", Map.of("backupRef", name)))));
        assertThat(copy.awaitState("Failed", LIMIT).message()).contains("is not possible", "memory");
        assertRefused(copy, "job");
        scenario.change(ValkeyKind.CONFIG, config, Map.of("valkey", Map.of("maxmemory", "50mb")));
        scenario.check(copy).settled(LIMIT);
        assertThat(call(copy, "job", "GET", "job")).isEqualTo(new Reply.Text("job"));
    }

    @Test
    void anImportSurvivesAFailoverAndLosesNoWriteAtTheCutOver(Scenario scenario) throws IOException {
        Backups backups = new Backups(scenario);
        Standalone source = Standalone.formed(scenario, scenario.plainConfig(), 0);
        source.store("first");
        ValkeyClusterHandle moved = scenario.handle("moved")
                .create(Backups.spec(
                        scenario.plainConfig(),
                        1,
                        1,
                        Map.of("bootstrap", Map.of("import", Map.of("address", "redis://" + source.host("primary"))))));
        moved.awaitMessage("ready for the cut-over", LIMIT);
        assertRefused(moved, "first");

        scenario.faults().delete(moved.member(0, true));
        source.call(source.host("primary"), "MSET", "a", "1", "b", "2");
        source.call(source.host("primary"), "SET", "counter", "0");
        Patience.until(
                LIMIT,
                "another attempt to follow",
                () -> !backups.status(moved, "import.attempt").equals("1")
                        && backups.status(moved, "import.state").equals("Following"));

        ServerView.Login before = moved.operatorLogin();
        moved.annotate(ClusterDeclaration.ROTATE, "1");
        Patience.until(
                LIMIT,
                "the rotation to wait",
                () -> scenario.operatorLines().stream()
                        .anyMatch(
                                line -> line.says("rotation of internal passwords waits for a restore or an import")));
        assertThat(moved.operatorLogin()).isEqualTo(before);

        moved.patch(Map.of("bootstrap", Map.of("import", Map.of("cutOver", true))));
        long acknowledged = 0;
        long lastWrite = System.nanoTime();
        try (RespConnection old = RespConnection.open(source.host("primary"), Duration.ofMillis(100));
                ClusterClient next = new ClusterClient(moved::addresses)) {
            // An application that turns to the new cluster when the old one no longer answers.
            long end = System.nanoTime() + LIMIT.toNanos();
            boolean waiting = false;
            while (next.call(LIMIT, "counter", "EXISTS", "counter") instanceof Reply.Failure) {
                assertThat(System.nanoTime()).as("the time for the cut-over").isLessThan(end);
                try {
                    if (!waiting && old.call("INCR", "counter") instanceof Reply.Amount(long value)) {
                        acknowledged = value;
                        lastWrite = System.nanoTime();
                    }
                } catch (SocketTimeoutException e) {
                    waiting = true;
                }
                Patience.pause(Duration.ofMillis(5));
            }
            System.out.println(
                    "cut-over: no server took writes for " + (System.nanoTime() - lastWrite) / 1_000_000 + " ms");
            Reply stored = source.call(source.host("primary"), "GET", "counter");
            assertThat(Long.parseLong(stored.text()))
                    .isGreaterThanOrEqualTo(acknowledged)
                    .isPositive();
            assertThat(next.call(LIMIT, "counter", "GET", "counter")).isEqualTo(stored);
        }
        Patience.until(LIMIT, "the rotation", () -> !moved.operatorLogin().equals(before));
        scenario.check(moved).settled(LIMIT);
        assertThat(call(moved, "b", "GET", "b")).isEqualTo(new Reply.Text("2"));
        assertThat(call(moved, "first", "GET", "first")).isEqualTo(new Reply.Text("first"));
    }

    private static void assertRefused(ValkeyClusterHandle cluster, String key) throws IOException {
        assertThat(call(cluster, key, "GET", key)).asString().contains("NOPERM");
        assertThat(call(cluster, key, "SET", key, "too early")).asString().contains("NOPERM");
    }

    private static Reply call(ValkeyClusterHandle cluster, String key, String... command) throws IOException {
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            return client.call(Duration.ofSeconds(30), key, command);
        }
    }
}
