package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Pieces;
import com.gomomento.valkey.operator.mover.rdb.Quoting;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Copies the keys and functions of one of the source's primaries with commands that every client may send, within the {@link SourceRoom}. */
final class ShardScanner {
    static final long NO_TTL = -1;
    static final long GONE = -2;

    private static final int STEP = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final SourceShard shard;
    private final Connection source;
    private final Target target;
    private final ImportContext context;
    private final boolean hasAbsoluteTtls;
    private boolean tellsSizes = true;
    private int database;

    /** The largest value of the last batch. The first batch has one key. */
    private long lastLargest = SourceRoom.MOST;

    private ShardScanner(SourceShard shard, Connection source, Target target, ImportContext context)
            throws IOException {
        this.shard = shard;
        this.source = source;
        this.target = target;
        this.context = context;
        // Redis 6.2 has only PTTL. A key of another node shows by a redirection that the command is there.
        this.hasAbsoluteTtls =
                !(source.ask("PEXPIRETIME", "") instanceof Reply.Rejected(String line)) || line.startsWith("MOVED");
    }

    static void run(SourceShard shard, Set<Integer> databases, ImportContext context) {
        try (Target target = context.destination().connect();
                Connection source = shard.connect(TIMEOUT)) {
            ShardScanner scanner = new ShardScanner(shard, source, target, context);
            scanner.copyFunctions();
            for (int database : databases) {
                scanner.copyDatabase(database);
            }
            target.finish();
        } catch (ServerError e) {
            throw e.code().equals("MOVED") || e.code().equals("ASK") ? shard.slotsMove() : shard.explain(e);
        } catch (RdbException e) {
            throw shard.unreadable(e);
        } catch (IOException e) {
            throw shard.explain(e);
        }
    }

    private void copyDatabase(int number) throws IOException {
        database = number;
        if (database != 0) {
            source.call("SELECT", Integer.toString(database));
        }
        String cursor = "0";
        do {
            List<Reply> step =
                    source.call("SCAN", cursor, "COUNT", Integer.toString(STEP)).items();
            List<byte[]> keys = new ArrayList<>();
            for (Reply key : step.get(1).items()) {
                if (shard.slots().contains(KeySlot.of(key.bytes()))) {
                    keys.add(key.bytes());
                }
            }
            copy(keys, SourceRoom.read(source));
            cursor = step.getFirst().text();
        } while (!cursor.equals("0"));
    }

    private void copy(List<byte[]> keys, SourceRoom room) throws IOException {
        List<Long> sizes = sizes(keys, room);
        List<byte[]> batch = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            if (tellsSizes && sizes.get(i) > room.replyBytes() && copyInPieces(keys.get(i), sizes.get(i), room)) {
                continue;
            }
            if (bytes + (tellsSizes ? sizes.get(i) : guess(room)) > room.replyBytes()) {
                dump(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(keys.get(i));
            bytes += tellsSizes ? sizes.get(i) : guess(room);
        }
        dump(batch);
    }

    /** Any key may be large, so a source that could evict is asked for one at a time. */
    private long guess(SourceRoom room) {
        return room.isLimited() ? room.replyBytes() : lastLargest;
    }

    /** Returns the source's estimate for each key, while it {@link #tellsSizes}. */
    private List<Long> sizes(List<byte[]> keys, SourceRoom room) throws IOException {
        List<Long> sizes = new ArrayList<>();
        if (!tellsSizes) {
            return sizes;
        }
        for (byte[] key : keys) {
            source.send(words("MEMORY", "USAGE", key, "SAMPLES", 64));
        }
        source.flush();
        while (sizes.size() < keys.size()) {
            Reply size = source.read();
            // A key that has moved says nothing about the user's rights.
            tellsSizes &= !(size instanceof Reply.Rejected(String line))
                    || line.startsWith("MOVED")
                    || line.startsWith("ASK");
            sizes.add(size instanceof Reply.Int(long bytes) ? bytes : 0L);
        }
        if (!tellsSizes) {
            context.warnings()
                    .add("the source forbids MEMORY USAGE, so large keys are read at once"
                            + (room.isLimited() ? ", and all keys one by one" : "") + "; give its user +@read");
        }
        return sizes;
    }

    /** Returns false if the key needs a {@code DUMP}. */
    private boolean copyInPieces(byte[] key, long size, SourceRoom room) throws IOException {
        Optional<Pieces.Source> pieces = new LargeSourceKey(source, key, room.replyBytes()).pieces();
        if (pieces.isEmpty() && size > Math.max(room.freeBytes(), SourceRoom.MOST)) {
            throw new Refusal("the key " + Quoting.quote(key) + " can only be read at once, and the source " + shard
                    + " would evict keys or refuse writes for that; raise its maxmemory by "
                    + Math.ceilDiv(2 * size, 1 << 20) + " MiB");
        }
        if (pieces.isEmpty()) {
            return false;
        }
        askForTtl(key);
        source.flush();
        long time = source.read().number();
        if (time != GONE) {
            target.restore(database, key, expiresAt(time), pieces.get(), true);
            context.progress().add(1, key.length + size);
        }
        return true;
    }

    private void dump(List<byte[]> keys) throws IOException {
        for (byte[] key : keys) {
            // A server evicts before it runs a command, so none follows the last DUMP.
            askForTtl(key);
            source.send(words("DUMP", key));
        }
        source.flush();
        lastLargest = keys.isEmpty() ? lastLargest : 0;
        for (byte[] key : keys) {
            long time = source.read().number();
            Reply payload = source.read().orThrow();
            if (!(payload instanceof Reply.Nil) && time != GONE) {
                target.restore(new Entry.Key(database, key, expiresAt(time), Value.ofDump(payload.bytes())), true);
                context.progress().add(1, key.length + (long) payload.bytes().length);
                lastLargest = Math.max(lastLargest, payload.bytes().length);
            }
        }
    }

    private void askForTtl(byte[] key) throws IOException {
        source.send(words(hasAbsoluteTtls ? "PEXPIRETIME" : "PTTL", key));
    }

    private long expiresAt(long time) {
        return time == NO_TTL ? 0 : hasAbsoluteTtls ? time : System.currentTimeMillis() + time;
    }

    private void copyFunctions() throws IOException {
        Reply libraries = source.ask("FUNCTION", "LIST", "WITHCODE");
        if (libraries instanceof Reply.Rejected(String line)) {
            if (line.startsWith("NOPERM")) {
                context.warnings().add("functions are not copied, because the source's user lacks +function|list");
            }
            return;
        }
        for (Reply library : libraries.items()) {
            List<Reply> fields = library.items();
            for (int i = 0; i + 1 < fields.size(); i += 2) {
                if (fields.get(i).text().equals("library_code")) {
                    Replayer.load(target, fields.get(i + 1).bytes());
                }
            }
        }
    }
}
