package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.Map;

/**
 * Keeps the proxies of service meshes out of new pods. The operator is outside of any mesh, and could not reach members in a strict one.
 * Users may opt in. Istio's ambient mode also captures pods that run, so {@link Metadata#defaults} has its label.
 */
final class Sidecars {

    /** Istio and Kuma also read an annotation of the same name, but the label would win. */
    private static final Map<String, String> LABELS =
            Map.of("sidecar.istio.io/inject", "false", "kuma.io/sidecar-injection", "disabled");

    private static final Map<String, String> ANNOTATIONS =
            Map.of("linkerd.io/inject", "disabled", "consul.hashicorp.com/connect-inject", "false");

    private Sidecars() {}

    /** Adds to a pod's labels and annotations. {@link NewObjectMetadata} later puts the common ones over these. */
    static void optOut(ClusterDeclaration owner, Map<String, String> labels, Map<String, String> annotations) {
        Map<String, String> common = owner.conventions().common().annotations();
        ANNOTATIONS.forEach(annotations::putIfAbsent);
        LABELS.forEach((name, value) -> {
            if (!annotations.containsKey(name) && !common.containsKey(name)) {
                labels.putIfAbsent(name, value);
            }
        });
    }
}
