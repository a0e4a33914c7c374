package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The manifests for production have all that the guide and their comments promise. */
class GuideTest {
    private static final String CLUSTER = "ValkeyCluster";
    private static final String CONFIG = "ValkeyConfig";
    private static final String QUOTA = "ResourceQuota";

    static Stream<Named<Guide.Manifest>> manifests() {
        return Stream.of(
                        Stream.of(named(GuideRun.FILE, GuideRun.shipped())),
                        Stream.of(GuideRun.SHARDED, GuideRun.QUEUE)
                                .map(heading -> named(heading, GuideRun.changed(heading))),
                        Stream.of(Guide.values()).map(guide -> named(guide.name(), guide.manifest())))
                .flatMap(some -> some);
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void theManifestHasEveryFeature(Guide.Manifest manifest) {
        JsonNode cluster = manifest.spec(CLUSTER);

        assertThat(List.of(
                        "/tls/secretRef",
                        "/storage/size",
                        "/backup/store/s3/credentialsSecretRef/name",
                        "/backup/schedule",
                        "/backup/retention/maxAge"))
                .allSatisfy(field ->
                        assertThat(cluster.at(field).asString()).as(field).isNotEmpty());
        assertThat(cluster.path("replicasPerShard").asInt(1)).isPositive();
        assertThat(cluster.at("/placement/zoneSpread").asString()).isEqualTo("required");
        assertThat(manifest.spec(kindWithTheSizes(manifest))
                        .at("/valkey/maxmemory-policy")
                        .asString())
                .isEqualTo("noeviction");
        JsonNode labels = manifest.all("Namespace").getFirst().at("/metadata/labels");
        assertThat(labels.path("pod-security.kubernetes.io/enforce").asString()).isEqualTo("restricted");
    }

    @ParameterizedTest
    @EnumSource(Guide.class)
    void aManifestWithItsOwnConfigHasAUser(Guide guide) {
        JsonNode cluster = guide.manifest().spec(CLUSTER);

        assertThat(cluster.at("/acl/0/passwordSecretRefs/0/name").asString()).isNotEmpty();
    }

    @Test
    void theGuideNeedsOnlyTheCatalogAndGetsAGeneratedPassword() {
        Guide.Manifest manifest = GuideRun.shipped();

        assertThat(manifest.objects())
                .extracting(object -> object.path("kind").asString())
                .containsOnly("Namespace", QUOTA, "NetworkPolicy", CLUSTER);
        assertThat(manifest.spec(CLUSTER).propertyNames())
                .doesNotContain("configRef", "acl", "password", "authentication");
    }

    /** NetworkPoliciesIT enforces that sample. Its first three policies are those of servers and movers. */
    @ParameterizedTest
    @MethodSource("manifests")
    void thePoliciesAreThoseOfTheSample(Guide.Manifest manifest) {
        JsonNode cluster = manifest.all(CLUSTER).getFirst().path("metadata");
        String sample = String.join("\n", Pages.lines("deploy/samples/network-policies.yaml"))
                .replace("orders", cluster.path("name").asString());

        assertThat(manifest.all("NetworkPolicy"))
                .allSatisfy(
                        policy -> assertThat(policy.at("/metadata/namespace").asString())
                                .isEqualTo(cluster.path("namespace").asString()))
                .extracting(policy -> policy.path("spec").toString())
                .isEqualTo(Guide.Manifest.parse(sample).objects().stream()
                        .limit(3)
                        .map(policy -> policy.path("spec").toString())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void theQuotaHasRoomForFourMoreServersAndASpareClaimForEachShard(Guide.Manifest manifest) {
        JsonNode cluster = manifest.spec(CLUSTER);
        int shards = cluster.path("shards").asInt(1);
        int servers = shards * (1 + cluster.path("replicasPerShard").asInt(1));
        int claims = servers + shards;

        for (String resource : List.of("cpu", "memory")) {
            assertThat(manifest.amount(QUOTA, "/hard/requests." + resource))
                    .isEqualTo((servers + 4) * manifest.amount(kindWithTheSizes(manifest), "/resources/" + resource));
        }
        assertThat(manifest.amount(QUOTA, "/hard/persistentvolumeclaims")).isEqualTo(claims);
        assertThat(manifest.amount(QUOTA, "/hard/requests.storage"))
                .isEqualTo(claims * manifest.amount(CLUSTER, "/storage/size"));
    }

    @Test
    void thePageShowsTheShippedClusterAndNoPassword() {
        assertThat(String.join("\n", Pages.lines(GuideRun.FILE)) + "\n")
                .endsWith(Pages.blocks(GuideRun.PAGE, "yaml").getFirst().commands());
        assertThat(String.join("\n", Pages.lines(GuideRun.PAGE)))
                .contains("--replicas=2", "MONITORING.md#set-up-the-alerts", "CLIENTS.md#one-block-for-each-library")
                .doesNotContain("--pass", "--from-literal");
    }

    private static String kindWithTheSizes(Guide.Manifest manifest) {
        return manifest.all(CONFIG).isEmpty() ? CLUSTER : CONFIG;
    }
}
