package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.backup.BackupRuns;
import com.gomomento.valkey.operator.core.plan.backup.Expiry;
import com.gomomento.valkey.operator.core.plan.backup.JournalRuns;
import com.gomomento.valkey.operator.core.plan.backup.Movers;
import com.gomomento.valkey.operator.core.plan.backup.StoreListing;
import com.gomomento.valkey.operator.core.plan.backup.UndoBackup;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import com.gomomento.valkey.operator.core.plan.server.SpecFromPods;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UpgradeBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides what is written for backups, restores and imports after a plan has run. A pure function. It acts only on the status that was
 * published before the step, so the next step can go on after a crash between any two writes.
 */
public final class BackupPlanner {
    private BackupPlanner() {}

    /**
     * Returns the next writes.
     *
     * @param published the status from before the step
     * @param plan what {@link Planner} has made of the same observation
     * @param ledger what is remembered after the plan's actions
     */
    public static List<BackupAction> actions(
            ClusterDeclaration declaration,
            Observation observation,
            ClusterStatus published,
            Plan plan,
            Ledger ledger,
            Instant now) {
        Optional<BackupView> seen = observation.kubernetes().details().backups();
        if (seen.isEmpty() || declaration.paused() || observation.kubernetes().isCollected(declaration)) {
            return List.of();
        }
        BackupView view = seen.get();
        List<BackupAction> actions = new ArrayList<>();
        nextBackup(published)
                .filter(due -> !declaration.hibernate()
                        && !due.isAfter(now)
                        && nextBackup(plan.status()).equals(Optional.of(due)))
                .ifPresent(due -> actions.add(new BackupAction.Create(
                        Backup.scheduledName(declaration.key().name(), declaration.uid(), due))));
        // Most steps involve no mover, and need not analyze the members a second time.
        if (published.unfinishedFill().isPresent()
                || view.hasWork()
                || view.mover(MoverUser.JOURNAL).isPresent()
                || declaration.backup().filter(BackupSpec::continuous).isPresent()
                || ledger.lastGood()
                        .filter(spec -> UpgradeBackup.mayBeDue(published, spec))
                        .isPresent()
                || Filling.preparing(published).isPresent()
                || declaration.requests().containsKey(StoreListing.ANNOTATION)) {
            Memories memories = ledger.memories();
            ObservedCluster cluster =
                    ObservedCluster.of(declaration, observation, Optional.of(published), ledger, memories, now);
            // Backups and refills go on while the spec can't be used.
            ledger.lastGood()
                    .map(spec -> Situation.of(declaration, spec, Situation.Basis.DECLARED, cluster))
                    .or(() -> SpecFromPods.of(declaration, observation)
                            .map(spec -> Situation.of(declaration, spec, Situation.Basis.PODS, cluster)))
                    .ifPresent(situation -> {
                        actions.addAll(Movers.actions(situation));
                        actions.addAll(JournalRuns.actions(situation));
                        UndoBackup.creation(situation).ifPresent(actions::add);
                        UpgradeBackup.creation(situation).ifPresent(actions::add);
                        actions.addAll(BackupRuns.actions(
                                situation, plan.actions().stream().anyMatch(BackupPlanner::changesServers)));
                    });
        }
        // A step runs only the first actions, and a deletion that a finalizer holds comes again each time.
        actions.addAll(Expiry.actions(declaration.uid(), declaration.backup(), view, published, now));
        view.backups().stream()
                .filter(backup -> !backup.note().written())
                .forEach(backup -> actions.add(new BackupAction.WriteStatus(backup, backup.status())));
        return List.copyOf(actions);
    }

    /**
     * Returns the view with {@link BackupView#ofAncestors}. An adapter calls this last, when the view has backups, volumes and objects.
     *
     * @param backupsOf gives the ValkeyBackups of the cluster's namespace that have a name as their {@code clusterRef}
     */
    public static KubernetesView withBackupsOfAncestors(
            KubernetesView view, ClusterDeclaration cluster, Function<String, List<Backup>> backupsOf) {
        List<Backup> others = DataHistory.otherClusters(cluster, view).stream()
                .flatMap(name -> backupsOf.apply(name).stream())
                .filter(Backup::isGood)
                .toList();
        if (others.isEmpty()) {
            return view;
        }
        return view.details()
                .backups()
                .map(own -> view.withBackups(
                        new BackupView(own.backups(), own.referred(), own.movers(), others, own.requested())))
                .orElse(view);
    }

    /** Returns the writes for ValkeyBackups whose cluster does not exist. */
    public static List<BackupAction.WriteStatus> withoutCluster(List<Backup> backups) {
        return BackupRuns.withoutCluster(backups);
    }

    private static Optional<Instant> nextBackup(ClusterStatus status) {
        return status.backup().flatMap(BackupSummary::next);
    }

    private static boolean changesServers(Action action) {
        return action instanceof ValkeyAction
                || action instanceof ResizePod
                || action instanceof KubernetesAction.CreateMember
                || action instanceof KubernetesAction.DeletePod;
    }
}
