package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.ClusterMetadata;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gap: the note for a later cluster of this name is out of date.
 *
 * <p>Action: write it to the ValkeyCluster and to the ConfigMap. A cluster that continues an earlier one is told what has become of that
 * one's data.
 *
 * <p>Evidence: the status, and the note of the earlier cluster.
 *
 * <p>Guard: the objects' UIDs.
 *
 * <p>Invariants: S17, S31.
 */
public final class ClusterNoteRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        situation.cluster().kubernetes().details().objects().ifPresent(view -> {
            note(view, situation, draft);
            tell(situation.metadata().earlierClusters(view), situation, draft);
        });
    }

    private static void note(ObjectView view, Situation situation, Draft draft) {
        ClusterMetadata cluster = situation.metadata();
        boolean served = situation.formed() && !draft.fill().isBootstrapping();
        // Without a restore or an import, there is nothing to say about a cluster before it serves.
        if (view.config().isEmpty()
                || cluster.deleting()
                || (!served && situation.spec().bootstrap().isEmpty())) {
            return;
        }
        ClusterNote note = cluster.wantedNote(view, served).with(DataHistory.ancestry(situation));
        Marks.Change change = Marks.Change.setting(Metadata.of(Map.of(), Map.of(ClusterNote.ANNOTATION, note.text())));
        List<ObjectRef> outdated = new ArrayList<>();
        if (!view.config().get().note().equals(Optional.of(note))) {
            outdated.add(view.config().get().object());
        }
        if (!cluster.note().equals(Optional.of(note))) {
            outdated.add(new ObjectRef(ObjectRef.Kind.CLUSTER, cluster.key().name(), cluster.uid(), ""));
        }
        outdated.forEach(object -> draft.actQuietly(new ObjectAction.Mark(object, "the note for a restore", change)));
    }

    private static void tell(List<String> earlier, Situation situation, Draft draft) {
        boolean skipped = situation.spec().bootstrap().isPresent()
                && situation.formed()
                && (!earlier.isEmpty() || draft.fill().next().isEmpty());
        if (skipped && !situation.volumes().areInherited()) {
            draft.advise(
                    "spec.bootstrap was not used, because this cluster continues an earlier one of its name; remove the field");
        }
        BackupView backups = situation.cluster().kubernetes().backups();
        if (!draft.fill().lost().isEmpty()
                && Filling.onShardLoss(situation) == BackupSpec.OnShardLoss.EMPTY
                && backups.good(situation.metadata().uid()).isEmpty()) {
            DataHistory.goodBackups(situation).stream()
                    .filter(backups.backups()::contains)
                    .findFirst()
                    .ifPresent(
                            backup -> draft.losses()
                                    .explain(
                                            "ValkeyBackup " + backup.name()
                                                    + " has the data of the earlier cluster of this name; kubectl valkey restore puts it in place of the present data of all shards"));
        }
    }
}
