package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What is written to {@code status.specInForce} is read back the same, or the operator would write the status for ever. */
class StoredSpecFieldsTest {

    private static final CustomObject CLUSTER = Manifests.object("""
            metadata: {namespace: shop, name: cache, uid: uid-1, generation: 4}
            spec:
              configRef: small
              shards: 2
              replicasPerShard: 1
              paused: true
              acl: [{username: app, passwordHashes: [%s]}]
              tls: {secretRef: tls, clientAuth: required}
              autoscaling: {minShards: 1, maxShards: 9, targetMemoryPercent: 70}
              placement: {zones: [a, b], tolerations: [{key: k, operator: Exists}]}
              podAnnotations: {"a: b": "c\\nd"}
              commonLabels: {team: shop}
              storage: {size: 1Gi, fsync: Always}
              backup: {store: {volume: {claimName: backups}}, schedule: "@daily", retention: {count: 3}}
            status:
              autoscaling: {shards: 5}
            """.formatted("a".repeat(64)));

    private static final StoredSpec STORED = new StoredSpec(
            ((Decoded.Usable<ClusterDeclaration>) ResourceDecoder.cluster(CLUSTER)).value(),
            new ServerSpec(
                    "valkey:9.1",
                    ServerVersion.parse("9.1.0"),
                    new Resources("0", "1Gi", 1L << 30),
                    new TreeMap<>(Map.of("save", "\"\"", "notify-keyspace-events", "")),
                    List.of("dir"),
                    Optional.of(new Exporter("exporter", "100m", "64Mi", Optional.empty())),
                    List.of(new Sidecar(
                            "proxy", "proxy:1", List.of(), List.of(), List.of(), List.of(), "100m", "64Mi",
                            List.of()))),
            ZoneSpread.REQUIRED,
            Optional.of(Fingerprint.of("files")));

    private static CustomObject written(CustomObject cluster, StoredSpec stored) {
        ClusterStatus status = ClusterStatus.builder(ClusterState.INVALID, cluster.generation())
                .build()
                .withSpecInForce(Optional.of(stored));
        return Manifests.with(cluster, "status", ResourceEncoder.clusterStatus(status, cluster, Instant.EPOCH));
    }

    private static CustomObject edited(CustomObject cluster) {
        return new CustomObject(
                "shop",
                "cache",
                "uid-1",
                cluster.generation() + 1,
                false,
                Map.of(
                        "spec",
                        Map.of("configRef", "mistyped", "shards", 1),
                        "status",
                        Objects.requireNonNull(cluster.content().get("status"))));
    }

    @Test
    void whatPodsWereMadeFromBeforeIsReadBack() {
        for (String placement : List.of("", "zone a\nnode pool=valkey\n")) {
            StoredSpec stored = STORED.withPrevious(Optional.of(new StoredSpec.Previous(STORED.server(), placement)));

            assertThat(StoredSpecFields.read(written(CLUSTER, stored))).contains(stored);
        }
    }

    @Test
    void everyFieldButTheUsersIsReadBack() {
        CustomObject cluster = written(CLUSTER, STORED);

        assertThat(ResourceDecoder.clusterStatus(cluster).orElseThrow().specInForce())
                .contains(STORED);
        assertThat(STORED.declaration().shards()).isEqualTo(5);
        assertThat(String.valueOf(cluster.content().get("status"))).doesNotContain("aaaa", "paused");
    }

    @Test
    void theSchemaHasJustTheFieldsThatAreWritten() {
        Fields status = Fields.root(written(CLUSTER, STORED).content()).object("status");
        JsonNode schema = Schema.of(ValkeyKind.CLUSTER)
                .version()
                .at("/schema/openAPIV3Schema/properties/status/properties/specInForce/items/properties");

        assertThat(status.objects(StoredSpecFields.FIELD).getFirst().values().keySet())
                .map(String::valueOf)
                .containsExactlyInAnyOrderElementsOf(
                        schema.propertyStream().map(Map.Entry::getKey).toList());
    }

    @Test
    void itStaysWhileTheWrittenSpecChanges() {
        assertThat(StoredSpecFields.read(written(edited(written(CLUSTER, STORED)), STORED)))
                .contains(STORED);
    }

    /** The operator keeps only a stand-in for the spec of a cluster that is too large to read. */
    @Test
    void anotherSpecOfTheSameGenerationIsNotCopied() {
        CustomObject unread = Manifests.with(written(CLUSTER, STORED), "spec", Map.of("configRef", "unread"));

        assertThat(StoredSpecFields.read(written(unread, STORED))).contains(STORED);
    }

    @Test
    void aSpecThatWasEditedBeforeItCouldBeStoredIsNotMixedWithTheNext() {
        assertThat(StoredSpecFields.read(written(edited(CLUSTER), STORED))).isEmpty();
    }

    @Test
    void itIsDroppedOnceAnEarlierReleaseHasFollowedOtherSpecs() {
        assertThat(StoredSpecFields.read(
                        Manifests.with(written(CLUSTER, STORED), "status", Map.of("observedGeneration", 6))))
                .isEmpty();
    }

    @Test
    void rubbishInItLeavesTheStatusReadable() {
        CustomObject cluster = Manifests.with(
                written(CLUSTER, STORED),
                "status",
                Map.of("specInForce", List.of(Map.of("observedGeneration", 4, "spec", "x"))));

        assertThat(ResourceDecoder.clusterStatus(cluster).orElseThrow().specInForce())
                .isEmpty();
    }
}
