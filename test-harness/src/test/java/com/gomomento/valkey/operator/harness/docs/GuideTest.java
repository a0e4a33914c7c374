package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The manifests of the production guides have all that their pages promise. */
class GuideTest {
    @ParameterizedTest
    @EnumSource(Guide.class)
    void theManifestHasEveryFeature(Guide guide) {
        Guide.Manifest manifest = guide.manifest();
        JsonNode cluster = manifest.spec("ValkeyCluster");

        assertThat(List.of(
                        "/acl/0/passwordSecretRefs/0/name",
                        "/tls/secretRef",
                        "/storage/size",
                        "/failover/silenceSeconds",
                        "/backup/store/s3/credentialsSecretRef/name",
                        "/backup/schedule",
                        "/backup/retention/maxAge"))
                .allSatisfy(field ->
                        assertThat(cluster.at(field).asString()).as(field).isNotEmpty());
        assertThat(cluster.path("replicasPerShard").asInt()).isPositive();
        assertThat(cluster.at("/placement/zoneSpread").asString()).isEqualTo("required");
        assertThat(manifest.spec("ValkeyConfig").at("/valkey/maxmemory-policy").asString())
                .isEqualTo("noeviction");
        JsonNode labels = manifest.all("Namespace").getFirst().at("/metadata/labels");
        assertThat(labels.path("pod-security.kubernetes.io/enforce").asString()).isEqualTo("restricted");
    }

    /** NetworkPoliciesIT enforces that sample. Its first three policies are those of servers and movers. */
    @ParameterizedTest
    @EnumSource(Guide.class)
    void thePoliciesAreThoseOfTheSample(Guide guide) throws IOException {
        String sample = Files.readString(Pages.ROOT.resolve("deploy/samples/network-policies.yaml"));

        assertThat(guide.manifest("shop", "orders").all("NetworkPolicy"))
                .isEqualTo(Guide.Manifest.parse(sample).objects().subList(0, 3));
    }

    @ParameterizedTest
    @EnumSource(Guide.class)
    void theQuotaIsTheSumOnThePage(Guide guide) {
        Guide.Manifest manifest = guide.manifest();
        JsonNode cluster = manifest.spec("ValkeyCluster");
        int shards = cluster.path("shards").asInt(1);
        int servers = shards * (1 + cluster.path("replicasPerShard").asInt());
        int places = servers + 4;
        int claims = servers + shards;
        JsonNode hard = manifest.spec("ResourceQuota").path("hard");

        for (String resource : List.of("cpu", "memory")) {
            assertThat(manifest.amount("ResourceQuota", "/hard/requests." + resource))
                    .isEqualTo(places * manifest.amount("ValkeyConfig", "/resources/" + resource));
        }
        assertThat(hard.path("persistentvolumeclaims").asInt()).isEqualTo(claims);
        assertThat(manifest.amount("ResourceQuota", "/hard/requests.storage"))
                .isEqualTo(claims * manifest.amount("ValkeyCluster", "/storage/size"));
        assertThat(Pages.lines(guide.page))
                .contains("| **total** | **%s** | **%s** | **%d** |"
                        .formatted(
                                hard.path("requests.cpu").asString(),
                                hard.path("requests.memory").asString(),
                                claims));
    }

    @ParameterizedTest
    @EnumSource(Guide.class)
    void thePageShowsTheShippedClusterAndNoPassword(Guide guide) {
        assertThat(guide.text())
                .endsWith(Pages.blocks(guide.page, "yaml").getFirst().commands());
        assertThat(String.join("\n", Pages.lines(guide.page)))
                .contains("--replicas=2", "deploy/monitoring/rules.yaml", "## Client settings")
                .doesNotContain("--pass", "--from-literal");
    }
}
