package com.gomomento.valkey.operator.mover.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Copies the keys and functions of one of the source's primaries with commands that every client may send. */
record ShardScanner(SourceShard shard, Progress progress, Warnings warnings) {
    /** The source holds the values of one step in its memory until they are read. */
    private static final String STEP = "200";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final byte[] DUMP = "DUMP".getBytes(UTF_8);

    void run(Destination destination, Set<Integer> databases) {
        try (Target target = destination.connect();
                Connection source = shard.connect(TIMEOUT)) {
            copyFunctions(source, target);
            // Redis 6.2 has only PTTL. A key of another node shows by a redirection that the command is there.
            boolean absolute =
                    !(source.ask("PEXPIRETIME", "") instanceof Reply.Rejected(String line)) || line.startsWith("MOVED");
            for (int database : databases) {
                if (database != 0) {
                    source.call("SELECT", Integer.toString(database));
                }
                String cursor = "0";
                do {
                    List<Reply> step =
                            source.call("SCAN", cursor, "COUNT", STEP).items();
                    copy(source, target, database, step.get(1).items(), absolute);
                    cursor = step.getFirst().text();
                } while (!cursor.equals("0"));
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

    private void copy(Connection source, Target target, int database, List<Reply> found, boolean absolute)
            throws IOException {
        byte[] ttl = (absolute ? "PEXPIRETIME" : "PTTL").getBytes(UTF_8);
        List<byte[]> keys = new ArrayList<>();
        for (Reply key : found) {
            if (shard.slots().contains(KeySlot.of(key.bytes()))) {
                keys.add(key.bytes());
                source.send(DUMP, key.bytes());
                source.send(ttl, key.bytes());
            }
        }
        source.flush();
        for (byte[] key : keys) {
            Reply payload = source.read().orThrow();
            long time = source.read().number();
            // -2 means that the key has gone, and -1 that it has no TTL.
            if (!(payload instanceof Reply.Nil) && time != -2) {
                long expiresAt = time < 0 ? 0 : absolute ? time : System.currentTimeMillis() + time;
                target.restore(new Entry.Key(database, key, expiresAt, Value.ofDump(payload.bytes())), true);
                progress.add(1, key.length + (long) payload.bytes().length);
            }
        }
    }

    private void copyFunctions(Connection source, Target target) throws IOException {
        Reply libraries = source.ask("FUNCTION", "LIST", "WITHCODE");
        if (libraries instanceof Reply.Rejected(String line)) {
            if (line.startsWith("NOPERM")) {
                warnings.add("functions are not copied, because the source's user lacks +function|list");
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
