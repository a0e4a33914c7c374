package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gathers the evidence that one Kubernetes node is lost, for all clusters with a silent primary there. The clusters share the knocks and the
 * requests, and each has its own {@link ClusterSilence}. It is not thread-safe.
 *
 * <ol>
 *   <li>Knocks at its pods go unanswered. They are counted and not timed, so an operator that stands still gathers nothing.
 *   <li>A request to its kubelet has no result during four knocks, and a second one has none either. An error is no silence.
 *   <li>The same request to the kubelet of each replica succeeds.
 * </ol>
 */
final class Inquiry {

    private static final int CLUSTERS_A_ROUND = 3;
    private static final int KNOCKS_A_SECOND = ClusterSilence.knocksIn(Duration.ofSeconds(1));

    /** An older knock proves nothing about the present. */
    private static final Duration FRESH = Duration.ofMillis(500);

    /** Whose pod a request names. The requests of one cluster may fail alone, for example without the right in its namespace. */
    private static final Comparator<ClusterSilence> BEST_TO_ASK =
            Comparator.comparingInt(ClusterSilence::failedQuestions).thenComparingInt(ClusterSilence::knocks);

    private final String machine;
    private final SortedMap<ClusterKey, ClusterSilence> silences = new TreeMap<>();

    /** After how many rounds each kubelet was last asked. */
    private final Map<String, Integer> askedAt = new HashMap<>();

    private final List<Question> pending = new ArrayList<>();

    private int rounds;
    private Instant lastKnock = Instant.EPOCH;

    /** A request for the log of a pod on a Kubernetes node, which is sent after so many rounds. */
    record Question(String machine, ClusterKey cluster, NodeName pod, int sentAt) {}

    /** A knock at the pods of one cluster, so that an answer tells whose silence is over. */
    record Knock(ClusterSilence silence, List<Target> pods) {}

    /** Knocks that begin together. The round counts for the clusters that were in the inquiry at that moment. */
    static final class Round {
        private final List<ClusterSilence> members;
        private final List<Knock> knocks;
        private final List<Knock> unanswered = new ArrayList<>();
        private int results;
        private boolean somebodyReturned;

        private Round(List<ClusterSilence> members, List<Knock> knocks) {
            this.members = members;
            this.knocks = knocks;
        }

        List<Knock> knocks() {
            return knocks;
        }

        boolean isComplete() {
            return results == knocks.size();
        }
    }

    /** What a cluster may do. */
    enum Verdict {
        NOTHING,
        ELECT,
        TAKE_OVER
    }

    Inquiry(String machine) {
        this.machine = machine;
    }

    String machine() {
        return machine;
    }

    List<ClusterSilence> silences() {
        return List.copyOf(silences.values());
    }

    Optional<ClusterSilence> silenceOf(ClusterKey cluster) {
        return Optional.ofNullable(silences.get(cluster));
    }

    /** Adds a cluster whose primary has been silent for {@code proven}, unless its silence is being counted already. */
    void add(Suspicion suspicion, Duration proven, Journal journal, Instant now) {
        ClusterSilence known = silences.get(suspicion.cluster());
        if (known == null || !known.goesOnWith(suspicion)) {
            silences.put(suspicion.cluster(), new ClusterSilence(suspicion, proven, journal, now));
        }
    }

    /** Takes a cluster out of the inquiry. Returns false if this silence has ended before. */
    boolean end(ClusterSilence silence) {
        boolean ends = silences.remove(silence.suspicion().cluster(), silence);
        if (ends) {
            silence.logEnd(lastKnock);
        }
        return ends;
    }

    /** Returns how many other clusters are in the inquiry. */
    int others() {
        return silences.size() - 1;
    }

    /** Begins a round of knocks: at three clusters that take turns, and at those that need a knock of their own. */
    Round nextRound() {
        List<ClusterSilence> all = silences();
        Set<ClusterSilence> inTurn = new HashSet<>();
        for (int i = 0; i < CLUSTERS_A_ROUND; i++) {
            inTurn.add(all.get((rounds * CLUSTERS_A_ROUND + i) % all.size()));
        }
        return new Round(
                all,
                all.stream()
                        .filter(silence -> inTurn.contains(silence) || silence.needsOwnKnock())
                        .map(silence -> new Knock(silence, silence.suspicion().pods()))
                        .toList());
    }

    /** Notes the result of a knock. If silent pods answer again, the Kubernetes node may be back, and the next round asks all clusters. */
    void knocked(Round round, Knock knock, boolean answered) {
        round.results++;
        if (!answered) {
            round.unanswered.add(knock);
        } else if (knock.silence().confirmed) {
            round.somebodyReturned = true;
            silences.values().forEach(silence -> silence.confirmed = false);
        }
    }

    /** Counts a complete round. One in which all knocks were answered has taken no time, and does not count. */
    void count(Round round, Instant now) {
        if (round.unanswered.isEmpty()) {
            return;
        }
        rounds++;
        lastKnock = now;
        round.members.forEach(ClusterSilence::countKnock);
        round.unanswered.forEach(knock -> knock.silence().confirmed = !round.somebodyReturned);
        // One request may hang on a broken connection to the API server.
        List<Question> hanging = hanging();
        if (hanging.size() > 1 && rounds - hanging.getFirst().sentAt() >= KNOCKS_A_SECOND) {
            round.members.forEach(
                    silence -> silence.kubeletHangs(rounds - hanging.getFirst().sentAt()));
        }
    }

    private List<Question> hanging() {
        return pending.stream()
                .filter(question -> question.machine().equals(machine))
                .toList();
    }

    /** Returns the requests to send now, and notes them as sent. */
    List<Question> nextQuestions() {
        SortedMap<String, List<ClusterSilence>> interested = new TreeMap<>();
        for (ClusterSilence silence : silences.values()) {
            interested.computeIfAbsent(machine, _ -> new ArrayList<>()).add(silence);
            silence.suspicion().witnesses().keySet().stream()
                    .filter(witness -> !silence.hasReached(witness))
                    .forEach(witness -> interested
                            .computeIfAbsent(witness, _ -> new ArrayList<>())
                            .add(silence));
        }
        List<Question> questions = new ArrayList<>();
        interested.forEach((node, clusters) -> {
            Integer last = askedAt.get(node);
            if (last == null || rounds - last >= pause(node, clusters)) {
                Suspicion asked =
                        clusters.stream().min(BEST_TO_ASK).orElseThrow().suspicion();
                NodeName pod = node.equals(machine)
                        ? asked.primary().name()
                        : Objects.requireNonNull(asked.witnesses().get(node));
                askedAt.put(node, rounds);
                questions.add(new Question(node, asked.cluster(), pod, rounds));
            }
        });
        pending.addAll(questions);
        return questions;
    }

    /**
     * Returns after how many rounds a kubelet is asked again. The pause grows with the youngest silence. A request that hangs gets its second
     * one soon, because it ends after some seconds, and two would never hang together with a long pause between them.
     */
    private int pause(String node, List<ClusterSilence> clusters) {
        boolean needsSecond = node.equals(machine)
                && hanging().size() == 1
                && !clusters.stream().allMatch(ClusterSilence::isKubeletSilent);
        int youngest = clusters.stream().mapToInt(ClusterSilence::knocks).min().orElseThrow();
        return Math.max(KNOCKS_A_SECOND / 2, needsSecond ? 0 : youngest / 4);
    }

    void heard(Question question, boolean answered) {
        pending.remove(question);
        if (answered) {
            pending.removeIf(other -> other.machine().equals(question.machine()));
            silences.values().forEach(silence -> silence.kubeletAnswered(question.machine()));
        } else {
            silenceOf(question.cluster()).ifPresent(ClusterSilence::questionFailed);
        }
    }

    /** True if the pods of this cluster are silent at this moment. */
    boolean isSilent(ClusterSilence silence, Instant now) {
        return silence.confirmed && Duration.between(lastKnock, now).abs().compareTo(FRESH) <= 0;
    }

    Verdict verdict(ClusterSilence silence, Instant now) {
        return isSilent(silence, now) ? silence.verdict() : Verdict.NOTHING;
    }

    /** Returns the verdict to a step. If the step finds none, the next verdict wakes the cluster again. */
    Verdict verdictForStep(ClusterSilence silence, Instant now) {
        Verdict verdict = verdict(silence, now);
        if (verdict == Verdict.NOTHING) {
            silence.told = verdict;
        }
        return verdict;
    }

    /** Returns the clusters that may do something else than when they were last told, and notes them as told. */
    List<ClusterKey> newVerdicts(Instant now) {
        List<ClusterKey> news = new ArrayList<>();
        for (ClusterSilence silence : silences.values()) {
            Verdict verdict = verdict(silence, now);
            if (silence.told != verdict && verdict != Verdict.NOTHING) {
                news.add(silence.suspicion().cluster());
            }
            silence.told = verdict;
        }
        return news;
    }
}
