package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Pieces;
import com.gomomento.valkey.operator.mover.rdb.Quoting;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The operator's cluster as a place to write to. It has one connection to each primary, and never opens another. Commands for one shard
 * are applied in order. They are sent when a batch is full, and by {@link #flush}. A call waits while too many have no reply.
 *
 * <p>An error reply is thrown by a later call, at the latest by {@link #await}: a {@link Failure} if it is about the server's state, a
 * {@link Refusal} if memory has run out, and otherwise a {@link CommandRefused}. Commands behind it have perhaps been applied.
 *
 * <p>Several threads may use it, as long as no two of them write keys of the same slot. Only one may set a {@link #mark}.
 */
public final class Target implements AutoCloseable {

    private final List<ShardWriter> shards = new ArrayList<>();
    private final int[] owners = new int[SlotSet.COUNT];
    private volatile ToIntFunction<Primary> evictablePercent = _ -> 0;
    private volatile long mark;

    private Target() {
        Arrays.fill(owners, -1);
    }

    /** Logs in to the primaries, which must own all slots. */
    public static Target open(Cluster cluster) {
        return open(cluster, SlotSet.ALL);
    }

    /**
     * Logs in to the primaries.
     *
     * @param slots those that will be written to
     * @throws Failure unless each of them has exactly one owner that is not giving it away
     */
    public static Target open(Cluster cluster, SlotSet slots) {
        Target target = new Target();
        try {
            SlotSet missing = slots;
            for (Cluster.Shard shard : cluster.shards()) {
                missing = missing.minus(target.add(cluster, shard, slots));
            }
            if (!missing.isEmpty()) {
                throw new Failure(missing.size() + " slots are on none of the expected primaries, or are moving");
            }
            return target;
        } catch (RuntimeException e) {
            target.close();
            throw e;
        }
    }

    private SlotSet add(Cluster cluster, Cluster.Shard shard, SlotSet wanted) {
        Connection connection = Servers.logIn(cluster, shard.primary());
        Pipeline pipeline;
        try {
            // Otherwise maxmemory-clients closes the connection at a large value. An earlier operator's refill lacks
            // the right, so an error passes.
            connection.ask("CLIENT", "NO-EVICT", "on");
            pipeline = new Pipeline(Primary.read(cluster.mode(), shard, connection), connection, () -> mark);
        } catch (IOException e) {
            connection.close();
            throw Servers.lost(shard.primary(), e);
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
        SlotSet slots = pipeline.primary().slots().and(wanted);
        shards.add(new ShardWriter(cluster, pipeline, slots));
        pipeline.start();
        for (SlotRange range : slots.ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                if (owners[slot] >= 0) {
                    throw new Failure("two primaries claim slot " + slot);
                }
                owners[slot] = shards.size() - 1;
            }
        }
        return slots;
    }

    /** Returns the primaries, in the order of the task's shards. */
    public List<Primary> primaries() {
        return shards.stream().map(ShardWriter::primary).toList();
    }

    /** Returns the primary that owns a slot. */
    public Primary primaryOf(int slot) {
        return owner(slot).primary();
    }

    /** Returns the longest payload that some primary takes and the mover can hold. */
    public long largestValue() {
        return primaries().stream().mapToLong(Primary::largestValue).max().orElse(0);
    }

    /**
     * Lets each server evict some keys. Without it, {@link #verify} refuses to go on after the first.
     *
     * @param percent of the keys that {@link #restore} has sent to that server; 100 for any number
     */
    public void allowEvictions(ToIntFunction<Primary> percent) {
        evictablePercent = percent;
    }

    /** Lets each server evict any number of keys. */
    public void allowEvictions() {
        allowEvictions(_ -> 100);
    }

    /** Returns how many keys the servers have evicted since the login, as of the last {@link #verify}. */
    public long evictedKeys() {
        return shards.stream().mapToLong(ShardWriter::evictedKeys).sum();
    }

    /**
     * Sends a key, even if its TTL has passed. Throws a {@link Refusal} if the key's primary lacks its database, or can't hold its type or
     * its size. The caller may read the next entry afterwards. The call sometimes waits for the replicas.
     *
     * @param replace false leaves an existing key as it is, and counts it in {@link #takenKeys}
     * @throws IOException if the pieces of a large value can't be read
     */
    public void restore(Entry.Key key, boolean replace) throws IOException {
        ShardWriter shard = owner(KeySlot.of(key.name()));
        shard.primary().requireRoomFor(key);
        Optional<Pieces.Source> pieces = key.value().pieces();
        if (pieces.isPresent()) {
            restore(key.database(), key.name(), key.expiresAt(), pieces.get(), replace);
        } else {
            shard.restore(key, replace);
        }
    }

    /** The same for a value in pieces. */
    public void restore(int database, byte[] name, long expiresAt, Pieces.Source value, boolean replace)
            throws IOException {
        ShardWriter shard = owner(KeySlot.of(name));
        LargeKey key = new LargeKey(shard, this::verifyIfDue, database, name);
        value.writeTo(key);
        if (key.finish(expiresAt, replace) == LargeKey.Result.DROPPED) {
            shard.verify(evictablePercent);
            if (shard.evictedKeys() == 0) {
                throw new Failure("pod " + shard.primary().pod() + " has lost the first pieces of the key "
                        + Quoting.quote(name));
            }
            if (expiresAt == 0 && !shard.primary().mayEvict(false)) {
                // Only the TTL of its pieces let the server evict it.
                throw shard.primary().tooSmall("ran out of memory");
            }
        }
    }

    /** Lets servers with volumes sync many keys at once, until {@link #finish}. No client may write to their shards meanwhile. */
    public void syncInBatches() {
        shards.forEach(ShardWriter::syncInBatches);
    }

    /** Runs a {@code FLUSHALL} or {@code FLUSHDB} everywhere, and waits until the memory is free. A primary that blocked for that long would be failed over. */
    public void flushKeys(String command, int database) {
        sendToAll(database, RespWriter.words(command, "ASYNC"));
        shards.forEach(shard -> shard.awaitFreeMemory(true));
    }

    /** Deletes all keys. The servers free the rest of their memory while {@link #restore} sends new ones. */
    public void flushForRestore() {
        sendToAll(0, RespWriter.words("FLUSHALL", "ASYNC"));
        flush();
        shards.forEach(ShardWriter::dropOldFiles);
        shards.forEach(shard -> shard.awaitFreeMemory(false));
    }

    /** Deletes all functions. Valkey 8.1.1 can crash if it loads a library while another thread frees the old ones (valkey#1826). */
    public void flushFunctions() {
        sendToAll(0, RespWriter.words("FUNCTION", "FLUSH", "SYNC"));
    }

    /** Returns how many keys were found to exist already. It is complete after {@link #await}. */
    public long takenKeys() {
        return shards.stream().mapToLong(shard -> shard.pipeline().takenKeys()).sum();
    }

    /** Sends a command, other than {@code SELECT}, to a slot's primary. Its reply must hold no error, not even inside an array. */
    public void send(int slot, int database, byte[]... words) {
        ShardWriter shard = owner(slot);
        shard.inTurn(() -> {
            send(shard, database, words);
            shard.pace();
        });
    }

    /** Sends a command to each primary, as {@link #send} does. */
    public void sendToAll(int database, byte[]... words) {
        shards.forEach(shard -> shard.inTurn(() -> send(shard, database, words)));
    }

    private static void send(ShardWriter shard, int database, byte[]... words) {
        shard.pipeline().select(database, false);
        shard.pipeline().send(new SentCommand.Write(words[0]), words);
    }

    /** Sends a command behind all others of its shard, and returns the reply. An error reply is thrown. */
    public Reply call(int slot, int database, byte[]... words) {
        Reply reply = ask(slot, database, words);
        if (reply instanceof Reply.Rejected(String line)) {
            throw new SentCommand.Write(words[0]).rejectedBy(primaryOf(slot), line);
        }
        return reply;
    }

    /** Like {@link #call}, but returns an error as a reply. */
    public Reply ask(int slot, int database, byte[]... words) {
        ShardWriter shard = owner(slot);
        return shard.inTurn(() -> {
            shard.pipeline().select(database, false);
            return shard.pipeline().ask(words);
        });
    }

    /** Sends a command to one of the {@link #primaries}, and returns its reply, which may be an error. */
    public Reply ask(Primary primary, byte[]... words) {
        return shards.get(primaries().indexOf(primary)).ask(words);
    }

    /** Sends a command to each primary, and returns their replies, which may be errors, in the order of {@link #primaries}. */
    public List<Reply> askAll(byte[]... words) {
        return shards.stream().map(shard -> shard.ask(words)).toList();
    }

    /** Gives all commands so far a position, such as the offset in a replication stream. Positions start at 0 and never fall. */
    public void mark(long position) {
        mark = position;
    }

    /** Returns a position up to which all commands have been applied. It is the last mark once all replies are in. */
    public long confirmed() {
        // The mark is read first: the commands before it are in their pipelines by then.
        long confirmed = mark;
        for (ShardWriter shard : shards) {
            confirmed = Math.min(confirmed, shard.pipeline().confirmed());
        }
        return confirmed;
    }

    /** Sends the commands that still wait for their batch to fill. */
    public void flush() {
        shards.forEach(shard -> shard.inTurn(shard.pipeline()::flush));
    }

    /** Returns when all commands have been applied. */
    public void await() {
        flush();
        shards.forEach(shard -> shard.inTurn(shard.pipeline()::await));
    }

    /**
     * Awaits all commands, and makes sure that each primary still has its role and its slots, and has evicted no more than it may. It also keeps idle
     * connections open, so it should be called every few seconds.
     */
    public void verify() {
        flush();
        shards.forEach(shard -> shard.verify(evictablePercent));
    }

    /** Verifies once a second. So a task that can't succeed ends early, and no server's {@code timeout} closes an idle connection. */
    public void verifyIfDue() {
        long now = System.nanoTime();
        shards.forEach(shard -> shard.verifyIfDue(evictablePercent, now));
    }

    /** Returns when the replicas have all that was sent here, and {@link #verify} has passed after that. The wait is bounded. */
    public void finish() {
        verify();
        shards.forEach(ShardWriter::finish);
        verify();
    }

    private ShardWriter owner(int slot) {
        if (owners[slot] < 0) {
            throw new IllegalArgumentException("slot " + slot + " is not among those that are written to");
        }
        return shards.get(owners[slot]);
    }

    @Override
    public void close() {
        shards.forEach(ShardWriter::close);
    }
}
