package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Standalone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The writes that primaries had synced to their disks when they ended. A shard that starts from a volume owes them to its clients (S29). It
 * goes by the cluster's name, because volumes outlive their cluster. Nothing is owed any more in these cases:
 *
 * <ol>
 *   <li>A running server of the shard takes over. Replication is asynchronous, so it owes only what it has received.
 *   <li>The user skips or deletes the volume, removes {@code spec.storage}, or restores a backup into the running cluster.
 * </ol>
 */
public final class SyncedWrites {

    /** The version of the key {@code slot << 32 | key} that a primary had synced at this time. */
    record Debt(String cluster, Roster.Instance primary, long key, long version, long atMillis) {
        int slot() {
            return (int) (key >>> 32);
        }
    }

    private record Place(String clusterUid, long key) {}

    private final Truth truth;
    private final PersistentVolumes volumes;
    private final List<Debt> debts = new ArrayList<>();
    private final Map<String, String> namesByUid = new TreeMap<>();
    private final Set<String> skipped = new HashSet<>();

    /** What the primaries of each shard have last synced. A key that moves must not fall behind that on its way. */
    private final Map<Place, Map<ShardId, Long>> syncedByShards = new HashMap<>();

    /** The UIDs of deleted clusters. Their servers run on for a moment, but no client reaches them through a Service. */
    private final Set<String> deleted = new HashSet<>();

    /** Follows the world that {@code truth} and {@code volumes} show. */
    public SyncedWrites(Truth truth, PersistentVolumes volumes) {
        this.truth = truth;
        this.volumes = volumes;
    }

    /** Returns the debts, from which the caller removes those that are paid. */
    List<Debt> open() {
        return debts;
    }

    Optional<Disk> disk(Stored claim) {
        return volumes.disk(claim);
    }

    /** Returns the claims of a cluster that nobody has given up. */
    List<Stored> claims(String cluster) {
        return truth.api().list(Kind.CLAIM).stream()
                .filter(claim -> claim.claim().cluster().equals(cluster)
                        && !claim.terminating()
                        && !skipped.contains(claim.key().name()))
                .toList();
    }

    /** True if the cluster of a process has claims. */
    boolean hasVolumes(Roster.Instance process) {
        return !claims(namesByUid.getOrDefault(process.clusterUid(), "")).isEmpty();
    }

    /** True if a replica has never been in sync with the last primary of its shard, and an unused volume of the shard is complete. */
    boolean isBehindAVolume(Roster.Instance replica) {
        boolean behind = replica.server().report().self().primary().isPresent()
                && (!replica.server().hasCopy() || hasDataOfEarlierTerm(replica));
        return behind
                && claims(namesByUid.getOrDefault(replica.clusterUid(), "")).stream()
                        .filter(claim -> claim.claim().shard().equals(replica.shard()))
                        .flatMap(claim -> disk(claim).stream())
                        .anyMatch(disk -> !disk.isMounted() && disk.isUpToDate());
    }

    private boolean hasDataOfEarlierTerm(Roster.Instance replica) {
        return truth.roster().all().stream()
                .filter(other -> other.sharesShardWith(replica) && !other.exists())
                .anyMatch(other -> termOfData(other) > termOfData(replica));
    }

    private static long termOfData(Roster.Instance process) {
        return process.server().standalone().map(Standalone::termOfData).orElse(0L);
    }

    boolean wantsVolumes(String cluster) {
        return truth.clusters().stream()
                .noneMatch(there -> there.key().name().equals(cluster)
                        && there.cluster().spec().data().storage().isEmpty());
    }

    /** A process is about to end. */
    void ending(Roster.Instance process) {
        update();
        if (!deleted.contains(process.clusterUid())) {
            note(process);
        }
    }

    /** Takes note of the world as it is now. */
    void update() {
        for (Stored cluster : truth.clusters()) {
            namesByUid.put(cluster.uid(), cluster.key().name());
            skipped.addAll(cluster.cluster().spec().data().skipped());
            truth.roster().existing(cluster.uid()).forEach(this::follow);
            if (RestoredOnce.isUnderWay(cluster)
                    || cluster.cluster().spec().data().storage().isEmpty()) {
                debts.removeIf(debt -> debt.cluster().equals(cluster.key().name()));
            }
        }
        for (String uid : namesByUid.keySet()) {
            if (truth.cluster(uid).isEmpty() && deleted.add(uid)) {
                truth.roster().existing(uid).forEach(this::note);
            }
        }
        Set<Roster.Instance> excused = new HashSet<>();
        debts.stream()
                .map(Debt::primary)
                .distinct()
                .filter(primary -> isGivenUp(primary) || hasSuccessor(primary))
                .forEach(excused::add);
        debts.removeIf(debt -> excused.contains(debt.primary()));
    }

    private void follow(Roster.Instance process) {
        process.disk()
                .ifPresent(disk -> process.server().keys().keySet().stream()
                        .filter(key -> process.server().ownSlots().contains((int) (key >>> 32)))
                        .forEach(key -> syncedByShards
                                .computeIfAbsent(new Place(process.clusterUid(), key), _ -> new HashMap<>())
                                .put(process.shard(), disk.syncedVersion(key))));
    }

    private long syncedElsewhere(Roster.Instance process, long key) {
        return syncedByShards.getOrDefault(new Place(process.clusterUid(), key), Map.of()).entrySet().stream()
                .filter(synced -> !synced.getKey().equals(process.shard()))
                .mapToLong(Map.Entry::getValue)
                .filter(version -> version <= process.server().keys().getOrDefault(key, 0L))
                .max()
                .orElse(0);
    }

    /** A restore may begin anew and empty a server, so only the keys of a server that is open to clients count. */
    private void note(Roster.Instance process) {
        Server server = process.server();
        Optional<Disk> disk = process.disk().filter(Disk::isUpToDate);
        if (disk.isEmpty() || !server.acl().servesClients()) {
            return;
        }
        String cluster = namesByUid.getOrDefault(process.clusterUid(), "");
        for (long key : server.keys().keySet()) {
            long version = Math.max(disk.get().syncedVersion(key), syncedElsewhere(process, key));
            Debt debt =
                    new Debt(cluster, process, key, version, truth.timeline().nowMillis());
            boolean leads = server.ownSlots().contains(debt.slot()) && !isReplaced(process, debt.slot());
            if (leads || server.importing().contains(debt.slot())) {
                debts.add(debt);
            }
        }
    }

    private boolean isReplaced(Roster.Instance primary, int slot) {
        return truth.roster().existing(primary.clusterUid()).stream()
                .anyMatch(other -> other.server().ownSlots().contains(slot)
                        && other.server().configEpoch() > primary.server().configEpoch());
    }

    private boolean isGivenUp(Roster.Instance primary) {
        return claims(namesByUid.getOrDefault(primary.clusterUid(), "")).stream()
                .noneMatch(claim -> disk(claim).equals(primary.disk()));
    }

    private boolean hasSuccessor(Roster.Instance primary) {
        long endedAt = debts.stream()
                .filter(debt -> debt.primary().equals(primary))
                .mapToLong(Debt::atMillis)
                .max()
                .orElseThrow();
        return !primary.exists()
                && truth.roster().existing(primary.clusterUid()).stream()
                        .anyMatch(other -> other.sharesShardWith(primary)
                                && other.server().startedAtMillis() < endedAt
                                && (other.server().successions() > 0
                                        || !other.server().keys().isEmpty())
                                && (!other.server().ownSlots().isEmpty()
                                        || !other.server().importing().isEmpty()));
    }
}
