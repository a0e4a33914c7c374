package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Standalone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * For each key, the newest version that the primary of its slot has synced to a disk. That is what S29 and S30 protect. It goes by the
 * cluster's name, because volumes outlive their cluster. The version falls only in these cases:
 *
 * <ol>
 *   <li>A replica with a copy becomes the primary. Replication is asynchronous, so only what that replica has on its disk is owed from
 *       then on. While its first file is unfinished, the old primary's volume still owes what the replica has in memory.
 *   <li>A primary that was outvoted behind a cut serves again, after the side of its successor was given up. It counts as such a replica.
 *   <li>The slot is served by a server without a volume, or was until that ended, or the spec has no storage.
 *   <li>The user skips or deletes the volume, or lets Kubernetes delete it with the cluster.
 *   <li>The user restores a backup into the running cluster.
 * </ol>
 *
 * <p>A server of a deleted cluster adds nothing if it was promoted only after the deletion, or if a new cluster has begun without storage.
 */
public final class SyncedWrites {

    private final Truth truth;
    private final PersistentVolumes volumes;
    private final Map<String, Map<Long, Debt>> debts = new TreeMap<>();
    private final Map<String, String> namesByUid = new TreeMap<>();
    private final Map<String, Integer> successionsByPod = new TreeMap<>();
    private final Set<String> skipped = new TreeSet<>();
    private final Set<String> electedInVain = new TreeSet<>();

    /** The UIDs of pods, in the order in which their servers last became primaries. */
    private final List<String> reigns = new ArrayList<>();

    /** The UIDs of pods that were deleted while their primaries ran behind a cut. */
    private final Set<String> givenUp = new TreeSet<>();

    /** The UIDs of pods of deleted clusters whose writes are not owed. */
    private final Set<String> unowed = new TreeSet<>();

    /** The UIDs of clusters that have had {@code DataLost}, until they are seen to be deleted. */
    private final Set<String> reported = new TreeSet<>();

    /** Follows the world that {@code truth} and {@code volumes} show. */
    public SyncedWrites(Truth truth, PersistentVolumes volumes) {
        this.truth = truth;
        this.volumes = volumes;
    }

    List<Debt> all() {
        return debts.values().stream().flatMap(keys -> keys.values().stream()).toList();
    }

    Optional<Disk> disk(Stored claim) {
        return volumes.disk(claim);
    }

    boolean isSkipped(Stored claim) {
        return skipped.contains(claim.key().name());
    }

    /** Returns the claims of a cluster that nobody has given up. */
    List<Stored> claims(String cluster) {
        return truth.api().list(Kind.CLAIM).stream()
                .filter(claim -> claim.claim().cluster().equals(cluster) && !claim.terminating() && !isSkipped(claim))
                .toList();
    }

    /**
     * True if an unused volume of a replica's shard is complete, and the replica has never been in sync with its primary, follows one that
     * was replaced or is another shard's, or was promoted and has nothing that the volume lacks.
     */
    boolean isBehindAVolume(Roster.Instance replica) {
        Server server = replica.server();
        boolean outdated = server.report()
                .self()
                .primary()
                .filter(primary -> !server.hasCopy()
                        || hasDataOfEarlierTerm(replica)
                        || truth.roster()
                                .find(primary)
                                .filter(lead -> wasReplaced(lead) || !lead.sharesShardWith(replica))
                                .isPresent())
                .isPresent();
        return claims(namesByUid.getOrDefault(replica.clusterUid(), "")).stream()
                .filter(claim -> claim.claim().shard().equals(replica.shard()))
                .flatMap(claim -> disk(claim).stream())
                .filter(disk -> !disk.isMounted() && disk.isUpToDate())
                .anyMatch(disk -> outdated || (server.successions() > 0 && hasAllOf(server, disk)));
    }

    /** True if a standalone replica has never been in sync with a later primary that has ended. */
    private boolean hasDataOfEarlierTerm(Roster.Instance replica) {
        return truth.roster().all().stream()
                .filter(other -> other.sharesShardWith(replica) && !other.exists())
                .anyMatch(other -> termOfData(other) > termOfData(replica));
    }

    private static long termOfData(Roster.Instance process) {
        return process.server().standalone().map(Standalone::termOfData).orElse(0L);
    }

    private boolean wasReplaced(Roster.Instance primary) {
        return !truth.podExists(primary)
                && all().stream()
                        .flatMap(debt -> debt.owner().stream())
                        .anyMatch(last -> last.sharesShardWith(primary)
                                && last.server().configEpoch()
                                        > primary.server().configEpoch());
    }

    private static boolean hasAllOf(Server server, Disk disk) {
        return server.keys().entrySet().stream().allMatch(key -> disk.syncedVersion(key.getKey()) >= key.getValue());
    }

    boolean wantsVolumes(String cluster) {
        return truth.clusters().stream()
                .noneMatch(there -> there.key().name().equals(cluster)
                        && there.cluster().spec().data().storage().isEmpty());
    }

    /** Takes note of the world as it is now. */
    void update() {
        updateSparing(Optional.empty());
    }

    /** Same, but a claim that an operator has just deleted does not count as given up. */
    void updateWith(Stored deleted) {
        updateSparing(disk(deleted).filter(_ -> !isSkipped(deleted)));
    }

    private void updateSparing(Optional<Disk> spared) {
        for (Stored cluster : truth.clusters()) {
            namesByUid.put(cluster.uid(), cluster.key().name());
            skipped.addAll(cluster.cluster().spec().data().skipped());
            cluster.cluster().status().flatMap(ClusterStatus::loss).ifPresent(_ -> reported.add(cluster.uid()));
        }
        List.copyOf(reported).stream()
                .filter(uid -> truth.cluster(uid).isEmpty())
                .forEach(this::settleReported);
        new TreeSet<>(namesByUid.values()).forEach(cluster -> update(cluster, spared));
    }

    /** A deleted cluster has reported a loss before its shard served again. The next cluster of its name need not repeat that. */
    private void settleReported(String uid) {
        reported.remove(uid);
        debts.getOrDefault(namesByUid.get(uid), Map.of()).values().stream()
                .filter(debt -> debt.disk.isEmpty())
                .forEach(debt -> debt.atRisk = 0);
    }

    private void update(String cluster, Optional<Disk> spared) {
        Map<Long, Debt> keys = debts.computeIfAbsent(cluster, _ -> new TreeMap<>());
        if (truth.clusters().stream()
                .anyMatch(there -> there.key().name().equals(cluster) && RestoredOnce.isUnderWay(there))) {
            keys.clear();
            return;
        }
        List<Roster.Instance> owners = truth.roster().all().stream()
                .filter(process -> process.exists()
                        && cluster.equals(namesByUid.get(process.clusterUid()))
                        && (!process.server().ownSlots().isEmpty()
                                || !process.server().importing().isEmpty()))
                .toList();
        owners.forEach(this::noteIfElectedInVain);
        List<Roster.Instance> primaries = owners.stream()
                .filter(owner -> !electedInVain.contains(owner.podUid()))
                .toList();
        for (Roster.Instance primary : primaries) {
            primary.server()
                    .keys()
                    .keySet()
                    .forEach(name -> keys.computeIfAbsent(name, _ -> firstWritten(cluster, name, primary)));
            if (!truth.podStays(primary) && truth.isIsolated(primary)) {
                givenUp.add(primary.podUid());
            }
            int successions = primary.server().successions();
            Integer before = successionsByPod.put(primary.podUid(), successions);
            if (before == null || successions > before) {
                reigns.remove(primary.podUid());
                reigns.add(primary.podUid());
            }
            boolean promoted = successions > Objects.requireNonNullElse(before, 0);
            if (truth.cluster(primary.clusterUid()).isEmpty() && (promoted || !wantsVolumes(cluster))) {
                unowed.add(primary.podUid());
            }
            if (promoted) {
                keys.values().stream().filter(debt -> debt.concerns(primary)).forEach(debt -> debt.succeed(primary));
            }
        }
        List<Disk> kept = wantsVolumes(cluster)
                ? Stream.concat(spared.stream(), claims(cluster).stream().flatMap(claim -> disk(claim).stream()))
                        .toList()
                : List.of();
        List<Stored> skippedClaims =
                truth.api().list(Kind.CLAIM).stream().filter(this::isSkipped).toList();
        List<Disk> given =
                skippedClaims.stream().flatMap(claim -> disk(claim).stream()).toList();
        boolean anyGivenStays = skippedClaims.stream().anyMatch(claim -> !claim.terminating());
        for (Debt debt : keys.values()) {
            follow(debt, primaries);
            debt.forgiveTracelessPromotion(this::wasNeverRouted);
            if (debt.disk.filter(kept::contains).isEmpty()) {
                if (isDeleted(debt) && (!anyGivenStays || !wantsVolumes(cluster))) {
                    debt.atRisk = 0;
                } else if (debt.disk.filter(given::contains).isPresent()) {
                    debt.atRisk = Math.max(debt.atRisk, debt.version);
                }
                debt.cancel();
            }
        }
    }

    private boolean wasNeverRouted(Roster.Instance promoted) {
        return truth.clientObjects(promoted.clusterUid())
                .slice(ServiceName.PRIMARY)
                .flatMap(ClientObject.EndpointSlice::term)
                .filter(term -> term.number() < promoted.server().configEpoch())
                .isPresent();
    }

    /** A replica that was elected in vain may serve for a moment after the cut, until its kubelet hears that its pod is deleted. */
    private void noteIfElectedInVain(Roster.Instance primary) {
        if (isElectedInVain(primary)) {
            electedInVain.add(primary.podUid());
        } else if (truth.podStays(primary)) {
            electedInVain.remove(primary.podUid());
        }
    }

    /** True for a replica that was elected on a side which had been given up, after the operator had raised its primary's epoch. */
    private boolean isElectedInVain(Roster.Instance elected) {
        return !reigns.contains(elected.podUid())
                && truth.isIsolated(elected)
                && truth.roster().all().stream()
                        .anyMatch(other -> other.sharesShardWith(elected)
                                && other.server().configEpoch()
                                        > elected.server().configEpoch()
                                && other.server()
                                        .ownSlots()
                                        .intersects(elected.server().ownSlots())
                                && isOnGivenUpSide(elected, other));
    }

    /** A primary that was replaced behind a cut is not the last primary of its new keys either, even if its successor does not serve. */
    private Debt firstWritten(String cluster, long name, Roster.Instance primary) {
        Debt debt = new Debt(cluster, name);
        if (truth.isIsolated(primary)) {
            truth.roster().all().stream()
                    .filter(other -> other.clusterUid().equals(primary.clusterUid())
                            && other.server().configEpoch() > primary.server().configEpoch()
                            && other.server().ownSlots().contains(debt.slot()))
                    .max(Comparator.comparingLong(other -> other.server().configEpoch()))
                    .ifPresent(successor -> debt.owners.addAll(List.of(primary, successor)));
        }
        return debt;
    }

    /** True if the user has deleted the cluster that had the key. A new cluster of its name has lost nothing. */
    private boolean isDeleted(Debt debt) {
        return debt.owner()
                .filter(owner -> truth.cluster(owner.clusterUid()).isEmpty())
                .isPresent();
    }

    private void follow(Debt debt, List<Roster.Instance> primaries) {
        Optional<Roster.Instance> newest = primaries.stream()
                .filter(primary -> primary.server().ownSlots().contains(debt.slot()))
                .max(Comparator.comparingLong(primary -> primary.server().configEpoch()));
        newest.filter(primary -> takesOver(debt, primary)).ifPresent(primary -> {
            // The operator may have raised its epoch above the successor's.
            boolean isBack = (debt.owners.contains(primary) || reignedEarlier(primary, debt))
                    && (isOnGivenUpSide(debt.owners.getLast(), primary) || isReportedAndKept(debt.owners.getLast()));
            if (isBack || continuesLaterWrites(primary, debt) || debt.wasPromotedByHand(primary)) {
                debt.succeed(primary);
            } else {
                debt.passTo(primary);
            }
        });
        Optional<Roster.Instance> owner = debt.owner()
                .filter(primaries::contains)
                .filter(primary -> primary.server().ownSlots().contains(debt.slot()));
        owner.ifPresent(primary -> raise(debt, primary));
        if (owner.isPresent()) {
            primaries.stream()
                    .filter(primary -> primary.server().importing().contains(debt.slot()))
                    .forEach(primary -> raise(debt, primary));
        }
    }

    /** True if a server has started from a volume with later writes than that of the key's last primary, whose loss is reported. */
    private boolean continuesLaterWrites(Roster.Instance primary, Debt debt) {
        Optional<Start> start = primary.disk().flatMap(Disk::start);
        return debt.owner()
                .filter(last -> start.isPresent() && isReportedAndKept(last))
                .flatMap(Roster.Instance::disk)
                .filter(disk ->
                        start.orElseThrow().writtenAt().isAfter(disk.read().writtenAt()))
                .isPresent();
    }

    /** True if a successor has ended, the status reports a loss, and an operator keeps its volume as skipped. */
    private boolean isReportedAndKept(Roster.Instance successor) {
        return !successor.exists()
                && reported.contains(successor.clusterUid())
                && truth.api().list(Kind.CLAIM).stream()
                        .filter(claim -> disk(claim).equals(successor.disk()))
                        .map(claim -> claim.claim().annotations().get(VolumeNotes.STANDING))
                        .anyMatch(VolumeNotes.Standing.SKIPPED.name()::equals);
    }

    /** True if a successor was given up, or is behind the same cut as a primary that was. Its own pod stays if the operator knows it only as a replica. */
    private boolean isOnGivenUpSide(Roster.Instance successor, Roster.Instance outvoted) {
        return givenUp.contains(successor.podUid())
                || (!truth.network().reaches(outvoted.server(), successor.server())
                        && truth.roster().existing(successor.clusterUid()).stream()
                                .anyMatch(other -> givenUp.contains(other.podUid())
                                        && truth.network().reaches(other.server(), successor.server())));
    }

    /** True for an earlier primary of the key's slot, also if the key was first written after it had been outvoted. */
    private boolean ledBefore(Roster.Instance primary, Debt debt) {
        return debt.owners.contains(primary)
                || ((reignedEarlier(primary, debt) || hasMissedMove(primary, debt))
                        && primary.server().configEpoch()
                                < debt.owners.getLast().server().configEpoch());
    }

    /** True if a primary is behind a cut, and a later one of its shard no longer has the key's slot. */
    private boolean hasMissedMove(Roster.Instance primary, Debt debt) {
        return debt.owner().isPresent()
                && truth.isIsolated(primary)
                && truth.roster().all().stream()
                        .anyMatch(other -> other.sharesShardWith(primary)
                                && reigns.indexOf(other.podUid()) > reigns.indexOf(primary.podUid())
                                && !other.server().ownSlots().contains(debt.slot()));
    }

    private boolean reignedEarlier(Roster.Instance primary, Debt debt) {
        return debt.owner()
                .filter(last -> last.sharesShardWith(primary)
                        && reigns.indexOf(primary.podUid()) < reigns.indexOf(last.podUid()))
                .isPresent();
    }

    /**
     * A primary that was replaced behind a partition may go on serving. Its writes are lost, with or without volumes. So may a primary of
     * a deleted cluster, to which no Service of the new one leads.
     */
    private boolean takesOver(Debt debt, Roster.Instance primary) {
        boolean ofEarlierCluster =
                truth.cluster(primary.clusterUid()).isEmpty() && debt.owner().isPresent() && !isDeleted(debt);
        return primary.server().serves().contains(debt.slot())
                && !ofEarlierCluster
                && (!ledBefore(primary, debt)
                        || (primary.clusterUid().equals(debt.owners.getLast().clusterUid())
                                && primary.server().configEpoch()
                                        > debt.owners.getLast().server().configEpoch()));
    }

    private void raise(Debt debt, Roster.Instance primary) {
        if (unowed.contains(primary.podUid())) {
            return;
        }
        Optional<Disk> disk = primary.disk();
        if (disk.isEmpty() && primary.server().keys().getOrDefault(debt.name, 0L) >= debt.version) {
            debt.cancel();
        }
        if (disk.filter(files -> !files.isUpToDate()).isPresent()
                && primary.server().acl().servesClients()) {
            debt.atRisk = primary.server().keys().getOrDefault(debt.name, 0L);
        }
        // A restore may begin anew, and empty the servers for that.
        disk.filter(files -> files.isUpToDate()
                        && files.syncedVersion(debt.name) >= Math.max(1, debt.version)
                        && primary.server().acl().servesClients())
                .ifPresent(files -> {
                    debt.version = files.syncedVersion(debt.name);
                    debt.disk = disk;
                });
    }
}
