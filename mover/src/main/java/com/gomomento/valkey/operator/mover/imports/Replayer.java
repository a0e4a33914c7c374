package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Repeats the replication stream of one of the source's shards, or an append-only file, on the target. */
final class Replayer {
    private static final int NO_SLOT = -1;
    private static final int SCAN_STEP = 1000;

    private final Origin origin;
    private final CommandNames names;
    private final Target target;
    private final CommandTable table;
    private final boolean hasSlots;
    private final Warnings warnings;
    private final CrossSlotCommands acrossSlots;
    private int database;

    /** The slot of the first write since {@code MULTI}, and whether a later one had another. */
    private int blockSlot = NO_SLOT;

    private boolean blockCrosses;

    /** Creates a replayer. {@code hasSlots} is true if the target runs in Cluster mode. */
    Replayer(Origin origin, Target target, CommandTable table, boolean hasSlots, Warnings warnings) {
        this.origin = origin;
        this.names = new CommandNames(origin, table);
        this.target = target;
        this.table = table;
        this.hasSlots = hasSlots;
        this.warnings = warnings;
        this.acrossSlots = new CrossSlotCommands(target);
    }

    int database() {
        return database;
    }

    /** Sends the command to the target, and returns true if it was a write. */
    boolean replay(Command sent) throws IOException {
        Command command = names.restore(sent);
        switch (command.name()) {
            case "SELECT" -> database = Math.toIntExact(command.number(1));
            // The target's servers may close connections that are idle.
            case "PING" -> target.sendToAll(0, command.words());
            // No client sees the target, and the cut-over is never inside a block. So the blocks need not be atomic.
            case "MULTI" -> {
                blockSlot = NO_SLOT;
                blockCrosses = false;
            }
            case "EXEC" -> {
                if (blockCrosses) {
                    warnings.crossSlot("MULTI or script");
                }
            }
            case "PUBLISH" -> {
                if (command.keyword(1).equals("__SENTINEL__:HELLO")) {
                    warnings.sawSentinel();
                }
            }
            // The last two are about idempotent producers, which Valkey does not remember.
            case "SPUBLISH", "REPLCONF", "SCRIPT", "XCFGSET", "XIDMPRECORD" -> {}
            default -> {
                write(command);
                return true;
            }
        }
        return false;
    }

    private void write(Command command) throws IOException {
        switch (command.name()) {
            case "FLUSHALL" -> flushAll(origin.slots());
            case "FLUSHDB" -> flush(database, origin.slots());
            case "SWAPDB" -> target.sendToAll(0, command.words());
            case "FUNCTION" -> function(command);
            case "RESTORE", "RESTORE-ASKING" -> restore(command);
            case "XACKDEL" -> acknowledgeAndDelete(command);
            case "CLUSTER", "TRIMSLOTS" -> {
                origin.meetResharding();
                if (command.keyword(1).equals("FLUSHSLOT")) {
                    flushAll(origin.slots().and(SlotSet.of(Math.toIntExact(command.number(2)))));
                }
            }
            case "EVAL", "EVALSHA" ->
                throw new Refusal(
                        "the source replicates scripts and not their effects; set lua-replicate-commands yes there");
            default -> {
                if (!CommandRewriter.wasIgnored(command)) {
                    keyed(CommandRewriter.plain(command, table));
                }
            }
        }
    }

    private void keyed(Command command) {
        int[] keys = table.keys(command);
        int slot = KeySlot.of(command.word(keys[0]));
        if (!origin.slots().contains(slot)) {
            // A key that a node holds without its slot can still expire.
            if (!command.name().equals("DEL") && !command.name().equals("UNLINK")) {
                origin.meetResharding();
            }
            return;
        }
        noteInBlock(slot);
        boolean crosses = false;
        for (int i = 1; hasSlots && !crosses && i < keys.length; i++) {
            crosses = KeySlot.of(command.word(keys[i])) != slot;
        }
        if (crosses) {
            warnings.crossSlot(command.name());
        } else if (!command.name().equals("MSETEX")) {
            target.send(slot, database, command.words());
            return;
        }
        List<Command> parts = CommandRewriter.split(command, keys);
        if (parts.isEmpty()) {
            acrossSlots.run(database, command, keys);
        }
        parts.forEach(part -> target.send(KeySlot.of(part.word(1)), database, part.words()));
    }

    private void noteInBlock(int slot) {
        blockCrosses |= hasSlots && blockSlot != NO_SLOT && blockSlot != slot;
        blockSlot = slot;
    }

    /** Returns {@link #NO_SLOT} if the command is left out. */
    private int slotOfOnlyKey(Command command) {
        int slot = KeySlot.of(command.word(1));
        if (!origin.slots().contains(slot)) {
            origin.meetResharding();
            return NO_SLOT;
        }
        noteInBlock(slot);
        return slot;
    }

    /** Redis deletes only the entries that were pending in the group, but replicates all ids. */
    private void acknowledgeAndDelete(Command command) throws IOException {
        int slot = slotOfOnlyKey(command);
        if (slot == NO_SLOT) {
            return;
        }
        for (byte[] id : CommandRewriter.asXdel(command, 3).from(2)) {
            Reply acknowledged = target.call(slot, database, words("XACK", command.word(1), command.word(2), id));
            if (acknowledged.number() == 1) {
                target.send(slot, database, words("XDEL", command.word(1), id));
            }
        }
    }

    /** Converts the payload before it is sent, because the target may not accept the source's format. */
    private void restore(Command command) throws IOException {
        if (slotOfOnlyKey(command) == NO_SLOT) {
            return;
        }
        long ttl = command.number(2);
        boolean absolute = IntStream.range(4, command.size())
                .anyMatch(i -> command.keyword(i).equals("ABSTTL"));
        long expiresAt = ttl == 0 || absolute ? ttl : System.currentTimeMillis() + ttl;
        target.restore(new Entry.Key(database, command.word(1), expiresAt, Value.ofDump(command.word(3))), true);
    }

    /** The primaries of a cluster each send the same change, so each must be harmless the second time. */
    private void function(Command command) throws IOException {
        switch (command.keyword(1)) {
            case "LOAD" -> load(target, command.word(command.size() - 1));
            case "RESTORE" -> {
                if (command.keyword(3).equals("FLUSH")) {
                    target.flushFunctions();
                }
                Entry.Function.ofDump(command.word(2)).forEach(library -> load(target, library.code()));
            }
            case "FLUSH" -> target.flushFunctions();
            case "DELETE" -> {
                for (Reply reply : target.askAll(command.words())) {
                    if (reply instanceof Reply.Rejected(String line) && !line.contains("not found")) {
                        throw new Failure("the cluster rejected FUNCTION DELETE: " + line);
                    }
                }
            }
            default -> target.sendToAll(0, command.words());
        }
    }

    /** Loads a library of functions into each primary. */
    static void load(Target target, byte[] code) {
        target.sendToAll(0, words("FUNCTION", "LOAD", "REPLACE", code));
    }

    private void flushAll(SlotSet slots) throws IOException {
        if (origin.isAlone() && slots.equals(origin.slots())) {
            target.flushKeys("FLUSHALL", 0);
            return;
        }
        Set<Integer> databases = new TreeSet<>();
        for (int slot : oneSlotOfEachPrimary(slots)) {
            Reply keyspace = target.call(slot, 0, words("INFO", "keyspace"));
            databases.addAll(Info.parse(keyspace.text()).keysByDatabase().keySet());
        }
        for (int each : databases) {
            flush(each, slots);
        }
    }

    private void flush(int flushed, SlotSet slots) throws IOException {
        if (flushed >= target.primaries().getFirst().databases()) {
            return;
        }
        if (origin.isAlone() && slots.equals(origin.slots())) {
            target.flushKeys("FLUSHDB", flushed);
            return;
        }
        for (int slot : oneSlotOfEachPrimary(slots)) {
            String cursor = "0";
            do {
                List<Reply> step = target.call(slot, flushed, words("SCAN", cursor, "COUNT", SCAN_STEP))
                        .items();
                for (Reply key : step.get(1).items()) {
                    int own = KeySlot.of(key.bytes());
                    if (slots.contains(own)) {
                        target.send(own, flushed, words("UNLINK", key.bytes()));
                    }
                }
                cursor = step.getFirst().text();
            } while (!cursor.equals("0"));
        }
    }

    private List<Integer> oneSlotOfEachPrimary(SlotSet among) {
        return target.primaries().stream()
                .flatMap(primary -> primary.slots().and(among).ranges().stream().limit(1))
                .map(SlotRange::first)
                .toList();
    }
}
