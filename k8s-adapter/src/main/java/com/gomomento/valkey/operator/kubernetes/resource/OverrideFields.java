package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.AllowedOverrides;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.time.Instant;
import java.util.Optional;

/** Reads the fields with which one ValkeyCluster is enough: its overrides and its password, and what a ValkeyConfig allows. */
final class OverrideFields {

    private OverrideFields() {}

    /** Returns the name of a cluster's ValkeyConfig; the empty text if it has none yet. */
    static String configRef(Fields cluster) {
        return cluster.object("spec")
                .text("configRef")
                .or(() -> annotation(cluster, DefaultConfig.CHOICE))
                .orElse("");
    }

    static Optional<Instant> defaultSince(Fields config) {
        return annotation(config, DefaultConfig.MARK)
                .filter("true"::equalsIgnoreCase)
                .map(_ -> config.object("metadata").time("creationTimestamp").orElse(Instant.EPOCH));
    }

    private static Optional<String> annotation(Fields object, String name) {
        return object.object("metadata").object("annotations").text(name).map(String::strip);
    }

    static Overrides overrides(Fields spec) {
        Fields resources = spec.object("resources");
        return new Overrides(
                resources.scalar("cpu"), resources.scalar("memory"), cpuLimit(spec), spec.scalarMap("valkey"));
    }

    static Optional<CpuLimit> cpuLimit(Fields spec) {
        return spec.object("resources").word("cpuLimit", Words.CPU_LIMITS);
    }

    static Optional<AllowedOverrides> allowed(Fields spec) {
        if (!spec.has("overrides")) {
            return Optional.empty();
        }
        Fields allowed = spec.object("overrides");
        return Optional.of(new AllowedOverrides(
                allowed.scalar("maxCpu"), allowed.scalar("maxMemory"), allowed.texts("directives")));
    }

    static Optional<Password> password(Fields spec) {
        if (!spec.has("password")) {
            return Optional.empty();
        }
        Fields password = spec.object("password");
        return Optional.of(new Password(
                password.has("secretRef")
                        ? Optional.of(ResourceDecoder.readSecretKey(password.object("secretRef")))
                        : Optional.empty(),
                password.wholeNumber("gracePeriodSeconds").orElse(Password.GENERATED.gracePeriodSeconds()),
                template(password.object("secret"))));
    }

    static SecretTemplate template(Fields secret) {
        return new SecretTemplate(
                secret.text("name").filter(name -> !name.isEmpty()),
                new Metadata(secret.textMap("labels"), secret.textMap("annotations")));
    }
}
