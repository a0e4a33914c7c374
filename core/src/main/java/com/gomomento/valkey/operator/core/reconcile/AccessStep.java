package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of a step that keeps users and certificates. It is a conversation with each server: ask, change, ask again. So it runs
 * between observation and plan, and the planner gets its result.
 */
final class AccessStep {
    private final Context context;
    private final KubernetesPort kubernetes;
    private final KubernetesPort.Present present;
    private final SortedMap<NodeName, Reachable> servers = new TreeMap<>();
    private final List<Reason> reasons = new ArrayList<>();
    private final List<Journal.Entry> warnings = new ArrayList<>();
    private final Set<NodeName> awaitingFiles = new TreeSet<>();
    private final SortedMap<String, ActionResult> writes = new TreeMap<>();
    private final Ledger ledger;
    private Optional<Boolean> current = Optional.empty();

    /** What the planner is told, and what is remembered. */
    record Result(AccessReport report, Ledger ledger) {}

    AccessStep(
            Context context,
            KubernetesPort kubernetes,
            KubernetesPort.Present present,
            SortedMap<NodeName, NodeReport> reports,
            Ledger ledger) {
        this.context = context;
        this.kubernetes = kubernetes;
        this.present = present;
        this.ledger = ledger;
        reports.forEach((name, report) -> {
            if (report instanceof Reachable server) {
                servers.put(name, server);
            }
        });
    }

    Result run(Resolution resolution) {
        if (view().isCollected(declaration())) {
            return new Result(AccessReport.NONE, ledger);
        }
        if (resolution instanceof Resolution.Unusable) {
            // Log alerts that were written for v0.6 match these words.
            SpecResolver.errorsOfV06(declaration(), catalog())
                    .forEach(error -> warn("operator.controller", "reference cannot be resolved", "error", error));
        }
        AccessLedger known = ledger.access();
        Optional<UsersStep> users = context.valkey().users().map(port -> new UsersStep(this, port, known));
        Optional<TlsStep> tls = context.valkey()
                .tls()
                .filter(_ -> declaration().tlsSecret().isPresent())
                .map(port -> new TlsStep(this, port, known));
        Optional<AccessReport.Users> ofUsers = users.map(step -> step.run(resolution));
        Optional<AccessReport.Certificates> ofTls = tls.map(TlsStep::run);
        Ledger next = ledger.withAccess(new AccessLedger(
                users.map(UsersStep::checks).orElse(known.users()),
                users.map(UsersStep::rulings).orElse(known.rulings()),
                tls.map(TlsStep::checks).orElse(known.certificates()),
                tls.flatMap(TlsStep::mounted)));
        return new Result(
                new AccessReport(ofUsers, ofTls, reasons, warnings, List.copyOf(awaitingFiles)),
                writes.isEmpty()
                        ? next
                        : next.withResults(
                                Refusals.next(next.refusals(), writes, context.now()),
                                next.pending(),
                                next.directives()));
    }

    Context context() {
        return context;
    }

    ClusterDeclaration declaration() {
        return present.declaration();
    }

    Catalog catalog() {
        return present.catalog();
    }

    KubernetesView view() {
        return present.view();
    }

    /** Returns what the servers said that answered. */
    SortedMap<NodeName, Reachable> servers() {
        return servers;
    }

    NodeId id(NodeName server) {
        return Objects.requireNonNull(servers.get(server)).id();
    }

    /** True if a member has answered with this node id. What is remembered of any other server does not count. */
    boolean answersAs(NodeName member, NodeId server) {
        return servers.containsKey(member) && id(member).equals(server);
    }

    /** True if v0.6 made a member's pod. It has mounted other files than the pods of this operator. */
    boolean isAdopted(NodeName member) {
        return Optional.ofNullable(view().pods().get(member))
                .filter(pod -> pod.annotations().containsKey(Markers.ADOPTED))
                .isPresent();
    }

    /** Returns the members whose servers run, or may be reading their files just now. */
    Set<NodeName> members() {
        Set<NodeName> members = new TreeSet<>(servers.keySet());
        view().pods().values().stream()
                .filter(pod -> !pod.finished()
                        && !pod.terminating()
                        && pod.trouble()
                                .filter(trouble -> !(trouble instanceof PodView.Unclaimed))
                                .isEmpty())
                .forEach(pod -> members.add(pod.name()));
        return members;
    }

    /** True if a member's pod notes that it has this file. */
    boolean notes(NodeName member, Fingerprint file) {
        return Optional.ofNullable(view().pods().get(member))
                .filter(pod -> file.hex().equals(pod.annotations().get(Markers.ACCESS)))
                .isPresent();
    }

    /** True if the cluster is not paused, and the API server confirms the inputs. It is asked once, and only before a change. */
    boolean mayChange() {
        if (current.isEmpty()) {
            current = Optional.of(!declaration().paused()
                    && kubernetes.refresh(declaration())
                    && kubernetes.observe(context.key()) instanceof KubernetesPort.Present now
                    && inputs(now).equals(inputs(present)));
        }
        return current.get();
    }

    private static List<Object> inputs(KubernetesPort.Present cluster) {
        KubernetesView view = cluster.view();
        return List.of(
                cluster.declaration(),
                SpecResolver.resolve(cluster.declaration(), cluster.catalog(), ZoneSpread.BEST_EFFORT),
                cluster.catalog().secrets(),
                view.credentials(),
                view.rotation(),
                view.aclFile(),
                view.certificates());
    }

    /** Writes a Secret, unless that was refused a moment ago. Returns true if it is written. */
    boolean write(SecretWrite write) {
        String key = write instanceof SecretWrite.MountCertificates
                ? "apply Secret with TLS files"
                : "rotate credentials Secret";
        Optional<Ledger.Refusal> refusal = Optional.ofNullable(ledger.refusals().get(key));
        refusal.ifPresent(last -> because(AccessMessages.refused(key, last.reason())));
        if (refusal.filter(last -> last.retryAt().isAfter(context.now())).isPresent() || !mayChange()) {
            return false;
        }
        ActionResult result = kubernetes.write(declaration(), write);
        writes.put(key, result);
        if (result instanceof ActionResult.Applied) {
            context.journal().record(ActionJournal.entry(context.key(), write));
        }
        return result instanceof ActionResult.Applied || result instanceof ActionResult.AlreadyDone;
    }

    void because(Reason reason) {
        reasons.add(reason);
    }

    void warn(String target, String message, Object... fields) {
        warnings.add(ActionJournal.of(Journal.Level.WARN, context.key(), target, message, fields));
    }

    void awaitsFiles(NodeName member) {
        awaitingFiles.add(member);
    }
}
