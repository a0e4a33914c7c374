package com.gomomento.valkey.operator.harness.scenario;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The optional admission policy in {@code deploy/confinement.yaml}. */
public final class Confinement {

    /** The user name of the operator's ServiceAccount. */
    public static final String ACCOUNT = "system:serviceaccount:" + Operator.NAMESPACE + ":valkey-operator";

    /** How the API server begins each refusal by the policy. */
    static final String REFUSAL = "ValidatingAdmissionPolicy 'valkey-operator-confinement'";

    /** With {@code VALKEY_OPERATOR_IT_CONFINED} set, all scenarios of a run have the policy. */
    static final boolean ALWAYS = System.getenv("VALKEY_OPERATOR_IT_CONFINED") != null;

    private static final Pattern RULE = Pattern.compile(REFUSAL + ".* denied request: ([a-z-]+): ");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Kubectl kubectl;
    private final String file;

    Confinement(LocalCluster cluster, Kubectl kubectl) {
        this.kubectl = kubectl;
        this.file = cluster.repository().resolve("deploy/confinement.yaml").toString();
    }

    /** Applies the policy, and waits until it is in force. */
    public void impose() {
        kubectl.run("apply", "-f", file);
        Patience.until(LIMIT, "the confinement to be in force", this::isInForce);
    }

    /** Deletes the policy, unless the whole run has it. */
    public void lift() {
        if (!ALWAYS) {
            kubectl.run("delete", "--ignore-not-found", "-f", file);
            Patience.until(LIMIT, "the confinement to end", () -> !isInForce());
        }
    }

    /** Runs kubectl as the operator's ServiceAccount in a server-side dry run, and returns what it printed, also after a failure. */
    public String tryAsOperator(String... arguments) {
        try {
            return kubectl.run(Stream.concat(Stream.of(arguments), Stream.of("--as=" + ACCOUNT, "--dry-run=server"))
                    .toArray(String[]::new));
        } catch (ScenarioFailure e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Returns the name of the rule that has refused a request; empty if none has. */
    public static Optional<String> refusingRule(String printed) {
        Matcher rule = RULE.matcher(printed);
        return rule.find() ? Optional.of(rule.group(1)) : Optional.empty();
    }

    private boolean isInForce() {
        return tryAsOperator("-n", "default", "create", "configmap", "stranger").contains(REFUSAL);
    }
}
