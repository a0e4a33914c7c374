package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.BackupEncoder;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's own manifests, as a backup tool brings them back. */
class RestoredObjectsTest {

    private static final ClusterDeclaration CLUSTER = Fixtures.declaration();
    private static final BackupStatus COMPLETED = new BackupStatus(
            BackupStatus.State.COMPLETED,
            "",
            Optional.of(new BackupStatus.Origin(
                    "old-cluster",
                    new Store(
                            new Store.S3(
                                    "b",
                                    "p",
                                    Optional.empty(),
                                    Optional.empty(),
                                    Optional.of(false),
                                    Optional.of("s3"),
                                    Optional.empty()),
                            Optional.empty()),
                    List.of())),
            Optional.of(new BackupStatus.Content(Instant.parse("2026-12-01T03:00:00Z"), 7, 99)),
            0,
            Optional.empty(),
            false);

    @Test
    void onlyWhatHasTheOperatorsNameAndLabelsAndNoOwnerIsALeftover() throws IOException {
        Map<String, Object> secret =
                OwnedObjects.object(ResourceKind.SECRET, CLUSTER, Names.access(Fixtures.KEY), Map.of());

        assertThat(leftover(ResourceKind.SECRET, restored(secret, Map.of()))).contains(new Leftover.Plain());
        assertThat(leftover(ResourceKind.SECRET, new KubeObject(secret))).isEmpty();
        assertThat(leftover(ResourceKind.SECRET, restored(secret, Map.of("name", "orders-tls"))))
                .isEmpty();
        assertThat(leftover(
                        ResourceKind.SECRET, restored(secret, Map.of("labels", Map.of(Markers.INSTANCE, "orders")))))
                .isEmpty();
        assertThat(leftover(
                        ResourceKind.SECRET,
                        restored(secret, Map.of("ownerReferences", List.of(Map.of("kind", "Other"))))))
                .isEmpty();
    }

    /** A copy that counted as the cluster's own would be deleted, as the Secret of an earlier name is. */
    @Test
    void aSecretForApplicationsIsALeftoverUnderAnyNameButItsCopyIsNone() throws IOException {
        Map<String, Object> secret =
                Models.fields(OwnedObjects.binding(CLUSTER, "a", new Catalog.Secret(new TreeMap<>())));

        assertThat(leftover(ResourceKind.SECRET, restored(secret, Map.of()))).contains(new Leftover.Plain());
        assertThat(leftover(ResourceKind.SECRET, restored(secret, Map.of("name", "orders-copy"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reflector.v1.k8s.emberstack.com/reflection-allowed",
                "replicator.v1.mittwald.de/replicate-to",
                "kubed.appscode.com/sync",
                "synator/sync",
                "propagate.hnc.x-k8s.io/all"
            })
    void onlyTheSecretForApplicationsIsOfferedToToolsThatCopy(String name) {
        Map<String, String> common = Map.of(name, "true", "replication-tier", "a", "example.com/mirror", "b");
        SecretTemplate template =
                new SecretTemplate(Optional.empty(), Metadata.of(Map.of("replication-tier", "own"), Map.of("c", "d")));
        ClusterDeclaration cluster = CLUSTER.withConventions(new Conventions(Metadata.of(common, common)))
                .withPassword(Optional.of(new Password(Optional.empty(), 0, template)));
        KubeObject internal = created(cluster, OwnedObjects.generatedPassword(cluster, SecretText.of("word")));
        KubeObject binding = created(cluster, OwnedObjects.binding(cluster, "a", new Catalog.Secret(new TreeMap<>())));

        assertThat(List.of(internal.labels(), internal.annotations()))
                .allSatisfy(entries -> assertThat(entries)
                        .doesNotContainKeys(name, "c")
                        .containsEntry("replication-tier", "a")
                        .containsEntry("example.com/mirror", "b"));
        assertThat(binding.annotations()).containsKeys(name, "c");
        assertThat(binding.labels()).containsEntry("replication-tier", "own");
    }

    private static KubeObject created(ClusterDeclaration cluster, Secret secret) {
        return new KubeObject(NewObjectMetadata.on(ObjectRef.Kind.SECRET, cluster, Models.fields(secret)));
    }

    @Test
    void aPodTellsWhereItWasMadeAndWhetherVeleroStillFillsIt() throws IOException {
        Map<String, Object> pod =
                Models.fields(PodTemplate.pod(CLUSTER, Fixtures.member(Placement.ANYWHERE, Map.of())));

        assertThat(leftover(ResourceKind.POD, restored(pod, Map.of())))
                .contains(pod(Leftover.Phase.PENDING, Leftover.Source.UNKNOWN));
        assertThat(leftover(ResourceKind.POD, restored(pod, Map.of("namespace", "sho"))))
                .contains(pod(Leftover.Phase.PENDING, Leftover.Source.OTHER_NAMESPACE));
        assertThat(leftover(ResourceKind.POD, restored(pod, Map.of("name", "orders-debug"))))
                .isEmpty();

        KubeObject filled = restored(pod, Map.of());
        filled.at("spec").fields().put("initContainers", List.of(Map.of("name", "restore-wait")));
        filled.at("metadata", "labels").fields().put(CopyGuard.RESTORED, "r");
        assertThat(leftover(ResourceKind.POD, filled))
                .contains(pod(Leftover.Phase.RECEIVING_FILES, Leftover.Source.RESTORE));
    }

    @Test
    void aNewPodHasTheCommonLabelsAndMayOptIntoAMesh() {
        Metadata common = Metadata.of(
                Map.of("istio.io/dataplane-mode", "ambient", Markers.INSTANCE, "other"),
                Map.of("sidecar.istio.io/inject", "true", "team", "common"));
        ClusterDeclaration cluster = CLUSTER.withConventions(new Conventions(common));
        CreateMember plain = Fixtures.member(Placement.ANYWHERE, Map.of());
        CreateMember member =
                plain.withSpec(plain.spec().withPodOptions(PodOptions.NONE.withServiceAccount(Optional.of("valkey"))));
        KubeObject pod = new KubeObject(
                NewObjectMetadata.on(ObjectRef.Kind.POD, cluster, Models.fields(PodTemplate.pod(cluster, member))));

        assertThat(pod.metadata().texts("labels"))
                .containsEntry("istio.io/dataplane-mode", "ambient")
                .containsEntry(Markers.INSTANCE, "orders")
                .doesNotContainKey("sidecar.istio.io/inject");
        assertThat(pod.metadata().texts("annotations")).containsEntry("team", "common");
        assertThat(pod.at("spec").fields())
                .containsEntry("serviceAccountName", "valkey")
                .containsEntry("automountServiceAccountToken", false);
    }

    @Test
    void aCompletedBackupGetsItsStatusAndTheIdOfItsFilesBackAnyNumberOfTimes() {
        Backup first = backup("nightly", "first", Map.of(), BackupEncoder.status("nightly", COMPLETED));
        assertThat(first.note().written()).isFalse();
        assertThat(backup(
                                "nightly",
                                "first",
                                Map.of("annotations", BackupNotes.of(first)),
                                BackupEncoder.status("nightly", COMPLETED))
                        .note())
                .isEqualTo(Backup.Note.NONE);

        Backup second = backup("nightly", "second", Map.of("annotations", BackupNotes.of(first)), Map.of());
        Backup third = backup("nightly", "third", Map.of("annotations", BackupNotes.of(second)), Map.of());
        assertThat(third.status()).isEqualTo(COMPLETED);
        assertThat(third.note()).isEqualTo(new Backup.Note(Optional.of("first"), false));

        assertThat(backup("other", "copy", Map.of("annotations", BackupNotes.of(first)), Map.of())
                        .status())
                .isEqualTo(BackupStatus.NEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[", "{\"name\": \"nightly\", \"status\": {\"state\": 1}}", "{\"name\": \"nightly\"}"})
    void aRestoredBackupWithoutAReadableNoteIsNeitherTakenAgainNorDeleted(String note) {
        Map<String, Object> metadata = Map.of(
                "labels", Map.of(CopyGuard.RESTORED, "r"), "annotations", Map.of(Markers.PREFIX + "completed", note));
        Backup restored = backup("nightly", "second", metadata, Map.of());
        Backup told = backup("nightly", "second", metadata, BackupEncoder.status("nightly", restored.status()));

        assertThat(restored.status().state()).isEqualTo(BackupStatus.State.FAILED);
        assertThat(told.keep()).contains(true);
        assertThat(told.note().written()).isTrue();
    }

    private static Leftover.Pod pod(Leftover.Phase phase, Leftover.Source source) {
        return new Leftover.Pod(new ShardId(2), phase, source, ClusterMode.CLUSTER, false, false);
    }

    private static Backup backup(String name, String uid, Map<String, Object> more, Map<String, Object> status) {
        Map<String, Object> metadata = new TreeMap<>(more);
        metadata.putAll(Map.of("name", name, "uid", uid));
        KubeObject object =
                new KubeObject(Map.of("metadata", metadata, "spec", Map.of("clusterRef", "orders"), "status", status));
        return Mirror.readable(BackupNotes.read(object)).orElseThrow();
    }

    private static KubeObject restored(Map<String, Object> manifest, Map<String, Object> metadata) throws IOException {
        KubeObject copy = new KubeObject(Json.read(Json.write(manifest)));
        copy.metadata().fields().remove("ownerReferences");
        copy.metadata().fields().putAll(Map.of("uid", "u", "resourceVersion", "1"));
        copy.metadata().fields().putAll(metadata);
        return copy;
    }

    private static Optional<Leftover.Content> leftover(ResourceKind kind, KubeObject object) {
        return new Mirror()
                .of(kind)
                .read(object)
                .leftover()
                .map(seen -> seen.leftover().content());
    }
}
