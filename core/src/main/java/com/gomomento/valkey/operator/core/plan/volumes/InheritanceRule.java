package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.RestoreNames;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.ClusterMetadata;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gap: a cluster with {@code spec.storage} has no members, and a deleted cluster of the same name has left volumes. Or it has taken
 * over pods that use such volumes.
 *
 * <p>Action: note on them that they are this cluster's. Until then no pod is created. RecoveryRule then starts the shards from them.
 * Note on the cluster's own volumes where their data comes from.
 *
 * <p>Evidence: they have the cluster's name and mode, no owner, and are all from one cluster or from the one whose volumes it was taking over.
 *
 * <p>Guard: the volume has not changed since it was seen.
 *
 * <p>Invariants: S17, S29.
 */
public final class InheritanceRule implements Rule.Repair {
    /** On a volume during a restore into the running cluster: the ValkeyBackup with the data from before. */
    private static final String HALF_RESTORED = Markers.PREFIX + "half-restored";

    /** On a volume: has any value while its shard waits for a refill, or gets one. */
    private static final String HALF_REFILLED = Markers.PREFIX + "half-refilled";

    /** On a volume after a restore into the running cluster: the fingerprint of {@code spec.bootstrap}, which the ancestry no longer names. */
    private static final String OLD_BOOTSTRAP = Markers.PREFIX + "old-bootstrap";

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.volumes();
        if (volumes.areInherited() && situation.spec().bootstrap().isPresent()) {
            draft.advise(
                    "spec.bootstrap was not used, because the cluster has started from the volumes of a deleted one; remove the field, or delete the cluster and its PersistentVolumeClaims and create it again");
        }
        noteAncestry(situation, draft);
        List<Volume> left = volumes.left();
        if (left.isEmpty()) {
            return;
        }
        List<Volume> mounted = situation.members().values().stream()
                .flatMap(member -> member.pod().flatMap(_ -> volumes.of(member)).stream())
                .filter(left::contains)
                .toList();
        if (!mounted.isEmpty()) {
            // Only the mounted volumes show which cluster left the others, so they are taken over last.
            List<Volume> others = left.stream()
                    .filter(volume -> !mounted.contains(volume)
                            && formerCluster(volume).equals(formerCluster(mounted.getFirst())))
                    .toList();
            draft.volumes().inherit();
            takeOver(others.isEmpty() ? mounted : others, situation, draft);
            return;
        }
        boolean blank = situation.members().isEmpty()
                && Filling.of(situation).isEmpty()
                && volumes.all().stream().allMatch(volume -> VolumeNotes.has(volume, VolumeNotes.LEFT_BY));
        if (!blank || situation.spec().storage().isEmpty()) {
            draft.advise("a deleted cluster of this name has left PersistentVolumeClaim " + named(left)
                    + ", which this cluster does not use; delete what you no longer need");
            return;
        }
        draft.volumes().inherit();
        // A cluster may have been deleted while it took over volumes. Only the volumes that it had taken over record
        // that, so they are taken over last.
        Set<String> succeeded = succeeded(left);
        List<Volume> passedOver = left.stream()
                .filter(volume -> succeeded.contains(formerCluster(volume)))
                .toList();
        refusal(left, situation)
                .or(() -> question(left, situation))
                .ifPresentOrElse(
                        sentence -> draft.because(Reason.Kind.INPUT, sentence),
                        () -> takeOver(passedOver.isEmpty() ? left : passedOver, situation, draft));
    }

    /** Returns the UIDs of the clusters from which a later cluster has taken over some volumes, and has left them, too. */
    private static Set<String> succeeded(List<Volume> left) {
        return left.stream()
                .filter(volume -> VolumeNotes.has(volume, VolumeNotes.LEFT_BY))
                .map(volume -> VolumeNotes.text(volume, VolumeNotes.LEFT_BY))
                .collect(Collectors.toSet());
    }

    /** Writes the ancestry on each volume. Only volumes outlive a deleted cluster, so the next cluster learns from them which backups apply. */
    private static void noteAncestry(Situation situation, Draft draft) {
        List<Volume> own = situation.volumes().all();
        if (!own.isEmpty() && !Filling.isNew(situation)) {
            Ancestry data = DataHistory.ancestry(situation);
            String ancestry = data.text();
            Optional<Fill> fill = Filling.of(situation);
            Optional<Fill> refill = fill.filter(any -> any.lost().isPresent());
            String restoring =
                    fill.flatMap(Fill::inPlace).map(Fill.InPlace::undoBackup).orElse("");
            for (Volume volume : own) {
                draft.volumes().note(volume, VolumeNotes.ANCESTRY, ancestry);
                draft.volumes().note(volume, HALF_RESTORED, restoring);
                boolean refilling =
                        refill.filter(any -> any.closes(volume.shard())).isPresent();
                draft.volumes().note(volume, HALF_REFILLED, refilling ? "true" : "");
                if (!restoring.isEmpty()
                        || (data.replacedAt().isPresent() && !VolumeNotes.has(volume, OLD_BOOTSTRAP))) {
                    draft.volumes().note(volume, OLD_BOOTSTRAP, bootstrap(situation));
                }
            }
        }
    }

    private static void takeOver(List<Volume> left, Situation situation, Draft draft) {
        draft.because(
                Reason.Kind.PROGRESS,
                "taking over " + Count.of(left.size(), "volume") + " of a deleted cluster of this name");
        left.stream()
                .map(volume -> VolumeNotes.text(volume, HALF_RESTORED))
                .filter(backup -> !backup.isEmpty())
                .findFirst()
                .ifPresent(backup -> draft.losses()
                        .noteData(
                                "the earlier cluster was deleted during a restore, so its volumes may have only a part of the keys"
                                        + "; repeat that restore, or restore ValkeyBackup " + backup
                                        + ", which has the data from before"));
        left.stream()
                .filter(volume -> VolumeNotes.has(volume, HALF_REFILLED))
                .map(Volume::shard)
                .distinct()
                .forEach(
                        shard -> draft.losses()
                                .noteData(
                                        "the earlier cluster was deleted before it had refilled shard " + shard.index()
                                                + ", so that shard lacks keys; kubectl valkey restore puts a backup in place of the data of all shards"));
        for (Volume volume : left) {
            SortedMap<String, String> notes = new TreeMap<>(Map.of(
                    VolumeNotes.CLUSTER, situation.metadata().uid(), VolumeNotes.LEFT_BY, formerCluster(volume)));
            // The cluster that the volume names as its former one must not be forgotten.
            if (VolumeNotes.has(volume, VolumeNotes.LEFT_BY)) {
                String name = situation.metadata().key().name();
                notes.put(VolumeNotes.ANCESTRY, DataHistory.before(volume, name).text());
            }
            draft.act(new VolumeAction.Mark(volume, notes, false));
        }
    }

    private static Optional<String> refusal(List<Volume> left, Situation situation) {
        long clusters = Stream.concat(
                        left.stream().map(InheritanceRule::formerCluster),
                        situation.volumes().all().stream().map(volume -> VolumeNotes.text(volume, VolumeNotes.LEFT_BY)))
                .distinct()
                .filter(Predicate.not(succeeded(left)::contains))
                .count();
        if (clusters > 1) {
            return Optional.of(clusters
                    + " deleted clusters of this name have left PersistentVolumeClaims, which differ in the annotation "
                    + VolumeNotes.CLUSTER + "; delete all but those of one cluster");
        }
        String mode = situation.spec().mode().name();
        boolean sameMode = left.stream()
                .allMatch(volume -> VolumeNotes.text(volume, VolumeNotes.MODE).equals(mode));
        return sameMode
                ? Optional.empty()
                : Optional.of("a deleted cluster of this name has left PersistentVolumeClaim " + named(left)
                        + " and had another spec.mode; create the cluster in that mode, or delete its claims");
    }

    /**
     * Asks which data is meant if {@code spec.bootstrap.restore} names other data than the volumes began with. If it names the same, it is an old
     * field from Git, and the volumes are newer.
     */
    private static Optional<String> question(List<Volume> left, Situation situation) {
        ClusterMetadata cluster = situation.metadata();
        boolean continues = !situation.volumes().all().isEmpty()
                || left.stream()
                        .anyMatch(volume -> VolumeNotes.has(volume, OLD_BOOTSTRAP)
                                && VolumeNotes.text(volume, OLD_BOOTSTRAP).equals(bootstrap(situation)))
                || situation
                        .cluster()
                        .kubernetes()
                        .details()
                        .objects()
                        .filter(view -> !cluster.earlierClusters(view).isEmpty())
                        .isPresent();
        List<Ancestry.Source> sources = left.stream()
                .flatMap(volume -> DataHistory.before(volume, cluster.key().name()).source().stream())
                .toList();
        return situation
                .spec()
                .bootstrap()
                .filter(asked -> !continues
                        && !(asked instanceof Bootstrap.Import)
                        && sources.stream().noneMatch(source -> names(asked, source)))
                .map(
                        _ -> "a deleted cluster of this name has left PersistentVolumeClaim " + named(left)
                                + ", and spec.bootstrap.restore names other data; remove spec.bootstrap to start from the volumes"
                                + ", after which kubectl valkey restore can go back to a backup; or delete the claims to give up their data");
    }

    private static String bootstrap(Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .details()
                .objects()
                .map(view -> situation.metadata().wantedNote(view, true).bootstrap())
                .orElse("");
    }

    private static boolean names(Bootstrap asked, Ancestry.Source source) {
        return switch (asked) {
            case Bootstrap.FromStore(Store store, String name)
            when RestoreNames.isLeftToMover(name) -> store.isSamePlace(source.store()) && mayMean(name, source);
            case Bootstrap.Standby standby -> standby.promoted() && names(standby.source(), source);
            case Bootstrap.FromFiles files -> files.files().equals(source.files());
            default -> asked.backupName().equals(source.name());
        };
    }

    /** The mover has chosen a point shortly before the time that was asked for. */
    private static boolean mayMean(String name, Ancestry.Source source) {
        Optional<Instant> asked = JournalTime.named(name).flatMap(JournalTime::time);
        return asked.isEmpty()
                || source.name()
                        .flatMap(JournalTime::named)
                        .flatMap(JournalTime::time)
                        .filter(point -> !point.isAfter(asked.get())
                                && point.plusSeconds(2).isAfter(asked.get()))
                        .isPresent();
    }

    private static String formerCluster(Volume volume) {
        return volume.annotations().getOrDefault(VolumeNotes.CLUSTER, "unknown");
    }

    private static String named(List<Volume> volumes) {
        return volumes.getFirst().name() + (volumes.size() > 1 ? " and " + (volumes.size() - 1) + " more" : "");
    }
}
