package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The server to import from, and where the keys of its Secrets are mounted. The names of the Secrets are used only in messages.
 *
 * @param cutOverFile holds {@code true} once the user asks for the cut-over
 */
public record Source(
        Bootstrap.Source spec,
        Optional<Path> credentialsDir,
        Optional<Path> caFile,
        Optional<Path> certFile,
        Optional<Path> keyFile,
        Optional<Path> cutOverFile) {

    /** True if the user has asked to scan. Without any method, the mover follows, and scans if the source forbids replication. */
    public boolean mustScan() {
        return spec.method().filter("Scan"::equalsIgnoreCase).isPresent();
    }

    static Source of(Fields source) {
        Optional<String> method = source.optionalText("method");
        if (method.isPresent() && !method.get().matches("(?i)Follow|Scan")) {
            throw source.wrong("method");
        }
        Optional<Fields> tls = source.optionalObject("tls");
        return new Source(
                new Bootstrap.Source(
                        source.text("address"),
                        tls.isPresent(),
                        tls.flatMap(fields -> fields.optionalText("serverName")),
                        tls.flatMap(fields -> fields.optionalText("caSecret")),
                        tls.flatMap(fields -> fields.optionalText("certificateSecret")),
                        source.optionalText("credentialsSecret"),
                        method,
                        source.has("pauseSeconds")
                                ? source.smallNumber("pauseSeconds")
                                : Bootstrap.Source.DEFAULT_PAUSE_SECONDS,
                        source.optionalText("passwordKey").orElse(SecretText.PASSWORD_KEY)),
                source.optionalPath("credentialsDir"),
                tls.flatMap(fields -> fields.optionalPath("caFile")),
                tls.flatMap(fields -> fields.optionalPath("certFile")),
                tls.flatMap(fields -> fields.optionalPath("keyFile")),
                source.optionalPath("cutOverFile"));
    }
}
