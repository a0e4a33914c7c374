package com.gomomento.valkey.operator.harness.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Empty values and wrong forms, as templates and people write them. Without these tests, Helm could be unable to roll a release back. */
class FormsIT {

    private static final PatchContext APPLY = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager("helm")
            .build();

    private static CustomResourceApi api;

    @BeforeAll
    static void connect() {
        api = CustomResourceApi.connect();
    }

    @AfterAll
    static void disconnect() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLUSTER | resources: {memory: 1Gi}, valkey: {hz: 20}                | resources: {}, valkey: {}
            CLUSTER | podLabels: {team: shop}, podAnnotations: {a: b}           | podLabels: {}, podAnnotations: {}
            CLUSTER | placement: {nodeSelector: {disk: ssd}}                    | placement: {nodeSelector: {}}
            CLUSTER | placement: {zones: [a]}, securityContext: {runAsUser: 7}  | placement: {}, securityContext: {}
            CLUSTER | failover: {onNodeLoss: WaitForKubernetes}                 | failover: {}
            CLUSTER | livenessProbe: {failureThreshold: 100}                    | livenessProbe: {}
            CLUSTER | mover: {resources: {memory: 1Gi}}                         | mover: {resources: {}}
            CLUSTER | mode: Standalone, service: {type: NodePort}               | mode: Standalone, service: {}
            CLUSTER | acl: [{username: shop}]                                   | acl: []
            CONFIG  | overrides: {maxMemory: 1Gi}                               | overrides: {}
            CONFIG  | namespaceSelector: {matchLabels: {a: b}}                  | namespaceSelector: {}
            CONFIG  | acl: [{username: shop}]                                   | acl: []
            CONFIG  | resources: {cpu: 1}, valkey: {hz: 20}                     | resources: {}, valkey: {}
            CONFIG  | rollout: {maxClusters: 2}                                 | rollout: {}
            """)
    void anEmptiedFieldMeansWhatItMeansInANewObject(ValkeyKind kind, String full, String empty) {
        String name = api.freshName();
        String reference = kind == ValkeyKind.CLUSTER ? "configRef: small, " : "imageRef: valkey, ";
        GenericKubernetesResource fresh = apply(kind, name, reference + empty);
        try {
            apply(kind, name, reference + full);

            GenericKubernetesResource emptied = apply(kind, name, reference + empty);

            assertThat(meaning(kind, emptied)).isEqualTo(meaning(kind, fresh));
        } finally {
            api.delete(fresh, kind);
        }
    }

    /** Kubernetes stores a null here. {@code ApplicationChartIT} shows that the cluster then keeps its password. */
    @ParameterizedTest
    @ValueSource(strings = {"gracePeriodSeconds: 0", "secretRef: {name: shop}"})
    void aPasswordCanBeEmptied(String field) {
        String name = api.freshName();
        apply(ValkeyKind.CLUSTER, name, "password: {" + field + "}");

        Map<String, Object> emptied =
                apply(ValkeyKind.CLUSTER, name, "password: {}").get("spec");

        assertThat(Objects.requireNonNullElse(emptied.get("password"), Map.of()))
                .isEqualTo(Map.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLUSTER | configRef: small
            CONFIG  | maxShards: 3
            ROLE    | commands: [{name: get, access: allow}]
            """)
    void aSpecCanBeEmptied(ValkeyKind kind, String full) {
        String name = api.freshName();
        GenericKubernetesResource created = apply(kind, name, full);
        try {
            Map<String, Object> emptied = apply(kind, name, "").get("spec");

            assertThat(emptied).doesNotContainKey(full.substring(0, full.indexOf(':')));
        } finally {
            api.delete(created, kind);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            podLabels: null, resources: null, valkey: null, acl: null, imagePullSecrets: null | ''
            service: null, placement: {tolerations: null, nodeSelector: null}                 | ''
            password: null, authentication: None                                              | authentication: None
            password: null, acl: [{username: default}]                                        | acl: [{username: default}]
            """)
    void aLineWithoutAValueWorks(String blank, String same) {
        String name = api.freshName();
        GenericKubernetesResource expected = apply(ValkeyKind.CLUSTER, name, "configRef: small, " + same);

        GenericKubernetesResource stored = apply(ValkeyKind.CLUSTER, name, "configRef: small, " + blank);

        assertThat(meaning(ValkeyKind.CLUSTER, stored)).isEqualTo(meaning(ValkeyKind.CLUSTER, expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode: null                   | supported values: "Cluster", "Standalone"
            password: true               | an object, such as {} or {secretRef: {name: NAME}}
            password: {secretRef: shop}  | an object, such as {name: NAME}
            password: swordfish          | spec.password in body must be of type object
            storage: 4Gi                 | an object, such as {size: 4Gi}
            tls: true                    | an object, such as {secretRef: NAME}
            resources: 1Gi               | an object, such as {memory: 1Gi}
            imagePullSecrets: [registry] | an object, such as {name: NAME}
            """)
    void aWrongFormIsRefusedWithTheRightOne(String wrong, String told) {
        String manifest = manifest(ValkeyKind.CLUSTER, api.freshName(), wrong);

        assertThatThrownBy(() -> create(manifest)).hasMessageContaining(told).hasMessageNotContaining("swordfish");
    }

    /** {@code kubectl apply} sends such a manifest without the field, and with the whole manifest in an annotation. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode      | mode: Standalone or mode: Cluster
            tls       | tls: {secretRef: NAME}
            bootstrap | bootstrap: {restore: {backupRef: NAME}}
            """)
    void aLastingChoiceWithoutAValueIsRefused(String field, String form) {
        GenericKubernetesResource sent = api.object(ValkeyKind.CLUSTER, api.freshName(), Map.of("shards", 1));
        String written = manifest(ValkeyKind.CLUSTER, sent.getMetadata().getName(), field + ": null, shards: 1");
        sent.getMetadata().setAnnotations(Map.of("kubectl.kubernetes.io/last-applied-configuration", written));

        assertThatThrownBy(() -> api.tryCreate(sent, ValkeyKind.CLUSTER))
                .hasMessageContainingAll("spec." + field + " has no value", form);
    }

    /** Returns what the operator reads, without the generation. */
    private static Object meaning(ValkeyKind kind, GenericKubernetesResource stored) {
        stored.getMetadata().setGeneration(1L);
        return kind == ValkeyKind.CLUSTER
                ? ResourceDecoder.cluster(CustomResourceApi.customObject(stored))
                : ResourceDecoder.config(CustomResourceApi.customObject(stored));
    }

    private static GenericKubernetesResource apply(ValkeyKind kind, String name, String fields) {
        return api.at(kind, api.object(kind, name, Map.of())).patch(APPLY, manifest(kind, name, fields));
    }

    private static void create(String manifest) {
        String path = "/apis/" + ValkeyKind.API_VERSION + "/namespaces/" + api.namespace() + "/valkeyclusters";
        api.client().raw(path, "POST", manifest);
    }

    /** Returns JSON, because fabric8 would drop the nulls of an object. */
    private static String manifest(ValkeyKind kind, String name, String fields) {
        String yaml = String.join(
                "\n",
                List.of(
                        "apiVersion: " + ValkeyKind.API_VERSION,
                        "kind: " + kind.kind(),
                        "metadata: {name: " + name + "}",
                        "spec: {" + fields + "}"));
        return JsonMapper.shared().writeValueAsString(Serialization.unmarshal(yaml, JsonNode.class));
    }
}
