package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * S28: no operator gives up the newest good backup of a cluster, one from before a loss, one of another cluster, or one that the user
 * keeps. A Completed backup has its files, and covers every slot once.
 */
public final class Retention extends Invariant {

    /** The time between an operator's last question to the API server and its last write of a step, while calls are slow. */
    private static final long UNSEEN_MILLIS = 6_000;

    private final Bucket bucket;

    /** The backups that became good and that no operator has given up, by UID. One that the user deletes keeps its files. */
    private final Map<String, Backup> good = new TreeMap<>();

    /** When a loss was first known that came after a backup, by the backup's UID. */
    private final Map<String, Long> lossMillis = new TreeMap<>();

    private final Map<String, Long> lastSeenMillis = new TreeMap<>();
    private final Set<String> wasActive = new TreeSet<>();

    /** Checks the world that {@code truth} and {@code bucket} show. */
    public Retention(Truth truth, Bucket bucket) {
        super("S28 Retention", truth);
        this.bucket = bucket;
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() == Kind.CLUSTER) {
            if (after.cluster().status().filter(HonestStatus::active).isPresent()) {
                wasActive.add(after.uid());
            }
            if (!hasLostACopy(before) && hasLostACopy(after)) {
                lose(after.uid());
            }
        } else if (after.key().kind() == Kind.BACKUP) {
            if (before.backup().isGood()
                    && (verb == WriteListener.Verb.DELETE || !after.backup().isGood())) {
                checkExpiry(before.backup());
            } else if (after.backup().isGood()) {
                good.put(after.uid(), after.backup());
                checkFiles(after.backup());
            }
        }
    }

    /** A shard that lacks only the writes of a replaced primary has all that a backup has. */
    private static boolean hasLostACopy(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(status -> status.condition(ClusterStatus.DATA_LOST))
                .filter(condition -> !condition.reason().equals("WritesLost"))
                .isPresent();
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.ClaimSlots) {
            truth().roster()
                    .find(server.id())
                    .map(Roster.Instance::clusterUid)
                    .filter(wasActive::contains)
                    .ifPresent(this::lose);
        }
    }

    private void lose(String clusterUid) {
        good.values().stream()
                .filter(backup -> backup.isOf(clusterUid))
                .forEach(backup ->
                        lossMillis.putIfAbsent(backup.uid(), truth().timeline().nowMillis()));
    }

    private void checkExpiry(Backup backup) {
        good.remove(backup.uid());
        long now = truth().timeline().nowMillis();
        String cluster = backup.status().origin().orElseThrow().clusterUid();
        String deed = "an operator gives up ValkeyBackup " + backup.name();
        check(
                now - lastSeenMillis.getOrDefault(cluster, Long.MIN_VALUE / 2) <= UNSEEN_MILLIS,
                deed + ", which is of another cluster");
        check(!backup.keep().orElse(false), deed + ", which the user keeps");
        check(
                good.values().stream()
                        .anyMatch(other -> other.isOf(cluster) && Backup.BY_AGE.compare(other, backup) > 0),
                deed + ", which is the newest good one");
        check(
                backup.keep().isPresent() || now - lossMillis.getOrDefault(backup.uid(), now) <= UNSEEN_MILLIS,
                deed + ", which is from before a loss of data");
    }

    @Override
    public void moment() {
        truth().clusters()
                .forEach(cluster ->
                        lastSeenMillis.put(cluster.uid(), truth().timeline().nowMillis()));
        truth().api().list(Kind.BACKUP).stream()
                .map(Stored::backup)
                .filter(Backup::isGood)
                .forEach(this::checkFiles);
    }

    private void checkFiles(Backup backup) {
        List<SlotSet> slots = bucket.manifest(backup.name())
                .filter(manifest -> manifest.id().equals(backup.uid()))
                .map(Bucket.Manifest::slots)
                .orElse(List.of());
        check(
                SlotSet.union(slots).equals(SlotSet.ALL)
                        && slots.stream().mapToInt(SlotSet::size).sum() == SlotSet.COUNT,
                () -> "ValkeyBackup " + backup.name() + " is Completed, but the store has files for the slots "
                        + slots);
    }
}
