package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.ClusterMetadata;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.KeyDrop;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/** {@code status.backup}, and the conditions {@code BackupFailing} and {@code KeysDropped}. */
final class BackupHealth {
    private static final String FAILING = "BackupFailing";

    /** A rolling update or a resharding may keep a backup waiting for some minutes. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private BackupHealth() {}

    static Optional<BackupSummary> summary(Situation situation, Draft draft) {
        BackupView view = situation.cluster().kubernetes().backups();
        Optional<BackupSummary> before = situation.cluster().published().flatMap(status -> status.backup());
        if (before.isEmpty()
                && view.backups().isEmpty()
                && situation.spec().backup().isEmpty()) {
            return Optional.empty();
        }
        Optional<Backup> newest = DataHistory.goodBackups(situation).stream().findFirst();
        String told =
                situation.cluster().published().flatMap(ClusterStatus::loss).orElse("");
        boolean loses =
                (draft.losses().haveNewData(told) || !draft.fill().lost().isEmpty())
                        && !draft.fill().isBootstrapping();
        // The backups from before a restore are the way to undo it.
        loses |= Filling.of(situation).flatMap(Fill::inPlace).isPresent()
                && !draft.fill().replacesAllKeys();
        Optional<Instant> next = next(before.flatMap(BackupSummary::next), view, situation, draft);
        next.filter(situation.now()::isBefore).ifPresent(draft::wakeBy);
        Optional<Instant> now = Optional.of(situation.now().truncatedTo(ChronoUnit.SECONDS));
        return Optional.of(new BackupSummary(
                newest.map(Backup::takenOrCreatedAt),
                newest.map(Backup::name),
                next,
                loses ? now : before.flatMap(BackupSummary::lastLoss),
                empties(situation, draft) ? now : before.flatMap(BackupSummary::lastEmptied),
                JournalHealth.status(before.flatMap(BackupSummary::continuous), situation, draft)));
    }

    /** True if lost slots open to clients without the data of the cluster's own journal. */
    private static boolean empties(Situation situation, Draft draft) {
        Optional<Fill> fill = draft.fill().next();
        if (fill.filter(Fill::isUnfinished).isPresent()) {
            return false;
        }
        return !draft.fill().lost().isEmpty()
                || (Filling.of(situation).flatMap(Fill::lost).isPresent()
                        && fill.flatMap(Fill::backup)
                                .flatMap(JournalTime::named)
                                .flatMap(JournalTime::journal)
                                .filter(situation.metadata().uid()::equals)
                                .isEmpty());
    }

    /** Returns when the next backup is due. A past time stays until its backup exists, or until another backup waits or runs in its place. */
    private static Optional<Instant> next(Optional<Instant> before, BackupView view, Situation situation, Draft draft) {
        if (!situation.hasBeenActive() || draft.fill().isBootstrapping()) {
            return Optional.empty();
        }
        ClusterMetadata cluster = situation.metadata();
        return situation
                .spec()
                .backup()
                .flatMap(BackupSpec::schedule)
                .flatMap(schedule -> before.filter(due ->
                                !due.isAfter(situation.now()) && view.current().isEmpty())
                        .filter(due -> {
                            String name = Backup.scheduledName(cluster.key().name(), cluster.uid(), due);
                            return view.backups().stream()
                                    .noneMatch(backup -> backup.name().equals(name));
                        })
                        .or(() -> schedule.after(situation.now())));
    }

    static Optional<ClusterStatus.Condition> condition(Optional<BackupSummary> summary, Situation situation) {
        Optional<BackupView> view = situation.cluster().kubernetes().details().backups();
        if (situation.spec().backup().isEmpty()) {
            return Optional.empty();
        }
        BackupSpec spec = situation.spec().backup().get();
        if (spec.fault().isPresent() || view.isEmpty()) {
            return Optional.of(failing("Misconfigured", spec.fault().orElse(BackupView.UNREADABLE)));
        }
        if (wouldShareFolder(spec, situation)) {
            return Optional.of(
                    failing(
                            "Misconfigured",
                            "spec.backup.store is the store that this standby follows, so its backups would be refused after a promotion; give it a prefix of its own"));
        }
        Optional<String> failure = failed(situation);
        if (failure.isPresent()) {
            return Optional.of(failing("Failed", failure.get()));
        }
        // The backup that has fallen due during a hibernation is created in the step that ends it.
        if (situation.spec().hibernate()
                || situation
                        .cluster()
                        .published()
                        .flatMap(status -> status.condition(ClusterStatus.HIBERNATING))
                        .isPresent()) {
            return Optional.empty();
        }
        return overdue(spec, view.get(), situation.now())
                .or(() -> summary.flatMap(BackupSummary::next).flatMap(due -> missed(due, situation)))
                .map(sentence -> failing("Overdue", sentence))
                .or(() -> summary.flatMap(BackupSummary::continuous)
                        .flatMap(journal -> JournalHealth.fault(journal, situation))
                        .map(sentence -> failing("JournalBehind", sentence)));
    }

    private static boolean wouldShareFolder(BackupSpec spec, Situation situation) {
        return Filling.isStandby(situation)
                && situation
                        .spec()
                        .bootstrap()
                        .flatMap(Bootstrap::fromStore)
                        .filter(source -> source.store().isSamePlace(spec.store()))
                        .isPresent()
                && !DataHistory.mayWrite(spec.store(), situation);
    }

    /** Returns the condition {@code KeysDropped}, until the user has answered it. A loss that the operator has reported needs no second warning. */
    static Optional<ClusterStatus.Condition> keyDrop(Optional<BackupSummary> summary, Situation situation) {
        Instant loss = summary.flatMap(BackupSummary::lastLoss).orElse(Instant.MIN);
        return KeyDrop.latest(situation
                        .cluster()
                        .kubernetes()
                        .backups()
                        .good(situation.metadata().uid()))
                .filter(drop -> drop.earlier().getFirst().keep().isEmpty()
                        && drop.earlier().getFirst().createdAt().isAfter(loss))
                .map(drop -> new ClusterStatus.Condition(
                        "KeysDropped",
                        true,
                        "BackupsKept",
                        drop.sentence(situation.metadata().key())));
    }

    private static ClusterStatus.Condition failing(String reason, String message) {
        return new ClusterStatus.Condition(FAILING, true, reason, message);
    }

    private static Optional<String> failed(Situation situation) {
        return DataHistory.backups(situation)
                .filter(backup -> !backup.isUnfinished()
                        && backup.clusterRef().equals(situation.metadata().key().name()))
                .max(Comparator.comparing(Backup::createdAt))
                .filter(backup -> backup.status().state() == BackupStatus.State.FAILED)
                .map(backup -> "ValkeyBackup " + backup.name() + " has failed: "
                        + backup.status().message());
    }

    /** Returns a message if the current backup is late. A large backup may take hours, so a running one is late only when the next is due. */
    private static Optional<String> overdue(BackupSpec spec, BackupView view, Instant now) {
        boolean copies = view.mover(MoverUser.BACKUP).filter(Mover::isAtWork).isPresent();
        return view.current()
                .filter(backup -> backup.createdAt().plus(PATIENCE).isBefore(now))
                .filter(backup -> !copies
                        || spec.schedule()
                                .flatMap(times -> times.after(backup.createdAt()))
                                .filter(now::isAfter)
                                .isPresent())
                .map(backup -> "ValkeyBackup " + backup.name() + " from " + backup.createdAt()
                        + " is not Completed yet; its status says why");
    }

    private static Optional<String> missed(Instant due, Situation situation) {
        Optional<String> refusal = Optional.ofNullable(
                        situation.ledger().refusals().get(BackupAction.Create.KEY))
                .filter(Ledger.Refusal::definite)
                .map(last -> ": " + last.reason());
        return due.plus(PATIENCE).isBefore(situation.now()) || (refusal.isPresent() && due.isBefore(situation.now()))
                ? Optional.of("the backup that was due at " + due + " has not begun" + refusal.orElse(""))
                : Optional.empty();
    }
}
