package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.ApplicationData;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An Invalid cluster is repaired with its last valid spec, which outlives its pods and the operator. Nothing of the new spec takes effect. */
@ScenarioTest
@DisturbsOperator
class SpecInForceIT {

    private static final Duration LIMIT = Claims.LIMIT;

    @Test
    void anInvalidEditChangesNothingAndAllPodsComeBackWithoutTheirInputs(Scenario scenario, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(365));
        scenario.secret("shop-tls", files.data(""));
        Door tester = Door.TESTER.over(Authority.trusting(files.authorities()));
        Door reader = tester.as("reader", "password of reader");
        scenario.secret("reader", Map.of("password", "password of reader"));
        Map<String, Object> readerBySecret = new HashMap<>(reader.binding(scenario.fullRole(), "*"));
        readerBySecret.remove("passwordHashes");
        readerBySecret.put("passwordSecretRefs", List.of(Map.of("name", "reader")));
        Backups backups = new Backups(scenario);
        Claims claims = Claims.create(
                scenario,
                scenario.plainConfig(),
                1,
                1,
                Map.of(
                        "tls", Map.of("secretRef", "shop-tls"),
                        "acl", List.of(tester.binding(scenario.fullRole(), "*"), readerBySecret),
                        "commonLabels", Map.of("team", "shop"),
                        "backup", Map.of("store", backups.volume(), "retention", Map.of("count", 5))));
        ValkeyClusterHandle shop = claims.cluster().through(tester);
        claims.active();
        ApplicationData data = new ApplicationData(shop).write();
        backups.take("first", shop);
        backups.take("second", shop);
        assertThat(backups.status(shop, "specInForce")).contains("256Mi").doesNotContain("acl", "password");

        Map<String, Object> edit = new HashMap<>(Map.of(
                "tls", Map.of("secretRef", "mistyped"),
                "replicasPerShard", 0,
                "acl", List.of(tester.binding(scenario.fullRole(), "*")),
                "commonLabels", Map.of("team", "other"),
                "backup", Map.of("retention", Map.of("count", 1))));
        edit.put("storage", null);
        shop.patch(edit);
        shop.awaitState("Invalid", LIMIT);
        Pod replica = shop.member(0, false);
        scenario.faults().kill(replica);
        claims.awaitGone(Set.of(replica.getMetadata().getName()));
        awaitBothPods(claims, backups);
        assertUnchanged(claims, backups, reader);

        scenario.bench().operator().killAndHold();
        try {
            shop.patch(Map.of("configRef", "mistyped"));
            scenario.delete(ValkeyKind.CONFIG, scenario.plainConfig());
            scenario.deleteSecret("reader");
            scenario.secret("shop-tls", Map.of("tls.crt", "rubbish"));
            Set<String> pods = shop.podNames();
            // The server of a pod that is only deleted can outlive the operator's start, and then still serves.
            shop.pods().forEach(scenario.faults()::kill);
            shop.pods().forEach(scenario.faults()::deleteAtOnce);
            claims.awaitGone(pods);
        } finally {
            scenario.bench().operator().scale(1);
        }
        assertThat(shop.awaitMessage("mistyped', and there is no ValkeyConfig", LIMIT)
                        .message())
                .startsWith("no primary serves");
        awaitBothPods(claims, backups);

        data.assertAll();
        assertUnchanged(claims, backups, reader);
        assertThat(shop.view().state()).isEqualTo("Invalid");
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    /** The usual checks count pods by the written spec. */
    private static void awaitBothPods(Claims claims, Backups backups) {
        Patience.until(
                LIMIT,
                "both pods to be back",
                () -> backups.status(claims.cluster(), "ready").equals("2/2")
                        && claims.cluster().livePods().size() == 2);
    }

    private static void assertUnchanged(Claims claims, Backups backups, Door reader) {
        assertThat(claims.cluster().livePods()).hasSize(2).allSatisfy(pod -> {
            assertThat(Claims.of(pod)).isPresent();
            assertThat(pod.getMetadata().getLabels()).containsEntry("team", "shop");
        });
        assertThat(claims.cluster().addresses()).allMatch(reader::opens);
        assertThat(backups.names()).containsExactlyInAnyOrder("first", "second");
        assertThat(backups.status("first", "message")).doesNotContain("expired");
    }
}
