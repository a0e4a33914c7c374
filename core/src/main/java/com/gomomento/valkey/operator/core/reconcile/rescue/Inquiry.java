package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gathers the evidence that one Kubernetes node is lost, for all clusters with a silent primary there. It is not thread-safe.
 *
 * <ol>
 *   <li>Knocks at its pods go unanswered. They are counted and not timed, so an operator that stands still gathers nothing.
 *   <li>A request to its kubelet has no result during four knocks, and a second one has none either. An error is no silence.
 *   <li>The same request to the kubelet of each replica succeeds.
 * </ol>
 */
final class Inquiry {
    private static final int PODS_A_KNOCK = 3;

    private static final int KNOCKS_A_SECOND = knocksIn(Duration.ofSeconds(1));

    /** An older knock proves nothing about the present. */
    private static final Duration FRESH = Duration.ofMillis(500);

    /** A dead Kubernetes node may keep its pods for days, and an old primary that returns later is found by the steps. */
    private static final int MOST_KNOCKS = knocksIn(Duration.ofMinutes(5));

    private final String machine;
    private final Instant silentFrom;
    private final int credit;
    private final SortedMap<ClusterKey, Suspicion> suspicions = new TreeMap<>();

    /** The clusters whose own pods have left a knock unanswered. The pods of other clusters may be silent for reasons of their own. */
    private final Set<ClusterKey> knockedAt = new HashSet<>();

    /** After how many knocks each kubelet was last asked. */
    private final Map<String, Integer> askedAt = new HashMap<>();

    private final List<Question> pending = new ArrayList<>();
    private final Set<String> reachedKubelets = new HashSet<>();
    /** The verdict for which each cluster was last woken. */
    private final Map<ClusterKey, Verdict> told = new HashMap<>();

    /** The clusters whose last step has not waited for a failover that is near. */
    private final Set<ClusterKey> done = new HashSet<>();

    private boolean kubeletSilent;
    private int knocks;
    private Instant lastKnock = Instant.EPOCH;

    /** A request for the log of a pod on a Kubernetes node, which is sent after so many knocks. */
    record Question(String machine, ClusterKey cluster, NodeName pod, int sentAt) {}

    /** What a cluster may do. */
    enum Verdict {
        NOTHING,
        ELECT,
        TAKE_OVER
    }

    /** Begins an inquiry after a primary has been silent for {@code proven}. */
    Inquiry(String machine, Duration proven, Instant now) {
        this.machine = machine;
        this.silentFrom = now.minus(proven);
        this.credit = knocksIn(proven);
    }

    private static int knocksIn(Duration time) {
        return (int) time.dividedBy(SilencePort.KNOCK);
    }

    String machine() {
        return machine;
    }

    Collection<Suspicion> suspicions() {
        return List.copyOf(suspicions.values());
    }

    Optional<Suspicion> suspicionOf(ClusterKey cluster) {
        return Optional.ofNullable(suspicions.get(cluster));
    }

    void add(Suspicion suspicion) {
        Suspicion before = suspicions.put(suspicion.cluster(), suspicion);
        if (before != null && !before.pods().containsAll(suspicion.pods())) {
            knockedAt.remove(suspicion.cluster());
        }
    }

    void remove(ClusterKey cluster) {
        suspicions.remove(cluster);
        told.remove(cluster);
        knockedAt.remove(cluster);
        done.remove(cluster);
    }

    void noteWaiting(ClusterKey cluster, boolean waits) {
        if (waits) {
            done.remove(cluster);
        } else if (suspicions.containsKey(cluster)) {
            done.add(cluster);
        }
    }

    /** Returns how many clusters wait for a failover. */
    int waiting() {
        return hasFoundSilence() ? suspicions.size() - done.size() : 0;
    }

    /** Returns how many other clusters are in the inquiry; 0 until this cluster's own pods have left a knock unanswered. */
    int others(ClusterKey cluster) {
        return knockedAt.contains(cluster) ? suspicions.size() - 1 : 0;
    }

    boolean isOver() {
        return suspicions.isEmpty() || knocks >= MOST_KNOCKS;
    }

    /** True if a knock has gone unanswered. */
    boolean hasFoundSilence() {
        return knocks > 0;
    }

    /** True if a held connection has begun the inquiry, so that no step knows of the silence. */
    boolean isNews() {
        return credit >= knocksIn(SilencePort.REPORTED_AFTER);
    }

    /** Returns the pods for the next knock: three that take turns, and those of the clusters that have just joined. */
    List<Target> nextKnock() {
        List<Target> all = suspicions.values().stream()
                .flatMap(suspicion -> suspicion.pods().stream())
                .toList();
        return Stream.concat(
                        IntStream.range(0, PODS_A_KNOCK)
                                .mapToObj(i -> all.get((knocks * PODS_A_KNOCK + i) % all.size())),
                        suspicions.values().stream()
                                .filter(suspicion -> !knockedAt.contains(suspicion.cluster()))
                                .flatMap(suspicion -> suspicion.pods().stream()))
                .distinct()
                .toList();
    }

    /** Counts a knock that began when the inquiry had these suspicions. */
    void wentUnanswered(Collection<Suspicion> before, Instant now) {
        knocks++;
        lastKnock = now;
        before.stream()
                .filter(then -> suspicionOf(then.cluster())
                        .filter(same -> then.pods().containsAll(same.pods()))
                        .isPresent())
                .forEach(then -> knockedAt.add(then.cluster()));
        // One request may hang on a broken connection to the API server.
        List<Question> hanging = pending.stream()
                .filter(question -> question.machine().equals(machine))
                .toList();
        kubeletSilent |= hanging.size() > 1 && knocks - hanging.getFirst().sentAt() >= KNOCKS_A_SECOND;
    }

    /** Returns the requests to send now, and notes them as sent. A kubelet is asked again with a pause that grows. */
    List<Question> nextQuestions() {
        List<Question> questions = new ArrayList<>();
        for (Suspicion suspicion : suspicions.values()) {
            SortedMap<String, NodeName> pods = new TreeMap<>(suspicion.witnesses());
            pods.keySet().removeAll(reachedKubelets);
            pods.put(machine, suspicion.primary().name());
            pods.forEach((node, pod) -> {
                Integer last = askedAt.get(node);
                if (last == null || knocks - last >= Math.max(KNOCKS_A_SECOND / 2, knocks / 4)) {
                    askedAt.put(node, knocks);
                    questions.add(new Question(node, suspicion.cluster(), pod, knocks));
                }
            });
        }
        pending.addAll(questions);
        return questions;
    }

    void heard(Question question, boolean answered) {
        pending.remove(question);
        if (answered) {
            pending.removeIf(other -> other.machine().equals(question.machine()));
            reachedKubelets.add(question.machine());
            kubeletSilent &= !question.machine().equals(machine);
        }
    }

    /** True if the pods of this cluster are silent at this moment. */
    boolean isSilent(ClusterKey cluster, Instant now) {
        return knockedAt.contains(cluster)
                && Duration.between(lastKnock, now).abs().compareTo(FRESH) <= 0;
    }

    Verdict verdict(Suspicion suspicion, Instant now) {
        if (!isSilent(suspicion.cluster(), now)
                || !kubeletSilent
                || !reachedKubelets.containsAll(suspicion.witnesses().keySet())) {
            return Verdict.NOTHING;
        }
        if (credit + knocks >= knocksIn(suspicion.policy().beforeTakeover())) {
            return Verdict.TAKE_OVER;
        }
        return suspicion.mayElect()
                        && credit + knocks >= knocksIn(suspicion.policy().beforeElection())
                ? Verdict.ELECT
                : Verdict.NOTHING;
    }

    /** Returns the clusters that may do something else than when they were last told, and notes them as told. */
    List<ClusterKey> newVerdicts(Instant now) {
        List<ClusterKey> news = new ArrayList<>();
        for (Suspicion suspicion : suspicions.values()) {
            Verdict verdict = verdict(suspicion, now);
            if (told.put(suspicion.cluster(), verdict) != verdict && verdict != Verdict.NOTHING) {
                news.add(suspicion.cluster());
            }
        }
        return news;
    }

    void tellAgain(ClusterKey cluster) {
        told.remove(cluster);
    }

    Duration silence(Instant now) {
        return Duration.between(silentFrom, now);
    }
}
