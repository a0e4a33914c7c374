package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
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
     * So many clusters wait for a failover on a Kubernetes node that has been silent for this long.
     *
     * @param hadPrimary false if the cluster that asks has had only replicas there
     */
    record Queue(int waiting, Duration silence, boolean hadPrimary) {}

    public Inquiries(KubeletPort kubelets, SilencePort port, Consumer<ClusterKey> wake) {
        this.kubelets = kubelets;
        this.port = port;
        this.wake = wake;
    }

    /** Begins or joins an inquiry, after a primary has been silent for {@code proven}. */
    synchronized void open(Suspicion suspicion, Duration proven, InstantSource clock) {
        Inquiry running = byMachine.get(suspicion.machine());
        if (running != null) {
            running.add(suspicion);
            return;
        }
        Inquiry inquiry = new Inquiry(suspicion.machine(), proven, clock.instant());
        inquiry.add(suspicion);
        byMachine.put(suspicion.machine(), inquiry);
        knock(inquiry, clock);
    }

    /** Takes a cluster out of the inquiries in which its suspicion is over. */
    synchronized void leaveIf(ClusterKey cluster, Predicate<Suspicion> over) {
        for (Inquiry inquiry : byMachine.values()) {
            if (inquiry.suspicionOf(cluster).filter(over).isPresent()) {
                inquiry.remove(cluster);
            }
        }
    }

    /** Takes a cluster out of all inquiries. */
    public void leave(ClusterKey cluster) {
        leaveIf(cluster, _ -> true);
    }

    private void knock(Inquiry inquiry, InstantSource clock) {
        Collection<Suspicion> suspicions = inquiry.suspicions();
        port.knock(inquiry.nextKnock(), answered -> knocked(inquiry, suspicions, answered, clock));
    }

    private synchronized void knocked(
            Inquiry inquiry, Collection<Suspicion> suspicions, boolean answered, InstantSource clock) {
        Instant now = clock.instant();
        if (answered || inquiry.isOver()) {
            end(inquiry, answered, now);
            return;
        }
        inquiry.wentUnanswered(suspicions, now);
        knock(inquiry, clock);
        for (Inquiry.Question question : inquiry.nextQuestions()) {
            kubelets.ask(question.cluster(), question.pod(), reached -> heard(inquiry, question, reached));
        }
        inquiry.newVerdicts(now).forEach(wake);
    }

    private synchronized void heard(Inquiry inquiry, Inquiry.Question question, boolean answered) {
        inquiry.heard(question, answered);
    }

    private void end(Inquiry inquiry, boolean answered, Instant now) {
        byMachine.remove(inquiry.machine());

        returned.values().removeIf(at -> at.plus(RETURNING).isBefore(now));
        if (answered && inquiry.hasFoundSilence()) {
            inquiry.suspicions().forEach(suspicion -> returned.put(suspicion.cluster(), now));
        }
        if (answered && (inquiry.hasFoundSilence() || inquiry.isNews())) {
            // An old primary may be back, or a primary may hang.
            inquiry.suspicions().forEach(suspicion -> wake.accept(suspicion.cluster()));
        }
    }

    /** True if a Kubernetes node that was silent has just answered. An old primary there may take writes again. */
    synchronized boolean hasJustReturned(ClusterKey cluster, Instant now) {
        return returned.getOrDefault(cluster, Instant.MIN).plus(RETURNING).isAfter(now);
    }

    /** True if the knocks show that asking this server would only take time. */
    synchronized boolean isSilent(ClusterKey cluster, Target server, Instant now) {
        return byMachine.values().stream()
                .anyMatch(inquiry -> inquiry.isSilent(cluster, now)
                        && inquiry.suspicionOf(cluster)
                                .filter(suspicion -> suspicion.covers(server.name(), server.ip()))
                                .isPresent());
    }

    /** Returns the cluster's part in each inquiry that has found it silent together with other clusters, even if the last knock is late. */
    synchronized List<Part> shared(ClusterKey cluster, Instant now) {
        return byMachine.values().stream()
                .filter(inquiry -> inquiry.others(cluster) > 0)
                .flatMap(inquiry -> inquiry.suspicionOf(cluster).stream()
                        .map(suspicion -> new Part(suspicion, inquiry.silence(now), inquiry.others(cluster))))
                .toList();
    }

    /** Notes whether a cluster waits for its failover. */
    synchronized void noteWaiting(Suspicion suspicion, boolean waits) {
        Optional.ofNullable(byMachine.get(suspicion.machine()))
                .ifPresent(inquiry -> inquiry.noteWaiting(suspicion.cluster(), waits));
    }

    /** Returns the failovers that a Kubernetes node still needs; empty if there is no inquiry into it. */
    synchronized Optional<Queue> queueOn(String machine, ClusterKey cluster, Instant now) {
        return Optional.ofNullable(byMachine.get(machine))
                .map(inquiry -> new Queue(
                        inquiry.waiting(),
                        inquiry.silence(now),
                        inquiry.suspicionOf(cluster).isPresent()));
    }

    /** Returns the lost Kubernetes nodes of a cluster. If the last knock is too old, the next one wakes the cluster again. */
    synchronized List<Finding> findings(ClusterKey cluster, Instant now) {
        List<Finding> findings = new ArrayList<>();
        for (Inquiry inquiry : byMachine.values()) {
            inquiry.suspicionOf(cluster).ifPresent(suspicion -> {
                Inquiry.Verdict verdict = inquiry.verdict(suspicion, now);
                if (verdict == Inquiry.Verdict.NOTHING) {
                    inquiry.tellAgain(cluster);
                } else {
                    findings.add(new Finding(suspicion, verdict, inquiry.silence(now)));
                }
            });
        }
        return findings;
    }
}
