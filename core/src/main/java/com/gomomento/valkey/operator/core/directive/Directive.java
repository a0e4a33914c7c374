package com.gomomento.valkey.operator.core.directive;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The definition of one directive in a range of Valkey releases.
 *
 * @param name in lower case
 * @param first the first release with this definition
 * @param last the last release with this definition
 * @param live true if a running server can change it
 * @param type of its value
 * @param choices the words that it takes, or its least and greatest number
 */
public record Directive(
        String name, ServerVersion first, ServerVersion last, boolean live, Type type, List<String> choices) {

    /** The newest release whose directives are known. */
    public static final ServerVersion NEWEST = new ServerVersion(9, 1, 0);

    private static final List<Directive> ALL = DirectiveTable.ROWS
            .lines()
            .map(row -> row.split(" ", -1))
            .map(row -> new Directive(
                    row[0],
                    ServerVersion.parse(row[1]),
                    ServerVersion.parse(row[2]),
                    row[3].equals("live"),
                    Type.valueOf(row[4]),
                    List.of(row[5].split(","))))
            .toList();

    private static final Map<String, List<Directive>> BY_NAME =
            ALL.stream().collect(Collectors.groupingBy(Directive::name));

    /** Aliases that follow no rule, each with the name that all releases know. */
    private static final Map<String, String> RENAMED = Map.of(
            "lua-time-limit", "busy-reply-threshold",
            "lua-enable-deprecated-api", "lua-enable-insecure-api",
            "commandlog-execution-slower-than", "slowlog-log-slower-than",
            "commandlog-slow-execution-max-len", "slowlog-max-len");

    private static final Map<String, String> BY_LETTERS = BY_NAME.keySet().stream()
            .collect(Collectors.toMap(Directive::letters, Directive::present, (same, _) -> same));

    /** Like {@link #BY_LETTERS}, but by the exact names. Nearly all users write these, and the look-up is faster. */
    private static final Map<String, String> BY_SPELLING = BY_NAME.keySet().stream()
            .collect(Collectors.toMap(name -> name, name -> BY_LETTERS.getOrDefault(letters(name), name)));

    /** Kinds of values. */
    public enum Type {
        /** One of the choices. */
        WORD,
        /** One or more of the choices. */
        WORDS,
        /** A whole number. */
        NUMBER,
        /** An amount of memory. */
        BYTES,
        /** An amount of memory, or a percentage of {@code maxmemory}. */
        SHARE,
        /** One text, which may have spaces. */
        TEXT,
        /** Several arguments. */
        LIST
    }

    /** Returns all definitions, ordered by name and then by release. */
    public static List<Directive> all() {
        return ALL;
    }

    /**
     * Returns the one name that stands for all names and spellings of a directive: {@code replica-read-only} for {@code SLAVE_READ_ONLY} and
     * {@code replicaReadOnly}. An unknown name is only put in lower case.
     */
    public static String nameOf(String typed) {
        String known = BY_SPELLING.get(typed);
        return known != null ? known : BY_LETTERS.getOrDefault(letters(typed), typed.toLowerCase(Locale.ROOT));
    }

    /** Returns the newest definition of this directive. */
    public static Optional<Directive> of(String name) {
        return Optional.ofNullable(BY_NAME.get(name)).map(List::getLast);
    }

    /** Returns the definition of this directive in a release; empty if the release lacks it. */
    public static Optional<Directive> of(String name, ServerVersion version) {
        ServerVersion release = new ServerVersion(version.major(), version.minor(), 0);
        for (Directive row : BY_NAME.getOrDefault(name, List.of())) {
            if (row.first.compareTo(release) <= 0 && row.last.compareTo(release) >= 0) {
                return Optional.of(row);
            }
        }
        return Optional.empty();
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    private static String present(String name) {
        return RENAMED.getOrDefault(name, name)
                .replace("slave", "replica")
                .replace("master", "primary")
                .replace("ziplist", "listpack")
                .replace('_', '-');
    }
}
