package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.model.AffinityTerm;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the fields by which users shape pods. */
final class PodFields {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private PodFields() {}

    /** Reads them from the spec of a ValkeyCluster. */
    static PodOptions options(Fields spec) {
        Fields affinity = spec.object("placement").object("affinity");
        return new PodOptions(
                spec.textMap("podLabels"),
                spec.text("priorityClassName"),
                spec.objects("imagePullSecrets").stream()
                        .map(secret -> secret.requiredText("name"))
                        .toList(),
                Stream.of(AffinityTerm.Kind.values())
                        .flatMap(kind -> terms(kind, affinity.object(kind.field())))
                        .toList(),
                spec.object("livenessProbe").integer("failureThreshold"),
                spec.text("serviceAccountName"),
                ids(spec));
    }

    /** Reads what all objects of a ValkeyCluster get. */
    static Conventions conventions(Fields spec) {
        return new Conventions(new Metadata(spec.textMap("commonLabels"), spec.textMap("commonAnnotations")));
    }

    /** Reads {@code spec.securityContext}. One without any id is the same as none. */
    private static Optional<PodIds> ids(Fields spec) {
        Fields ids = spec.object("securityContext");
        if (PodIds.DEFAULT.byField().keySet().stream().noneMatch(ids::has)) {
            return Optional.empty();
        }
        return Optional.of(new PodIds(
                ids.wholeNumber("runAsUser").orElse(PodIds.DEFAULT.runAsUser()),
                ids.wholeNumber("runAsGroup").orElse(PodIds.DEFAULT.runAsGroup()),
                ids.wholeNumber("fsGroup").orElse(PodIds.DEFAULT.fsGroup())));
    }

    private static Stream<AffinityTerm> terms(AffinityTerm.Kind kind, Fields affinity) {
        boolean ofMachines = kind == AffinityTerm.Kind.NODE;
        List<Fields> required =
                ofMachines ? affinity.object(REQUIRED).objects("nodeSelectorTerms") : affinity.objects(REQUIRED);
        return Stream.concat(
                required.stream().map(term -> term(kind, AffinityTerm.REQUIRED, term)),
                affinity.objects(PREFERRED).stream()
                        .map(weighted -> term(
                                kind,
                                weighted.requiredInteger("weight"),
                                weighted.object(ofMachines ? "preference" : "podAffinityTerm"))));
    }

    private static AffinityTerm term(AffinityTerm.Kind kind, int weight, Fields term) {
        Fields selector = kind == AffinityTerm.Kind.NODE ? term : term.object("labelSelector");
        List<AffinityTerm.Requirement> requirements = new ArrayList<>();
        selector.textMap("matchLabels")
                .forEach((key, value) -> requirements.add(new AffinityTerm.Requirement(key, "In", List.of(value))));
        for (Fields expression : selector.objects("matchExpressions")) {
            requirements.add(new AffinityTerm.Requirement(
                    expression.requiredText("key"), expression.requiredText("operator"), expression.texts("values")));
        }
        return new AffinityTerm(kind, weight, term.text("topologyKey").orElse(""), requirements);
    }

    /** Reads the exporter from the spec of a ValkeyConfig. */
    static Optional<Exporter> exporter(Fields spec) {
        if (!spec.has("exporter")) {
            return Optional.empty();
        }
        Fields exporter = spec.object("exporter");
        Fields resources = exporter.object("resources");
        Fields secret = exporter.object("passwordSecretRef");
        return Optional.of(new Exporter(
                exporter.requiredText("image"),
                resources.scalar("cpu").orElse("100m"),
                resources.scalar("memory").orElse("64Mi"),
                exporter.text("username")
                        .map(name -> new Exporter.Login(
                                name,
                                secret.requiredText("name"),
                                secret.text("key").orElse(SecretText.PASSWORD_KEY)))));
    }
}
