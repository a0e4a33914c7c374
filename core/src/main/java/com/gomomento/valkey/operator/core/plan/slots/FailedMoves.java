package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Atomic moves of slots that a server agreed to and that failed afterwards. The command only queues a move, so its answer says
 * nothing. The reports of both ends show the result. Each further try between the same two nodes waits twice as long and has half
 * of the slots: the more is written to them meanwhile, the likelier a move fails.
 */
public final class FailedMoves {

    /** The longest pause between two tries, as long as each has fewer slots than the one before. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /** After this many failures a move has a single slot, so the next try is the same. Each costs the source a fork. */
    private static final int HALVINGS = 12;

    /** The longest pause between two tries that are the same. */
    private static final Duration MAX_DELAY_OF_SAME = Duration.ofMinutes(30);

    /** After this many failures in a row, the cause is taken to be permanent. */
    static final int NO_ACCIDENT = 3;

    /** Failures older than this are forgotten, because they belong to an earlier change. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    public static final Memory<Ends, Ledger.Setback> FAILURES = Memory.preventingRest("failed-slot-moves");

    /** The two primaries of a move. */
    public record Ends(NodeId source, NodeId target) {}

    private FailedMoves() {}

    /**
     * Reports that the last moves between two nodes failed, if they did.
     *
     * @return whether the next try is not due yet
     */
    static boolean mustWait(LiveMember source, LiveMember target, Situation situation, Draft draft) {
        int count = inARow(source, target.id());
        Instant noticed = noticed(source, target.id(), count, situation);
        if (count == 0 || noticed.plus(pause(count)).plus(RECENT).isBefore(situation.now())) {
            return false;
        }
        if (count >= NO_ACCIDENT) {
            // A newer release or more memory may help, and both come with new pods.
            draft.resharding().waitForPods();
        }
        String why = why(source, target);
        draft.because(
                Reason.Kind.REFUSED,
                "slots could not be moved from " + source.name() + " to " + target.name() + ", " + count
                        + (count == 1 ? " time: " : " times in a row: ") + why);
        draft.tellOnce(
                source.name() + " " + target.name(),
                count + " " + why,
                Journal.Level.WARN,
                "operator.controller.slots",
                "slot migration failed, will retry",
                "node",
                source.name().value(),
                "target",
                target.name().value(),
                "failures",
                count,
                "error",
                why);
        Instant due = noticed.plus(pause(count));
        if (due.isAfter(situation.now())) {
            draft.wakeBy(due);
            return true;
        }
        return false;
    }

    private static Duration pause(int count) {
        return count <= HALVINGS
                ? Backoff.after(count, Duration.ofSeconds(1), MAX_DELAY)
                : Backoff.after(count - HALVINGS + 1, MAX_DELAY, MAX_DELAY_OF_SAME);
    }

    /** Returns why the last move between two nodes failed, if it did. */
    static Optional<String> lastFailure(LiveMember source, LiveMember target) {
        return inARow(source, target.id()) == 0 ? Optional.empty() : Optional.of(why(source, target));
    }

    /**
     * Returns how many slots the next move between two nodes may have. That is half of those of the last failed move, and twice
     * as many again after each successful one.
     *
     * @param most the limit if no move has failed
     */
    static int atMost(int most, Member source, LiveMember target) {
        int slots = 0;
        List<SlotMigration> latestFirst = ended(source, target.id()).toList();
        for (SlotMigration migration : latestFirst.reversed()) {
            slots = migration.failed() ? Math.max(1, migration.slots().size() / 2) : Math.min(most, 2 * slots);
        }
        return slots == 0 ? most : slots;
    }

    /** Returns how often moves between each pair of nodes have failed in a row, and since when it is so many. */
    public static Map<Ends, Ledger.Setback> failures(Situation situation, List<Action> planned) {
        Map<Ends, Ledger.Setback> failures = new LinkedHashMap<>();
        for (LiveMember source : situation.live()) {
            if (source.report().migrations().isEmpty()) {
                continue;
            }
            migrations(source).map(SlotMigration::target).distinct().forEach(target -> {
                int count = inARow(source, target);
                if (count > 0) {
                    // A server lists only its latest moves, so a further failure may not raise their count.
                    Instant noticed = triesAgain(source, target, planned)
                            ? situation.now()
                            : noticed(source, target, count, situation);
                    failures.put(new Ends(source.id(), target), new Ledger.Setback(count, noticed));
                }
            });
        }
        return failures;
    }

    private static boolean triesAgain(Member source, NodeId target, List<Action> planned) {
        return planned.stream()
                .anyMatch(action -> action instanceof ValkeyAction.MoveSlots move
                        && move.node().equals(source.name())
                        && move.target().nodeId().equals(target));
    }

    private static Instant noticed(LiveMember source, NodeId target, int count, Situation situation) {
        return situation
                .recall(FAILURES, new Ends(source.id(), target))
                .filter(known -> known.count() == count)
                .map(Ledger.Setback::noticedAt)
                .orElse(situation.now());
    }

    private static int inARow(Member source, NodeId target) {
        return (int) ended(source, target).takeWhile(SlotMigration::failed).count();
    }

    /**
     * Returns the moves that have ended, the latest first, as servers report them. A move that is under way has not failed yet.
     */
    private static Stream<SlotMigration> ended(Member source, NodeId target) {
        return migrations(source).filter(migration -> migration.target().equals(target) && !migration.active());
    }

    private static Stream<SlotMigration> migrations(Member source) {
        return source.answer().map(Reachable::migrations).orElseGet(List::of).stream()
                .filter(SlotMigration::outgoing);
    }

    /**
     * Returns the reason of the last failure. The source often knows only that the target has closed the connection. Then the
     * target knows why.
     */
    private static String why(LiveMember source, LiveMember target) {
        Optional<String> ofTarget = target.report().migrations().stream()
                .filter(migration -> !migration.outgoing() && migration.source().equals(source.id()))
                .findFirst()
                .filter(SlotMigration::failed)
                .map(SlotMigration::message);
        Optional<String> ofSource = migrations(source)
                .filter(migration -> migration.target().equals(target.id()) && migration.failed())
                .findFirst()
                .map(SlotMigration::message);
        return ofTarget.filter(words -> !words.isBlank() && !words.startsWith("Connection lost"))
                .or(() -> ofSource.filter(words -> !words.isBlank()))
                .orElse("the server gives no reason");
    }
}
