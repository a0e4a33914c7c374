package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.ServiceNames;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gap: a new cluster lacks the data of {@code spec.bootstrap}, lost slots are not to come back empty, or RestoreRequestRule has begun a
 * restore into the running cluster.
 *
 * <p>Action: say in the status which shards are closed to clients, and which attempt a mover is to make. The servers are closed before
 * the next plan, and the mover is started after it.
 *
 * <p>Evidence: the mover reports that it is done, and the primaries are those that it wrote to.
 *
 * <p>Guard: the status is written only over the one that was read. A server has the mover's user only while it is closed.
 *
 * <p>Invariants: S26, S27.
 */
public final class FillRule implements Rule.Repair {
    static final String OPENING = "opening the shards to clients";

    private static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation
                .cluster()
                .access()
                .users()
                .filter(users -> !users.leftClosed().isEmpty())
                .isPresent()) {
            draft.losses()
                    .noteData(
                            "the earlier cluster was deleted during a restore or a refill, so its pods may have only a part of the keys"
                                    + "; kubectl valkey restore puts a backup in place of the data of all shards");
        }
        if (draft.volumes().inherits()) {
            return;
        }
        Optional<Fill> before = situation.cluster().published().flatMap(status -> status.fill());
        Optional<Fill> after = needed(draft.fill().next(), situation, draft)
                .map(fill -> fill.isUnfinished() ? next(fill, situation, draft) : fill);
        draft.fill().publish(after);
        after.filter(fill -> fill.isUnfinished() || !after.equals(before))
                .ifPresent(fill -> tell(fill, situation, draft));
        if (!before.map(FillRule::orders).equals(after.map(FillRule::orders))) {
            draft.wakeWithin(Duration.ZERO);
        }
    }

    /** Returns the part of a fill on which the next step acts. */
    private static List<Object> orders(Fill fill) {
        return List.of(fill.isUnfinished(), fill.lost(), fill.attempt());
    }

    private static Optional<Fill> needed(Optional<Fill> before, Situation situation, Draft draft) {
        int attempts = draft.fill().attempts();
        Optional<Fill> unfinished = before.filter(Fill::isUnfinished);
        if (unfinished.flatMap(Fill::inPlace).isPresent()) {
            return unfinished;
        }
        Optional<MoverUser> asked = situation
                .spec()
                .bootstrap()
                .map(bootstrap -> bootstrap instanceof Bootstrap.Import ? MoverUser.IMPORT : MoverUser.RESTORE);
        if (!situation.formed() || unfinished.filter(Fill::isBootstrapping).isPresent()) {
            if (asked.isEmpty()) {
                // Once slots have owners, the servers may hold a part of the data, and stay closed whatever the spec
                // says.
                return situation.formed() ? unfinished : Optional.empty();
            }
            MoverUser user = asked.get();
            return unfinished
                    .filter(fill -> fill.user() == user)
                    .or(() -> Optional.of(Fill.begin(user, Optional.empty(), attempts)));
        }
        SlotSet lost = draft.fill().lost();
        if (lost.isEmpty() || !Filling.closesLostSlots(situation)) {
            return before;
        }
        Fill fill = unfinished.orElseGet(
                () -> Fill.begin(MoverUser.RESTORE, Optional.of(new Fill.Lost(lost, List.of())), attempts));
        return Optional.of(FillAttempts.interrupted(fill, fill.message())
                .with(fill.lost().orElseThrow().plus(lost, draft.fill().claimants())));
    }

    private static Fill next(Fill before, Situation situation, Draft draft) {
        Optional<MoverShards> shards =
                MoverShards.of(before.lost().map(Fill.Lost::slots).orElse(SlotSet.ALL), situation);
        // A migration that somebody else has begun may have taken lost slots to another shard.
        List<ShardId> owners = shards.stream()
                .flatMap(found -> found.shards().stream())
                .map(Shard::id)
                .toList();
        Fill fill = before.lost()
                .map(lost -> before.with(lost.plus(SlotSet.EMPTY, owners)))
                .orElse(before);
        // A mover that runs keeps its connection to the old server. The next one would empty the cluster first.
        Optional<FillSource> itself = fill.isBootstrapping() && !fill.needsMover()
                ? ServiceNames.importFromItself(situation).map(FillSource.Awaited::new)
                : Optional.empty();
        return switch (itself.orElseGet(() -> FillSource.of(fill, situation))) {
            case FillSource.Awaited(String sentence) -> {
                draft.because(Reason.Kind.BLOCKED, sentence);
                yield FillAttempts.interrupted(fill, sentence);
            }
            case FillSource.None(String sentence) -> {
                draft.losses().explain(sentence);
                // Until the slots have owners, each plan would find them lost again. With Empty, that may begin no
                // refill.
                boolean over = shards.isPresent() || !Filling.closesLostSlots(situation);
                yield FillAttempts.interrupted(fill.replaysJournal() ? fill.from(Optional.empty()) : fill, sentence)
                        .in(over ? Fill.State.COMPLETED : Fill.State.PENDING, sentence);
            }
            case FillSource.Known source -> {
                Fill after = new FillAttempts(source, shards, situation).next(fill, isSettled(fill, situation, draft));
                if (fill.lost().isPresent() && beginsWithAnotherSource(fill, after)) {
                    draft.losses().explain(BackupWords.age(source, situation));
                }
                yield after;
            }
        };
    }

    /** A new cluster can settle before its mover starts, because no client waits for it. */
    private static boolean isSettled(Fill fill, Situation situation, Draft draft) {
        if (Filling.isStandby(situation)) {
            // It waits for its own rolling update or resharding, and for no trouble that may last.
            return Filling.isToCutOver(situation)
                    || draft.reasons().isEmpty()
                    || draft.reasons().stream().anyMatch(reason -> reason.kind() != Reason.Kind.PROGRESS);
        }
        // A refused write may never settle: the old servers' chart can have an object of the same name until the
        // cut-over.
        return !fill.isBootstrapping()
                || draft.reasons().stream().allMatch(reason -> reason.kind() == Reason.Kind.REFUSED);
    }

    /** True if this attempt reads another source than the last. Plain files have no name, so each attempt counts that follows no failure. */
    private static boolean beginsWithAnotherSource(Fill before, Fill after) {
        return (!after.backup().equals(before.backup()) && !(after.replaysJournal() && before.replaysJournal()))
                || (after.backup().isEmpty()
                        && after.attempt().number() != before.attempt().number()
                        && after.attempt().failures() == 0);
    }

    private static void tell(Fill fill, Situation situation, Draft draft) {
        if (!fill.isUnfinished()) {
            draft.progress(Draft.Rank.OPERATION, OPENING);
            draft.tell(
                    Journal.Level.INFO,
                    BackupWords.TARGET,
                    fill.user().purpose() + " completed",
                    "keys",
                    fill.progress().keys());
            return;
        }
        // An import may follow for days, and each step asks the closed servers for their users.
        boolean idles = fill.state().hasFirstCopy() && !Filling.isToCutOver(situation);
        boolean soon = !idles && (fill.needsMover() || fill.attempt().retryAt().isPresent());
        draft.wakeWithin(soon ? POLL : POLL.multipliedBy(5));
        Stream.of(BackupAction.Start.key(fill.user()), BackupAction.CutOver.KEY)
                .flatMap(key -> situation.ledger().whyRefused(key).stream())
                .forEach(sentence -> draft.because(Reason.Kind.REFUSED, sentence));
        if (draft.reasons().stream().anyMatch(reason -> reason.text().equals(fill.message()))) {
            return;
        }
        if (fill.lost().isPresent()) {
            boolean stuck = fill.state() == Fill.State.FAILED
                    && fill.replaysJournal()
                    && situation.spec().keepsJournal();
            draft.because(
                    Reason.Kind.UNSERVED,
                    fill.message()
                            + (stuck
                                    ? "; to restore the newest backup instead, set spec.backup.continuous to false"
                                    : ""));
        } else if (fill.state() == Fill.State.FAILED || fill.attempt().retryAt().isPresent()) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    fill.message()
                            + fill.inPlace()
                                    .map(restore ->
                                            "; the cluster stays closed until this or another restore is complete, and ValkeyBackup "
                                                    + restore.undoBackup() + " has its data from before")
                                    .orElse(""));
        } else {
            draft.progress(Draft.Rank.OPERATION, fill.message());
        }
    }
}
