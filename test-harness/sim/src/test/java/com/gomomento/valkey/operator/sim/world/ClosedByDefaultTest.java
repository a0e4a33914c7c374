package com.gomomento.valkey.operator.sim.world;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static com.gomomento.valkey.operator.core.model.ClusterState.INVALID;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which manifests give an open cluster, and which upgrades are refused. */
class ClosedByDefaultTest {

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    private void apply(String kind, String name, String spec) {
        kubernetes.apply("{apiVersion: valkey.gomomento.com/v1alpha1, kind: " + kind + ", metadata: {name: " + name
                + "}, spec: {" + spec + "}}");
    }

    private void config(String fields) {
        apply("ValkeyConfig", "ours", "baseRef: default, " + fields);
    }

    /** Applies the cluster, and returns whether its servers then let everybody in. */
    private boolean isOpenWith(String fields) {
        apply("ValkeyCluster", "shop", "configRef: ours, " + fields);
        kubernetes.awaitState("shop", ACTIVE);
        List<Boolean> open = kubernetes.world().network().running().stream()
                .map(Server::acl)
                .map(acl -> acl.list().accounts().stream()
                        .anyMatch(user -> user.logins().containsAll(List.of("on", "nopass"))))
                .distinct()
                .toList();
        assertThat(open).hasSize(1);
        return open.getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        ",, false",
        "authentication: None,, true",
        ", authentication: None, true",
        "authentication: None, authentication: Required, false",
        "authentication: None, password: {}, false"
    })
    void aNewClusterIsOpenOnlyIfSomebodyHasWrittenThat(String ofConfig, String ofCluster, boolean open) {
        config(Objects.requireNonNullElse(ofConfig, ""));

        assertThat(isOpenWith(Objects.requireNonNullElse(ofCluster, ""))).isEqualTo(open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password: {}", "acl: [{username: shop, enabled: false}]", "authentication: Required"})
    void aClusterThatDropsItsLoginStaysClosedThoughItsConfigIsOpen(String login) {
        config("authentication: None");
        assertThat(isOpenWith(login)).isFalse();

        assertThat(isOpenWith("")).isFalse();
        assertThat(kubernetes.status("shop").condition("Ready").orElseThrow().message())
                .isEqualTo("the password is in Secret shop-app");

        assertThat(isOpenWith("authentication: None")).isTrue();
        assertThat(isOpenWith("")).isFalse();
    }

    @Test
    void anOpenClusterOutlivesTheFieldOfItsConfigAndSaysSo() {
        config("authentication: None");
        assertThat(isOpenWith("")).isTrue();

        config("");

        assertThat(isOpenWith("")).isTrue();
        assertThat(kubernetes
                        .status("shop")
                        .condition("NeedsAttention")
                        .orElseThrow()
                        .message())
                .contains("set spec.authentication to Required to close it");
    }

    @Test
    void anUpgradeToAReleaseThatCrashesOnOlderStreamsIsRefused() {
        apply("ValkeyImage", "first", "repository: docker.io/valkey/valkey, tag: 9.1.0, version: 9.1.0");
        config("imageRef: valkey-8.1");
        assertThat(isOpenWith("")).isFalse();

        config("imageRef: first");
        kubernetes.awaitState("shop", INVALID);

        assertThat(kubernetes.status("shop").message()).contains("allowed for an upgrade is 9.1.2 or newer");
        assertThat(kubernetes.status("shop").version()).contains("8.1.9");
    }
}
