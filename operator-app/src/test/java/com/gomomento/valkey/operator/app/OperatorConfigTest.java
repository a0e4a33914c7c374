package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.valkey.Transport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorConfigTest {

    @Test
    void theDefaultIsBestEffort() {
        assertThat(OperatorConfig.parse(Map.of()).defaultZoneSpread()).isEqualTo(ZoneSpread.BEST_EFFORT);
        assertThat(OperatorConfig.parse(Map.of("ofAnotherVersion", "x")).defaultZoneSpread())
                .isEqualTo(ZoneSpread.BEST_EFFORT);
    }

    @Test
    void readsRequired() {
        assertThat(OperatorConfig.parse(Map.of("defaultZoneSpread", "required")).defaultZoneSpread())
                .isEqualTo(ZoneSpread.REQUIRED);
    }

    @Test
    void anotherValueIsRefusedWithItsKeyAndTheAllowedValues() {
        assertThatThrownBy(() -> OperatorConfig.parse(Map.of("defaultZoneSpread", "sideways")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("defaultZoneSpread", "'sideways'", "bestEffort or required");
    }

    @Test
    void readsTheTransportInAnySpelling() {
        assertThat(OperatorConfig.parse(Map.of()).transport()).isEqualTo(Transport.SOCKET);
        assertThat(OperatorConfig.parse(Map.of("transport", " GLIDE\n")).transport())
                .isEqualTo(Transport.GLIDE);
        assertThatThrownBy(() -> OperatorConfig.parse(Map.of("transport", "grpc")))
                .hasMessageContaining(
                        "transport of ConfigMap valkey-operator-config is 'grpc', allowed is socket or glide");
    }

    @Test
    void refusesAPortThatItCannotOpen() {
        for (String port : List.of("80", "65536", "-1", "yes", "99999999999")) {
            assertThatThrownBy(() -> OperatorConfig.parse(Map.of("metricsPort", port)))
                    .hasMessageContaining("'" + port + "', allowed is 1024 to 65535");
        }
        assertThat(OperatorConfig.parse(Map.of("metricsPort", " 8080\n")).metricsPort())
                .contains(8080);
    }

    @Test
    void aMisspeltSettingIsRefusedAndAnUnknownOneIgnored() {
        assertThatThrownBy(() -> OperatorConfig.parse(Map.of("watchNamespaces", "shop")))
                .hasMessageEndingWith("'watchNamespaces', which is no setting; did you mean watchNamespace?");
        assertThat(OperatorConfig.parse(Map.of("ofALaterRelease", "yes"))).isEqualTo(OperatorConfig.parse(Map.of()));
    }

    @Test
    void moversLearnOfTheProxyAndOfTheBanOnTheNodesRole() {
        assertThat(OperatorConfig.parse(Map.of()).moverEnvironment()).containsOnlyKeys("AWS_EC2_METADATA_DISABLED");
        assertThat(OperatorConfig.parse(Map.of("moverNodeRole", "fallback")).moverEnvironment())
                .isEmpty();
        assertThat(OperatorConfig.parse(
                                Map.of("moverProxy", " proxy:3128\n", "moverNoProxy", ".svc", "moverNodeRole", "Never"))
                        .moverEnvironment())
                .isEqualTo(Map.of(
                        "HTTPS_PROXY",
                        "proxy:3128",
                        "HTTP_PROXY",
                        "proxy:3128",
                        "NO_PROXY",
                        ".svc",
                        "AWS_EC2_METADATA_DISABLED",
                        "true"));
    }

    @Test
    void wrongSettingsForMoversAreRefusedWithoutRepeatingALogin() {
        Map.of("moverProxy", "http://me:hunter2@proxy", "moverNoProxy", "$(HOME)", "moverNodeRole", "false")
                .forEach((key, value) -> assertThatThrownBy(() -> OperatorConfig.parse(Map.of(key, value)))
                        .hasMessageStartingWith(key + " of ConfigMap")
                        .hasMessageNotContaining("hunter2"));
    }
}
