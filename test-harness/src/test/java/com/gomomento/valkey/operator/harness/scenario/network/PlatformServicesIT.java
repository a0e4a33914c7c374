package com.gomomento.valkey.operator.harness.scenario.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Services for clients, under the rules of platforms. Kubernetes picks none of these low node ports by itself. */
@ScenarioTest
@LeavesOperatorAlone
class PlatformServicesIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NLB = "service.k8s.aws/nlb";

    /**
     * The AWS Load Balancer Controller gives its class only to a Service that is created as a load balancer, and one without a class becomes
     * public (aws-load-balancer-controller, {@code webhooks/core/service_mutator.go}). OpenShift demands a further right for an EndpointSlice
     * with the address of a pod (openshift/kubernetes, {@code restrictedendpoints/endpoint_admission.go}).
     */
    private static final String RULES = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services]}]
              reinvocationPolicy: Never
              matchConditions: [{name: unclaimed, expression: "object.spec.type == 'LoadBalancer' && !has(object.spec.loadBalancerClass)"}]
              mutations:
                - patchType: JSONPatch
                  jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/loadBalancerClass', value: 'service.k8s.aws/nlb'}]"}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules: [{apiGroups: [discovery.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [endpointslices]}]
              matchConditions: [{name: operator, expression: "!request.userInfo.username.startsWith('system:serviceaccount:kube-system:') && request.userInfo.username.startsWith('system:serviceaccount:')"}]
              validations:
                - expression: >-
                    authorizer.group('discovery.k8s.io').resource('endpointslices').subresource('restricted').namespace('NAME').check('create').allowed()
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME, validationActions: [Deny]}
            """;

    @Test
    void aStandaloneClusterGetsTheLoadBalancerThatItAsksFor(Scenario scenario, @TempDir Path folder)
            throws IOException {
        String rules = Manifests.apply("rules", RULES, scenario, folder);
        try {
            // The API server takes up policies once a second.
            Patience.pause(Duration.ofSeconds(3));
            Map<String, Object> service = Map.of(
                    "type",
                    "LoadBalancer",
                    "exposeReplicas",
                    false,
                    "externalTrafficPolicy",
                    "Local",
                    "nodePort",
                    30_060);
            Standalone jobs = Standalone.create(scenario, Door.TESTER, spec(scenario, "service", service));
            jobs.settled();

            ServiceSpec primary = service(scenario, "jobs-primary");
            assertThat(primary.getLoadBalancerClass()).isEqualTo(NLB);
            assertThat(primary.getExternalTrafficPolicy()).isEqualTo("Local");
            assertThat(service(scenario, "jobs-replicas").getType()).isEqualTo("ClusterIP");
            Pod old = jobs.primary();
            assertNames(scenario, "jobs-primary", old);
            scenario.bench()
                    .kubectl()
                    .run(
                            "-n",
                            scenario.namespace(),
                            "delete",
                            "pod",
                            old.getMetadata().getName());
            jobs.awaitHeirOf(old);
            jobs.settled();
            assertNames(scenario, "jobs-primary", jobs.primary());

            Map<String, Object> change = new HashMap<>(Collections.singletonMap("externalTrafficPolicy", null));
            change.putAll(Map.of(
                    "loadBalancerClass", "example.com/other", "exposeReplicas", true, "replicasNodePort", 30_061));
            jobs.cluster().patch(Map.of("service", change));
            jobs.cluster().awaitEvent("NeedsAttention", LIMIT);
            jobs.settled();

            primary = service(scenario, "jobs-primary");
            assertThat(primary.getLoadBalancerClass()).isEqualTo(NLB);
            assertThat(primary.getExternalTrafficPolicy()).isEqualTo("Cluster");
            assertThat(nodePorts(primary)).containsExactly(30_060);
            assertThat(service(scenario, "jobs-replicas").getLoadBalancerClass())
                    .isEqualTo("example.com/other");
            assertThat(nodePorts(service(scenario, "jobs-replicas"))).containsExactly(30_061);

            change = new HashMap<>(Map.of("type", "ClusterIP"));
            for (String field : List.of("loadBalancerClass", "nodePort", "replicasNodePort")) {
                change.put(field, null);
            }
            jobs.cluster().patch(Map.of("service", change));
            Patience.until(
                    LIMIT,
                    "a Service inside",
                    () -> service(scenario, "jobs-primary").getType().equals("ClusterIP"));
            jobs.settled();
        } finally {
            scenario.bench().kubectl().run("delete", "-f", rules);
        }
    }

    /** Cilium keeps the ports of only one EndpointSlice for each address (cilium/cilium, {@code pkg/loadbalancer/writer/writer.go}). */
    @Test
    void eachPodOfAShardedClusterIsInOneEndpointSlice(Scenario scenario) {
        Map<String, Object> external = Map.of(
                "domain",
                "shop.example.com",
                "announce",
                false,
                "service",
                Map.of("loadBalancerClass", NLB, "nodePort", 30_070));
        ValkeyClusterHandle cluster =
                scenario.handle("shop").through(Door.TESTER).create(spec(scenario, "external", external));
        scenario.check(cluster).settled(LIMIT);

        assertThat(service(scenario, "shop-external").getLoadBalancerClass()).isEqualTo(NLB);
        assertThat(nodePorts(service(scenario, "shop-external")))
                .containsExactly(30_070, 30_071, 30_072, 30_073, 30_074);
        assertThat(slices(scenario, "shop-external")).hasSize(2).allSatisfy(slice -> {
            assertThat(slice.getEndpoints()).hasSize(1);
            assertThat(slice.getPorts())
                    .extracting(EndpointPort::getName)
                    .hasSize(2)
                    .contains("client");
        });

        cluster.patch(Map.of("external", Map.of("service", Map.of("nodePort", 30_072))));
        Patience.until(
                LIMIT,
                "other node ports",
                () -> nodePorts(service(scenario, "shop-external"))
                        .equals(List.of(30_072, 30_073, 30_074, 30_075, 30_076)));
        scenario.check(cluster).settled(LIMIT);
    }

    /** Istio's ambient mode needs the UID, and kube-proxy needs the node for the policy Local. */
    private static void assertNames(Scenario scenario, String service, Pod pod) {
        assertThat(slices(scenario, service).getFirst().getEndpoints())
                .singleElement()
                .satisfies(endpoint -> {
                    assertThat(endpoint.getTargetRef().getUid())
                            .isEqualTo(pod.getMetadata().getUid());
                    assertThat(endpoint.getNodeName()).isEqualTo(pod.getSpec().getNodeName());
                });
    }

    private static Map<String, Object> spec(Scenario scenario, String block, Map<String, Object> fields) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 1));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        spec.put(block, fields);
        return spec;
    }

    private static ServiceSpec service(Scenario scenario, String name) {
        return scenario.bench()
                .client()
                .services()
                .inNamespace(scenario.namespace())
                .withName(name)
                .require()
                .getSpec();
    }

    private static List<Integer> nodePorts(ServiceSpec service) {
        return service.getPorts().stream().map(ServicePort::getNodePort).toList();
    }

    private static List<EndpointSlice> slices(Scenario scenario, String service) {
        return scenario.bench()
                .client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(scenario.namespace())
                .withLabel("kubernetes.io/service-name", service)
                .list()
                .getItems();
    }
}
