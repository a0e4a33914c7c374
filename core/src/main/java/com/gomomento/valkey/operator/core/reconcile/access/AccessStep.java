package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.util.Optional;
import java.util.SortedMap;

/** Keeps the users and certificates of running servers. It asks each server, changes it and asks again. The planner gets the result. */
public final class AccessStep {
    private AccessStep() {}

    /** What the planner is told, and what is remembered. */
    public record Result(AccessReport report, Ledger ledger) {}

    public static Result run(
            Context context,
            KubernetesPort kubernetes,
            KubernetesPort.Present cluster,
            Resolution resolution,
            SortedMap<NodeName, NodeReport> reports,
            Ledger ledger) {
        ClusterDeclaration declaration = cluster.declaration();
        if (cluster.view().isCollected(declaration)) {
            return new Result(AccessReport.NONE, ledger);
        }
        AccessFacts facts = AccessFacts.of(kubernetes, cluster, reports, ledger.access());
        AccessFindings findings = new AccessFindings(context.key());
        ChangeGate gate = new ChangeGate(kubernetes, cluster);
        GatedSecretWriter secrets =
                new GatedSecretWriter(context, write -> kubernetes.write(declaration, write), gate, findings, ledger);
        if (resolution instanceof Resolution.Unusable) {
            // Log alerts that were written for v0.6 match these words.
            SpecResolver.errorsOfV06(declaration, cluster.catalog())
                    .forEach(error ->
                            findings.warn("operator.controller", "reference cannot be resolved", "error", error));
        }
        AccessLedger known = ledger.access();
        Optional<UsersStep> users =
                context.valkey().users().map(port -> new UsersStep(context, port, facts, gate, findings, known));
        Optional<TlsStep> tls = declaration.tlsSecret().isEmpty()
                ? Optional.empty()
                : context.valkey().tls().map(port -> new TlsStep(context, port, facts, gate, findings, known));
        // Nothing of an invalid edit takes effect. A broken TLS Secret alone must not keep a password from being
        // revoked.
        boolean faulty = SpecInForce.hasFaultyEdit(
                        declaration, resolution, new Observation(cluster.view(), reports), cluster.published(), ledger)
                || (facts.isEdited() && tls.filter(TlsStep::isSecretFaulty).isPresent());
        Optional<ClusterSpec> spec = resolution instanceof Resolution.Resolved(ClusterSpec usable) && !faulty
                ? Optional.of(usable)
                : Optional.empty();
        Optional<AccessReport.Users> ofUsers = users.map(step -> step.run(spec, secrets));
        ClusterDeclaration inForce = faulty || findings.refusesInput()
                ? SpecInForce.stored(cluster.published())
                        .map(valid -> valid.inPlaceOf(declaration))
                        .orElse(declaration)
                : declaration;
        Optional<AccessReport.Certificates> ofTls = tls.map(step -> step.run(inForce, secrets));
        ofUsers.ifPresent(report -> kubernetes
                .passwords()
                .ifPresent(port ->
                        new BindingStep(port, facts, secrets, findings).run(inForce, spec.isPresent(), report)));
        ofUsers.ifPresent(report -> kubernetes
                .busPolicies()
                .ifPresent(port -> new BusPolicyStep(port, facts, secrets, findings).run(inForce, report)));
        Ledger next = ledger.withAccess(new AccessLedger(
                users.map(UsersStep::checks).orElse(known.users()),
                users.map(UsersStep::rulings).orElse(known.rulings()),
                tls.map(TlsStep::checks).orElse(known.certificates()),
                tls.flatMap(TlsStep::mounted),
                users.flatMap(UsersStep::lastFile)));
        return new Result(findings.report(ofUsers, ofTls), secrets.noteIn(next));
    }
}
