package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The status tells of storage that runs out or leaves disks behind, before the first pod on it is replaced. */
@ScenarioTest
class UnsuitedStorageIT {

    private static final Duration LIMIT = Claims.LIMIT;

    @Test
    @LeavesOperatorAlone
    void volumesMadeByHandAndRetainedDisksAreTold(Scenario scenario) throws IOException {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        assertThat(claims.condition("NeedsAttention")).isEmpty();
        KubernetesClient client = scenario.bench().client();
        PersistentVolume byHand = like(
                client.persistentVolumes()
                        .withName(claims.all().getFirst().getSpec().getVolumeName())
                        .require(),
                scenario.namespace() + "-by-hand");
        StorageClass retaining = new StorageClassBuilder()
                .withNewMetadata()
                .withName(scenario.namespace() + "-retaining")
                .endMetadata()
                .withProvisioner("disks.example.com")
                .withReclaimPolicy("Retain")
                .build();
        try {
            client.resource(byHand).create();
            client.resource(retaining).create();

            shop.patch(Map.of(
                    "storage", Map.of("storageClassName", byHand.getSpec().getStorageClassName())));
            awaitAdvice(claims, "each replaced pod uses one up");
            claims.settled();

            shop.patch(Map.of("replicasPerShard", 1));
            shop.awaitMessage("is Pending; it needs an Available PersistentVolume", LIMIT);

            shop.patch(Map.of(
                    "storage",
                    Map.of("storageClassName", retaining.getMetadata().getName())));
            awaitAdvice(claims, "has reclaimPolicy Retain");
            assertThat(claims.condition("NeedsAttention")).doesNotContain("uses one up");
        } finally {
            client.resource(retaining).delete();
            client.resource(byHand).delete();
        }
    }

    @Test
    @DisturbsOperator
    void anOperatorThatMayNotReadStorageClassesRunsClustersWithVolumes(Scenario scenario) {
        scenario.bench().operator().killAndHold();
        try (GuestOperator guest = GuestOperator.start(
                scenario,
                "guest",
                rules -> rules.stream()
                        .filter(rule -> !rule.getResources().contains("storageclasses"))
                        .toList(),
                Map.of("RUST_LOG", "info"))) {
            guest.awaitRunning();
            Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
            claims.settled();
            Canaries canaries = claims.cluster().writeCanaries();

            claims.killAll();
            claims.settled();

            canaries.assertAll();
            assertThat(claims.condition("NeedsAttention")).isEmpty();
            assertThat(guest.printed()).noneMatch(line -> line.text().contains("\"ERROR\""));
        } finally {
            scenario.bench().operator().scale(1);
        }
    }

    /** Returns a PersistentVolume in a new folder beside that of the given one. */
    private static PersistentVolume like(PersistentVolume provisioned, String name) throws IOException {
        Path folder = Files.createDirectory(
                Path.of(provisioned.getSpec().getLocal().getPath()).resolveSibling(name));
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpecLike(provisioned.getSpec())
                .withClaimRef(null)
                .withStorageClassName(name)
                .withPersistentVolumeReclaimPolicy("Retain")
                .editLocal()
                .withPath(folder.toString())
                .endLocal()
                .endSpec()
                .build();
    }

    private static void awaitAdvice(Claims claims, String words) {
        Patience.until(
                LIMIT,
                "the advice '" + words + "'",
                () -> claims.condition("NeedsAttention").contains(words));
    }
}
