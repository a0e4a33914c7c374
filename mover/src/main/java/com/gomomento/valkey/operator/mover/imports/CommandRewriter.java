package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Rewrites commands as equivalent ones that have one key and that every Valkey version knows. A source replicates only commands that have
 * succeeded, so their conditions can be dropped. {@link #wasIgnored} has the one exception.
 */
final class CommandRewriter {
    private static final Set<String> COMPARISONS = Set.of("IFEQ", "IFNE", "IFDEQ", "IFDNE");
    private static final Set<String> CONDITIONS_OF_HSETEX = Set.of("KEEPTTL", "FNX", "FXX", "NX", "XX");

    private CommandRewriter() {}

    /** True for an idempotent producer's retry. Redis replicates that although it has added nothing, and only then leaves the id as {@code *}. */
    static boolean wasIgnored(Command command) {
        if (!command.name().equals("XADD")) {
            return false;
        }
        boolean idempotent = false;
        int at = 2;
        for (int size; (size = optionSize(command, at)) > 0; at += size) {
            idempotent |= command.keyword(at).startsWith("IDMP");
        }
        return idempotent && command.keyword(at).equals("*");
    }

    /** Returns the command without what only some servers understand, if the target can do without that. */
    static Command plain(Command command, CommandTable target) {
        return switch (command.name()) {
            case "SET" -> command.size() > 4 ? withoutComparison(command) : command;
            case "XADD", "XTRIM" -> withPlainTrimming(command);
            case "DELEX" -> Command.of("DEL", command.word(1));
            case "XDELEX" -> asXdel(command, 2);
            case "HGETDEL" -> withArguments("HDEL", command, 4);
            case "HSETEX" -> target.has("HSETEX") ? withFieldsLast(command, 2) : asHset(withFieldsLast(command, 2));
            case "HPEXPIREAT" -> withFieldsLast(command, 1);
            default -> command;
        };
    }

    /**
     * A primary replicates {@code ~} as {@code =} with the length that it has reached. It leaves {@code LIMIT} in, which a server then takes only
     * from its own primary. Valkey has no memory of idempotent producers, and always trims as {@code KEEPREF} does.
     */
    private static Command withPlainTrimming(Command command) {
        List<byte[]> words = new ArrayList<>(command.from(0).subList(0, 2));
        String references = "KEEPREF";
        boolean trims = false;
        int at = 2;
        for (int size; (size = optionSize(command, at)) > 0; at += size) {
            String option = command.keyword(at);
            switch (option) {
                case "MAXLEN", "MINID", "NOMKSTREAM" -> {
                    trims |= size > 1;
                    words.addAll(command.from(at).subList(0, size));
                }
                case "DELREF", "ACKED" -> references = option;
                default -> {}
            }
        }
        if (trims && !references.equals("KEEPREF")) {
            throw lacking(command, references);
        }
        words.addAll(command.from(at));
        return words.size() == command.size() ? command : Command.of(words);
    }

    /** Returns how many words the option of {@code XADD} or {@code XTRIM} at this index has; 0 after the last option. */
    private static int optionSize(Command command, int at) {
        return switch (command.keyword(at)) {
            case "NOMKSTREAM", "KEEPREF", "DELREF", "ACKED" -> 1;
            case "LIMIT", "IDMPAUTO" -> 2;
            case "IDMP" -> 3;
            case "MAXLEN", "MINID" ->
                command.keyword(at + 1).equals("=") || command.keyword(at + 1).equals("~") ? 3 : 2;
            default -> 0;
        };
    }

    /** Returns the {@code XDEL} of all ids of an {@code XDELEX} or {@code XACKDEL}. */
    static Command asXdel(Command command, int firstOption) {
        List<Object> words = new ArrayList<>(List.of("XDEL", command.word(1)));
        for (int i = firstOption; i < command.size(); i++) {
            switch (command.keyword(i)) {
                case "DELREF", "ACKED" -> throw lacking(command, command.keyword(i));
                case "IDS" -> i++;
                case "KEEPREF" -> {}
                default -> words.add(command.word(i));
            }
        }
        return Command.of(words);
    }

    /** Redis takes options after the fields, too, and replicates them there. */
    private static Command withFieldsLast(Command command, int wordsPerField) {
        for (int at = 2; at < command.size(); at++) {
            if (command.keyword(at).equals("FIELDS")) {
                List<byte[]> words = new ArrayList<>(command.from(0));
                long options = command.size() - (at + 2 + wordsPerField * command.number(at + 1));
                Collections.rotate(words.subList(at, words.size()), (int) Math.max(0, options));
                return Command.of(words);
            }
        }
        return command;
    }

    /** Redis replicates {@code HINCRBYFLOAT} as {@code HSETEX} with {@code KEEPTTL}. On a server without that command, no field has a TTL to keep. */
    private static Command asHset(Command command) {
        int at = 2;
        while (CONDITIONS_OF_HSETEX.contains(command.keyword(at))) {
            at++;
        }
        return command.keyword(at).equals("FIELDS") && at + 2 + 2 * command.number(at + 1) == command.size()
                ? withArguments("HSET", command, at + 2)
                : command;
    }

    private static Command withArguments(String name, Command command, int first) {
        List<Object> words = new ArrayList<>(List.of(name, command.word(1)));
        words.addAll(command.from(first));
        return Command.of(words);
    }

    private static Refusal lacking(Command command, String option) {
        return new Refusal("the source ran " + command.name() + " with " + option
                + ", which Valkey doesn't have; stop the application from using it");
    }

    private static Command withoutComparison(Command command) {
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
