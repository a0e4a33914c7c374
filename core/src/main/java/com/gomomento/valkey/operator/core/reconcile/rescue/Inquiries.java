package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs one {@link Inquiry} for each Kubernetes node with a silent primary, and wakes its clusters when they may act
 * (docs/adr/0054-one-inquiry-for-each-kubernetes-node.md). An inquiry only gathers evidence, and the steps act on it. Thread-safe.
 */
public final class Inquiries {
    /** After a Kubernetes node has answered again, the steps ask all its servers for this long. */
    private static final Duration RETURNING = Duration.ofSeconds(5);

    private final KubeletPort kubelets;
    private final KubeletChecks checks;
    private final SilencePort port;
    private final Consumer<ClusterKey> wake;
    private final SortedMap<String, Inquiry> byMachine = new TreeMap<>();
    private final Map<ClusterKey, Instant> returned = new HashMap<>();

    /** A cluster's pods on a Kubernetes node that is lost, and has been silent for this long. */
    record Finding(Suspicion suspicion, Inquiry.Verdict verdict, Duration silence) {}

    /** A cluster's pods on a Kubernetes node that has been silent for this long, and may not be lost. So many other clusters share it. */
    record Part(Suspicion suspicion, Duration silence, int others) {

        /** Returns how much longer the silence must last for a takeover. */
        Duration untilDue() {
            return suspicion.policy().beforeTakeover().minus(silence);
        }
    }

    /**
     * So many clusters wait for a failover on a Kubernetes node, and the last of them has been silent for this long.
     *
     * @param hadPrimary false if the cluster that asks has had only replicas there
     */
    record Queue(int waiting, Duration silence, boolean hadPrimary) {}

    public Inquiries(KubeletPort kubelets, SilencePort port, Consumer<ClusterKey> wake) {
        this.kubelets = kubelets;
        this.checks = new KubeletChecks(kubelets);
        this.port = port;
        this.wake = wake;
    }

    /** Begins or joins an inquiry, after a primary has been silent for {@code proven}. */
    synchronized void open(Suspicion suspicion, Duration proven, Journal journal, InstantSource clock) {
        boolean runs = byMachine.containsKey(suspicion.machine());
        Inquiry inquiry = byMachine.computeIfAbsent(suspicion.machine(), Inquiry::new);
        inquiry.add(suspicion, proven, journal, clock.instant());
        if (!runs) {
            knock(inquiry, clock);
        }
    }

    /** Takes a cluster out of the inquiries in which its suspicion is over. */
    synchronized void leaveIf(ClusterKey cluster, Predicate<Suspicion> over) {
        for (Inquiry inquiry : byMachine.values()) {
            inquiry.silenceOf(cluster)
                    .filter(silence -> over.test(silence.suspicion()))
                    .ifPresent(inquiry::end);
        }
    }

    /** Takes a cluster out of all inquiries. */
    public void leave(ClusterKey cluster) {
        leaveIf(cluster, _ -> true);
        checks.forget(cluster);
    }

    void wake(ClusterKey cluster) {
        wake.accept(cluster);
    }

    KubeletChecks checks() {
        return checks;
    }

    private void knock(Inquiry inquiry, InstantSource clock) {
        Inquiry.Round round = inquiry.nextRound();
        for (Inquiry.Knock knock : round.knocks()) {
            port.knock(knock.pods(), answered -> knocked(inquiry, round, knock, answered, clock));
        }
    }

    private synchronized void knocked(
            Inquiry inquiry, Inquiry.Round round, Inquiry.Knock knock, boolean answered, InstantSource clock) {
        Instant now = clock.instant();
        inquiry.knocked(round, knock, answered);
        if (answered && inquiry.end(knock.silence())) {
            noteReturn(knock.silence(), now);
        }
        if (!round.isComplete()) {
            return;
        }
        inquiry.count(round, now);
        inquiry.silences().stream().filter(ClusterSilence::isOver).forEach(inquiry::end);
        if (inquiry.silences().isEmpty()) {
            byMachine.remove(inquiry.machine());
            return;
        }
        knock(inquiry, clock);
        for (Inquiry.Question question : inquiry.nextQuestions()) {
            kubelets.ask(question.cluster(), question.pod(), reached -> heard(inquiry, question, reached));
        }
        inquiry.newVerdicts(now).forEach(wake);
    }

    private synchronized void heard(Inquiry inquiry, Inquiry.Question question, boolean answered) {
        inquiry.heard(question, answered);
    }

    private void noteReturn(ClusterSilence silence, Instant now) {
        ClusterKey cluster = silence.suspicion().cluster();
        returned.values().removeIf(at -> at.plus(RETURNING).isBefore(now));
        if (silence.knocks() > 0) {
            returned.put(cluster, now);
        }
        if (silence.knocks() > 0 || silence.isNews()) {
            // An old primary may be back, or a primary may hang.
            wake.accept(cluster);
        }
    }

    /** True if a Kubernetes node that was silent has just answered. An old primary there may take writes again. */
    synchronized boolean hasJustReturned(ClusterKey cluster, Instant now) {
        return returned.getOrDefault(cluster, Instant.MIN).plus(RETURNING).isAfter(now);
    }

    /** True if the knocks show that asking this server would only take time. */
    synchronized boolean isSilent(ClusterKey cluster, Target server, Instant now) {
        return byMachine.values().stream()
                .anyMatch(inquiry -> inquiry.silenceOf(cluster)
                        .filter(silence -> inquiry.isSilent(silence, now)
                                && silence.suspicion().covers(server.name(), server.ip()))
                        .isPresent());
    }

    /** Returns the cluster's part in each inquiry that has found it silent together with other clusters, even if the last knock is late. */
    synchronized List<Part> shared(ClusterKey cluster, Instant now) {
        return byMachine.values().stream()
                .filter(inquiry -> inquiry.others() > 0)
                .flatMap(inquiry -> inquiry.silenceOf(cluster).stream()
                        .filter(silence -> silence.confirmed)
                        .map(silence -> new Part(silence.suspicion(), silence.length(now), inquiry.others())))
                .toList();
    }

    /** Notes whether a cluster waits for its failover. */
    synchronized void noteWaiting(Suspicion suspicion, boolean waits) {
        silenceOf(suspicion).ifPresent(silence -> silence.done = !waits);
    }

    /** Notes for the log whether the replicas miss the primaries, too. */
    synchronized void noteReplicas(Suspicion suspicion, boolean agree) {
        silenceOf(suspicion).ifPresent(silence -> silence.replicasDisagree = !agree);
    }

    private Optional<ClusterSilence> silenceOf(Suspicion suspicion) {
        return Optional.ofNullable(byMachine.get(suspicion.machine()))
                .flatMap(inquiry -> inquiry.silenceOf(suspicion.cluster()));
    }

    /** Returns the failovers that a Kubernetes node needs soon; empty if no cluster waits for one. */
    synchronized Optional<Queue> queueOn(String machine, ClusterKey cluster, Instant now) {
        Inquiry inquiry = byMachine.get(machine);
        if (inquiry == null) {
            return Optional.empty();
        }
        List<Duration> waiting = inquiry.silences().stream()
                .filter(silence -> silence.knocks() > 0 && !silence.done)
                .map(silence -> new Part(silence.suspicion(), silence.length(now), inquiry.others()))
                .filter(Triage::isNear)
                .map(Part::silence)
                .toList();
        return waiting.stream()
                .min(Comparator.naturalOrder())
                .map(youngest -> new Queue(
                        waiting.size(), youngest, inquiry.silenceOf(cluster).isPresent()));
    }

    /** Returns the lost Kubernetes nodes of a cluster. If the last knock is too old, the next one wakes the cluster again. */
    synchronized List<Finding> findings(ClusterKey cluster, Instant now) {
        List<Finding> findings = new ArrayList<>();
        for (Inquiry inquiry : byMachine.values()) {
            inquiry.silenceOf(cluster).ifPresent(silence -> {
                Inquiry.Verdict verdict = inquiry.verdictForStep(silence, now);
                if (verdict != Inquiry.Verdict.NOTHING) {
                    findings.add(new Finding(silence.suspicion(), verdict, silence.length(now)));
                }
            });
        }
        return findings;
    }
}
