package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.mover.wire.ScratchKeys;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Gives a cluster the effect of a command whose keys are in several slots. No client can see the steps in between. */
final class CrossSlotCommands {
    private final Target target;

    /** A key as {@code DUMP} and {@code PEXPIRETIME} give it. */
    @SuppressWarnings("ArrayRecordComponent") // compared by sameAs
    private record Copy(byte[] payload, long expiresAt) {
        boolean exists() {
            return payload.length > 0;
        }

        boolean sameAs(Copy other) {
            return expiresAt == other.expiresAt && Arrays.equals(payload, other.payload);
        }
    }

    CrossSlotCommands(Target target) {
        this.target = target;
    }

    void run(int database, Command command, int[] keys) {
        try {
            switch (command.name()) {
                case "RPOPLPUSH" -> moveElement(database, command, "RPOP", "LPUSH");
                case "LMOVE" -> {
                    String pop = command.keyword(3).equals("LEFT") ? "LPOP" : "RPOP";
                    String push = command.keyword(4).equals("LEFT") ? "LPUSH" : "RPUSH";
                    moveElement(database, command, pop, push);
                }
                case "RENAME", "RENAMENX" -> {
                    write(database, command.word(2), readExisting(database, command));
                    send(database, Command.of("UNLINK", command.word(1)));
                }
                case "COPY" ->
                    write(databaseOfCopy(database, command), command.word(2), readExisting(database, command));
                default -> inOneSlot(database, command, keys);
            }
        } catch (IOException e) {
            throw new Failure(
                    "the cluster lacks a key that the source had for " + command.name() + ", so it is not exact", e);
        }
    }

    /** Moves one element. Lists that serve as queues are long and busy, so they are not copied. */
    private void moveElement(int database, Command command, String pop, String push) throws IOException {
        byte[] element = call(database, Command.of(pop, command.word(1))).bytes();
        send(database, Command.of(push, command.word(2), element));
    }

    private static int databaseOfCopy(int database, Command command) {
        int to = database;
        for (int i = 3; i < command.size(); i++) {
            if (command.keyword(i).equals("DB")) {
                to = Math.toIntExact(command.number(i + 1));
            }
        }
        return to;
    }

    /** Copies the other keys into the slot of the first, lets the server run the command there, and copies back what has changed. */
    private void inOneSlot(int database, Command command, int[] keys) throws IOException {
        int home = KeySlot.of(command.word(keys[0]));
        Map<ByteBuffer, byte[]> standIns = new LinkedHashMap<>();
        Map<ByteBuffer, Copy> before = new HashMap<>();
        Command moved = command;
        for (int index : keys) {
            byte[] key = command.word(index);
            if (KeySlot.of(key) == home) {
                continue;
            }
            byte[] standIn = standIns.get(ByteBuffer.wrap(key));
            if (standIn == null) {
                standIn = ScratchKeys.in(home, Integer.toString(index));
                standIns.put(ByteBuffer.wrap(key), standIn);
                Copy copy = read(database, key);
                write(database, standIn, copy);
                if (!writesOnlyItsFirstKey(command)) {
                    before.put(ByteBuffer.wrap(key), copy);
                }
            }
            moved = moved.with(index, standIn);
        }
        target.send(home, database, moved.words());
        for (int index : keys) {
            byte[] key = command.word(index);
            byte[] standIn = standIns.remove(ByteBuffer.wrap(key));
            if (standIn == null) {
                continue;
            }
            Copy earlier = before.get(ByteBuffer.wrap(key));
            if (earlier != null) {
                Copy now = read(database, standIn);
                if (!now.sameAs(earlier)) {
                    write(database, key, now);
                }
            }
            send(database, Command.of("UNLINK", standIn));
        }
    }

    private static boolean writesOnlyItsFirstKey(Command command) {
        return command.name().matches("[SZ](UNION|INTER|DIFF)STORE|ZRANGESTORE|GEOSEARCHSTORE|BITOP|PFMERGE");
    }

    private Copy readExisting(int database, Command command) throws IOException {
        Copy copy = read(database, command.word(1));
        if (!copy.exists()) {
            throw new ProtocolException("no such key");
        }
        return copy;
    }

    private Copy read(int database, byte[] key) throws IOException {
        Reply payload = call(database, Command.of("DUMP", key));
        if (payload instanceof Reply.Nil) {
            return new Copy(new byte[0], 0);
        }
        byte[] bytes = payload.bytes();
        long expiresAt = call(database, Command.of("PEXPIRETIME", key)).number();
        return new Copy(bytes, Math.max(0, expiresAt));
    }

    private void write(int database, byte[] key, Copy copy) {
        send(
                database,
                copy.exists()
                        ? Command.of("RESTORE", key, copy.expiresAt(), copy.payload(), "ABSTTL", "REPLACE")
                        : Command.of("UNLINK", key));
    }

    private Reply call(int database, Command command) {
        return target.call(KeySlot.of(command.word(1)), database, command.words());
    }

    private void send(int database, Command command) {
        target.send(KeySlot.of(command.word(1)), database, command.words());
    }
}
