package com.gomomento.valkey.operator.harness.scenario.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.ApplicationData;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Release;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The image of a release makes clusters of both modes with users, TLS and volumes, and takes a backup. Today's operator replaces no
 * pod, starts the clusters from their old volumes, and restores the old backup.
 */
final class UpgradeFromRelease {

    private static final Duration LIMIT = Claims.LIMIT;

    private UpgradeFromRelease() {}

    /** Further steps that one release needs. They share the upgrade, because that takes most of the time. */
    interface Beside {
        /** Runs under the release's operator and CRDs. */
        void before() throws IOException;

        /** Runs under today's. */
        void after() throws IOException;
    }

    static void check(Release release, Scenario scenario, Path folder, Beside... further)
            throws IOException, GeneralSecurityException {
        try {
            scenario.bench().operator().install(release, scenario.bench().machines());
            upgrade(scenario, folder, further);
        } finally {
            scenario.bench().operator().install();
        }
    }

    private static void upgrade(Scenario scenario, Path folder, Beside... further)
            throws IOException, GeneralSecurityException {
        Backups backups = new Backups(scenario);
        Authority ca = Authority.root(folder.resolve("ca"));
        Map<String, Object> standalone = Map.of("mode", "Standalone");
        Claims shop = create(scenario, ca, "shop", 2, 0, Map.of("backup", Map.of("store", backups.volume())));
        Claims jobs = create(scenario, ca, "jobs", 1, 1, standalone);
        Claims left = create(scenario, ca, "left", 1, 0, Map.of());
        for (Beside steps : further) {
            steps.before();
        }
        for (Claims claims : List.of(shop, jobs, left)) {
            claims.active();
            new ApplicationData(claims.cluster()).write();
        }
        backups.take("old", shop.cluster());
        left.deleteCluster();
        Set<String> shopPods = shop.cluster().podNames();
        Set<String> jobsPods = jobs.cluster().podNames();

        scenario.bench().operator().install();
        for (Claims claims : List.of(shop, jobs)) {
            Patience.until(
                    LIMIT,
                    "the spec to be stored",
                    () -> !backups.status(claims.cluster(), "specInForce").isEmpty());
            Patience.until(
                    LIMIT,
                    "the budget to protect pods that are not Ready",
                    () -> evictionPolicy(claims).equals("IfHealthyBudget"));
            scenario.check(claims.cluster()).calmWithin(LIMIT, Duration.ofSeconds(3));
            new ApplicationData(claims.cluster()).assertAll();
        }
        assertThat(shop.cluster().podNames()).isEqualTo(shopPods);
        assertThat(jobs.cluster().podNames()).isEqualTo(jobsPods);
        for (Beside steps : further) {
            steps.after();
        }

        shop.killAll();
        jobs.killAll();
        create(scenario, ca, "left", 1, 0, Map.of());
        Claims restored = create(
                scenario, ca, "restored", 1, 0, Map.of("bootstrap", Map.of("restore", Map.of("backupRef", "old"))));
        for (Claims claims : List.of(shop, jobs, left, restored)) {
            claims.active();
            new ApplicationData(claims.cluster()).assertAll();
            assertThat(claims.condition("DataLost")).isEmpty();
        }
    }

    private static String evictionPolicy(Claims claims) {
        return claims.scenario()
                .bench()
                .client()
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(claims.cluster().namespace())
                .withLabel("app.kubernetes.io/instance", claims.cluster().name())
                .list()
                .getItems()
                .getFirst()
                .getSpec()
                .getUnhealthyPodEvictionPolicy();
    }

    private static Claims create(
            Scenario scenario, Authority ca, String name, int shards, int replicas, Map<String, ?> more)
            throws IOException, GeneralSecurityException {
        String domain = "." + scenario.namespace() + ".svc.cluster.local";
        String extensions =
                Authority.extensions(name + domain, name + "-primary" + domain, name + "-replicas" + domain);
        TlsFiles files = ca.issue("valkey", Authority.P256, extensions, Duration.ZERO, Duration.ofDays(365));
        scenario.secret(name + "-tls", files.data(""));
        Map<String, Object> spec = Backups.spec(scenario.plainConfig(), shards, replicas, more);
        spec.put("storage", Claims.STORAGE);
        spec.put("tls", Map.of("secretRef", name + "-tls"));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        return new Claims(
                scenario,
                scenario.handle(name)
                        .through(Door.TESTER.over(Authority.trusting(files.authorities())))
                        .create(spec));
    }
}
