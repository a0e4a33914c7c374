package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * S36: no volume with a write that the cluster lacks goes before its time, and DataLost tells of those that are set aside.
 *
 * <p>It needs no idea of which server should have been the primary. Each write replaces a version of its key, so the versions of a key
 * form a tree. A write is served if it lies on the path to the version that the cluster has in the end. All other writes are lost.
 */
public final class NoSilentLoss extends Invariant {

    private record Write(Roster.Instance server, long key, long version, long replaced, long atMillis) {}

    /** What has become of a claim. */
    private static final class Fate {
        final String cluster;
        final String claim;
        /** When an operator deleted it, less the time for which it had to stay. */
        long keptFromMillis = Long.MAX_VALUE;

        /** The version of each key that the other primaries had when an operator deleted the claim. */
        final Map<Long, Long> servedThen = new HashMap<>();

        String clusterUid = "";
        boolean keptByOperator;
        boolean skippedByUser;

        Fate(Stored claim) {
            this.cluster = claim.claim().cluster();
            this.claim = claim.key().name();
        }
    }

    private final PersistentVolumes volumes;
    private final Map<Disk, Fate> fates = new LinkedHashMap<>();

    /** By the name of the cluster, because volumes outlive it, and then by version. */
    private final Map<String, Map<Long, Write>> writes = new TreeMap<>();

    private final Map<String, Long> reportedAtMillis = new TreeMap<>();

    /** Checks the world that {@code truth} and {@code volumes} show. */
    public NoSilentLoss(Truth truth, PersistentVolumes volumes) {
        super("S36 No silent loss", truth);
        this.volumes = volumes;
    }

    /** A server has acknowledged a version of the key {@code slot << 32 | key}, which had the version {@code replaced} there. */
    public void acknowledged(String cluster, Roster.Instance server, long key, long version, long replaced) {
        of(writes, cluster).put(version, new Write(server, key, version, replaced, now()));
    }

    private static Map<Long, Write> of(Map<String, Map<Long, Write>> byCluster, String cluster) {
        return byCluster.computeIfAbsent(cluster, _ -> new TreeMap<>());
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (verb == WriteListener.Verb.DELETE && before.key().kind() == Kind.CLAIM && !before.terminating()) {
            fate(before).ifPresent(fate -> noteDeletion(fate, before));
        } else if (after.key().kind() == Kind.CLAIM
                && VolumeNotes.Standing.SKIPPED
                        .name()
                        .equals(after.claim().annotations().get(VolumeNotes.STANDING))) {
            fate(after).ifPresent(fate -> fate.keptByOperator = true);
        }
    }

    private void noteDeletion(Fate fate, Stored claim) {
        Duration keep = truth().clusters().stream()
                .filter(cluster -> cluster.key().name().equals(fate.cluster))
                .flatMap(cluster -> cluster.cluster().spec().data().storage().stream())
                .map(Storage::keepUnused)
                .findFirst()
                .orElse(Storage.KEEP_UNUSED);
        fate.keptFromMillis = now() - keep.toMillis();
        truth().roster().existing(claim.claim().annotations().getOrDefault(VolumeNotes.CLUSTER, "")).stream()
                .filter(owner -> !owner.disk().equals(volumes.disk(claim)) && truth().podStays(owner))
                .forEach(owner -> fate.servedThen.putAll(served(owner.server())));
    }

    private static Map<Long, Long> served(Server owner) {
        Map<Long, Long> keys = new TreeMap<>(owner.keys());
        keys.keySet()
                .removeIf(key -> !owner.ownSlots().contains((int) (key >>> 32))
                        && !owner.importing().contains((int) (key >>> 32)));
        return keys;
    }

    private Optional<Fate> fate(Stored claim) {
        return volumes.disk(claim).map(disk -> fates.computeIfAbsent(disk, _ -> new Fate(claim)));
    }

    @Override
    public void moment() {
        Set<String> skipped = new HashSet<>();
        for (Stored cluster : truth().clusters()) {
            skipped.addAll(cluster.cluster().spec().data().skipped());
            if (cluster.cluster().status().flatMap(ClusterStatus::loss).isPresent()) {
                reportedAtMillis.put(cluster.key().name(), now());
            }
            if (RestoredOnce.isUnderWay(cluster)) {
                of(writes, cluster.key().name()).clear();
            }
        }
        for (Stored claim : truth().api().list(Kind.CLAIM)) {
            fate(claim).ifPresent(fate -> {
                Map<String, String> notes = claim.claim().annotations();
                fate.skippedByUser |= skipped.contains(fate.claim);
                fate.clusterUid = notes.getOrDefault(VolumeNotes.CLUSTER, "");
            });
        }
    }

    /** Judges all writes, once each slot has one owner for good. */
    public void atTheEnd() {
        moment();
        for (Stored cluster : truth().clusters()) {
            String name = cluster.key().name();
            Map<Long, Write> lost = lost(cluster);
            Map<Write, List<Fate>> holders = new LinkedHashMap<>();
            fates.forEach((disk, fate) -> {
                if (fate.cluster.equals(name)) {
                    List<Write> onDisk = new ArrayList<>(onDisk(disk, lost));
                    // The cluster still had these when the claim went, and has lost them to a later fault.
                    fate.servedThen.forEach((key, version) -> onDisk.removeAll(path(key, version, lost)));
                    onDisk.forEach(write -> holders.computeIfAbsent(write, _ -> new ArrayList<>())
                            .add(fate));
                }
            });
            holders.forEach((write, its) -> checkKeptAndReported(cluster, write, its));
        }
    }

    private Map<Long, Write> lost(Stored cluster) {
        Map<Long, Write> lost = new TreeMap<>(writes.getOrDefault(cluster.key().name(), Map.of()));
        truth().roster().existing(cluster.uid()).forEach(owner -> removeServed(owner, lost));
        return lost;
    }

    private static void removeServed(Roster.Instance owner, Map<Long, Write> among) {
        served(owner.server())
                .forEach((key, version) -> path(key, version, among).forEach(write -> among.remove(write.version())));
    }

    private static List<Write> onDisk(Disk disk, Map<Long, Write> lost) {
        return lost.values().stream()
                .map(Write::key)
                .distinct()
                .flatMap(key -> path(key, disk.syncedVersion(key), lost).stream())
                .toList();
    }

    /** Returns the write of a version and those before it, as far as {@code among} has them. */
    private static List<Write> path(long key, long version, Map<Long, Write> among) {
        List<Write> path = new ArrayList<>();
        for (Write write = among.get(version);
                write != null && write.key() == key;
                write = among.get(write.replaced())) {
            path.add(write);
        }
        return path;
    }

    private void checkKeptAndReported(Stored cluster, Write write, List<Fate> holders) {
        String words = "the cluster lacks the write that " + write.server() + " acknowledged at " + write.atMillis()
                + " ms, and ";
        check(
                holders.stream().anyMatch(fate -> write.atMillis() <= fate.keptFromMillis),
                () -> words + "an operator has deleted volume " + holders.getFirst().claim
                        + ", which had it, before its time");
        // A new cluster of the same name owes no report for volumes that it has never had.
        check(
                holders.stream()
                                .noneMatch(fate -> (fate.keptByOperator || fate.skippedByUser)
                                        && fate.clusterUid.equals(cluster.uid()))
                        || reportedAtMillis.getOrDefault(cluster.key().name(), 0L) > write.atMillis(),
                () -> words + "DataLost does not say so");
    }

    private long now() {
        return truth().timeline().nowMillis();
    }
}
