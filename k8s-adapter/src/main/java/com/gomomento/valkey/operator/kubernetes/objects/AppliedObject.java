package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One of the operator's objects with its {@code metadata.managedFields}, which tell whether somebody else applies it. An edit or a patch is
 * no apply, because nobody repeats it.
 */
public record AppliedObject(KubeObject object) {

    /** kubectl and Argo CD keep the manifest of a client-side apply in this annotation. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final String HELM_RELEASE = "meta.helm.sh/release-name";

    /** These fields of a Service, a PodDisruptionBudget and a NetworkPolicy would change the meaning of another manifest that lacks them. */
    private static final List<String> OPTIONAL_FIELDS =
            List.of("publishNotReadyAddresses", "minAvailable", "unhealthyPodEvictionPolicy", "ingress");

    /** True if somebody else has applied another selector, or another value for one of these keys of {@code data}. */
    public boolean isClaimed(Predicate<String> keys) {
        // Kubernetes credits a server-side apply of stringData with that field, and not with the data that it changes.
        return Stream.of("selector", "podSelector").anyMatch(field -> isTheirs("spec", field) && !isOurs("spec", field))
                || object.texts("data").keySet().stream()
                        .filter(keys)
                        .anyMatch(
                                key -> isTheirs("stringData", key) || (isTheirs("data", key) && !isOurs("data", key)));
    }

    /** Returns the merge patch that removes the owner and what else the operator has written. A Service stays headless, because Kubernetes can't change that. */
    public Map<String, Object> withoutOurs(ClusterDeclaration owner) {
        Map<String, Object> metadata = Map.of(
                "uid", object.uid(),
                "resourceVersion", object.resourceVersion(),
                "ownerReferences",
                        object.metadata().objects("ownerReferences").stream()
                                .filter(reference -> !reference.hasText("uid", owner.uid()))
                                .map(KubeObject::fields)
                                .toList(),
                "labels", removal(_ -> true, "metadata", "labels"),
                "annotations", removal(_ -> true, "metadata", "annotations"));
        return object.has("spec")
                ? Map.of("metadata", metadata, "spec", spec(owner))
                : Map.of("metadata", metadata, "data", removal(key -> !isTheirs("stringData", key), "data"));
    }

    private Map<String, Object> spec(ClusterDeclaration owner) {
        KubeObject spec = object.at("spec");
        Map<String, Object> patch = removal(OPTIONAL_FIELDS::contains, "spec");
        List<Map<String, Object>> ports = spec.objects("ports").stream()
                .filter(this::isTheirPort)
                .map(KubeObject::fields)
                .toList();
        if (!ports.isEmpty()) {
            patch.put("ports", ports);
        }
        for (String field : List.of("selector", "podSelector")) {
            Map<String, Object> plain = mergedLabels(owner, "spec", field);
            Map<String, Object> nested = mergedLabels(owner, "spec", field, "matchLabels");
            if (!plain.isEmpty() || !nested.isEmpty()) {
                patch.put(field, nested.isEmpty() ? plain : Map.of("matchLabels", nested));
            }
        }
        return patch;
    }

    /** A client-side apply adds its labels to those of our selector, which then selects no pod at all. */
    private Map<String, Object> mergedLabels(ClusterDeclaration owner, String... path) {
        KubeObject selector = object.at(path);
        Map<String, Object> patch = new HashMap<>();
        if (selector.hasText(Markers.MANAGED_BY, Markers.OPERATOR)) {
            // A release often has the cluster's name. Without its manifest, the narrower selector is the safer one.
            Predicate<String> wanted = lastApplied()
                    .<Predicate<String>>map(manifest -> manifest.at(path)::has)
                    .orElse(Markers.INSTANCE::equals);
            Markers.selector(owner.key()).forEach((name, value) -> {
                if (selector.hasText(name, value) && !wanted.test(name)) {
                    patch.put(name, null);
                }
            });
        }
        return patch;
    }

    /** Returns a null, which removes it, for each of these fields at the path that only the operator has written. */
    private Map<String, Object> removal(Predicate<String> names, String... path) {
        KubeObject theirs = lastApplied().orElse(KubeObject.EMPTY).at(path);
        Map<String, Object> patch = new HashMap<>();
        for (String name : object.at(path).fields().keySet()) {
            String[] field = Stream.concat(Stream.of(path), Stream.of(name)).toArray(String[]::new);
            if (names.test(name) && isOurs(field) && !isTheirs(field) && !theirs.has(name)) {
                patch.put(name, null);
            }
        }
        return patch;
    }

    private boolean isTheirPort(KubeObject port) {
        String key = "k:{\"port\":%d,\"protocol\":\"%s\"}"
                .formatted(port.number("port").orElse(0L), port.text("protocol").orElse("TCP"));
        return appliers()
                .anyMatch(entry -> entry.at("fieldsV1", "f:spec", "f:ports").has(key));
    }

    private boolean isOurs(String... path) {
        return entries().anyMatch(entry -> entry.hasText("manager", Markers.OPERATOR) && has(entry, path));
    }

    private boolean isTheirs(String... path) {
        return appliers().anyMatch(entry -> has(entry, path));
    }

    private Stream<KubeObject> appliers() {
        return entries()
                .filter(entry -> !entry.hasText("manager", Markers.OPERATOR) && !appliesOurManifest(entry))
                .filter(entry -> entry.hasText("operation", "Apply")
                        || has(entry, "metadata", "annotations", LAST_APPLIED)
                        || has(entry, "metadata", "annotations", HELM_RELEASE));
    }

    /** True for Momento's operator, and for somebody who has brought the operator's objects back from an export. */
    private boolean appliesOurManifest(KubeObject entry) {
        return has(entry, "metadata", "ownerReferences")
                || (has(entry, "metadata", "labels", Markers.MANAGED_BY)
                        && Markers.OPERATOR.equals(object.labels().get(Markers.MANAGED_BY)));
    }

    private Stream<KubeObject> entries() {
        return object.metadata().objects("managedFields").stream();
    }

    private static boolean has(KubeObject entry, String... path) {
        KubeObject fields = entry.at("fieldsV1");
        for (String name : path) {
            if (!fields.has("f:" + name)) {
                return false;
            }
            fields = fields.at("f:" + name);
        }
        return true;
    }

    private Optional<KubeObject> lastApplied() {
        Optional<String> text = object.metadata().at("annotations").text(LAST_APPLIED);
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new KubeObject(Json.read(text.get().getBytes(StandardCharsets.UTF_8))));
        } catch (IOException e) {
            // Anybody may write any text there.
            return Optional.empty();
        }
    }
}
