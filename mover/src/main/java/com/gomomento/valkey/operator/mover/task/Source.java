package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The server to import from. The components that end in {@code Secret} are names of Secrets, used only in messages.
 *
 * @param method absent means to follow, and to scan if the source forbids replication
 * @param cutOverFile holds {@code true} once the user asks for the cut-over
 */
public record Source(
        String address,
        Optional<Tls> tls,
        Optional<String> credentialsSecret,
        Optional<Path> credentialsDir,
        String passwordKey,
        Optional<Method> method,
        int pauseSeconds,
        Optional<Path> cutOverFile) {
    private static final int DEFAULT_PAUSE_SECONDS = 3600;

    /** How keys are read from the source. */
    public enum Method {
        FOLLOW,
        SCAN
    }

    /** How to encrypt the connections to the source. */
    public record Tls(
            Optional<String> serverName,
            Optional<String> caSecret,
            Optional<Path> caFile,
            Optional<String> certificateSecret,
            Optional<Path> certFile,
            Optional<Path> keyFile) {}

    static Source of(Fields source) {
        return new Source(
                source.text("address"),
                source.optionalObject("tls")
                        .map(tls -> new Tls(
                                tls.optionalText("serverName"),
                                tls.optionalText("caSecret"),
                                tls.optionalPath("caFile"),
                                tls.optionalText("certificateSecret"),
                                tls.optionalPath("certFile"),
                                tls.optionalPath("keyFile"))),
                source.optionalText("credentialsSecret"),
                source.optionalPath("credentialsDir"),
                source.optionalText("passwordKey").orElse(Bootstrap.Source.PASSWORD_KEY),
                source.optionalText("method").map(_ -> source.choice("method", Method.class)),
                source.has("pauseSeconds") ? source.smallNumber("pauseSeconds") : DEFAULT_PAUSE_SECONDS,
                source.optionalPath("cutOverFile"));
    }
}
