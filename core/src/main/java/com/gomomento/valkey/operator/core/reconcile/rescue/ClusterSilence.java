package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The evidence that an {@link Inquiry} has gathered for one cluster since that cluster joined it. Older evidence does not count, because the
 * pods of other clusters may be silent for reasons of their own, such as a NetworkPolicy. It is not thread-safe.
 */
final class ClusterSilence {

    /** A dead Kubernetes node may keep its pods for days, and an old primary that returns later is found by the steps. */
    private static final int MOST_KNOCKS = knocksIn(Duration.ofMinutes(5));

    private final Suspicion first;
    private final Journal journal;
    private final Instant from;
    private final Duration proven;
    private final Set<String> reachedKubelets = new HashSet<>();

    private Suspicion suspicion;
    private int knocks;

    /** For how many knocks the Kubernetes node is known to be silent. */
    private int counted;

    private boolean kubeletSilent;
    private int failedQuestions;

    /** True if the cluster's own pods have left a knock unanswered, and nothing has cast doubt on that since. */
    boolean confirmed;

    /** True if a step has found that a replica still hears from the primary. */
    boolean replicasDisagree;

    /** True if the cluster's last step has not waited for a failover. */
    boolean done;

    /** The verdict for which the cluster was last woken. */
    Inquiry.Verdict told = Inquiry.Verdict.NOTHING;

    /** Begins after a primary has been silent for {@code proven}. */
    ClusterSilence(Suspicion suspicion, Duration proven, Journal journal, Instant now) {
        this.first = suspicion;
        this.journal = journal;
        this.suspicion = suspicion;
        this.proven = proven;
        this.from = now.minus(proven);
        this.counted = knocksIn(proven);
    }

    static int knocksIn(Duration time) {
        return (int) time.dividedBy(SilencePort.KNOCK);
    }

    Suspicion suspicion() {
        return suspicion;
    }

    /** Takes a newer suspicion. Returns false if it has a further pod, whose silence has only just begun. */
    boolean goesOnWith(Suspicion newer) {
        if (!newer.pods().stream().allMatch(pod -> first.covers(pod.name(), pod.ip()))) {
            return false;
        }
        suspicion = newer;
        return true;
    }

    Duration length(Instant now) {
        return Duration.between(from, now);
    }

    int knocks() {
        return knocks;
    }

    int failedQuestions() {
        return failedQuestions;
    }

    boolean isOver() {
        return knocks >= MOST_KNOCKS;
    }

    /** True if a held connection has reported the silence, so that no step knows of it. */
    boolean isNews() {
        return proven.compareTo(SilencePort.REPORTED_AFTER) >= 0;
    }

    /** True if the next knock must be at the cluster's own pods. No verdict rests on the pods of other clusters alone. */
    boolean needsOwnKnock() {
        return !confirmed
                || counted + 1 == knocksIn(suspicion.policy().beforeElection())
                || counted + 1 == knocksIn(suspicion.policy().beforeTakeover());
    }

    void countKnock() {
        knocks++;
        counted++;
    }

    boolean hasReached(String machine) {
        return reachedKubelets.contains(machine);
    }

    boolean isKubeletSilent() {
        return kubeletSilent;
    }

    void kubeletAnswered(String machine) {
        reachedKubelets.add(machine);
        kubeletSilent &= !machine.equals(suspicion.machine());
    }

    void questionFailed() {
        failedQuestions++;
    }

    /** Notes that the kubelet has left requests without a result for so many knocks. */
    void kubeletHangs(int forKnocks) {
        if (!kubeletSilent && hasReached(suspicion.machine())) {
            // The Kubernetes node was alive while the pods were already silent, so its own silence begins with these
            // requests.
            counted = Math.min(counted, forKnocks);
        }
        kubeletSilent = true;
    }

    Inquiry.Verdict verdict() {
        if (!kubeletSilent || !reachedKubelets.containsAll(suspicion.witnesses().keySet())) {
            return Inquiry.Verdict.NOTHING;
        }
        if (hasLasted(suspicion.policy().beforeTakeover())) {
            return Inquiry.Verdict.TAKE_OVER;
        }
        return isDue() ? Inquiry.Verdict.ELECT : Inquiry.Verdict.NOTHING;
    }

    /** True if the silence is long enough for a verdict. */
    boolean isDue() {
        return hasLasted(needed());
    }

    private Duration needed() {
        return suspicion.mayElect()
                ? suspicion.policy().beforeElection()
                : suspicion.policy().beforeTakeover();
    }

    private boolean hasLasted(Duration time) {
        return counted >= knocksIn(time);
    }

    /** Logs which evidence was missing for a failover, if any was. One lost packet is not worth a line. */
    void logEnd(Instant now) {
        List<String> lacks = lacks();
        if (knocks == 0 || lacks.isEmpty()) {
            return;
        }
        // A short silence and a kubelet that answers are good reasons against a failover. Logs that can't be fetched
        // are not.
        boolean blind = isDue() && !hasReached(suspicion.machine()) && verdict() == Inquiry.Verdict.NOTHING;
        journal.record(ActionJournal.of(
                blind ? Journal.Level.WARN : Journal.Level.INFO,
                suspicion.cluster(),
                ActionJournal.FAILOVER,
                "inquiry into a Kubernetes node has ended without enough evidence",
                // An inquiry ends outside of a step, whose span would name the namespace.
                "namespace",
                suspicion.cluster().namespace(),
                "node",
                suspicion.primary().name(),
                "machine",
                suspicion.machine(),
                "silent_seconds",
                length(now).toSeconds(),
                "lacked",
                String.join("; ", lacks)));
    }

    private List<String> lacks() {
        List<String> lacks = new ArrayList<>();
        if (!isDue()) {
            lacks.add("a silence of " + needed().toSeconds() + " s");
        }
        if (!kubeletSilent) {
            String seen =
                    failedQuestions > 0 ? "requests for a log have failed with errors" : "it was asked too briefly";
            lacks.add("the silence of the kubelet of " + suspicion.machine() + " ("
                    + (hasReached(suspicion.machine()) ? "it has answered" : seen) + ")");
        }
        suspicion.witnesses().keySet().stream()
                .filter(machine -> !hasReached(machine))
                .forEach(machine -> lacks.add("a log from the kubelet of " + machine + ", where a replica runs"));
        if (replicasDisagree) {
            lacks.add("the word of all replicas that they miss the primary");
        }
        return lacks;
    }
}
