package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Server;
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
 * S36: each synced write is served, was lost in an ordinary crash, or is on a volume that the operator keeps while DataLost is set.
 *
 * <p>It needs no idea of which server should have been the primary. Each write replaces a version of its key, so the versions of a key
 * form a tree. A write is served if it lies on the path to the version that the cluster has in the end. All other writes are lost.
 */
public final class NoSilentLoss extends Invariant {

    /** The times of files and of unanswered pings can't tell writes this close to a loss of contact from those of a death. */
    private static final long LAST_WRITES_MILLIS = 4_000;

    private record Write(Roster.Instance server, long key, long version, long replaced, long atMillis) {}

    /** What has become of a claim. */
    private static final class Fate {
        final String cluster;
        final String claim;
        boolean deletedByOperator;

        /** The version of each key that the other primaries had when an operator deleted the claim. */
        final Map<Long, Long> servedThen = new HashMap<>();

        String clusterUid = "";
        boolean keptByOperator;
        boolean skippedByUser;

        /** Its last writes came from its successor. The files look the same if they came from clients that had waited for the thaw. */
        boolean followedAfterFreeze;

        boolean endedAsPrimary;

        /** True once a note has said that its server leads, or is about to. */
        boolean notedAsLeading;

        Fate(Stored claim) {
            this.cluster = claim.claim().cluster();
            this.claim = claim.key().name();
        }

        /** True if the volume must be kept whatever it has, because its files look like those of a real loss. */
        boolean looksLost() {
            return followedAfterFreeze || (endedAsPrimary && !notedAsLeading);
        }
    }

    private final PersistentVolumes volumes;
    private final Map<Disk, Fate> fates = new LinkedHashMap<>();

    /** By the name of the cluster, because volumes outlive it, and then by version. */
    private final Map<String, Map<Long, Write>> writes = new TreeMap<>();

    /** The writes from before a restore that no primary had when the mover deleted its keys. Nobody owes them, but they may be kept. */
    private final Map<String, Map<Long, Write>> lostBeforeRestore = new TreeMap<>();

    private final Map<String, Long> reportedAtMillis = new TreeMap<>();

    /** For each primary, when each of its replicas last received its writes. */
    private final Map<Roster.Instance, Map<Server, Long>> heardAtMillis = new HashMap<>();

    /** When primaries ended by themselves, before another server had taken their slots. */
    private final Map<Roster.Instance, Long> crashedAtMillis = new HashMap<>();

    private final Set<Roster.Instance> replacedWhileFrozen = new HashSet<>();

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
    public void filling(Roster.Instance instance, boolean flush) {
        if (flush) {
            truth().clusters().stream()
                    .filter(cluster -> cluster.uid().equals(instance.clusterUid()))
                    .forEach(cluster -> removeServed(
                            instance, of(lostBeforeRestore, cluster.key().name())));
        }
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
        fate.deletedByOperator = true;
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
    public void ending(Roster.Instance instance) {
        if (truth().podStays(instance) && !isReplaced(instance)) {
            crashedAtMillis.put(instance, now());
        }
        instance.disk()
                .map(fates::get)
                .ifPresent(fate ->
                        fate.endedAsPrimary = !instance.server().ownSlots().isEmpty());
        if (replacedWhileFrozen.contains(instance)
                && instance.server().ownSlots().isEmpty()) {
            instance.disk().map(fates::get).ifPresent(fate -> fate.followedAfterFreeze = true);
        }
    }

    private boolean isReplaced(Roster.Instance primary) {
        SlotSet slots = primary.server().ownSlots();
        return truth().roster().existing(primary.clusterUid()).stream()
                .anyMatch(other ->
                        !other.equals(primary) && other.server().ownSlots().intersects(slots));
    }

    /** A replica may have come into sync since the last moment, and take over before the next one. */
    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Failover) {
            moment();
        }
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
                Map<Long, Write> replaced = of(writes, cluster.key().name());
                of(lostBeforeRestore, cluster.key().name()).putAll(replaced);
                replaced.clear();
            }
            List<Roster.Instance> servers = truth().roster().existing(cluster.uid());
            for (Roster.Instance primary : servers) {
                if (!primary.server().answers() && isReplaced(primary)) {
                    replacedWhileFrozen.add(primary);
                }
                servers.stream()
                        .map(Roster.Instance::server)
                        .filter(other -> receives(other, primary.server()))
                        .forEach(replica -> heardAtMillis
                                .computeIfAbsent(primary, _ -> new HashMap<>())
                                .put(replica, now()));
            }
        }
        for (Stored claim : truth().api().list(Kind.CLAIM)) {
            fate(claim).ifPresent(fate -> {
                Map<String, String> notes = claim.claim().annotations();
                fate.skippedByUser |= skipped.contains(fate.claim);
                fate.notedAsLeading |= VolumeNotes.position(notes.getOrDefault(VolumeNotes.POSITION, ""))
                                .filter(noted -> noted.role() == Role.PRIMARY)
                                .isPresent()
                        || VolumeNotes.Standing.HEIR.name().equals(notes.get(VolumeNotes.STANDING));
                fate.clusterUid = notes.getOrDefault(VolumeNotes.CLUSTER, "");
            });
        }
    }

    private boolean receives(Server replica, Server primary) {
        return replica.inSyncWith(primary)
                && replica.answers()
                && primary.answers()
                && truth().network().reaches(primary, replica);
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
                    checkNoFalseAlarm(fate, disk, lost);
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
        if (isOfOrdinaryCrash(write)) {
            return;
        }
        String words = "the cluster lacks the write that " + write.server() + " acknowledged at " + write.atMillis()
                + " ms, and ";
        check(
                holders.stream().anyMatch(fate -> !fate.deletedByOperator),
                () -> words + "an operator has deleted volume " + holders.getFirst().claim + ", which had it");
        // A new cluster of the same name owes no report for volumes that it has never had.
        check(
                holders.stream()
                                .noneMatch(fate -> (fate.keptByOperator || fate.skippedByUser)
                                        && fate.clusterUid.equals(cluster.uid()))
                        || reportedAtMillis.getOrDefault(cluster.key().name(), 0L) > write.atMillis(),
                () -> words + "DataLost does not say so");
    }

    private boolean isOfOrdinaryCrash(Write write) {
        Map<Server, Long> heard = heardAtMillis.getOrDefault(write.server(), Map.of());
        long last = heard.values().stream().mapToLong(Long::longValue).max().orElse(Long.MAX_VALUE);
        if (write.atMillis() >= crashedAtMillis.getOrDefault(write.server(), Long.MAX_VALUE) - LAST_WRITES_MILLIS) {
            return true;
        }
        // The replica that takes over need not be the one that was in contact longest.
        return heard.entrySet().stream()
                .filter(contact ->
                        contact.getValue() == last || contact.getKey().successions() > 0)
                .anyMatch(contact -> Math.abs(write.atMillis() - contact.getValue()) <= LAST_WRITES_MILLIS);
    }

    /** One fault must not ask for a person unless it has cost a write. */
    private void checkNoFalseAlarm(Fate fate, Disk disk, Map<Long, Write> owed) {
        if (truth().tier() == Tier.ONE && fate.keptByOperator && !fate.skippedByUser && !fate.looksLost()) {
            Map<Long, Write> lost = new TreeMap<>(owed);
            lost.putAll(of(lostBeforeRestore, fate.cluster));
            // A slot move may have copied keys of a lost shard to any volume, and no reading tells.
            boolean shardIsLost = lost.values().stream()
                    .anyMatch(write -> write.server().disk().isEmpty() && !isOfOrdinaryCrash(write));
            check(
                    shardIsLost
                            || !onDisk(disk, lost).isEmpty()
                            || lost.values().stream()
                                    .anyMatch(write -> write.server().disk().equals(Optional.of(disk))),
                    "an operator keeps volume " + fate.claim + ", although the cluster has all its writes");
        }
    }

    private long now() {
        return truth().timeline().nowMillis();
    }
}
