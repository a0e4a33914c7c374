package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import com.gomomento.valkey.operator.sim.store.Sources;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * S27: when a restore or an import turns Completed, the primaries have every key of its source. A process that ends after the operator's
 * last look counts as if it lived.
 *
 * <p>The operator may also fail to begin a refill. So a key that the newest good backup has must be there at the end, unless the user has
 * accepted empty slots since, or has deleted a backup. A failover is no such case: it loses what the promoted replica had not received, also
 * the keys of slots that have just moved to its shard.
 */
public final class FilledCompletely extends Invariant {

    /** So long may an operator act on a spec that the user has changed. */
    private static final long UNHEARD_MILLIS = 35_000;

    private record Ended(String clusterUid, Instant at, Map<Long, Long> keys) {}

    private final Sources sources;
    private final boolean evicts;
    private final List<Ended> ended = new ArrayList<>();
    private final Map<ClusterStatus, Instant> lookedAt = new HashMap<>();
    private final Map<String, Set<Long>> insured = new TreeMap<>();

    /** The servers that had keys and no slots a moment ago. */
    private final Set<NodeId> copies = new HashSet<>();

    private final Map<String, Long> waivedMillis = new TreeMap<>();
    private final Map<String, String> undoBackups = new TreeMap<>();

    /** Checks the world that {@code truth} and {@code sources} show. {@code evicts} says that its clusters are caches. */
    public FilledCompletely(Truth truth, Sources sources, boolean evicts) {
        super("S27 Filled completely", truth);
        this.sources = sources;
        this.evicts = evicts;
        truth.api().listen(change -> {
            if (change.deleted()
                    && change.object().key().kind() == Kind.BACKUP
                    && change.object().backup().isGood()) {
                waive(change.object().backup().status().origin().orElseThrow().clusterUid());
            }
        });
    }

    private boolean acceptsEmpty(Stored cluster) {
        return cluster.cluster().spec().data().onShardLoss(evicts) == BackupSpec.OnShardLoss.EMPTY;
    }

    private void waive(String clusterUid) {
        insured.remove(clusterUid);
        waivedMillis.put(clusterUid, truth().timeline().nowMillis());
    }

    private boolean isWaived(String clusterUid) {
        return truth().timeline().nowMillis() - waivedMillis.getOrDefault(clusterUid, Long.MIN_VALUE / 2)
                <= UNHEARD_MILLIS;
    }

    @Override
    public void ending(Roster.Instance instance) {
        ended.add(new Ended(
                instance.clusterUid(),
                truth().timeline().now(),
                new TreeMap<>(instance.server().keys())));
    }

    @Override
    public void planned(ClusterStatus status, Instant since) {
        if (status.fill().filter(fill -> !fill.isUnfinished()).isPresent()) {
            lookedAt.putIfAbsent(asPlanned(status), since);
        }
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() != Kind.CLUSTER
                || before.cluster()
                        .status()
                        .flatMap(ClusterStatus::unfinishedFill)
                        .isEmpty()) {
            return;
        }
        ClusterStatus status = after.cluster().status().orElseThrow();
        status.fill()
                .filter(fill -> !fill.isUnfinished())
                .ifPresent(fill -> checkKeys(
                        after,
                        fill,
                        lookedAt.getOrDefault(
                                asPlanned(status), truth().timeline().now())));
    }

    /** The loop adds the cluster's place in rollouts after the plan. */
    private static ClusterStatus asPlanned(ClusterStatus status) {
        return status.withRollout(Optional.empty(), Optional.empty());
    }

    private void checkKeys(Stored cluster, Fill fill, Instant since) {
        if (fill.lost().isPresent() && (acceptsEmpty(cluster) || isWaived(cluster.uid()))) {
            return;
        }
        SlotSet slots = fill.lost().map(Fill.Lost::slots).orElse(SlotSet.ALL);
        Map<Long, Long> source = fill.user() == MoverUser.IMPORT
                ? sources.importedBy(cluster.uid()).keys()
                : fill.backup()
                        .flatMap(sources.bucket()::lastManifest)
                        .map(Bucket.Manifest::keys)
                        .orElseGet(TreeMap::new);
        check(
                fill.lost().isPresent() || !source.isEmpty() || fill.backup().isPresent(),
                cluster.key() + " was restored from no backup");
        if (fill.inPlace().isPresent()) {
            checkNothingElse(cluster, source);
            undoBackups.put(cluster.uid(), fill.inPlace().get().undoBackup());
        } else if (truth().api().restores().isPresent()) {
            check(
                    fill.backup()
                            .filter(name -> name.equals(undoBackups.get(cluster.uid())))
                            .isEmpty(),
                    () -> cluster.key() + " has got back data that its last restore had replaced");
        }
        source.forEach((name, version) -> {
            int slot = (int) (name >>> 32);
            // A second attempt keeps the keys of the first, which may be from an older backup.
            long least = fill.lost().isPresent() ? 1 : version;
            check(
                    !slots.contains(slot)
                            || atOwner(cluster.uid(), name) >= least
                            || ended.stream()
                                    .anyMatch(process -> process.clusterUid().equals(cluster.uid())
                                            && !process.at().isBefore(since)
                                            && process.keys().getOrDefault(name, 0L) >= least),
                    () -> "the " + fill.user().purpose() + " of " + cluster.key() + " is Completed, but a key of slot "
                            + slot + " is missing or outdated");
        });
    }

    private void checkNothingElse(Stored cluster, Map<Long, Long> source) {
        truth().roster().existing(cluster.uid()).stream()
                .filter(process -> !process.server().ownSlots().isEmpty()
                        && !process.server().acl().servesClients()
                        && truth().podStays(process))
                .forEach(primary -> check(
                        source.entrySet().containsAll(primary.server().keys().entrySet()),
                        () -> "the restore of " + cluster.key() + " is Completed, but " + primary
                                + " has keys from before"));
    }

    private Stream<Roster.Instance> owners(String clusterUid, long name) {
        return truth().roster().existing(clusterUid).stream()
                .filter(process -> process.server().ownSlots().contains((int) (name >>> 32)));
    }

    private long atOwner(String clusterUid, long name) {
        return owners(clusterUid, name)
                .mapToLong(process -> process.server().keys().getOrDefault(name, 0L))
                .max()
                .orElse(0);
    }

    @Override
    public void moment() {
        for (Stored cluster : truth().clusters()) {
            releaseFailedOver(cluster);
            if (acceptsEmpty(cluster)) {
                waive(cluster.uid());
            } else if (RestoredOnce.isUnderWay(cluster)) {
                insured.remove(cluster.uid());
            } else if (!isWaived(cluster.uid())
                    && cluster.cluster().status().filter(HonestStatus::active).isPresent()) {
                insure(cluster.uid());
            }
        }
    }

    private void releaseFailedOver(Stored cluster) {
        for (Roster.Instance process : truth().roster().existing(cluster.uid())) {
            Server server = process.server();
            if (server.ownSlots().isEmpty() && !server.keys().isEmpty()) {
                copies.add(server.id());
            } else if (copies.remove(server.id())
                    && cluster.cluster()
                            .status()
                            .flatMap(ClusterStatus::unfinishedFill)
                            .isEmpty()) {
                insured.getOrDefault(cluster.uid(), new TreeSet<>())
                        .removeIf(name -> server.ownSlots().contains((int) (name >>> 32))
                                && !server.keys().containsKey(name));
            }
        }
    }

    private void insure(String clusterUid) {
        Set<Long> keys = insured.computeIfAbsent(clusterUid, _ -> new TreeSet<>());
        truth().api().list(Kind.BACKUP).stream()
                .map(Stored::backup)
                .filter(backup -> backup.isGood() && backup.isOf(clusterUid))
                .max(Backup.BY_AGE)
                .flatMap(backup -> sources.bucket().manifest(backup.name()))
                .stream()
                .flatMap(manifest -> manifest.keys().keySet().stream())
                .filter(name -> name.intValue() == ImportSource.LASTING_KEY
                        && !keys.contains(name)
                        && isAtMember(clusterUid, name))
                .forEach(keys::add);
    }

    /** A replaced primary may outlive its pod, with keys that a restore has deleted since. */
    private boolean isAtMember(String clusterUid, long name) {
        return owners(clusterUid, name)
                .anyMatch(process -> process.server().keys().containsKey(name) && truth().podStays(process));
    }

    /** Checks at the end that no key is gone which a backup could have brought back. */
    public void atTheEnd() {
        for (Stored cluster : truth().clusters()) {
            for (long name : insured.getOrDefault(cluster.uid(), Set.of())) {
                check(
                        atOwner(cluster.uid(), name) > 0,
                        () -> cluster.key() + " lacks a key of slot " + (name >>> 32)
                                + ", though a backup had it and onShardLoss was not Empty");
            }
        }
    }
}
