package com.gomomento.valkey.operator.mover.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Rewrites commands as equivalent ones that have one key and that every Valkey version knows. A source replicates only commands that have
 * succeeded, so their conditions can be dropped.
 */
final class CommandRewriter {
    private static final Set<String> COMPARISONS = Set.of("IFEQ", "IFNE", "IFDEQ", "IFDNE");

    private CommandRewriter() {}

    /** Removes the comparison options of {@code SET}, which only some servers understand. */
    static Command plain(Command command) {
        if (!command.name().equals("SET") || command.size() <= 4) {
            return command;
        }
        List<byte[]> words = new ArrayList<>(command.from(0).subList(0, 3));
        for (int i = 3; i < command.size(); i++) {
            if (COMPARISONS.contains(command.keyword(i))) {
                i++;
            } else {
                words.add(command.word(i));
            }
        }
        return words.size() == command.size() ? command : Command.of(words);
    }

    /** Returns commands whose only key is word 1; none if a command's effect depends on the values of other keys. */
    static List<Command> split(Command command, int[] keys) {
        return switch (command.name()) {
            case "DEL", "UNLINK" -> each(keys, key -> new Command(command.word(0), command.word(key)));
            case "MSET", "MSETNX" -> each(keys, key -> Command.of("SET", command.word(key), command.word(key + 1)));
            case "MSETEX" -> each(keys, key -> setWithTtl(command, key, keys[keys.length - 1] + 2));
            case "SMOVE" ->
                List.of(
                        Command.of("SREM", command.word(1), command.word(3)),
                        Command.of("SADD", command.word(2), command.word(3)));
            default -> List.of();
        };
    }

    private static Command setWithTtl(Command command, int key, int firstOption) {
        List<Object> words = new ArrayList<>(List.of("SET", command.word(key), command.word(key + 1)));
        for (int i = firstOption; i < command.size(); i++) {
            if (!command.keyword(i).equals("NX") && !command.keyword(i).equals("XX")) {
                words.add(command.word(i));
            }
        }
        return Command.of(words);
    }

    private static List<Command> each(int[] keys, IntFunction<Command> part) {
        return Arrays.stream(keys).mapToObj(part).toList();
    }
}
