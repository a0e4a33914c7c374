package com.gomomento.valkey.operator.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application hands the URI to its client library, so the password must come out of it as it went in. */
class BindingTest {

    private static Map<String, String> of(String password, Optional<String> authorities) {
        String bytes = new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return Binding.of(
                        ClusterMode.STANDALONE,
                        "shop-primary.shop.svc.cluster.local",
                        6379,
                        "default",
                        SecretText.of(bytes),
                        authorities)
                .data();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "a@b:c/d?e#f", "100%", "a+b c", "%41", "[::1]", "pässwörd€", "\"'\\$`;&="})
    void specialCharactersSurviveTheUri(String password) {
        URI uri = URI.create(of(password, Optional.empty()).getOrDefault("uri", ""));

        assertThat(uri.getUserInfo()).isEqualTo("default:" + password);
        assertThat(uri.getRawUserInfo()).matches("default:[-._~%A-Za-z0-9]+");
        assertThat(uri.getHost() + ":" + uri.getPort()).isEqualTo("shop-primary.shop.svc.cluster.local:6379");
    }

    @Test
    void theLineBreakOfAFileIsLeftOut() {
        assertThat(of("word\r\n", Optional.empty()))
                .containsOnlyKeys("type", "host", "port", "username", "password", "uri", "url")
                .containsEntry("password", "word")
                .containsEntry("uri", "redis://default:word@shop-primary.shop.svc.cluster.local:6379");
    }

    @Test
    void tlsChangesTheSchemeAndAddsTheCas() {
        Map<String, String> data = of("word", Optional.of("PEM"));

        assertThat(data).containsEntry("ca.crt", "PEM").containsEntry("certificates", "PEM");
        assertThat(data.get("uri")).startsWith("rediss://").isEqualTo(data.get("url"));
    }

    @Test
    void springLearnsThatAClusterIsSharded() {
        assertThat(Binding.of(ClusterMode.CLUSTER, "shop", 6379, "default", SecretText.of("word"), Optional.empty())
                        .data())
                .containsEntry("cluster.nodes", "shop:6379");
    }
}
