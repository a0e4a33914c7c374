package com.gomomento.valkey.operator.harness.scenario;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** An admission policy that denies some writes in a scenario's namespace until it is closed. */
public record Denial(Scenario scenario) implements AutoCloseable {
    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules: [{apiGroups: ['*'], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [RESOURCES]}]
              validations: [{expression: "!(CONDITION)", message: the test denies it}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME, validationActions: [Deny]}
            """;

    /** Denies the writes to these resources for which a CEL expression is true. */
    public static Denial of(String resources, String condition, Scenario scenario, Path folder) throws IOException {
        Manifests.apply(
                "denial", POLICY.replace("RESOURCES", resources).replace("CONDITION", condition), scenario, folder);
        // The API server takes up policies once a second.
        Patience.pause(Duration.ofSeconds(3));
        return new Denial(scenario);
    }

    @Override
    public void close() {
        scenario.bench()
                .kubectl()
                .run("delete", "validatingadmissionpolicybinding,validatingadmissionpolicy", scenario.namespace());
    }
}
