package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** S29: after one fault, an operator starts an old volume only if its shard has no live copy, and the shard then has all {@link SyncedWrites}. */
public final class NoOlderCopy extends Invariant {

    private record Begun(String operator, String volume) {}

    private final SyncedWrites synced;

    /** Who has started which volume, by the UID of the pod. */
    private final Map<String, Begun> begun = new TreeMap<>();

    private String operator = "";

    /** Checks the world that {@code truth} shows. */
    public NoOlderCopy(Truth truth, SyncedWrites synced) {
        super("S29 No older copy", truth, Tier.ONE);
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
            boolean follows = other.server().hasCopy() && hasKeysOf(start, other) && !truth().isIsolated(other);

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

    private static boolean hasKeysOf(Start start, Roster.Instance replica) {
        return replica.server().keys().keySet().stream()
                .anyMatch(name -> start.position().slots().contains((int) (name >>> 32)));
    }

    @Override
    public void ending(Roster.Instance instance) {
        synced.ending(instance);
    }

    @Override
    public void moment() {
        synced.update();
        synced.open().removeIf(this::isPaid);
    }

    /** True once a server serves the slot of a debt again. It must have the key then. */
    private boolean isPaid(SyncedWrites.Debt debt) {
        Optional<Roster.Instance> owner = truth().clusters().stream()
                .filter(cluster -> cluster.key().name().equals(debt.cluster()))
                .flatMap(cluster -> truth().roster().existing(cluster.uid()).stream())
                .filter(process -> !process.equals(debt.primary()) && serves(process.server(), debt.slot()))
                .findFirst();
        owner.ifPresent(server -> {
            long has = server.server().keys().getOrDefault(debt.key(), 0L);
            check(
                    has >= debt.version(),
                    () -> server + " serves version " + has + " of a key in slot " + debt.slot() + ", but version "
                            + debt.version() + " was synced to a disk");
        });
        return owner.isPresent();
    }

    /** The keys of an open slot may be with its taker. */
    private static boolean serves(Server server, int slot) {
        return server.serves().contains(slot)
                && !server.migrating().contains(slot)
                && server.acl().servesClients();
    }
}
