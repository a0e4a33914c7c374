package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * S45: a journal never takes the data of a server that a mover is filling. Up to tier 2, it loses no old key without noting a loss, at
 * which a standby would stop. It is never told to give up the time of its cluster's newest backup.
 */
public final class WholeJournal extends Invariant {

    /** No failover and no power cut takes a write of this age. */
    private static final Duration OLD = Duration.ofSeconds(45);

    private record Key(String clusterUid, long name) {}

    private final Bucket bucket;
    private final Set<NodeId> filled = new HashSet<>();
    private final Map<Key, Instant> storedSince = new LinkedHashMap<>();
    private final Map<String, Integer> losses = new TreeMap<>();
    private final Map<String, Instant> newestBackups = new TreeMap<>();

    /** Checks the world that {@code truth} and {@code bucket} show. */
    public WholeJournal(Truth truth, Bucket bucket) {
        super("S45 Whole journal", truth);
        this.bucket = bucket;
    }

    @Override
    public void filling(Roster.Instance instance, boolean flush) {
        filled.add(instance.server().id());
        if (flush) {
            forget(instance.clusterUid());
        }
    }

    private void forget(String clusterUid) {
        storedSince.keySet().removeIf(key -> key.clusterUid().equals(clusterUid));
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() == Kind.BACKUP && after.backup().isGood()) {
            newestBackups.merge(
                    after.backup().status().origin().orElseThrow().clusterUid(),
                    after.backup().takenOrCreatedAt(),
                    (first, second) -> first.isAfter(second) ? first : second);
        } else if (after.content() instanceof Content.MoverPod pod
                && pod.keepsFrom().isPresent()) {
            check(
                    !pod.keepsFrom()
                            .get()
                            .isAfter(newestBackups.getOrDefault(after.owner().orElseThrow(), Instant.MIN)),
                    after.key() + " is told to give up the time of the newest backup");
        }
    }

    /** The mover of a journal is about to store what a primary has of these slots. */
    public void marks(String clusterUid, Server primary, SlotSet slots) {
        Optional<Fill> fill = truth().cluster(clusterUid)
                .flatMap(cluster -> cluster.cluster().status())
                .flatMap(ClusterStatus::unfinishedFill);
        check(
                !filled.contains(primary.id())
                        || primary.acl().servesClients()
                        || fill.filter(work -> work.lost()
                                        .map(Fill.Lost::slots)
                                        .orElse(SlotSet.ALL)
                                        .intersects(slots))
                                .isEmpty(),
                () -> "the journal takes the data of " + primary + ", which a mover is filling");
        int noted = bucket.journal(clusterUid).losses();
        if (losses.getOrDefault(clusterUid, 0) != noted) {
            losses.put(clusterUid, noted);
            forget(clusterUid);
        }
        Instant now = truth().timeline().now();
        storedSince.entrySet().removeIf(stored -> {
            Key key = stored.getKey();
            boolean gone = key.clusterUid().equals(clusterUid)
                    && slots.contains((int) (key.name() >>> 32))
                    && !primary.keys().containsKey(key.name());
            check(
                    !gone
                            || truth().tier() == Tier.THREE
                            || stored.getValue().plus(OLD).isAfter(now),
                    () -> "the journal takes slot " + (key.name() >>> 32) + " of " + primary
                            + " without an old key, and notes no loss");
            return gone;
        });
        primary.keys().keySet().stream()
                .filter(name -> name.intValue() == ImportSource.LASTING_KEY && slots.contains((int) (name >>> 32)))
                .forEach(name -> storedSince.putIfAbsent(new Key(clusterUid, name), now));
    }
}
