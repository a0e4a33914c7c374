package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups below one prefix or on one volume. It decides which of them is the newest, and whether a cluster may add one. Only a mover can
 * read a store, so the mover and the simulator's model of it ask this type.
 *
 * @param location how messages name the folder
 * @param backups the newest first
 */
public record BackupFolder(String location, List<Entry> backups) {

    /**
     * A ValkeyCluster may write beside the backups of other clusters if this annotation has its {@code namespace/name}. A copy of its
     * manifest with another name therefore has to ask again.
     */
    public static final String SHARE = "valkey.gomomento.com/share-backup-folder";

    private static final int NAMED_IN_A_MESSAGE = 3;

    /** A backup with this share of an older one's keys is not plainly worse than the older one. */
    private static final int WHOLE_PERCENT = 90;

    /**
     * One backup.
     *
     * @param cluster {@code namespace/name}
     * @param provenance empty if an earlier release has written the backup
     */
    public record Entry(String name, String cluster, Instant takenAt, long keys, Optional<Provenance> provenance) {

        /** Returns why {@code newest} never takes this backup. */
        public Optional<String> flaw() {
            if (isUndo()) {
                return Optional.of("has the data from before a restore");
            }
            return provenance.filter(Provenance::afterLoss).map(_ -> "was taken while DataLost was set");
        }

        private boolean isUndo() {
            return Backup.isUndoName(name);
        }

        private String words() {
            return name + " (" + takenAt.truncatedTo(ChronoUnit.SECONDS) + ", " + keys + " keys of " + cluster + ")";
        }
    }

    /** What {@code newest} means in a folder. */
    public sealed interface Newest {}

    /**
     * It means this backup.
     *
     * @param note tells the user of newer backups that were not taken
     */
    public record Found(String name, Optional<String> note) implements Newest {}

    /** The user has to name a backup. */
    public record Unclear(String question) implements Newest {}

    /** Orders the backups. */
    public BackupFolder {
        backups = backups.stream()
                .sorted(Comparator.comparing(Entry::takenAt)
                        .thenComparing(Entry::name)
                        .reversed())
                .toList();
    }

    /** Returns the backup that {@code spec.bootstrap.restore.newest} restores. */
    public Newest newest() {
        if (backups.isEmpty()) {
            return new Unclear(location + " has no backup; correct spec.bootstrap.restore.store");
        }
        List<Entry> lastOfEach = lastOfEachCluster();
        if (lastOfEach.size() > 1) {
            return ask("several clusters have written into " + location, lastOfEach);
        }
        Entry last = backups.getFirst();
        Optional<Entry> sound = newestWithoutFlaw();
        if (last.flaw().isEmpty()) {
            return new Found(last.name(), Optional.empty());
        }
        String flaw = "the last backup, " + last.name() + ", " + last.flaw().get();
        if (sound.isEmpty()) {
            return ask(flaw, backups);
        }
        // A cluster may run on for months after a small loss that nobody acknowledges, and a restore may have been
        // called off. The older backup would then silently drop all writes since.
        Optional<Entry> rival = backups.subList(0, backups.indexOf(sound.get())).stream()
                .filter(newer -> !newer.isUndo()
                        && 100 * newer.keys() >= WHOLE_PERCENT * sound.get().keys())
                .findFirst();
        return rival.isPresent()
                ? ask(flaw, List.of(rival.get(), sound.get()))
                : new Found(sound.get().name(), Optional.of("newer backups were passed over, because " + flaw));
    }

    private Optional<Entry> newestWithoutFlaw() {
        for (Entry backup : backups) {
            Optional<String> restored = backup.provenance().flatMap(Provenance::goesBackTo);
            if (restored.isPresent()) {
                // The backups between the restored one and its undo backup may hold the very mistake.
                return named(restored.get()).filter(target -> target.flaw().isEmpty());
            }
            if (backup.flaw().isEmpty()) {
                return Optional.of(backup);
            }
        }
        return Optional.empty();
    }

    /** Returns the last backup of each cluster. A cluster and the earlier ones that it continues count as one. */
    private List<Entry> lastOfEachCluster() {
        List<Entry> last = new ArrayList<>();
        for (Entry backup : withoutUndo().toList()) {
            if (last.stream()
                    .noneMatch(later -> later.cluster().equals(backup.cluster())
                            && later.provenance()
                                    .map(writer -> isOwn(backup, writer) || isContinued(backup, writer))
                                    .orElse(true))) {
                last.add(backup);
            }
        }
        return last;
    }

    /**
     * Returns why a cluster must not write a backup here without the annotation {@link #SHARE}.
     *
     * @param name of the new backup
     * @param cluster {@code namespace/name}
     */
    public Optional<String> refusal(String name, String cluster, Provenance writer) {
        List<Entry> ofName =
                withoutUndo().filter(backup -> backup.cluster().equals(cluster)).toList();
        // A cluster that was created again without its data needs an undo backup to get that data back.
        if (!ofName.isEmpty()
                && (Backup.isUndoName(name)
                        || ofName.stream().anyMatch(backup -> isOwn(backup, writer))
                        || isContinued(ofName.getFirst(), writer))) {
            return Optional.empty();
        }
        String[] key = cluster.split("/", 2);
        return Stream.concat(ofName.stream(), withoutUndo())
                .findFirst()
                .map(other -> location + " has the backups of another cluster"
                        + (ofName.isEmpty() ? "" : " of this name") + ", such as " + other.words()
                        + "; give spec.backup.store a prefix or a volume of its own, or allow later backups here: "
                        + "kubectl annotate --overwrite -n " + key[0] + " valkeycluster/" + key[1] + " " + SHARE + "="
                        + cluster);
    }

    /** For a backup of the writer's namespace and name. Earlier releases wrote no UID, so only the time tells whose their backups are. */
    private static boolean isOwn(Entry backup, Provenance writer) {
        return backup.provenance()
                .map(its -> its.clusterUid().equals(writer.clusterUid()))
                .orElseGet(() -> !backup.takenAt().isBefore(writer.formedAt()));
    }

    /** True if the writer has taken the place of the cluster of its namespace and name that wrote this backup. */
    private boolean isContinued(Entry backup, Provenance writer) {
        if (!backup.takenAt().isBefore(writer.formedAt())) {
            // Both have run at the same time, as in a drill on another Kubernetes.
            return false;
        }
        boolean restored = writer.restoredFrom()
                .filter(source ->
                        named(source).stream().allMatch(found -> found.cluster().equals(backup.cluster())))
                .isPresent();
        return restored
                || backup.provenance()
                        .map(its -> writer.continues().contains(its.clusterUid()))
                        .orElse(!writer.continues().isEmpty());
    }

    private Stream<Entry> withoutUndo() {
        return backups.stream().filter(backup -> !backup.isUndo());
    }

    private Optional<Entry> named(String name) {
        return backups.stream().filter(backup -> backup.name().equals(name)).findFirst();
    }

    private Unclear ask(String why, List<Entry> choices) {
        return new Unclear(
                why + "; name a backup in spec.bootstrap.restore.name, in place of newest" + suchAs(choices));
    }

    /** Returns the end of a sentence that asks for the name of a backup. */
    public String choices() {
        return suchAs(backups);
    }

    private String suchAs(List<Entry> choices) {
        return choices.isEmpty()
                ? ""
                : choices.stream()
                        .limit(NAMED_IN_A_MESSAGE)
                        .map(Entry::words)
                        .collect(Collectors.joining(
                                ", ", ", such as ", "; kubectl valkey backups lists all " + backups.size()));
    }
}
