package com.gomomento.valkey.operator.harness.scenario.isolation;

import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Large and numerous objects that anybody with the role {@code edit} can create in a namespace. */
record Clutter(KubernetesClient client, String namespace) {

    private static final int SECRETS = 200;
    private static final int SECRETS_PER_USER = 8;
    private static final Map<String, String> LABELS =
            Map.of("app.kubernetes.io/managed-by", "valkey-operator", "valkey.gomomento.com/shard", "0");

    /** Creates 200 Secrets of 1 MB, of which the first 10 also look like the operator's own. Returns users that name them all. */
    List<Map<String, Object>> largeSecrets() {
        Map<String, String> data = Map.of(
                "password", "a-short-password",
                "users.acl", "u".repeat(700_000),
                "replication.conf", "r".repeat(300_000));
        each(
                SECRETS,
                i -> client.resource(new SecretBuilder()
                                .withNewMetadata()
                                .withName("large-" + i)
                                .withLabels(i < 10 ? LABELS : Map.of())
                                .endMetadata()
                                .withStringData(data)
                                .build())
                        .inNamespace(namespace)
                        .create());
        return IntStream.range(0, SECRETS / SECRETS_PER_USER)
                .mapToObj(user -> Map.<String, Object>of(
                        "username",
                        "user-" + user,
                        "passwordSecretRefs",
                        IntStream.range(0, SECRETS_PER_USER)
                                .mapToObj(i -> Map.of("name", "large-" + (user * SECRETS_PER_USER + i)))
                                .toList()))
                .toList();
    }

    void largeConfigMaps() {
        Map<String, Object> data = Map.of("data", Map.of("valkey.conf", "c".repeat(900_000)));
        each(10, i -> create("v1", "ConfigMap", metadata("large-" + i), data));
    }

    /** Creates pods that name a cluster as their owner and are never scheduled. One has a spec too large to be read. */
    void forgedPods(String cluster) {
        String uid = client.genericKubernetesResources(Manifests.context(ValkeyKind.CLUSTER))
                .inNamespace(namespace)
                .withName(cluster)
                .get()
                .getMetadata()
                .getUid();
        Map<String, Object> owner = Map.of(
                "apiVersion",
                ValkeyKind.API_VERSION,
                "kind",
                "ValkeyCluster",
                "name",
                cluster,
                "uid",
                uid,
                "controller",
                true);
        each(10, i -> {
            Map<String, Object> metadata = metadata("forged-" + i);
            metadata.put("ownerReferences", List.of(owner));
            metadata.put("annotations", Map.of("note", "n".repeat(250_000)));
            Map<String, Object> container =
                    Map.of("name", "valkey", "image", "none", "args", Collections.nCopies(i == 0 ? 100_000 : 1, "a"));
            create(
                    "v1",
                    "Pod",
                    metadata,
                    Map.of(
                            "spec",
                            Map.of(
                                    "schedulingGates",
                                    List.of(Map.of("name", "never")),
                                    "containers",
                                    List.of(container))));
        });
    }

    /** Creates clusters of 500 members. Their ValkeyConfig does not exist, so they get no pods. */
    void largeClusters(int count) {
        each(
                count,
                i -> create(
                        ValkeyKind.API_VERSION,
                        "ValkeyCluster",
                        metadata("wide-" + i),
                        Map.of("spec", Manifests.cluster("none", 500, 0))));
    }

    /** Changes a disruption budget, which concerns every cluster of the namespace. */
    void changeBudget(int round) {
        client.resource(object(
                        "policy/v1",
                        "PodDisruptionBudget",
                        Map.of("name", "restless"),
                        Map.of("spec", Map.of("selector", Map.of("matchLabels", Map.of("round", "r" + round))))))
                .inNamespace(namespace)
                .serverSideApply();
    }

    private static Map<String, Object> metadata(String name) {
        return new HashMap<>(Map.of("name", name, "labels", LABELS));
    }

    private static void each(int count, IntConsumer create) {
        IntStream.range(0, count).forEach(create);
    }

    private void create(String version, String kind, Map<String, Object> metadata, Map<String, Object> rest) {
        client.resource(object(version, kind, metadata, rest))
                .inNamespace(namespace)
                .create();
    }

    private static GenericKubernetesResource object(
            String version, String kind, Map<String, Object> metadata, Map<String, Object> rest) {
        GenericKubernetesResource object = Serialization.unmarshal(
                Serialization.asJson(Map.of("apiVersion", version, "kind", kind, "metadata", metadata)),
                GenericKubernetesResource.class);
        rest.forEach(object::setAdditionalProperty);
        return object;
    }
}
