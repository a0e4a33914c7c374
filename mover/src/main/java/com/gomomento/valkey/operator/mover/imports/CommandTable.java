package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Knows the target's commands, and which of their words are keys. */
record CommandTable(Map<String, CommandTable.Keys> commands) {
    /** The positions of a command's keys, as {@code COMMAND} reports them. A negative {@code last} counts from the end. */
    record Keys(int first, int last, int step, boolean movable) {}

    /** Reads the reply to {@code COMMAND}, which includes the commands of modules. */
    static CommandTable of(Reply reply) throws IOException {
        Map<String, Keys> commands = new HashMap<>();
        for (Reply item : reply.items()) {
            List<Reply> fields = item.items();
            commands.put(
                    fields.getFirst().text().toUpperCase(Locale.ROOT),
                    new Keys(
                            (int) fields.get(3).number(),
                            (int) fields.get(4).number(),
                            (int) fields.get(5).number(),
                            fields.get(2).items().contains(new Reply.Status("movablekeys"))));
        }
        return new CommandTable(commands);
    }

    boolean has(String name) {
        return commands.containsKey(name);
    }

    /** Returns the indexes of the keys. Other commands with movable keys, such as LMPOP, reach replicas as simpler ones. */
    int[] keys(Command command) {
        return switch (command.name()) {
            case "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE" ->
                IntStream.concat(IntStream.of(1), IntStream.range(3, 3 + (int) command.number(2)))
                        .toArray();
            case "MSETEX" -> every(2, 2 * (int) command.number(1), 2);
            case "SORT" -> withStore(command, 2);
            case "GEORADIUS" -> withStore(command, 6);
            case "GEORADIUSBYMEMBER" -> withStore(command, 5);
            case "XGROUP" -> new int[] {2};
            default -> fixed(command);
        };
    }

    private int[] fixed(Command command) {
        Keys keys = commands.get(command.name());
        if (keys == null && command.name().matches("HP?EXPIRE(AT)?|HSETEX|HGETEX")) {
            throw new Refusal(
                    "the source gave a field of a hash a TTL, which the cluster's servers can't hold; use Valkey 9 or later");
        }
        if (keys == null) {
            throw new Refusal("the source ran " + command.name() + ", which the cluster's servers don't have; use a"
                    + " version or module that has it, or stop the application from using it");
        }
        if (keys.movable() || keys.first() < 1) {
            throw new Refusal("the source ran " + command.name() + ", and the import can't tell which keys that"
                    + " changes; stop the application from using it, or set spec.bootstrap.import.method to Scan");
        }
        return every(keys.first(), keys.last() < 0 ? command.size() + keys.last() : keys.last(), keys.step());
    }

    private static int[] every(int first, int last, int step) {
        int[] indexes = new int[Math.max(1, (last - first) / step + 1)];
        Arrays.setAll(indexes, i -> first + i * step);
        return indexes;
    }

    /** The last STORE counts, and a pattern or a key may be named like an option. */
    private static int[] withStore(Command command, int firstOption) {
        int[] keys = {1};
        for (int i = firstOption; i < command.size(); i++) {
            switch (command.keyword(i)) {
                case "STORE", "STOREDIST" -> keys = new int[] {1, ++i};
                case "BY", "GET" -> i++;
                default -> {}
            }
        }
        return keys;
    }
}
