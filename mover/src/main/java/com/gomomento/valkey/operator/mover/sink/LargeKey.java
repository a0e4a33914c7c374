package com.gomomento.valkey.operator.mover.sink;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.mover.rdb.Pieces;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ScratchKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds a large value under another name, and renames it when it is whole (docs/adr/0055-large-keys-in-pieces.md). That name has a TTL, so
 * it goes away if the mover ends. The TTL also shows whether the server has dropped the first pieces, because a later piece makes a key without one.
 */
final class LargeKey implements Pieces {
    private static final int PIECE_BYTES = 32 << 10;
    private static final long RENEWAL_BYTES = 256 << 10;
    private static final long TTL_MILLIS = Duration.ofMinutes(10).toMillis();

    /** How the value has ended up. */
    enum Result {
        WRITTEN,
        TAKEN,
        DROPPED
    }

    private final ShardWriter shard;
    private final Pipeline pipeline;
    private final Runnable betweenTurns;
    private final int database;
    private final byte[] name;
    private final byte[] scratch;
    private final SentCommand piece;
    private final List<byte[]> elements = new ArrayList<>();
    private String adding = "";
    private long elementBytes;
    private boolean exists;
    private boolean hasPlaceholder;
    private long renewedAt;

    /** Each piece has a turn of its own at the shard, because reading the next one may have to wait for another thread's memory. */
    LargeKey(ShardWriter shard, Runnable betweenTurns, int database, byte[] name) {
        this.shard = shard;
        this.pipeline = shard.pipeline();
        this.betweenTurns = betweenTurns;
        this.database = database;
        this.name = name;
        this.scratch = ScratchKeys.in(KeySlot.of(name), "large");
        this.piece = new SentCommand.Piece(name);
    }

    @Override
    public void add(String command, byte[]... element) {
        adding = command;
        for (byte[] word : element) {
            elements.add(word);
            elementBytes += word.length + Pipeline.WORD_BYTES;
        }
        if (elementBytes >= PIECE_BYTES) {
            sendElements();
        }
    }

    @Override
    public void run(String command, Object... arguments) {
        sendElements();
        send(command, Arrays.asList(words(arguments)));
    }

    @Override
    public void field(byte[] field, byte[] value, long expiresAt) {
        if (expiresAt >= 0 && !hasPlaceholder) {
            pipeline.primary().requireFieldTtls(name);
            // A hash whose fields have all expired so far would be deleted.
            add("HSET", scratch, new byte[0]);
            hasPlaceholder = true;
        }
        Pieces.super.field(field, value, expiresAt);
    }

    private void sendElements() {
        if (!elements.isEmpty()) {
            send(adding, elements);
            elements.clear();
            elementBytes = 0;
        }
    }

    private void send(String command, List<byte[]> arguments) {
        List<byte[]> all = new ArrayList<>(Arrays.asList(words((Object[]) command.split(" ", -1))));
        all.add(scratch);
        all.addAll(arguments);
        shard.inTurn(() -> {
            pipeline.select(database, true);
            pipeline.send(piece, all.toArray(byte[][]::new));
            if (!exists || pipeline.sentBytes() - renewedAt >= RENEWAL_BYTES) {
                pipeline.send(piece, words("PEXPIRE", scratch, TTL_MILLIS, exists ? "XX" : "NX"));
                renewedAt = pipeline.sentBytes();
                exists = true;
                shard.pace();
            }
        });
        betweenTurns.run();
    }

    /** Gives the value its name and its TTL, which is 0 for none. Unless {@code replace}, an existing key stays. */
    Result finish(long expiresAt, boolean replace) {
        sendElements();
        return shard.inTurn(() -> {
            pipeline.select(database, true);
            Result result = exists ? rename(expiresAt, replace) : Result.WRITTEN;
            pipeline.countKey(result == Result.TAKEN);
            return result;
        });
    }

    private Result rename(long expiresAt, boolean replace) {
        if (pipeline.ask(words("PEXPIRE", scratch, TTL_MILLIS, "XX")) instanceof Reply.Int(long renewed)
                && renewed == 0) {
            pipeline.send(piece, words("UNLINK", scratch));
            return Result.DROPPED;
        }
        if (hasPlaceholder) {
            pipeline.send(piece, words("HDEL", scratch, scratch));
        }
        if (replace) {
            pipeline.send(piece, words("UNLINK", name));
        }
        pipeline.send(piece, expiresAt == 0 ? words("PERSIST", scratch) : words("PEXPIREAT", scratch, expiresAt));
        Reply renamed = pipeline.ask(words("RENAMENX", scratch, name));
        // There is no such key if it has expired, or all its fields have.
        if (renamed instanceof Reply.Rejected(String line) && !line.contains("no such key")) {
            throw piece.rejectedBy(pipeline.primary(), line);
        }
        if (!renamed.equals(new Reply.Int(0))) {
            return Result.WRITTEN;
        }
        pipeline.send(piece, words("UNLINK", scratch));
        return Result.TAKEN;
    }
}
