package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * S3: an operator never destroys the last copy of data. An acknowledged write is safe once two processes have it, or
 * the only process of its shard. Safe writes are still there at the end, unless faults ended every process that had
 * them.
 *
 * <p>Replication is asynchronous. The real engine, too, loses writes that only a primary had when it died, so these
 * don't count.
 */
public final class LastCopy extends Invariant {

    private static final int COPIES = 2;

    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    private final Map<String, TreeMap<Long, Kept>> byCluster = new TreeMap<>();
    private final Map<String, Long> lastDeathMillis = new TreeMap<>();

    /** UIDs of the pods that an operator deleted while their Kubernetes node was cut off. */
    private final Set<String> givenUp = new HashSet<>();

    private Predicate<Roster.Instance> isBehindAVolume = _ -> false;
    private Predicate<Roster.Instance> hasVolumes = _ -> false;

    /** Two versions of one key: the newest that was acknowledged to a client, and the newest that must survive. */
    private record Kept(long acknowledged, long safe) {}

    /** Starts without any writes. */
    public LastCopy(Truth truth) {
        super("S3 Last copy", truth);
    }

    /** Leaves to S29 the replicas that are behind a volume, and to S36 the clusters with volumes after more than one fault. */
    public void allowFor(SyncedWrites volumes) {
        isBehindAVolume = volumes::isBehindAVolume;
        hasVolumes = volumes::hasVolumes;
    }

    /** A client got the acknowledgement that a key was written. */
    public void acknowledged(String clusterUid, int slot, int key, long version) {
        byCluster
                .computeIfAbsent(clusterUid, _ -> new TreeMap<>())
                .merge(
                        (long) slot << 32 | key,
                        new Kept(version, 0),
                        (before, now) -> new Kept(now.acknowledged(), before.safe()));
    }

    @Override
    public void moment() {
        // A restore replaces all keys at the user's wish.
        byCluster
                .keySet()
                .removeIf(uid ->
                        truth().cluster(uid).map(RestoredOnce::isUnderWay).orElse(true));
        byCluster.forEach((uid, keys) -> {
            List<Roster.Instance> processes = truth().roster().existing(uid);
            if (truth().tier() != Tier.ONE && processes.stream().anyMatch(hasVolumes)) {
                keys.clear();
            }
            keys.replaceAll((name, kept) -> newestOwner(processes, (int) (name >>> 32))
                    .map(owner -> after(kept, name, owner, processes))
                    .orElse(kept));
        });
    }

    /**
     * A write becomes safe once enough processes have it, among them the owner of its slot. It stops being safe if the
     * engine gives the slot to a process that can't reach any process with the write. That happens because a majority
     * elects without members that are cut off or frozen.
     */
    private Kept after(Kept kept, long name, Roster.Instance owner, List<Roster.Instance> processes) {
        long has = owner.server().keys().getOrDefault(name, 0L);
        if (kept.safe() < kept.acknowledged()
                && has >= kept.acknowledged()
                && holders(processes, name, kept.acknowledged()) >= enough(owner, processes)
                && !mayBeGivenUp(owner, processes)) {
            return new Kept(kept.acknowledged(), kept.acknowledged());
        }
        boolean outOfReach = has < kept.safe()
                && processes.stream()
                        .filter(process -> process.server().keys().getOrDefault(name, 0L) >= kept.safe())
                        .noneMatch(process -> truth().network().reaches(owner.server(), process.server()));
        return outOfReach ? new Kept(kept.acknowledged(), has) : kept;
    }

    /** True if a primary is cut off with its Kubernetes node, and a replica outside may take over without the writes of the cut. */
    private boolean mayBeGivenUp(Roster.Instance owner, List<Roster.Instance> processes) {
        return truth().isIsolated(owner)
                && processes.stream()
                        .anyMatch(other ->
                                ReplacementFirst.holdsCopyOf(owner, other.server()) && !truth().isIsolated(other));
    }

    /** The only process of a shard is enough, whatever the spec says, because nobody can be elected in its place. One that was given up has had a successor. */
    private int enough(Roster.Instance owner, List<Roster.Instance> processes) {
        long members = processes.stream()
                .filter(process -> process.shard().equals(owner.shard()))
                .count();
        return members == 1 && !(givenUp.contains(owner.podUid()) && truth().isIsolated(owner)) ? 1 : COPIES;
    }

    private static Optional<Roster.Instance> newestOwner(List<Roster.Instance> processes, int slot) {
        Roster.Instance newest = null;
        for (Roster.Instance process : processes) {
            boolean newer = newest == null
                    || process.server().configEpoch() > newest.server().configEpoch();
            if (newer && Truth.ownSlots(process.server()).contains(slot)) {
                newest = process;
            }
        }
        return Optional.ofNullable(newest);
    }

    private static long holders(List<Roster.Instance> processes, long name, long version) {
        return processes.stream()
                .filter(process -> process.server().keys().getOrDefault(name, 0L) >= version)
                .count();
    }

    @Override
    public void ending(Roster.Instance instance) {
        lastDeathMillis.put(instance.clusterUid(), truth().timeline().nowMillis());
        TreeMap<Long, Kept> keys = byCluster.get(instance.clusterUid());
        if (keys == null) {
            return;
        }
        List<Roster.Instance> others = others(instance);
        keys.replaceAll((name, kept) -> {
            if (kept.safe() == 0 || holders(others, name, kept.safe()) > 0) {
                return kept;
            }
            long best = others.stream()
                    .mapToLong(process -> process.server().keys().getOrDefault(name, 0L))
                    .max()
                    .orElse(0L);
            return new Kept(best, best);
        });
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        deleted(verb, before).filter(truth()::isIsolated).ifPresent(process -> givenUp.add(process.podUid()));
        deleted(verb, before)
                .filter(isBehindAVolume.negate())
                // Its files outlast it, and S29 and S36 check what becomes of them.
                .filter(process -> !(process.server().rudeClient().runsScript()
                        && process.server().persistence().isPresent()))
                .ifPresent(process ->
                        checkOthersHave(process, "deletes pod " + before.key().name()));
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Replicate) {
            truth().roster()
                    .find(server.id())
                    .ifPresent(process -> checkOthersHave(process, "makes a replica of " + process));
        }
    }

    private void checkOthersHave(Roster.Instance process, String deed) {
        long lastDeath = lastDeathMillis.getOrDefault(process.clusterUid(), Long.MIN_VALUE / 2);
        if (truth().timeline().nowMillis() - lastDeath < UNSEEN_MILLIS) {
            return;
        }
        Optional<TreeMap<Long, Kept>> keys = Optional.ofNullable(byCluster.get(process.clusterUid()));
        List<Roster.Instance> others = others(process);
        keys.ifPresent(all -> all.forEach((name, kept) -> check(
                kept.safe() == 0
                        || process.server().keys().getOrDefault(name, 0L) < kept.safe()
                        || holders(others, name, kept.safe()) > 0,
                () -> "an operator " + deed + ", which has the last copy of a key in slot " + (name >>> 32))));
    }

    private List<Roster.Instance> others(Roster.Instance instance) {
        return truth().roster().existing(instance.clusterUid()).stream()
                .filter(other -> !other.equals(instance))
                .toList();
    }

    /** Checks at the end that every safe write can be read from the server that serves its slot. */
    public void atTheEnd() {
        byCluster.forEach((uid, keys) -> keys.forEach((name, kept) -> {
            int slot = (int) (name >>> 32);
            long found = truth().roster().existing(uid).stream()
                    .filter(process -> Truth.ownSlots(process.server()).contains(slot))
                    .mapToLong(process -> process.server().keys().getOrDefault(name, 0L))
                    .max()
                    .orElse(0L);
            check(
                    found >= kept.safe(),
                    "a key in slot " + slot + " has version " + found + ", but version " + kept.safe()
                            + " was acknowledged and safe");
        }));
    }
}
