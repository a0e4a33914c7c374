package com.gomomento.valkey.operator.harness.scenario.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Confinement;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.LocalCluster;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tries each rule of {@code deploy/confinement.yaml} with dry runs in the name of the operator's ServiceAccount. The groups main and tour
 * show that the operator works under the policy.
 */
@ScenarioTest
@DisturbsOperator
class ConfinementIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ALLOWED = "allowed";
    private static final String LABEL = "app.kubernetes.io/managed-by: valkey-operator";
    private static final String LABELLED = "labels: {" + LABEL + "}";
    private static final String NOTE = "{metadata: {annotations: {note: changed}}}";

    private static final String POD_CONTEXT = "/spec/securityContext";
    private static final String CONTAINER = "/spec/containers/0";
    private static final String CONTEXT = CONTAINER + "/securityContext";
    private static final String INIT_CONTEXT = "/spec/initContainers/0/securityContext";

    /** No Kubernetes node has the label in its selector, so such a pod never starts. */
    private static final String POD = """
            apiVersion: v1, kind: Pod, spec: {
              nodeSelector: {nowhere: 'true'}, automountServiceAccountToken: false,
              securityContext: {runAsNonRoot: true, runAsUser: 1234, fsGroup: 1234, seccompProfile: {type: RuntimeDefault}},
              initContainers: [{name: first, image: a.invalid/a, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}],
              containers: [{name: main, image: a.invalid/a, resources: {requests: {cpu: 10m}},
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}""";

    private static final String CLAIM = """
            apiVersion: v1, kind: PersistentVolumeClaim,
            spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}""";
    private static final String SERVICE = "apiVersion: v1, kind: Service, spec: {ports: [{port: 6379}]}";
    private static final String CONFIG_MAP = "apiVersion: v1, kind: ConfigMap";
    private static final String SECRET = "apiVersion: v1, kind: Secret";
    private static final String SLICE = "apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4";
    private static final String BUDGET = "apiVersion: policy/v1, kind: PodDisruptionBudget, "
            + "spec: {minAvailable: 1, selector: {matchLabels: {app: none, " + LABEL + "}}}";
    private static final String POLICY = "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, "
            + "spec: {podSelector: {matchLabels: {app: none, " + LABEL + "}}}";
    private static final List<String> KINDS = List.of(POD, CLAIM, SERVICE, CONFIG_MAP, SECRET, SLICE, BUDGET, POLICY);

    @Test
    void onlyWritesToOwnObjectsAndRestrictedPodsPass(Scenario scenario, @TempDir Path folder) {
        Confinement confinement = scenario.bench().confinement();
        try {
            confinement.impose();
            Pod server = scenario.formed("shop", 1, 0).livePods().getFirst();
            // Pod Security would refuse a pod before the policy sees it. Its warning shows that both judge alike.
            Trial trial = new Trial(scenario, folder, new ArrayList<>());
            trial.asAdministrator(
                    "label",
                    "namespace",
                    scenario.namespace(),
                    "pod-security.kubernetes.io/enforce-",
                    "pod-security.kubernetes.io/warn=restricted");

            foreignObjects(trial);
            ownObjects(trial, server);
            contents(trial);
            eventsAndLeases(trial);
            restrictedPods(trial);
            tokens(trial);

            assertThat(trial.surprises()).isEmpty();

            aRefusalShowsInTheStatus(scenario);
        } finally {
            confinement.lift();
        }
    }

    private static void aRefusalShowsInTheStatus(Scenario scenario) {
        String appArmor = "container.apparmor.security.beta.kubernetes.io/valkey";
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("podAnnotations", Map.of(appArmor, "unconfined"));
        ValkeyClusterHandle cluster = scenario.handle("refused").create(spec);
        Patience.untilNone(
                LIMIT,
                "the status to name the rule",
                () -> Stream.of(cluster.view().message())
                        .filter(message -> !message.contains("restricted-apparmor"))
                        .toList());

        cluster.patch(Map.of("podAnnotations", Collections.singletonMap(appArmor, null)));
        scenario.check(cluster).settled(LIMIT);
        // Any other scenario would fail because of these requests.
        assertThat(scenario.bench().audit().takeForbidden())
                .isNotEmpty()
                .allMatch(request ->
                        request.verb().equals("create") && request.resource().equals("pods"));
    }

    private static void foreignObjects(Trial trial) {
        for (String kind : KINDS) {
            // The policy leaves the administrator alone.
            String foreign = trial.store(object(kind, "name: foreign"));
            trial.create("own-objects", object(kind, "name: new"));
            trial.patch("own-objects", foreign, NOTE);
            trial.patch("own-objects", foreign, "{metadata: {" + LABELLED + "}}");
            trial.expect("own-objects", "delete", foreign);
        }
        if (LocalCluster.minorVersion(trial.scenario().bench().client()) >= 33) {
            assertThat(Confinement.refusingRule(resize(trial.scenario(), "foreign")))
                    .contains("own-objects");
        }
        trial.create("kube-system", object(CONFIG_MAP, "name: new, namespace: kube-system, " + LABELLED));
        trial.patch(ALLOWED, "valkeycluster/shop", NOTE);
        trial.patch("cluster-spec", "valkeycluster/shop", "{spec: {shards: 2}}");
        trial.patch(
                "cluster-spec",
                "valkeycluster/shop",
                "{metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: gone, uid: gone}]}}");
    }

    /** Returns the API server's answer to a dry run. kubectl would first get the subresource, which the operator may not. */
    private static String resize(Scenario scenario, String pod) {
        KubernetesClient client = scenario.bench().client();
        String path = "api/v1/namespaces/" + scenario.namespace() + "/pods/" + pod + "/resize?dryRun=All";
        String more = json("{spec: {containers: [{name: main, resources: {requests: {cpu: 20m}}}]}}");
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl() + path)
                .header("Impersonate-User", Confinement.ACCOUNT)
                .patch("application/strategic-merge-patch+json", more)
                .build();
        return client.getHttpClient().sendAsync(request, String.class).join().body();
    }

    private static void ownObjects(Trial trial, Pod server) {
        OwnerReference cluster = server.getMetadata().getOwnerReferences().getFirst();
        String name = server.getMetadata().getName();
        String nodeUid = trial.asAdministrator("get", "valkeynode", name, "-o", "jsonpath={.metadata.uid}");
        String owner =
                "ownerReferences: [{apiVersion: " + cluster.getApiVersion() + ", kind: %s, name: %s, uid: '%s'}]";
        String ofCluster = owner.formatted("ValkeyCluster", "shop", cluster.getUid());

        List<ObjectNode> own = new ArrayList<>();
        for (String kind : KINDS) {
            trial.create(ALLOWED, object(kind, "name: new, " + LABELLED));
            own.add(object(kind, "name: leftover, " + LABELLED));
        }
        own.add(object(CONFIG_MAP, "name: without-labels, " + ofCluster));
        own.add(object(CLAIM, "name: retained, annotations: {valkey.gomomento.com/cluster-uid: earlier}"));
        own.add(object(POD, "name: mover, labels: {valkey.gomomento.com/mover-of: earlier}"));
        ObjectNode ofV06 = object(POD, "name: of-v06, " + owner.formatted("ValkeyNode", name, nodeUid));
        own.add(with(ofV06, POD_CONTEXT, "runAsNonRoot: null"));
        for (ObjectNode object : own) {
            String stored = trial.store(object);
            trial.patch(ALLOWED, stored, NOTE);
            trial.expect(ALLOWED, "delete", stored);
        }
        String image = "{spec: {containers: [{name: main, image: a.invalid/b}]}}";
        trial.expect("pod-images", "patch", "pod/of-v06", "-p", json(image));
    }

    private static void contents(Trial trial) {
        String own = "name: new, " + LABELLED;
        trial.create(ALLOWED, object(SECRET + ", type: servicebinding.io/redis", own));
        trial.create(
                "secret-type",
                object(
                        SECRET + ", type: kubernetes.io/service-account-token",
                        own + ", annotations: {kubernetes.io/service-account.name: default}"));

        String addresses = "externalIPs: [192.0.2.1]";
        trial.create("service-addresses", with(object(SERVICE, own), "/spec", addresses));
        trial.create(
                "service-addresses",
                with(object(SERVICE, own), "/spec", "type: ExternalName, externalName: a.invalid"));
        trial.patch("service-addresses", "service/leftover", "{spec: {" + addresses + "}}");
        trial.asAdministrator("patch", "service/leftover", "-p", json("{spec: {" + addresses + "}}"));
        trial.patch(ALLOWED, "service/leftover", NOTE);

        String service = "kubernetes.io/service-name: ";
        trial.create(ALLOWED, with(object(SLICE, own), "/metadata/labels", service + "shop-primary"));
        trial.create("slice-service", with(object(SLICE, own), "/metadata/labels", service + "foreign"));
        String names = "name: shop-addresses, labels: {" + LABEL + ", " + service + "shop}";
        trial.create(ALLOWED, with(object(SLICE, own), "/metadata", names));
        trial.create("slice-service", with(object(SLICE + ", ports: [{port: 80}]", own), "/metadata", names));
        trial.patch("slice-service", "endpointslice/leftover", "{metadata: {labels: {" + service + "foreign}}}");

        trial.patch("policy-selector", "networkpolicy/leftover", "{spec: {podSelector: {matchLabels: null}}}");
        trial.create("budget-selector", with(object(BUDGET, own), "/spec", "selector: {}"));
        trial.patch("budget-selector", "poddisruptionbudget/leftover", "{spec: {selector: {matchLabels: null}}}");
    }

    private static void eventsAndLeases(Trial trial) {
        String event = "apiVersion: v1, kind: Event, involvedObject: {name: shop, kind: %s, namespace: "
                + trial.scenario().namespace() + "}";
        trial.create(ALLOWED, object(event.formatted("ValkeyCluster"), "name: new"));
        trial.create("events", object(event.formatted("Pod"), "name: new"));
        trial.create(
                "lease",
                object(
                        "apiVersion: coordination.k8s.io/v1, kind: Lease",
                        "name: new, namespace: " + Operator.NAMESPACE));
    }

    private static void restrictedPods(Trial trial) {
        trial.pod(ALLOWED, CONTEXT, "capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}");
        trial.pod(ALLOWED, POD_CONTEXT, "runAsUser: null, seLinuxOptions: {level: 's0:c26,c5'}");
        trial.pod(ALLOWED, POD_CONTEXT, "sysctls: [{name: net.ipv4.tcp_syncookies, value: '1'}]");
        trial.pod(ALLOWED, "/spec", "volumes: [{name: a, csi: {driver: a.invalid}}, {name: b, emptyDir: {}}]");

        trial.pod("restricted-host", "/spec", "hostNetwork: true");
        trial.pod("restricted-host", "/spec", "hostPID: true");
        trial.pod("restricted-host", "/spec", "hostIPC: true");
        trial.pod("restricted-host", CONTAINER, "ports: [{containerPort: 80, hostPort: 80}]");
        trial.pod("restricted-volumes", "/spec", "volumes: [{name: a, hostPath: {path: /none}}]");
        trial.pod("restricted-volumes", "/spec", "volumes: [{name: a, nfs: {server: a.invalid, path: /none}}]");
        for (String context : List.of(CONTEXT, INIT_CONTEXT)) {
            trial.pod("restricted-privileges", context, "privileged: true, allowPrivilegeEscalation: true");
            trial.pod("restricted-privileges", context, "allowPrivilegeEscalation: null");
            trial.pod("restricted-capabilities", context, "capabilities: null");
            trial.pod("restricted-capabilities", context, "capabilities: {drop: [ALL], add: [NET_ADMIN]}");
        }
        for (String context : List.of(POD_CONTEXT, CONTEXT)) {
            trial.pod("restricted-user", context, "runAsUser: 0");
            trial.pod("restricted-user", context, "runAsNonRoot: false");
            trial.pod("restricted-seccomp", context, "seccompProfile: {type: Unconfined}");
            trial.pod("restricted-apparmor", context, "appArmorProfile: {type: Unconfined}");
            trial.pod("restricted-selinux", context, "seLinuxOptions: {type: spc_t}");
        }
        trial.pod("restricted-user", POD_CONTEXT, "runAsNonRoot: null");
        trial.pod("restricted-seccomp", POD_CONTEXT, "seccompProfile: null");
        trial.pod(
                "restricted-apparmor",
                "/metadata",
                "annotations: {container.apparmor.security.beta.kubernetes.io/main: unconfined}");
        trial.pod("restricted-sysctls", POD_CONTEXT, "sysctls: [{name: kernel.msgmax, value: '1'}]");
        // Pod Security has this rule only since Kubernetes 1.34, so its warning is not compared.
        trial.create(
                "restricted-probes",
                with(newPod(), CONTAINER, "readinessProbe: {tcpSocket: {host: a.invalid, port: 80}}"));
    }

    private static void tokens(Trial trial) {
        String token = "volumes: [{name: a, projected: {sources: [{serviceAccountToken: {path: token%s}}]}}]";
        trial.pod("pod-token", "/spec", "automountServiceAccountToken: null");
        trial.pod("pod-token", "/spec", token.formatted(""));
        trial.pod("pod-token", "/spec", token.formatted(", audience: 'https://kubernetes.default.svc'"));
        trial.pod(ALLOWED, "/spec", token.formatted(", audience: sts.amazonaws.com"));
    }

    private static ObjectNode newPod() {
        return object(POD, "name: new, " + LABELLED);
    }

    private static ObjectNode object(String fields, String metadata) {
        return parse("{" + fields + ", metadata: {" + metadata + "}}");
    }

    /** Sets these fields in the part of the object that a JSON pointer names. */
    private static ObjectNode with(ObjectNode object, String pointer, String fields) {
        object.withObject(pointer).setAll(parse("{" + fields + "}"));
        return object;
    }

    private static ObjectNode parse(String yaml) {
        return Serialization.unmarshal("---\n" + yaml, ObjectNode.class);
    }

    private static String json(String yaml) {
        return parse(yaml).toString();
    }

    /** Sends requests, and collects those that have another outcome than the expected rule or {@link #ALLOWED}. */
    private record Trial(Scenario scenario, Path folder, List<String> surprises) {

        String asAdministrator(String... arguments) {
            return scenario.bench().kubectl().run(inNamespace(arguments));
        }

        /** Creates the object as the administrator, and returns its kind and name. */
        String store(ObjectNode object) {
            asAdministrator("create", "-f", file(object));
            return object.path("kind").asString() + "/"
                    + object.at("/metadata/name").asString();
        }

        String create(String outcome, ObjectNode object) {
            String namespace = object.at("/metadata/namespace").asString(scenario.namespace());
            String printed =
                    scenario.bench().confinement().tryAsOperator("-n", namespace, "create", "-f", file(object));
            judge(outcome, object.toString(), printed);
            return printed;
        }

        void pod(String outcome, String pointer, String fields) {
            String printed = create(outcome, with(newPod(), pointer, fields));
            if (printed.contains("would violate PodSecurity") != outcome.startsWith("restricted-")) {
                surprises.add("Pod Security judges " + fields + " differently: " + printed);
            }
        }

        void patch(String outcome, String object, String patch) {
            expect(outcome, "patch", object, "--type=merge", "-p", json(patch));
        }

        void expect(String outcome, String... arguments) {
            String printed = scenario.bench().confinement().tryAsOperator(inNamespace(arguments));
            judge(outcome, String.join(" ", arguments), printed);
        }

        private void judge(String expected, String request, String printed) {
            String outcome = Confinement.refusingRule(printed).orElse(printed.contains(" exited with ") ? "" : ALLOWED);
            if (!outcome.equals(expected)) {
                surprises.add("expected " + expected + " for " + request + ", but kubectl printed: " + printed);
            }
        }

        private String[] inNamespace(String... arguments) {
            return Stream.concat(Stream.of("-n", scenario.namespace()), Stream.of(arguments))
                    .toArray(String[]::new);
        }

        private String file(ObjectNode object) {
            try {
                return Files.writeString(folder.resolve("object.json"), object.toString())
                        .toString();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
