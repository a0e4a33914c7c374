package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * One server's stream of changes, and its link to the primary that it follows. A replica that shares a part of the
 * history continues from there. Any other takes a full sync, which replaces all its data.
 *
 * <p>Changes reach replicas shortly after the client got its answer. If the primary ends in between, they are lost.
 */
final class Replication {

    /** {@code repl-timeout}: a link is given up after this time without any message. */
    private static final long TIMEOUT_MILLIS = 60_000;

    private static final int BACKLOG_ENTRIES = 2000;
    static final long ENTRY_BYTES = 64;
    private static final long RETRY_MILLIS = 1000;
    private static final long KEEPALIVE_MILLIS = 10_000;
    private static final long KEEPALIVE_BYTES = 14;
    private static final int HELD_BACK_PER_MILLE = 300;
    private static final long NO_HISTORY = 0;
    /**
     * Marks a replica that has not been in sync since it began to follow. Its server counts the age of its data from
     * the year 1970.
     */
    private static final long NEVER_UP = Long.MIN_VALUE / 2;

    private final ValkeyNetwork network;
    private final Server server;

    private long history;
    private long olderHistory = NO_HISTORY;
    private long olderUntil = -1;
    private long offset;
    /** The offset before the first entry of the backlog. */
    private long backlogFrom;

    private final Deque<Entry> backlog = new ArrayDeque<>();
    final RefusedSyncs refused = new RefusedSyncs();

    private State state = State.NONE;
    private String host = "";
    private Optional<Server> source = Optional.empty();
    private long attempt;
    private long retryAt;
    private long heardAt;
    /** When the replica asked for the data. */
    private long askedAt;

    private long downSince = NEVER_UP;
    private boolean deliveryPlanned;
    private long keepaliveAt;

    /** Until then no change reaches this replica, although its link is up. */
    private long lagsUntil;

    /** Until then the primary holds its changes back after a full sync. */
    private long streamFrom;

    private int successions;

    /** True for a primary that was demoted with a part of its successor's history, until it follows another or leads again. */
    private boolean demoted;

    private enum State {
        /** The server follows nobody. */
        NONE,
        /** The link is not connected, or the primary has not agreed to anything yet. */
        CONNECTING,
        /** A full sync is running. */
        SYNCING,
        /** The replica is in sync and receives every change. */
        UP
    }

    /** A change, and its effect on a server that applies it. */
    private record Entry(long offsetAfter, Consumer<Server> effect) {}

    Replication(ValkeyNetwork network, Server server) {
        this.network = network;
        this.server = server;
        this.history = network.dice().next() | 1;
    }

    long offset() {
        return offset;
    }

    /** Returns what stands for {@code master_replid}. */
    long history() {
        return history;
    }

    ReplicationHistory report() {
        boolean branched = olderHistory != NO_HISTORY;
        return new ReplicationHistory(
                Long.toHexString(history),
                branched ? Long.toHexString(olderHistory) : "",
                branched ? olderUntil : 0,
                branched && backlogFrom <= olderUntil,
                state == State.UP && network.now() < streamFrom,
                refused.count());
    }

    boolean up() {
        return state == State.UP;
    }

    /** True if the server has copied all data of {@code primary} and receives its changes. */
    boolean inSyncWith(Server primary) {
        return state == State.UP && source.filter(other -> other == primary).isPresent();
    }

    /** True for a replica that has been in sync since it began to follow. */
    boolean hasCopy() {
        return state == State.UP || downSince != NEVER_UP;
    }

    /** Returns how often the server has become a primary with a copy of another one's data. */
    int successions() {
        return successions;
    }

    ReplicaLink link() {
        boolean silent = state == State.UP || downSince == NEVER_UP;
        return new ReplicaLink(
                state == State.UP,
                state == State.SYNCING,
                silent ? OptionalLong.empty() : OptionalLong.of((network.now() - downSince) / 1000),
                host,
                history == NO_HISTORY && hasOnlyForeignKeys());
    }

    private boolean hasOnlyForeignKeys() {
        SlotSet slots = server.table().shardPrimary().slots;
        return !server.data().isEmpty()
                && !slots.isEmpty()
                && server.data().keysOf(slots).isEmpty();
    }

    /** Returns for how long no change can have reached the replica, in ms. */
    long dataAgeMillis() {
        return network.now() - (state == State.UP ? heardAt : downSince);
    }

    // The primary's side

    /** Sets or deletes a key. Replicas receive the change a moment later. */
    void change(long name, OptionalLong version) {
        apply(new Entry(offset + ENTRY_BYTES, to -> set(to.data(), name, version)));
        network.replicasOf(server).forEach(replica -> replica.replication().planDelivery());
    }

    private static void set(Dataset data, long name, OptionalLong version) {
        if (version.isPresent()) {
            data.put(name, version.getAsLong());
        } else {
            data.remove(name);
        }
    }

    /**
     * Makes all replicas in sync apply something before this server does.
     *
     * @return true if all of them have; replicas that hang will do it when they continue
     */
    boolean replicasFirst(Consumer<Server> effect) {
        append(new Entry(offset + ENTRY_BYTES, effect));
        boolean all = true;
        for (Server replica : network.replicasOf(server)) {
            if (replica.inSyncWith(server)) {
                replica.replication().deliver();
                all &= replica.offset() == offset;
            }
        }
        return all;
    }

    /** Deletes keys, on this server and its replicas. */
    void drop(List<Long> names) {
        names.forEach(name -> change(name, OptionalLong.empty()));
    }

    private void apply(Entry entry) {
        entry.effect().accept(server);
        append(entry);
    }

    private void append(Entry entry) {
        offset = entry.offsetAfter();
        backlog.addLast(entry);
        if (backlog.size() > BACKLOG_ENTRIES) {
            backlogFrom = backlog.removeFirst().offsetAfter();
        }
    }

    private List<Entry> since(long from) {
        List<Entry> entries = new ArrayList<>();
        Iterator<Entry> latest = backlog.descendingIterator();
        while (latest.hasNext()) {
            Entry entry = latest.next();
            if (entry.offsetAfter() <= from) {
                break;
            }
            entries.addFirst(entry);
        }
        return entries;
    }

    private boolean canContinue(Replication replica) {
        boolean same = replica.history == history && replica.offset <= offset;
        boolean older = replica.history == olderHistory && replica.offset <= olderUntil;
        return replica.history != NO_HISTORY && (same || older) && replica.offset >= backlogFrom;
    }

    // The replica's side

    /** Follows the server that answers at {@code ip}. */
    void follow(String ip, boolean fullCopy) {
        demoted = state == State.NONE
                && !fullCopy
                && network.at(ip)
                        .filter(next -> next.replication().canContinue(this))
                        .isPresent();
        host = ip;
        disconnect();
        if (fullCopy) {
            history = NO_HISTORY;
        }
        boolean atOnce = server.release().compareTo(ValkeyNetwork.V9_1) >= 0;
        retryAt = network.now() + (atOnce ? 0 : network.dice().below((int) RETRY_MILLIS));
    }

    /** Lets the changes of the next {@code millis} wait at the primary. They are lost if it ends meanwhile. */
    void lag(long millis) {
        lagsUntil = network.now() + millis;
    }

    /** Breaks the link. The replica connects again as soon as it can. */
    void disconnect() {
        if (state == State.UP) {
            downSince = network.now();
        }
        attempt++;
        state = State.CONNECTING;
        source = Optional.empty();
        retryAt = network.now() + network.dice().below((int) RETRY_MILLIS);
    }

    /** Stops following. The server keeps its data. */
    void becomePrimary() {
        successions += hasCopy() || demoted ? 1 : 0;
        demoted = false;
        attempt++;
        state = State.NONE;
        downSince = NEVER_UP;
        source = Optional.empty();
        olderHistory = history;
        olderUntil = offset;
        history = network.dice().next() | 1;
    }

    /** True if the server's data comes from {@code other}. */
    boolean isFrom(Server other) {
        return source.filter(server -> server == other).isPresent();
    }

    /** Runs one round. */
    void beat() {
        long now = network.now();
        switch (state) {
            case NONE -> keepAlive(now);
            case CONNECTING -> connect(now);
            case SYNCING, UP -> listen(now);
        }
    }

    private void keepAlive(long now) {
        if (now >= keepaliveAt) {
            keepaliveAt = now + KEEPALIVE_MILLIS;
            boolean heard = network.replicasOf(server).stream()
                    .anyMatch(replica -> replica.replication().inSyncWith(server));
            offset += heard ? KEEPALIVE_BYTES : 0;
        }
    }

    private void connect(long now) {
        Optional<Server> other = network.listener(server, host);
        if (now < retryAt || other.isEmpty() || other.get() == server) {
            return;
        }
        Replication primary = other.get().replication();
        boolean ready = primary.state == State.NONE || primary.state == State.UP;
        // The snapshot of a newer major version has another format.
        boolean readable = server.release().major() >= other.get().release().major() || primary.canContinue(this);
        if (!ready
                || !readable
                || !mayLogIn(other.get())
                || other.get().rudeClient().isFull()
                || other.get().rudeClient().runsScript()) {
            retryAt = now + RETRY_MILLIS;
            return;
        }
        source = other;
        heardAt = now;
        askedAt = now;
        attempt++;
        long mine = attempt;
        if (primary.canContinue(this)) {
            network.after(network.dice().between(1, 3), () -> finish(mine, Optional.empty()));
        } else {
            // A server that has no place in any stream asks for a full sync, and is refused nothing.
            if (history != NO_HISTORY && offset > 0) {
                primary.refused.add(primary.report(), Long.toHexString(history), offset);
            }
            network.after(network.dice().between(1, 20), () -> beginCopy(mine));
        }
        retryAt = now + TIMEOUT_MILLIS;
    }

    /** A standalone replica looks for a dead primary until the operator says otherwise. Another cluster's server may get that address. */
    private boolean mayLogIn(Server primary) {
        return server.standalone().isEmpty()
                || server.acl().list().replication().equals(primary.acl().list().replication());
    }

    private void beginCopy(long mine) {
        if (mine == attempt && source.isPresent() && network.reaches(server, source.get())) {
            state = State.SYNCING;
            // A primary looks at the delay only when it has no child process.
            if (network.now() - askedAt < source.get().copyDelayMillis()
                    || source.get().memory().copiesTo().isPresent()
                    || source.get().sendsSnapshot()) {
                network.after(ValkeyNetwork.ROUND_MILLIS, () -> beginCopy(mine));
                return;
            }
            OpenSlots.Copy open = source.get().openSlots().copy();
            long millis = network.fullCopyMillis(source.get().data().size())
                    + source.get().memory().copy(server.id(), SlotSet.COUNT, () -> mine == attempt);
            network.after(millis, () -> finish(mine, Optional.of(open)));
        } else if (mine == attempt && state == State.SYNCING) {
            disconnect();
        }
    }

    private void finish(long mine, Optional<OpenSlots.Copy> copied) {
        if (mine != attempt || source.isEmpty()) {
            return;
        }
        Server primary = source.get();
        if (!network.reaches(server, primary)) {
            disconnect();
            return;
        }
        Replication theirs = primary.replication();
        if (copied.isPresent()) {
            server.data().copy(primary.data());
            server.persistence().ifPresent(Persistence::copied);
            server.memory().follow(primary.memory());
            server.openSlots().replace(copied.get());
            server.migrations().forgetAll();
            if (network.replicasLag() && network.dice().chance(HELD_BACK_PER_MILLE)) {
                streamFrom = network.now() + network.dice().below((int) RETRY_MILLIS);
            }
            offset = theirs.offset;
            backlog.clear();
            backlogFrom = offset;
            network.replicasOf(server).forEach(replica -> replica.replication().disconnect());
        } else if (!theirs.canContinue(this)) {
            disconnect();
            return;
        }
        server.standalone().ifPresent(own -> own.received(primary));
        if (copied.isPresent() || history != theirs.history) {
            olderHistory = copied.isPresent() ? NO_HISTORY : history;
            olderUntil = offset;
        }
        history = theirs.history;
        state = State.UP;
        heardAt = network.now();
        deliver();
    }

    private void listen(long now) {
        boolean reachable = source.isPresent() && network.reaches(server, source.get());
        if (!reachable) {
            if (now - heardAt > TIMEOUT_MILLIS) {
                disconnect();
            }
            return;
        }
        heardAt = now;
        if (state == State.UP) {
            server.memory().follow(source.get().memory());
        }
        if (state == State.UP && offset != source.get().offset()) {
            deliver();
        }
    }

    private void planDelivery() {
        if (!deliveryPlanned) {
            deliveryPlanned = true;
            network.after(network.dice().between(1, 3), () -> {
                deliveryPlanned = false;
                deliver();
            });
        }
    }

    /** Applies everything that the primary has changed since the last delivery. */
    void deliver() {
        if (state != State.UP || source.isEmpty() || !network.reaches(server, source.get())) {
            return;
        }
        if (network.now() < Math.max(lagsUntil, streamFrom)) {
            return;
        }
        Replication theirs = source.get().replication();
        if (offset < theirs.backlogFrom || offset > theirs.offset) {
            disconnect();
            return;
        }
        theirs.since(offset).forEach(this::apply);
        offset = theirs.offset;
        server.election().proceedManual();
        network.replicasOf(server).forEach(replica -> replica.replication().planDelivery());
    }
}
