package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.NodeTimeout;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Keeps a move key by key that has harmed clients from being repeated unchanged. The harm is noted on all pods of the source's
 * shard, because it may have caused a failover, and because the operator may be restarted.
 *
 * <ul>
 *   <li>A key that has blocked its server is not sent again. If it is large, no key of about its size is sent.
 *   <li>Each further harm doubles the pause before the next move from that shard.
 *   <li>If keys were missing on the target, no further slot leaves that shard.
 * </ul>
 */
final class HarmfulMoves {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

    /** A harmful move older than this no longer lengthens the pause, because it belongs to an earlier change. */
    private static final Duration RECENT = Duration.ofHours(1);

    /** The {@code cluster-node-timeout} of a server whose ValkeyConfig names none. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMillis(NodeTimeout.DEFAULT_MILLIS);

    private HarmfulMoves() {}

    /** Annotates the pods with the harmful moves that so far only the ledger records. */
    static void note(Situation situation, Draft draft) {
        if (situation.ledger().refusals().isEmpty()) {
            return;
        }
        for (Member source : situation.members().values()) {
            unnoted(source, situation).ifPresent(note -> {
                if (note.harm().lost()) {
                    draft.losses().noteData(note.harm().sentence());
                }
                for (Member mate : situation.shardOf(source).standing()) {
                    mate.pod()
                            .ifPresent(pod -> draft.act(new KubernetesAction.MarkPod(
                                    pod.name(),
                                    pod.uid(),
                                    new TreeMap<>(),
                                    new TreeMap<>(Map.of(MoveHarm.ANNOTATION, note.text())))));
                }
            });
        }
    }

    /** Returns the move of these slots key by key, with all that its executor must know. */
    static MoveSlots move(LiveMember source, LiveMember target, SlotSet slots, Situation situation) {
        MoveLimits limits = limits(situation);
        return new MoveSlots(
                source.name(),
                source.id(),
                target.asPeer(),
                slots,
                MoveSlots.Method.KEY_BY_KEY,
                inForce(source, situation)
                        .flatMap(note -> note.harm().key())
                        .map(limits::withHarmful)
                        .orElse(limits));
    }

    /** Tells users if the pause after the last harm is not over, and returns whether that is so. */
    static boolean mustWait(Member source, Situation situation, Draft draft) {
        Optional<HarmNote> note = inForce(source, situation);
        Optional<Instant> due = note.map(
                        last -> last.retryAt().plus(Backoff.after(last.count(), FIRST_PAUSE, LONGEST_PAUSE)))
                .filter(situation.now()::isBefore);
        due.ifPresent(then -> {
            draft.because(
                    Reason.Kind.REFUSED,
                    "no keys leave " + source.name() + " before " + then.truncatedTo(ChronoUnit.SECONDS) + ", because "
                            + note.orElseThrow().harm().sentence());
            draft.wakeBy(then);
        });
        return due.isPresent();
    }

    /** Tells users if no further slot may leave this member's shard, and returns whether that is so. */
    static boolean hasStopped(Member source, Situation situation, Draft draft) {
        Optional<HarmNote> loss =
                latest(source, situation).filter(note -> note.harm().lost());
        loss.ifPresent(note -> draft.because(
                Reason.Kind.BLOCKED,
                "resharding has stopped, because " + note.harm().sentence()
                        + "; read the logs of both servers, then remove the annotation " + MoveHarm.ANNOTATION
                        + " from the pods to go on"));
        return loss.isPresent();
    }

    private static Optional<HarmNote> inForce(Member source, Situation situation) {
        return latest(source, situation).filter(note -> note.holdsFor(limits(situation)));
    }

    private static Optional<HarmNote> latest(Member source, Situation situation) {
        return unnoted(source, situation).or(() -> noted(source, situation));
    }

    private static Optional<HarmNote> noted(Member source, Situation situation) {
        return situation.shardOf(source).standing().stream()
                .flatMap(mate -> mate.pod().stream())
                .flatMap(pod -> Stream.ofNullable(pod.annotations().get(MoveHarm.ANNOTATION)))
                .flatMap(text -> HarmNote.parse(text).stream())
                .max(Comparator.comparing(HarmNote::retryAt));
    }

    private static Optional<HarmNote> unnoted(Member source, Situation situation) {
        String key = MoveSlots.keysFrom(source.name());
        return situation.ledger().refusals().entrySet().stream()
                .filter(refusal -> refusal.getKey().startsWith(key))
                .map(Map.Entry::getValue)
                .filter(refusal -> refusal.harm().isPresent())
                .max(Comparator.comparing(Ledger.Refusal::retryAt))
                .flatMap(refusal -> next(refusal, noted(source, situation), situation));
    }

    /** Returns the note that replaces the note on the pods. Empty if the pods' note already records this failure. */
    private static Optional<HarmNote> next(Ledger.Refusal refusal, Optional<HarmNote> noted, Situation situation) {
        Instant at = refusal.retryAt().truncatedTo(ChronoUnit.MILLIS);
        if (noted.filter(note -> !note.retryAt().isBefore(at)).isPresent()) {
            return Optional.empty();
        }
        int count = 1
                + noted.filter(note -> note.retryAt().plus(RECENT).isAfter(at))
                        .map(HarmNote::count)
                        .orElse(0);
        return refusal.harm().map(harm -> new HarmNote(at, count, limits(situation), harm));
    }

    /**
     * Returns the least that the spec and any pod have. A pod may not have got yet what the spec says, and what it has beyond that
     * is lent for a full sync.
     */
    private static MoveLimits limits(Situation situation) {
        Resources wished = situation.spec().server().resources();
        List<PodView.Limits> all = Stream.concat(
                        Stream.of(ServerConfig.limits(wished.cpu(), wished.memory())),
                        situation.live().stream()
                                .flatMap(member -> member.pod().flatMap(ServerConfig::limits).stream()))
                .toList();
        return MoveLimits.NONE
                .withCpu(least(all, PodView.Limits::cpuMillis, MoveLimits.NONE.cpuMillis()))
                .withMemory(least(all, PodView.Limits::memoryBytes, 0))
                .withNodeTimeout(silenceBeforeFailover(situation));
    }

    /** With one or two primaries, the operator gives up a blocked one by itself, however far {@code cluster-node-timeout} was raised. */
    private static Duration silenceBeforeFailover(Situation situation) {
        FailoverPolicy policy = situation.spec().failover();
        Duration timeout = nodeTimeout(situation);
        if (!policy.isFast()
                || situation.live().stream().filter(Member::ownsSlots).count() > 2) {
            return timeout;
        }
        // The kubelet must confirm a hang, which takes longer than the default time-out.
        Duration takeover = Collections.max(List.of(DEFAULT_TIMEOUT, policy.beforeTakeover()));
        return Collections.min(List.of(timeout, takeover));
    }

    /** Returns the smallest limit above 0, or {@code otherwise}. A value of 0 means no limit. */
    private static long least(List<PodView.Limits> all, ToLongFunction<PodView.Limits> limit, long otherwise) {
        return all.stream().mapToLong(limit).filter(value -> value > 0).min().orElse(otherwise);
    }

    private static Duration nodeTimeout(Situation situation) {
        return situation.live().stream()
                .flatMap(member -> situation.inputs().directives().written(member).stream())
                .map(written -> written.values().getOrDefault(NodeTimeout.DIRECTIVE, ""))
                .map(millis ->
                        millis.matches("\\d{1,18}") ? Duration.ofMillis(Long.parseLong(millis)) : DEFAULT_TIMEOUT)
                .reduce(
                        ServerConfig.nodeTimeout(situation.spec().resolved()),
                        (one, other) -> one.compareTo(other) < 0 ? one : other);
    }
}
