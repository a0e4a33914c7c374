package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.situation.BackupSources;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts and stops the mover of a restore or an import, as the published status asks, and the mover of a {@link StoreListing}. */
public final class Movers {
    /** A kubelet that has not ended a pod this long after its deadline is stuck or cut off. */
    private static final Duration OVERDUE = Duration.ofSeconds(5);

    private Movers() {}

    /** Returns the next writes. */
    public static List<BackupAction> actions(Situation situation) {
        Optional<Fill> fill =
                Filling.of(situation).or(() -> RestoreStart.ordered(situation)).filter(Fill::needsMover);
        BackupView view = situation.cluster().kubernetes().backups();
        boolean cutOver = Filling.isToCutOver(situation);
        boolean restores =
                fill.filter(asked -> asked.user() == MoverUser.RESTORE).isPresent();
        Optional<MoverTask> listing = restores ? Optional.empty() : StoreListing.wanted(situation);
        List<BackupAction> actions = new ArrayList<>();
        for (Mover mover : view.movers()) {
            Optional<Fill> its = fill.filter(
                    asked -> asked.user() == mover.user() && asked.token().equals(mover.token()));
            boolean wanted = its.isPresent()
                    || listing.filter(task -> task.token().equals(mover.token()))
                            .isPresent();
            if (!wanted && (mover.user() == MoverUser.RESTORE || mover.user() == MoverUser.IMPORT)) {
                stop(mover, situation.now()).ifPresent(actions::add);
            } else if (its.filter(Fill::isBootstrapping).isPresent() && mover.cutOver() != cutOver) {
                actions.add(new BackupAction.CutOver(mover, cutOver));
            }
        }
        fill.filter(asked -> asked.state() == Fill.State.PENDING
                        && view.mover(asked.user()).isEmpty())
                // A backup must not read servers whose keys are being replaced.
                .filter(asked -> asked.inPlace().isEmpty()
                        || BackupSources.mover(situation).isEmpty())
                .flatMap(asked -> task(asked, situation))
                .or(() -> view.mover(MoverUser.RESTORE).isEmpty() ? listing : Optional.empty())
                .ifPresent(task -> actions.add(new BackupAction.Start(task)));
        return actions;
    }

    private static Optional<MoverTask> task(Fill fill, Situation situation) {
        if (!(FillSource.of(fill, situation) instanceof FillSource.Known source)) {
            return Optional.empty();
        }
        return MoverShards.of(fill.lost().map(Fill.Lost::slots).orElse(SlotSet.ALL), situation)
                .filter(shards -> FillAttempts.inputs(source, shards)
                        .equals(fill.attempt().inputs()))
                .filter(shards -> shards.withoutUser(situation).isEmpty())
                .map(shards ->
                        shards.task(fill.token(), source.job(), fill.attempt().number(), situation));
    }

    /** Returns the deletion of a mover's pod; empty while its kubelet still has time for an earlier one. */
    static Optional<BackupAction> stop(Mover mover, Instant now) {
        if (mover.silent()) {
            // No kubelet would confirm its end, and the next mover needs its name. If it lives on, the next attempt's
            // password locks it out of the servers, and the next backup's marker out of the store.
            return Optional.of(new BackupAction.Stop(mover, true));
        }
        return mover.deadline()
                        .filter(deadline -> deadline.plus(OVERDUE).isAfter(now))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(new BackupAction.Stop(mover, mover.deadline().isPresent()));
    }
}
