package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The clients of one cluster. They write keys in many slots, follow redirections, and remember which writes were
 * acknowledged.
 */
final class Clients {

    private static final int KEYS = 16;
    private static final int REDIRECTIONS = 4;
    private static final long LEAST_PAUSE_MILLIS = 40;
    private static final long MOST_PAUSE_MILLIS = 300;

    private final World world;
    private final ClusterKey cluster;
    private final Dice dice;
    private final List<Integer> slots = new ArrayList<>();
    private final Map<Integer, String> ipOfSlot = new HashMap<>();
    private final Set<String> lasting = new HashSet<>();

    /** The acknowledged versions of each key, without those that are counted in {@link #lostAndOverwritten}. */
    private final Map<Long, NavigableSet<Long>> written = new HashMap<>();

    private long lostAndOverwritten;
    private long versions;
    private long acknowledged;
    private boolean stopped;

    Clients(World world, ClusterKey cluster, Dice dice) {
        this.world = world;
        this.cluster = cluster;
        this.dice = dice;
        for (int i = 0; i < KEYS; i++) {
            slots.add((int) ((long) i * SlotSet.COUNT / KEYS) + dice.below(SlotSet.COUNT / KEYS));
        }
    }

    void start() {
        world.timeline().after(dice.between(LEAST_PAUSE_MILLIS, MOST_PAUSE_MILLIS), this::writeOne);
    }

    void stop() {
        stopped = true;
    }

    long acknowledged() {
        return acknowledged;
    }

    /**
     * Returns how many acknowledged writes are newer than what the owner of their slot has, or had when the key was next written. Returns empty
     * while a slot has no owner.
     */
    OptionalLong lost(String clusterUid) {
        List<Server> servers = world.roster().existing(clusterUid).stream()
                .filter(world.truth()::podStays)
                .map(Roster.Instance::server)
                .toList();
        if (!SlotSet.union(servers.stream().map(Server::ownSlots).toList()).equals(SlotSet.ALL)) {
            return OptionalLong.empty();
        }
        long lost = lostAndOverwritten;
        for (Map.Entry<Long, NavigableSet<Long>> key : written.entrySet()) {
            long served = servers.stream()
                    .filter(server -> server.ownSlots().contains((int) (key.getKey() >>> 32)))
                    .max(Comparator.comparingLong(Server::configEpoch))
                    .orElseThrow()
                    .keys()
                    .getOrDefault(key.getKey(), 0L);
            lost += key.getValue().tailSet(served, false).size();
        }
        return OptionalLong.of(lost);
    }

    private void writeOne() {
        if (stopped) {
            return;
        }
        world.api().get(ObjectKey.cluster(cluster)).ifPresent(this::write);
        start();
    }

    private void write(Stored object) {
        int slot = dice.pick(slots);
        versions++;
        int key = nextKey(object, slot);
        Optional<Server> server = Optional.ofNullable(ipOfSlot.get(slot))
                .flatMap(world.network()::at)
                .or(() -> object.cluster().spec().reach().isStandalone()
                        ? throughService(object.uid())
                        : anybody(object.uid()));
        boolean asking = false;
        for (int i = 0; i < REDIRECTIONS && server.isPresent(); i++) {
            if (isOfAnotherName(server.get())
                    || (world.backups().isPresent() && !server.get().acl().servesClients())) {
                // A refused password and NOPERM come before any redirection.
                ipOfSlot.remove(slot);
                return;
            }
            long replaced = server.get().keys().getOrDefault((long) slot << 32 | key, 0L);
            Reply reply = asking
                    ? server.get().writeAsking(slot, key, versions)
                    : server.get().write(slot, key, versions);
            switch (reply.kind()) {
                case OK -> {
                    acknowledge(object, slot, key, server.get(), replaced);
                    return;
                }
                case MOVED, ASK -> {
                    asking = reply.kind() == Reply.Kind.ASK;
                    server = world.network().at(address(reply.text()));
                }
                case PAUSED -> {
                    return;
                }
                case CLUSTERDOWN, ERROR, SILENCE -> {
                    ipOfSlot.remove(slot);
                    return;
                }
            }
        }
        ipOfSlot.remove(slot);
    }

    private int nextKey(Stored object, int slot) {
        // The first write to a slot makes a key that only a backup or a volume can bring back.
        return (world.backups().isPresent() || world.volumes().isPresent())
                        && !lasting.contains(object.uid() + " " + slot)
                ? ImportSource.LASTING_KEY
                : 0;
    }

    private boolean isOfAnotherName(Server server) {
        return world.roster()
                .find(server.id())
                .filter(process -> process.pod().name().startsWith(cluster.name() + "-"))
                .isEmpty();
    }

    private void acknowledge(Stored object, int slot, int key, Server server, long replaced) {
        Roster.Instance process = world.roster().find(server.id()).orElseThrow();
        world.volumes()
                .ifPresent(volumes -> volumes.noSilentLoss()
                        .acknowledged(cluster.name(), process, (long) slot << 32 | key, versions, replaced));
        if (!process.clusterUid().equals(object.uid())) {
            // The server is of a deleted cluster, and is about to end.
            ipOfSlot.remove(slot);
            return;
        }
        ipOfSlot.put(slot, server.ip());
        acknowledged++;
        NavigableSet<Long> earlier = written.computeIfAbsent((long) slot << 32 | key, _ -> new TreeSet<>());
        Set<Long> missing = earlier.tailSet(replaced, false);
        lostAndOverwritten += missing.size();
        missing.clear();
        earlier.add(versions);
        if (key == ImportSource.LASTING_KEY) {
            lasting.add(object.uid() + " " + slot);
        }
        world.invariants().served(process, slot);
        world.invariants().lastCopy().acknowledged(object.uid(), slot, key, versions);
    }

    /** A connection that is open stays where it is, whatever the Service says by then. */
    private Optional<Server> throughService(String clusterUid) {
        return world.truth()
                .clientObjects(clusterUid)
                .slice(ServiceName.PRIMARY)
                .flatMap(slice -> slice.pods().values().stream().findFirst())
                .flatMap(world.network()::at);
    }

    private Optional<Server> anybody(String clusterUid) {
        List<Roster.Instance> processes = world.roster().existing(clusterUid);
        return processes.isEmpty()
                ? Optional.empty()
                : Optional.of(dice.pick(processes).server());
    }

    /** Returns the address in {@code MOVED 1234 10.0.0.1:6379}. */
    private static String address(String text) {
        int from = text.lastIndexOf(' ') + 1;
        return text.substring(from, text.lastIndexOf(':'));
    }
}
