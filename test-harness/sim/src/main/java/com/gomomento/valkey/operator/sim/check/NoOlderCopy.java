package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * S29: an operator starts an old volume only if its shard has no live copy. The server of a slot has all {@link SyncedWrites}. What is lost
 * by a skipped volume or an unfinished first file is told in the condition DataLost.
 *
 * <p>Exception: a replica that no peer reaches, on a Kubernetes node that is cut off from everything, does not count as a live copy.
 */
public final class NoOlderCopy extends Invariant {

    /** By then, each operator has had a step in which it could write the status. */
    private static final long TOLD_WITHIN_MILLIS = 40_000;

    private record Begun(String operator, String volume) {}

    private final SyncedWrites synced;

    /** Who has started which volume, by the UID of the pod. */
    private final Map<String, Begun> begun = new TreeMap<>();

    private String operator = "";

    /** When a cluster first served less than a user's skip or an unfinished first file had put at risk, by its UID. */
    private final Map<String, Long> lostAtMillis = new TreeMap<>();

    /** Checks the world that {@code truth} shows. */
    public NoOlderCopy(Truth truth, SyncedWrites synced) {
        super("S29 No older copy", truth);
        this.synced = synced;
    }

    @Override
    public void acting(String name) {
        operator = name;
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (verb == WriteListener.Verb.CREATE && after.content() instanceof Content.Pod pod) {
            if (pod.claim().isEmpty()) {
                // A cluster begins without storage, and may get some before the next regular look.
                synced.update();
            }
            Optional.ofNullable(pod.annotations().get(Start.ANNOTATION))
                    .flatMap(Start::parse)
                    .ifPresent(start -> {
                        checkNoLiveCopy(after, start);
                        begun.put(after.uid(), new Begun(operator, start.volume()));
                    });
        }
    }

    private void checkNoLiveCopy(Stored pod, Start start) {
        for (Roster.Instance other : truth().roster().existing(pod.owner().orElseThrow())) {
            boolean leads =
                    other.server().ownSlots().intersects(start.position().slots())
                            && !other.server().keys().isEmpty();
            boolean follows = other.server().hasCopy()
                    && hasKeysOf(start, other)
                    && !isStray(other)
                    && !truth().isIsolated(other);
            check(
                    !other.shard().equals(pod.pod().shard())
                            || !truth().podStays(other)
                            || !(leads || follows)
                            || isRace(other, start),
                    () -> "an operator starts volume " + start.volume() + " while " + other + " has a live copy");
        }
    }

    /** An operator may not have seen yet that another has started the same volume. Its pod then finds the files changed, and stops. */
    private boolean isRace(Roster.Instance other, Start start) {
        Begun first = begun.get(other.podUid());
        return first != null
                && !first.operator().equals(operator)
                && first.volume().equals(start.volume());
    }

    /** A replica that somebody has made follow another shard keeps its old keys until its first sync. */
    private boolean isStray(Roster.Instance replica) {
        return replica.server()
                .report()
                .self()
                .primary()
                .flatMap(truth().roster()::find)
                .filter(primary -> !primary.shard().equals(replica.shard()))
                .isPresent();
    }

    private static boolean hasKeysOf(Start start, Roster.Instance replica) {
        return replica.server().keys().keySet().stream()
                .anyMatch(name -> start.position().slots().contains((int) (name >>> 32)));
    }

    @Override
    public void ending(Roster.Instance instance) {
        moment();
    }

    @Override
    public void moment() {
        synced.update();
        lostAtMillis.forEach(this::checkTold);
        for (Debt debt : synced.all()) {
            debt.owner().filter(owner -> serves(owner.server(), debt.slot())).ifPresent(owner -> {
                long has = owner.server().keys().getOrDefault(debt.name, 0L);
                if (has < debt.atRisk) {
                    checkNotEmpty(owner, debt);
                    lostAtMillis.putIfAbsent(
                            owner.clusterUid(), truth().timeline().nowMillis());
                    debt.atRisk = 0;
                }
                check(
                        has >= debt.version,
                        () -> owner + " serves version " + has + " of a key in slot " + debt.slot() + ", but version "
                                + debt.version + " was synced to a disk");
            });
        }
    }

    /** Without its newest volume, a shard goes on with another complete one. */
    private void checkNotEmpty(Roster.Instance owner, Debt debt) {
        boolean startedEmpty = owner.server().successions() == 0
                && owner.server()
                        .persistence()
                        .flatMap(files -> files.disk().start())
                        .isEmpty();
        for (Stored claim : synced.claims(debt.cluster)) {
            boolean hasKey = synced.disk(claim)
                    .filter(disk -> !disk.isMounted() && disk.isUpToDate() && disk.syncedVersion(debt.name) > 0)
                    .filter(disk -> !namesOtherSlots(disk.read(), debt.slot()))
                    .isPresent();
            check(
                    !startedEmpty || !hasKey || !claim.claim().shard().equals(owner.shard()),
                    () -> owner + " has started empty, though " + claim.key() + " has data of its shard");
        }
    }

    /** A replica that somebody has made follow another shard keeps its old keys until its first sync, and its files don't tell. */
    private static boolean namesOtherSlots(Reading files, int slot) {
        return files.nodes()
                .map(Reading.Nodes::position)
                .filter(position -> position.role() == Role.REPLICA
                        && !position.slots().isEmpty()
                        && !position.slots().contains(slot))
                .isPresent();
    }

    private void checkTold(String clusterUid, long sinceMillis) {
        truth().cluster(clusterUid)
                .flatMap(cluster -> cluster.cluster().status())
                .filter(status -> HonestStatus.active(status)
                        && truth().timeline().nowMillis() - sinceMillis > TOLD_WITHIN_MILLIS)
                .ifPresent(status -> check(
                        status.loss().isPresent(),
                        () -> "a shard went on without its newest writes at " + sinceMillis
                                + " ms, and DataLost does not say so"));
    }

    /** The keys of an open slot may be with its taker. */
    private static boolean serves(Server server, int slot) {
        return server.serves().contains(slot)
                && !server.migrating().contains(slot)
                && server.acl().servesClients();
    }
}
