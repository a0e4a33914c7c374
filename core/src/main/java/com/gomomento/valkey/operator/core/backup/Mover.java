package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The pod that moves data for a cluster. Its name follows from the cluster and the user, so the API server lets only one of a kind exist.
 *
 * @param user with which it logs in. A mover that deletes files counts as {@link MoverUser#BACKUP}.
 * @param token {@link MoverTask#token}
 * @param sources the members from which it takes snapshots
 * @param deadline until when it may run on, if it is being deleted
 * @param cutOver true if it was told to cut over
 * @param silent true if it has given no sign of life for seconds, while other pods have. Its Kubernetes node is probably dead.
 * @param keepsFrom the time before which the mover of a journal was told to delete files
 */
public record Mover(
        MoverUser user,
        String uid,
        String token,
        List<NodeName> sources,
        Instant createdAt,
        Optional<Instant> deadline,
        boolean cutOver,
        MoverReport report,
        boolean silent,
        Optional<Instant> keepsFrom) {
    /** An image is pulled and a volume is attached within this time. */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    /** Copies the list. */
    public Mover {
        sources = List.copyOf(sources);
    }

    /** Creates a mover that is not silent. */
    public Mover(
            MoverUser user,
            String uid,
            String token,
            List<NodeName> sources,
            Instant createdAt,
            Optional<Instant> deadline,
            boolean cutOver,
            MoverReport report) {
        this(user, uid, token, sources, createdAt, deadline, cutOver, report, false, Optional.empty());
    }

    /** Returns a copy that is silent. */
    public Mover fallenSilent() {
        return new Mover(user, uid, token, sources, createdAt, deadline, cutOver, report, true, keepsFrom);
    }

    /** Returns a copy with a newer report. */
    public Mover with(MoverReport newer) {
        return new Mover(user, uid, token, sources, createdAt, deadline, cutOver, newer, silent, keepsFrom);
    }

    /** Returns a copy that was told to keep its journal from this time on. */
    public Mover keeping(Optional<Instant> from) {
        return new Mover(user, uid, token, sources, createdAt, deadline, cutOver, report, silent, from);
    }

    /** True if it has started, and is neither done nor told to end. */
    public boolean isAtWork() {
        return deadline.isEmpty() && report.stage() != MoverReport.Stage.STARTING && !report.isFinal();
    }

    /** Returns its last report, or a failure if it is silent, or its pod was deleted or has not started in time. */
    public MoverReport reportAt(Instant now) {
        if (report.isFinal()) {
            return report;
        }
        if (silent) {
            return MoverReport.of(
                    MoverReport.Stage.FAILED, "the mover has fallen silent, so its Kubernetes node may be dead");
        }
        if (deadline.isPresent()) {
            return MoverReport.of(MoverReport.Stage.FAILED, "the mover's pod was deleted");
        }
        if (report.stage() == MoverReport.Stage.STARTING
                && createdAt.plus(LONGEST_START).isBefore(now)) {
            String why = report.message().isEmpty() ? "kubectl get events says why" : report.message();
            return MoverReport.of(MoverReport.Stage.FAILED, "the mover's pod did not start within 5 minutes: " + why);
        }
        return report;
    }
}
