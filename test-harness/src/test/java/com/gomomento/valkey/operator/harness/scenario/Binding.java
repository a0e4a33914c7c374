package com.gomomento.valkey.operator.harness.scenario;

import io.fabric8.kubernetes.api.model.Secret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** The Secret {@code {cluster}-app}, as an application reads it. */
public record Binding(Scenario scenario, String cluster) {

    /** Returns the Secret, if it exists. */
    public Optional<Secret> secret() {
        return Optional.ofNullable(scenario.bench()
                .client()
                .secrets()
                .inNamespace(scenario.namespace())
                .withName(cluster + "-app")
                .get());
    }

    /** Waits for the Secret, and returns the value of a key. */
    public String value(String key) {
        String encoded = Patience.untilFound(Standalone.LIMIT, cluster + "-app", this::secret)
                .getData()
                .getOrDefault(key, "");
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** Returns the way in of an application that has just started, and knows only the URI. */
    public Door door() {
        String[] login = URI.create(value("uri")).getUserInfo().split(":", 2);
        return Door.OPEN.as(login[0], login[1]);
    }
}
