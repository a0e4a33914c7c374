package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.rollout.Hold;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows sidecars from the text of a ValkeyConfig to the spec of a cluster. */
class SidecarFieldsTest {

    private static final String FULL = """
    sidecars:
      - name: proxy
        image: proxy:1
        command: [proxy]
        args: ["", "a b"]
        env: [{name: LEVEL, value: info}, {name: EMPTY}]
        ports: [{name: proxy, containerPort: 7000}]
        resources: {cpu: 0.2, memory: 32Mi}
        mounts: [{path: /a, configMap: settings}, {path: /b, secret: login}, {path: /c, scratch: 8Mi}]
    """;

    private static final ClusterDeclaration CLUSTER = ClusterDeclaration.builder(
                    new ClusterKey("shop", "orders"), "uid", "small", 1, 0)
            .formedAt(Optional.of(Instant.EPOCH))
            .build();

    private static Catalog.Config config(String spec) {
        CustomObject object =
                new CustomObject("", "any", "uid", 1, false, Map.of("spec", Serialization.unmarshal(spec, Map.class)));
        return ((Catalog.Usable<Catalog.Config>) ResourceDecoder.config(object)).value();
    }

    private static Catalog catalog(String base, String own) {
        return Catalog.of(
                Map.of("base", config("imageRef: valkey\n" + base), "small", config("baseRef: base\n" + own)),
                Map.of("valkey", new Catalog.Image("valkey:9", "9.1.0")));
    }

    private static Resolution resolve(Catalog catalog) {
        return SpecResolver.resolve(CLUSTER, catalog, ZoneSpread.BEST_EFFORT);
    }

    private static ClusterSpec spec(Catalog catalog) {
        return ((Resolution.Resolved) resolve(catalog)).spec();
    }

    @Test
    void theNearestListReplacesThatOfTheBase() {
        assertThat(spec(catalog(FULL, "")).server().sidecars())
                .extracting(Sidecar::image)
                .containsExactly("proxy:1");
        assertThat(spec(catalog(FULL, "sidecars: [{name: proxy, image: other}]"))
                        .server()
                        .sidecars())
                .containsExactly(new Sidecar(
                        "proxy", "other", List.of(), List.of(), List.of(), List.of(), "100m", "64Mi", List.of()));
        assertThat(spec(catalog(FULL, "sidecars: []"))).isEqualTo(spec(catalog("", "")));
    }

    @Test
    void theCopyInAStatusHasAllFields() {
        List<Sidecar> sidecars = spec(catalog(FULL, "")).server().sidecars();
        assertThat(SidecarFields.read(Fields.root(Map.of("sidecars", SidecarFields.json(sidecars)))))
                .isEqualTo(sidecars);
    }

    @ParameterizedTest
    @CsvSource({
        "- name: proxy, - name: other",
        "proxy:1, proxy:2",
        "[proxy], [other]",
        "a b, a c",
        "info, warn",
        "7000, 7001",
        "0.2, 0.3",
        "32Mi, 33Mi",
        "/a, /d",
        "configMap, secret",
        "login, other",
        "8Mi, 9Mi"
    })
    void eachChangeNeedsNewPods(String from, String to) {
        assertThat(PodRecipe.of(spec(catalog(FULL.replace(from, to), ""))).template())
                .isNotEqualTo(PodRecipe.of(spec(catalog(FULL, ""))).template());
    }

    @Test
    void aClusterKeepsItsSidecarsUntilItsTurn() {
        assertHeld(catalog("", ""), catalog(FULL, ""));
        assertHeld(catalog(FULL, ""), catalog("", ""));
    }

    private static void assertHeld(Catalog before, Catalog today) {
        SharedConfig runs = SharedConfig.of("small", before).orElseThrow();
        ClusterStatus status = SchemaTest.STATUS.withRollout(
                Optional.of(new AppliedConfig(runs, AppliedConfig.Phase.UPDATING, List.of())), Optional.empty());
        assertThat(spec(Hold.catalog(CLUSTER, today, Optional.of(status)))).isEqualTo(spec(before));
        assertThat(SharedConfig.of("small", today).orElseThrow().changesSince(runs))
                .containsExactly("ValkeyConfig/base");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    name: prepare | sidecars[prepare].name of ValkeyConfig 'base' has 'prepare', but the operator reserves
    name: proxy | 'proxy', which the sidecars may use only once
    name: b, ports: [{name: b, containerPort: 7000}] | '7000', which the sidecars may use only once
    name: b, ports: [{name: proxy, containerPort: 7001}] | 'proxy', which the sidecars may use only once
    name: b, ports: [{name: b, containerPort: 16379}] | '16379', but the operator reserves
    name: b, ports: [{name: client, containerPort: 7001}] | 'client', but the operator reserves
    name: b, env: [{name: POD_IP}] | 'POD_IP', but the operator reserves
    name: b, mounts: [{path: /a}] | '/a', which must have exactly one of
    name: b, mounts: [{path: /a, scratch: 64Mi}] | less than the sidecar's memory of 64Mi
    name: b, resources: {cpu: much} | sidecars[b].resources.cpu of ValkeyConfig 'base' is 'much'
    name: b, resources: {memory: 1Mi} | sidecars[b].resources.memory of ValkeyConfig 'base' is '1Mi'
    """)
    void aMistakeIsNamed(String second, String words) {
        assertRefused(FULL + "  - {image: other, " + second + "}", words);
    }

    @Test
    void aTextThatIsTooLongForAStatusIsRefused() {
        assertRefused(FULL.replace("info", "x".repeat(20_000)), "move long texts into a ConfigMap");
    }

    @Test
    void noSecretOfTheOperatorCanBeMounted() {
        ClusterKey key = new ClusterKey("shop", "neighbour");
        Stream.of(
                        Names.credentials(key),
                        Names.access(key),
                        Names.rotation(key),
                        Names.certificates(key),
                        Names.exporterLogin(key),
                        Names.moverLogin(key, MoverUser.RESTORE))
                .forEach(
                        secret -> assertRefused(FULL.replace("login", secret.name()), "the operator reserves Secrets"));
    }

    private static void assertRefused(String base, String words) {
        assertThat(resolve(catalog(base, "")))
                .isInstanceOf(Resolution.Unusable.class)
                .asString()
                .contains(words);
    }
}
