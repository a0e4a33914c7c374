package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Collects what the planner is to tell users about their users and certificates. */
final class AccessFindings {
    private final ClusterKey key;
    private final List<Reason> reasons = new ArrayList<>();
    private final List<Journal.Entry> warnings = new ArrayList<>();
    private final List<String> advice = new ArrayList<>();
    private final Set<NodeName> awaitingFiles = new TreeSet<>();

    AccessFindings(ClusterKey key) {
        this.key = key;
    }

    void because(Reason reason) {
        reasons.add(reason);
    }

    void advise(String sentence) {
        advice.add(sentence);
    }

    void warn(String target, String message, Object... fields) {
        warnings.add(ActionJournal.of(Journal.Level.WARN, key, target, message, fields));
    }

    void awaitsFiles(NodeName member) {
        awaitingFiles.add(member);
    }

    /** True if a server has refused a part of the spec. */
    boolean refusesInput() {
        return reasons.stream().anyMatch(reason -> reason.kind() == Reason.Kind.INPUT);
    }

    AccessReport report(Optional<AccessReport.Users> users, Optional<AccessReport.Certificates> tls) {
        return new AccessReport(users, tls, reasons, warnings, List.copyOf(awaitingFiles), advice);
    }
}
