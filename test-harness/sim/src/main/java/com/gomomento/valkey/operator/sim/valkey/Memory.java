package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The memory of one server's container: the data of its {@link Workload}, and what a copy needs.
 *
 * <p>For a full sync, the server forks. The child sends the data as it was. Each page that clients write to meanwhile is held
 * twice, and what they write waits until the receiver is ready for it. There is one child at a time, so copies wait for each
 * other.
 */
final class Memory {

    /** More than any server here ever holds. */
    private static final long NO_LIMIT = 1L << 30;

    /** What a server without a CPU limit gets from its Kubernetes node. */
    private static final long UNLIMITED_CPU_MILLIS = 1_000;

    /** Code, stacks and tables of a server without data. */
    private static final long PROCESS_BYTES = 8 << 20;

    /** A write changes a page of the value and one of the tables that lead to it. */
    private static final long CHANGED_BY_A_WRITE = 8192;

    /** What one CPU sends of a copy in a millisecond. Small values take more work. */
    private static final long COPIED_A_MILLI = 300_000;

    private static final long SMALL_COPIED_A_MILLI = 190_000;
    private static final long SMALL_BYTES = 1_000;

    private static final long WHOLE_CPU = 1_000;

    /** One CPU serves so many writes in a millisecond. */
    private static final long WRITES_A_MILLI = 100;

    /** Libraries, which a process counts and its container does not. */
    private static final long SHARED_BYTES = 10 << 20;

    /** Memory that is lost between the data, and what an idle copy takes. */
    private static final long OVERHEAD_PERCENT = 3;

    /** Clients fill an empty server in this time. */
    private static final long FILLED_IN_ROUNDS = 15_000 / ValkeyNetwork.ROUND_MILLIS;

    private final ValkeyNetwork network;
    private final Server server;
    private final List<Copy> copies = new ArrayList<>();
    private Workload workload = Workload.NONE;
    private Limits limits = new Limits(0, Long.MAX_VALUE);
    private long bytes;
    private long changes;
    private int slots;
    private SlotSet owned = SlotSet.EMPTY;

    /** A copy that runs or waits for its turn. {@code wanted} returns false if the receiver has given it up. */
    private record Copy(NodeId receiver, BooleanSupplier wanted, long fromMillis, long untilMillis) {}

    Memory(ValkeyNetwork network, Server server) {
        this.network = network;
        this.server = server;
    }

    void serve(Workload other) {
        workload = other;
    }

    void limit(Limits other) {
        limits = other;
    }

    /** Returns what the server tells of its memory, with {@code keyBytes} for the keys that the simulator follows. */
    NodeReport.MemoryUse use(long keyBytes) {
        return new NodeReport.MemoryUse(bytes + keyBytes, server.maxmemory(), settled() + SHARED_BYTES);
    }

    private static long room(ServerProcess server) {
        return server.maxmemory() == 0 ? NO_LIMIT : server.maxmemory();
    }

    /** Returns what clients send. A replica hears only from its primary, which does not count. */
    NodeReport.Load load() {
        if (!busy()) {
            return new NodeReport.Load(changes, 0, 0);
        }
        long most = Math.min(workload.bytes() / SlotSet.COUNT * slots, room(server));
        long filling = bytes < most ? most / FILLED_IN_ROUNDS * 1000 / ValkeyNetwork.ROUND_MILLIS : 0;
        return new NodeReport.Load(
                changes,
                workload.writesPerSecond(),
                workload.writesPerSecond() * workload.bytesPerWrite() + filling,
                running().map(this::progress));
    }

    private NodeReport.Fork progress(Copy copy) {
        long millis = network.now() - copy.fromMillis();
        return new NodeReport.Fork(
                (int) (100 * millis / Math.max(1, copy.untilMillis() - copy.fromMillis())), millis / 1000);
    }

    private boolean busy() {
        return !server.ownSlots().isEmpty();
    }

    /** Runs one round: clients write, and keys have gone with the slots that have left. */
    void beat() {
        if (workload.bytes() == 0 || server.table().self.isReplica()) {
            return;
        }
        changes += busy() ? workload.writesPerSecond() * ValkeyNetwork.ROUND_MILLIS / 1000 : 0;
        int before = slots;
        slots = server.ownSlots().size();
        if (slots < before) {
            giveAway(owned.minus(server.ownSlots()), bytes / before);
            bytes = bytes * slots / before;
        }
        owned = server.ownSlots();
        long share = workload.bytes() / SlotSet.COUNT * slots;
        long most = room(server);
        long grown = Math.min(share, bytes + Math.min(share, most) / FILLED_IN_ROUNDS);
        bytes = server.evicts() ? Math.min(grown, most) : Math.min(grown, Math.max(bytes, most));
    }

    /** The data of slots that have moved is with their new owners. */
    private void giveAway(SlotSet moved, long bytesPerSlot) {
        for (Server taker : network.running()) {
            if (server.table().find(taker.id()).isPresent()) {
                Memory theirs = taker.memory();
                long taken = bytesPerSlot * taker.ownSlots().and(moved).size();
                theirs.bytes = Math.max(theirs.bytes, Math.min(theirs.bytes + taken, room(taker)));
            }
        }
    }

    /** Takes over the size of the primary's data. */
    void follow(Memory primary) {
        bytes = primary.bytes;
        slots = primary.slots;
    }

    void clear() {
        bytes = 0;
        copies.clear();
    }

    /**
     * Begins to copy the data of some slots, or waits for the copies before it.
     *
     * @return how long that takes, in ms
     */
    long copy(NodeId receiver, int ofSlots, BooleanSupplier wanted) {
        long now = network.now();
        copies.removeIf(copy -> copy.untilMillis() < now || !copy.wanted().getAsBoolean());
        long some = slots == 0 ? bytes : bytes * Math.min(ofSlots, slots) / slots;
        if (some == 0) {
            return 0;
        }
        long from = copies.isEmpty() ? now : Math.max(now, copies.getLast().untilMillis());
        long until = from + some * 1000 / (copiedAMilli() * cpuForCopy());
        copies.add(new Copy(receiver, wanted, from, until));
        return until - now;
    }

    private long copiedAMilli() {
        return workload.bytesPerWrite() < SMALL_BYTES ? SMALL_COPIED_A_MILLI : COPIED_A_MILLI;
    }

    /** The server and its child share the container's CPU. The child gets at least half of it, and never more than a whole one. */
    private long cpuForCopy() {
        long all = limits.cpuMillis() == 0 ? UNLIMITED_CPU_MILLIS : limits.cpuMillis();
        long served = busy() ? workload.writesPerSecond() / WRITES_A_MILLI : 0;
        return Math.min(WHOLE_CPU, Math.max(all - served, (all + 1) / 2));
    }

    private Optional<Copy> running() {
        long now = network.now();
        return copies.stream()
                .filter(copy -> copy.fromMillis() <= now && now <= copy.untilMillis())
                .filter(copy -> copy.wanted().getAsBoolean())
                .findFirst();
    }

    /** Returns the server that gets a copy now. */
    Optional<NodeId> copiesTo() {
        return running().map(Copy::receiver);
    }

    /** Returns everything that the container holds now. */
    long held() {
        return PROCESS_BYTES
                + bytes
                + bytes * OVERHEAD_PERCENT / 100
                + running().map(this::added).orElse(0L);
    }

    /** Returns what is left of the container while nothing is copied. */
    long free() {
        return limits.memoryBytes() - settled();
    }

    /** Returns what the container holds while nothing is copied. */
    private long settled() {
        return PROCESS_BYTES + bytes + bytes * OVERHEAD_PERCENT / 100;
    }

    private long added(Copy copy) {
        long writes = busy() ? workload.writesPerSecond() * (network.now() - copy.fromMillis()) / 1000 : 0;
        long twice = Math.min(bytes, bytes * OVERHEAD_PERCENT / 100 + writes * CHANGED_BY_A_WRITE);
        return twice + writes * workload.bytesPerWrite();
    }

    /** True if the container holds more than it may. The kernel then kills the server. */
    boolean exceeds(Limits others) {
        return held() > others.memoryBytes();
    }

    boolean exceeded() {
        return exceeds(limits);
    }
}
