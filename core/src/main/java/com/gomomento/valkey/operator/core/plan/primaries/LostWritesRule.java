package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory.Divergence;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.SyncNote;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Gap: a replaced primary has gone on taking writes, and its shard lacks them.
 *
 * <p>Action: report the loss, and note on the pod of the promoted replica that it is reported.
 *
 * <p>Evidence: another server of the shard is beyond the offset at which the replica was promoted, by more than pings can explain. That
 * server says so itself, or the promoted replica has refused it a partial sync and has logged both offsets. If the log can't be read for
 * 30 s, the refusal alone counts, unless the backlog is too short to rule out a replica that has merely fallen behind.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S18.
 */
public final class LostWritesRule implements Rule.Repair {

    /** The operator stops a former standalone primary at once. If the status can't be written in that step, only this memory knows of the loss. */
    public static final Memory<NodeName, Loss> UNREPORTED = Memory.preventingRest("lost-writes-that-the-status-lacks");

    public static final Memory<NodeName, Instant> UNEXPLAINED =
            Memory.preventingRest("since-when-a-refused-sync-is-unexplained");

    private static final Duration LOG_PATIENCE = Duration.ofSeconds(30);
    private static final Duration LOG_POLL = Duration.ofSeconds(1);

    private static final long PING_BYTES = 14;

    /** A primary that gets SIGTERM sends its replicas one {@code REPLCONF GETACK}. */
    private static final long GETACK_BYTES = 37;

    /** A primary pings once a second until it drops its silent replicas, which it does after the 60 s of {@code repl-timeout}. */
    private static final long MOST_PINGS = 70;

    /** The writes beyond one promotion, and the clause that reports them. */
    public record Loss(long offset, String sentence) {}

    @Override
    public void apply(Situation situation, Draft draft) {
        Map<NodeName, Loss> losses = losses(situation);
        losses.values().forEach(loss -> draft.losses().noteWrites(loss.sentence()));
        for (Member member : situation.live()) {
            Optional<ReplicationHistory> history = history(member);
            if (history.isEmpty() || member.pod().isEmpty()) {
                continue;
            }
            PodView pod = member.pod().get();
            SyncNote note = SyncNote.of(pod);
            boolean waits = awaitsLog(member, situation);
            if (waits) {
                draft.wakeWithin(LOG_POLL);
            }
            Loss loss = losses.get(member.name());
            SyncNote next = new SyncNote(
                    note.refusedSyncs() + (waits ? 0 : note.newRefusals(history.get())),
                    loss == null ? note.reportedOffset() : loss.offset());
            // No action of a plan runs before the status has the plan's losses.
            if (!next.equals(note)) {
                draft.act(new KubernetesAction.MarkPod(
                        pod.name(),
                        pod.uid(),
                        new TreeMap<>(),
                        new TreeMap<>(Map.of(SyncNote.ANNOTATION, next.text()))));
            }
        }
    }

    /** Returns the entries of {@link #UNREPORTED} for the next step. */
    public static Map<NodeName, Loss> losses(Situation situation) {
        String told =
                situation.cluster().published().flatMap(ClusterStatus::loss).orElse("");
        Map<NodeName, Loss> losses =
                new TreeMap<>(situation.cluster().memories().of(UNREPORTED));
        losses.values().removeIf(loss -> told.contains(loss.sentence()));
        for (Member member : situation.members().values()) {
            long reported = note(member).map(SyncNote::reportedOffset).orElse(-1L);
            divergences(member, situation).stream()
                    .filter(LostWritesRule::mayHaveWrites)
                    .max(Comparator.comparingLong(Divergence::offset))
                    .filter(found -> found.offset() > reported)
                    .ifPresent(found -> losses.put(member.name(), loss(member.shard(), member.name(), found)));
            losses.computeIfPresent(member.name(), (_, loss) -> loss.offset() > reported ? loss : null);
        }
        return losses;
    }

    /** Returns the entries of {@link #UNEXPLAINED} for the next step. */
    public static Map<NodeName, Instant> unexplained(Situation situation) {
        Map<NodeName, Instant> since = new TreeMap<>();
        situation.live().stream()
                .filter(LostWritesRule::hasUnexplainedRefusals)
                .forEach(member -> since.put(member.name(), unexplainedSince(member, situation)));
        return since;
    }

    private static Loss loss(ShardId shard, NodeName successor, Divergence found) {
        // Keys that expire and published messages move the offset, too, so even a known distance proves no write of a
        // client.
        String sentence = "shard " + shard.index() + " may have lost acknowledged writes: pod " + successor
                + " took over at replication offset " + found.offset();
        if (found.bytes().isEmpty()) {
            return new Loss(
                    found.offset(),
                    sentence + ", and the operator could not find out whether the former primary had further changes");
        }
        return new Loss(
                found.offset(),
                sentence + ", and the former primary had further changes, as after a network partition or a freeze");
    }

    private static List<Divergence> divergences(Member member, Situation situation) {
        Optional<ReplicationHistory> known = history(member);
        if (!member.live() || known.isEmpty()) {
            return List.of();
        }
        ReplicationHistory own = known.get();
        List<Divergence> all = new ArrayList<>(own.divergences());
        if (member.ownsSlots()) {
            // The report of a former primary counts although its pod is being deleted, or is gone.
            for (Member other : situation.shardOf(member).members()) {
                if (other.report() instanceof Reachable said
                        && history(other).map(ReplicationHistory::id).equals(Optional.of(own.previousId()))) {
                    all.add(new Divergence(
                            own.branchOffset(), OptionalLong.of(said.offset().bytes() - own.branchOffset())));
                }
            }
        }
        if (hasUnexplainedRefusals(member) && !awaitsLog(member, situation) && own.backlogHasBranch()) {
            all.add(new Divergence(own.branchOffset(), OptionalLong.empty()));
        }
        return List.copyOf(all);
    }

    private static boolean mayHaveWrites(Divergence divergence) {
        if (divergence.bytes().isEmpty()) {
            return true;
        }
        long bytes = divergence.bytes().getAsLong();
        return bytes > 0 && !arePings(bytes) && !arePings(bytes - GETACK_BYTES);
    }

    private static boolean arePings(long bytes) {
        return bytes >= 0 && bytes % PING_BYTES == 0 && bytes / PING_BYTES <= MOST_PINGS;
    }

    private static boolean hasUnexplainedRefusals(Member member) {
        return history(member)
                .flatMap(history -> note(member).filter(note -> note.newRefusals(history) > history.refusalsInLog()))
                .isPresent();
    }

    private static boolean awaitsLog(Member member, Situation situation) {
        return hasUnexplainedRefusals(member)
                && unexplainedSince(member, situation).plus(LOG_PATIENCE).isAfter(situation.now());
    }

    private static Instant unexplainedSince(Member member, Situation situation) {
        return situation.cluster().memories().get(UNEXPLAINED, member.name()).orElse(situation.now());
    }

    private static Optional<SyncNote> note(Member member) {
        return member.pod().map(SyncNote::of);
    }

    private static Optional<ReplicationHistory> history(Member member) {
        return member.report() instanceof Reachable said ? said.load().details().history() : Optional.empty();
    }
}
