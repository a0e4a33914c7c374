package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.backup.RestoreNames;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers where a cluster's data comes from, and which backups hold it. A new cluster learns that from {@code spec.bootstrap}, from the
 * volumes that it takes over, or from the note of an earlier cluster. Its own note keeps the answer after those are gone.
 */
public final class DataHistory {

    private static final int MOST_ANCESTORS = 12;

    private DataHistory() {}

    /** Returns the backups of the cluster's data that can be restored, the newest first. */
    public static List<Backup> goodBackups(Situation situation) {
        return backups(situation).filter(Backup::isGood).toList();
    }

    /** Returns the backups that hold the cluster's data or were to hold it, the newest first. */
    public static Stream<Backup> backups(Situation situation) {
        Ancestry ancestry = ancestry(situation);
        return situation.cluster().kubernetes().backups().all().reversed().stream()
                .filter(backup -> backup.isOf(situation.metadata().uid())
                        || ancestry.ancestors().stream().anyMatch(ancestor -> ancestor.has(backup)))
                .filter(backup -> !hasReplacedData(backup, ancestry));
    }

    /** True for a backup from before a restore into the running cluster, other than the restored one. It may hold the very mistake. */
    private static boolean hasReplacedData(Backup backup, Ancestry ancestry) {
        return ancestry.replacedAt().filter(backup.takenOrCreatedAt()::isBefore).isPresent()
                && !ancestry.source().flatMap(Ancestry.Source::name).equals(Optional.of(backup.name()));
    }

    /** Returns where the cluster's data comes from, as it is to be noted. */
    public static Ancestry ancestry(Situation situation) {
        ClusterDeclaration cluster = situation.metadata().declaration();
        KubernetesView kubernetes = situation.cluster().kubernetes();
        Ancestry noted = noted(cluster, kubernetes);
        Ancestry whole = situation
                .cluster()
                .published()
                .flatMap(status -> status.fill())
                // Without a note, the answer would be lost just when a refill takes this fill's place in the status.
                .filter(fill ->
                        fill.lost().isEmpty() && kubernetes.details().objects().isPresent())
                .map(fill -> fill.inPlace()
                        .map(restore -> ofRestoreInPlace(fill, restore, noted))
                        .orElseGet(() -> ofFirstFill(fill, noted, named(asked(cluster, kubernetes.backups()), fill))))
                .orElse(noted);
        return shortened(whole, kubernetes.backups());
    }

    /** Returns what the manifest of a backup says of its data, if a mover takes it now into this store. */
    public static Provenance provenance(Backup backup, Store store, Situation situation) {
        Provenance ofCluster = provenance(store, situation);
        return new Provenance(
                ofCluster.clusterUid(),
                situation.metadata().declaration().formedAt().orElse(backup.createdAt()),
                ofCluster.continues(),
                ofCluster.restoredFrom(),
                situation.cluster().published().flatMap(ClusterStatus::loss).isPresent(),
                Filling.readOnlyRequest(situation)
                        .filter(request -> request.undoBackup().equals(Optional.of(backup.name())))
                        .map(RestoreRequest::backup));
    }

    /** Returns what a journal in this store says of its cluster. */
    public static Provenance provenance(Store store, Situation situation) {
        ClusterDeclaration cluster = situation.metadata().declaration();
        Ancestry ancestry = ancestry(situation);
        return new Provenance(
                cluster.uid(),
                cluster.formedAt().orElse(situation.now()),
                ancestry.ancestors().stream()
                        .filter(ancestor -> ancestor.name().equals(cluster.key().name()))
                        .map(Ancestry.Ancestor::uid)
                        .toList(),
                ancestry.source()
                        .filter(source -> source.store().isSamePlace(store))
                        .flatMap(Ancestry.Source::name),
                false,
                Optional.empty());
    }

    /** Returns the names of the other clusters whose ValkeyBackups may hold this cluster's data. */
    public static List<String> otherClusters(ClusterDeclaration cluster, KubernetesView kubernetes) {
        return noted(cluster, kubernetes).plus(asked(cluster, kubernetes.backups())).ancestors().stream()
                .map(Ancestry.Ancestor::name)
                .filter(name -> !name.equals(cluster.key().name()))
                .distinct()
                .toList();
    }

    /** Returns where the data on a volume was before the cluster that uses the volume had it. */
    public static Ancestry before(Volume volume, String clusterName) {
        List<String> leftBy = Stream.of(VolumeNotes.text(volume, VolumeNotes.LEFT_BY))
                .filter(uid -> !uid.isEmpty())
                .toList();
        return Ancestry.of(clusterName, leftBy).plus(Ancestry.parse(VolumeNotes.text(volume, VolumeNotes.ANCESTRY)));
    }

    private static Ancestry noted(ClusterDeclaration cluster, KubernetesView kubernetes) {
        Ancestry ofNote = kubernetes
                .details()
                .objects()
                .map(objects -> objects.ancestry(cluster))
                .orElse(Ancestry.NONE);
        return kubernetes.volumes().volumes().values().stream()
                .filter(volume -> VolumeNotes.text(volume, VolumeNotes.CLUSTER).equals(cluster.uid()))
                .map(volume -> before(volume, cluster.key().name()))
                .reduce(ofNote, Ancestry::plus);
    }

    private static Ancestry ofRestoreInPlace(Fill fill, Fill.InPlace restore, Ancestry noted) {
        Ancestry.Source source = new Ancestry.Source(
                restore.store(),
                fill.backup(),
                List.of(),
                false,
                fill.progress().takenAt());
        return fill.isUnfinished()
                ? noted
                : new Ancestry(noted.ancestors(), Optional.of(source), restore.completedAt());
    }

    /** Only the mover can tell which backup of a store is the newest, and which point of a journal a time means. */
    private static Ancestry named(Ancestry asked, Fill fill) {
        return asked.source()
                .filter(source ->
                        source.name().filter(RestoreNames::isLeftToMover).isPresent())
                .map(source -> fill.backup()
                                .filter(name -> !RestoreNames.isLeftToMover(name))
                                .isPresent()
                        ? ofFiles(source.store(), fill.backup(), List.of())
                        : Ancestry.NONE)
                .orElse(asked);
    }

    /** Returns the ancestry from the first fill. {@code spec.bootstrap} is reliable only until the restore ends; users may change it afterwards. */
    private static Ancestry ofFirstFill(Fill fill, Ancestry noted, Ancestry asked) {
        if (fill.isUnfinished()) {
            return asked;
        }
        return Stream.of(noted, asked)
                .filter(ancestry -> fill.user() == MoverUser.RESTORE
                        && ancestry.source()
                                .filter(source -> source.name().equals(fill.backup()))
                                .isPresent())
                .findFirst()
                .map(ancestry -> takenAt(ancestry, fill.progress().takenAt()))
                .orElse(Ancestry.NONE);
    }

    private static Ancestry takenAt(Ancestry ancestry, Optional<Instant> time) {
        return new Ancestry(
                ancestry.ancestors(),
                ancestry.source()
                        .map(source -> new Ancestry.Source(
                                source.store(), source.name(), source.files(), source.listed(), time)));
    }

    /** Returns the ancestry that {@code spec.bootstrap} gives. */
    private static Ancestry asked(ClusterDeclaration cluster, BackupView view) {
        return cluster.bootstrap()
                .map(bootstrap -> switch (bootstrap) {
                    case Bootstrap.FromBackup named ->
                        referred(named.name(), view)
                                .map(backup -> ofBackup(backup, named.store(backup)))
                                .orElse(Ancestry.NONE);
                    case Bootstrap.FromStore(Store store, String name) ->
                        referred(name, view)
                                .filter(backup -> origin(backup).store().isSamePlace(store))
                                .map(backup -> ofBackup(backup, store))
                                .orElseGet(() -> ofFiles(store, Optional.of(name), List.of()));
                    case Bootstrap.FromFiles(Store store, List<String> files) ->
                        ofFiles(store, Optional.empty(), files);
                    case Bootstrap.Standby(Bootstrap.FromStore source, boolean _) ->
                        ofFiles(source.store(), Optional.of(source.name()), List.of());
                    case Bootstrap.Import _ -> Ancestry.NONE;
                })
                .orElse(Ancestry.NONE);
    }

    private static Optional<Backup> referred(String name, BackupView view) {
        return view.referred().filter(backup -> backup.name().equals(name) && backup.isGood());
    }

    private static BackupStatus.Origin origin(Backup backup) {
        return backup.status().origin().orElseThrow();
    }

    private static Ancestry ofBackup(Backup backup, Store store) {
        Ancestry.Ancestor parent = new Ancestry.Ancestor(
                backup.clusterRef(), origin(backup).clusterUid(), Optional.of(backup.takenOrCreatedAt()));
        Ancestry.Source source =
                new Ancestry.Source(store, Optional.of(backup.name()), List.of(), true, Optional.empty());
        return new Ancestry(List.of(parent), Optional.of(source))
                .plus(new Ancestry(origin(backup).ancestors(), Optional.empty()));
    }

    private static Ancestry ofFiles(Store store, Optional<String> name, List<String> files) {
        return new Ancestry(List.of(), Optional.of(new Ancestry.Source(store, name, files, false, Optional.empty())));
    }

    /** Limits the number of ancestors, dropping first those without a backup. A cluster may be created again and again without one. */
    private static Ancestry shortened(Ancestry ancestry, BackupView view) {
        if (ancestry.ancestors().size() <= MOST_ANCESTORS) {
            return ancestry;
        }
        List<Backup> good = view.all().stream().filter(Backup::isGood).toList();
        List<Ancestry.Ancestor> kept = ancestry.ancestors().stream()
                .sorted(Comparator.comparing(ancestor -> good.stream().noneMatch(ancestor::has)))
                .limit(MOST_ANCESTORS)
                .toList();
        return new Ancestry(
                ancestry.ancestors().stream().filter(kept::contains).toList(),
                ancestry.source(),
                ancestry.replacedAt());
    }

    /** False if a mover must first find out that the folder is not another cluster's. */
    public static boolean mayWrite(Store store, Situation situation) {
        ClusterKey key = situation.metadata().key();
        boolean shares = situation
                .metadata()
                .annotation(BackupFolder.SHARE)
                .map(String::strip)
                .equals(Optional.of(key.namespace() + "/" + key.name()));
        // This spares the mover the manifests of the whole folder at each backup.
        boolean hasWritten = situation
                .cluster()
                .kubernetes()
                .backups()
                .good(situation.metadata().uid())
                .stream()
                .anyMatch(own -> !Backup.isUndoName(own.name())
                        && own.status().origin().orElseThrow().store().isSamePlace(store));
        return shares || hasWritten;
    }
}
