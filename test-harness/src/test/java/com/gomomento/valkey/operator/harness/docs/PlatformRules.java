package com.gomomento.valkey.operator.harness.docs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a platform demands, as admission policies. Its section of the manual links the sources. Where a platform would accept an object and do
 * the wrong thing, such as making a public load balancer, the policy refuses the object.
 *
 * @param heading the heading of that section
 * @param rules expressions that every new object must meet
 * @param podPatches an expression for the patches that a new pod gets
 */
record PlatformRules(String heading, List<String> rules, Optional<String> podPatches) {
    /** The name of a ConfigMap that the policy refuses, which shows that it is in force. */
    static final String PROBE = "refused-probe";

    private static final String IS_MOVER = "(object.spec.containers[0].name == 'mover')";
    private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";

    /** Source: "Network Load Balancer" of the AWS Load Balancer Controller. */
    static final PlatformRules EKS = new PlatformRules(
            "EKS",
            List.of(
                    ofLoadBalancers("object.spec.loadBalancerClass == 'service.k8s.aws/nlb'"),
                    annotated(AWS + "scheme", "internal"),
                    annotated(AWS + "nlb-target-type", "instance")),
            Optional.empty());

    /** Sources: "Resource requests in Autopilot", and {@code pkg/webhook/sidecar_spec.go} of the Cloud Storage FUSE CSI driver. */
    static final PlatformRules GKE = new PlatformRules(
            "GKE",
            List.of(
                    annotated("networking.gke.io/load-balancer-type", "Internal"),
                    of("pods", """
                    !object.spec.?affinity.podAntiAffinity.hasValue() || [object.spec.containers[0].resources.requests].all(asked,
                    !quantity(asked.cpu).isLessThan(quantity('500m')) && !quantity(asked.memory).isLessThan(quantity('512Mi')))
                    """),
                    of(
                            "pods",
                            IS_MOVER
                                    + " == object.spec.?initContainers.orValue([]).exists(it, it.name == 'gke-gcsfuse-sidecar')")),
            Optional.of("""
                    object.metadata.annotations[?'gke-gcsfuse/volumes'].orValue('') != 'true' ? [] : [
                    JSONPatch{op: 'add', path: '/spec/initContainers',
                    value: [{'name': 'gke-gcsfuse-sidecar', 'image': 'local/pause:1', 'imagePullPolicy': 'Never', 'restartPolicy': 'Always'}]},
                    JSONPatch{op: 'copy', from: '/spec/containers/0/securityContext', path: '/spec/initContainers/0/securityContext'}]
                    """));

    /** Source: "Use an internal load balancer with Azure Kubernetes Service". */
    static final PlatformRules AKS = new PlatformRules(
            "AKS",
            List.of(annotated("service.beta.kubernetes.io/azure-load-balancer-internal", "true")),
            Optional.empty());

    /** Sources: "About pre-allocated security context constraints values", {@code endpoint_admission.go}, and the AWS cloud provider. */
    static final PlatformRules OPENSHIFT = new PlatformRules(
            "OpenShift",
            List.of(
                    annotated(AWS + "internal", "true"),
                    of(
                            "pods",
                            "object.spec.securityContext.runAsUser == 1000680000 && object.spec.securityContext.fsGroup == 1000680000"),
                    of("endpointslices", """
                    object.metadata.labels['endpointslice.kubernetes.io/managed-by'].endsWith('.k8s.io') ||
                    authorizer.group('discovery.k8s.io').resource('endpointslices').subresource('restricted').namespace('NAME').check('create').allowed()
                    """)),
            Optional.of("""
                    has(object.spec.securityContext.runAsUser) ? [] :
                    ['runAsUser', 'fsGroup'].map(id, JSONPatch{op: 'add', path: '/spec/securityContext/' + id, value: 1000680000})
                    """));

    private static String of(String resource, String rule) {
        return "request.resource.resource != '" + resource + "' || (" + rule + ")";
    }

    private static String ofLoadBalancers(String rule) {
        return of("services", "object.spec.type != 'LoadBalancer' || " + rule);
    }

    private static String annotated(String name, String value) {
        return ofLoadBalancers("object.metadata.annotations['" + name + "'] == '" + value + "'");
    }

    /** Returns the policies for the namespace NAME. Every platform gives its identity to a service account, which only the mover may have. */
    String policies() {
        Stream<String> common = Stream.of(
                of("configmaps", "object.metadata.name != '" + PROBE + "'"),
                of("pods", IS_MOVER + " == (object.spec.serviceAccountName == 'valkey-backups')"));
        String validations = Stream.concat(common, rules.stream())
                .map(PlatformRules::expression)
                .collect(Collectors.joining(", ", "validations: [", "]"));
        return policy(
                        "Validating",
                        "configmaps, pods, services, endpointslices",
                        validations,
                        ", validationActions: [Deny]")
                + podPatches
                        .map(patches -> "reinvocationPolicy: Never\n  mutations: [{patchType: JSONPatch, jsonPatch: "
                                + expression(patches) + "}]")
                        .map(body -> policy("Mutating", "pods", body, ""))
                        .orElse("");
    }

    private static String expression(String text) {
        return "{expression: \"" + text.replace('\n', ' ') + "\"}";
    }

    private static String policy(String kind, String resources, String body, String ofBinding) {
        return """
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: %1$sAdmissionPolicy
                metadata: {name: NAME}
                spec:
                  matchConstraints:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                    resourceRules: [{apiGroups: ['', discovery.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [%2$s]}]
                  %3$s
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: %1$sAdmissionPolicyBinding
                metadata: {name: NAME}
                spec: {policyName: NAME%4$s}
                """.formatted(kind, resources, body, ofBinding);
    }
}
