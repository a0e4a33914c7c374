package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.Check;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user's directives that one server runs with. Its pod notes them as text, a line for each: {@code name value}.
 *
 * <p>A {@code ?} before the name means that the server may already have another value. The operator writes it before it changes
 * the server, and removes it afterwards. So the note is never wrong, even if the operator stops in between.
 *
 * @param values by name, as the server started with them or is known to have taken them
 * @param doubtful names of directives that may have another value by now
 */
public record Directives(SortedMap<String, String> values, SortedSet<String> doubtful) {

    private static final char DOUBT = '?';
    private static final String IO_THREADS = "io-threads";

    /** A comment for the server. It names the listed module that the next line loads. */
    private static final String MODULE = "# module ";

    public Directives {
        values = Check.sortedCopy(values);
        doubtful = doubtful.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(doubtful));
    }

    /** Returns directives that are surely in force. */
    public static Directives of(SortedMap<String, String> values) {
        return new Directives(values, new TreeSet<>());
    }

    /** Returns the same values, with these names in doubt as well. */
    public Directives doubting(Set<String> names) {
        SortedSet<String> doubts = new TreeSet<>(doubtful);
        doubts.addAll(names);
        return new Directives(values, doubts);
    }

    /** True if the server may have I/O threads. An atomic migration from such a server can report success and lose writes. */
    public boolean mayUseIoThreads() {
        return doubtful.contains(IO_THREADS)
                || !values.getOrDefault(IO_THREADS, "1").equals("1");
    }

    /** Returns the text for the pod's annotation, a line for each directive. */
    public String text() {
        StringBuilder lines = new StringBuilder();
        values.forEach((name, value) -> line(name, value, lines));
        for (String name : doubtful) {
            if (!values.containsKey(name)) {
                line(name, "", lines);
            }
        }
        return lines.toString();
    }

    private void line(String name, String value, StringBuilder lines) {
        if (doubtful.contains(name)) {
            lines.append(DOUBT);
        }
        lines.append(ModuleLine.listedAs(name)
                .map(module -> MODULE + module + '\n' + ModuleLine.DIRECTIVE)
                .orElse(name));
        if (values.containsKey(name)) {
            lines.append(' ').append(value);
        }
        lines.append('\n');
    }

    /** Returns the directives that {@link #text} was made from. */
    public static Directives parse(String text) {
        SortedMap<String, String> values = new TreeMap<>();
        SortedSet<String> doubts = new TreeSet<>();
        String before = "";
        int listed = 0;
        for (String line : text.lines().filter(any -> !any.isBlank()).toList()) {
            int start = line.charAt(0) == DOUBT ? 1 : 0;
            int blank = line.indexOf(' ');
            String name = before.startsWith(MODULE)
                    ? ModuleLine.key(listed++, before.substring(MODULE.length()))
                    : line.substring(start, blank < 0 ? line.length() : blank);
            if (start > 0) {
                doubts.add(name);
            }
            if (blank >= 0 && !line.startsWith(MODULE)) {
                values.put(name, line.substring(blank + 1));
            }
            before = line;
        }
        return new Directives(values, doubts);
    }

    /** Like {@link #parse}, in today's names and spelling. So a note of an earlier release that means the same replaces no pod. */
    public static Directives read(String note) {
        Directives noted = parse(note);
        SortedMap<String, String> values = new TreeMap<>();
        noted.values.forEach((name, value) -> values.put(
                Directive.nameOf(name),
                ModuleLine.listedAs(name).isPresent() ? value : Spelling.forFile(Directive.nameOf(name), value)));
        SortedSet<String> doubts = new TreeSet<>();
        noted.doubtful.forEach(name -> doubts.add(Directive.nameOf(name)));
        return new Directives(values, doubts);
    }

    /** Returns the names that {@link #read} finds, without the work on their values. */
    public static Set<String> names(String note) {
        return parse(note).values.keySet().stream().map(Directive::nameOf).collect(Collectors.toSet());
    }

    /**
     * Returns what {@code CONFIG SET} has to set to reach {@code target}. Empty if a running server can't get there:
     *
     * <ol>
     *   <li>A directive was removed. Only a server that starts knows its default.
     *   <li>A class of clients has lost its buffer limit. The command leaves classes alone that it does not name.
     *   <li>The modules differ. The other directives may be those of a module that the server lacks.
     * </ol>
     */
    public Optional<SortedMap<String, String>> changeTo(SortedMap<String, String> target) {
        if (!target.keySet().containsAll(values.keySet())
                || !target.keySet().containsAll(doubtful)
                || !ModuleLine.in(target).equals(ModuleLine.in(values))
                || !limitedClients(target).containsAll(limitedClients(values))) {
            return Optional.empty();
        }
        SortedMap<String, String> change = new TreeMap<>();
        for (var directive : target.entrySet()) {
            String name = directive.getKey();
            String value = directive.getValue();
            if (doubtful.contains(name) || !value.equals(values.get(name))) {
                change.put(name, Spelling.forCommand(value));
            }
        }
        return Optional.of(change);
    }

    private static List<String> limitedClients(SortedMap<String, String> directives) {
        String limits =
                directives.getOrDefault("client-output-buffer-limit", "").replace("slave", "replica");
        return Stream.of("normal", "replica", "pubsub").filter(limits::contains).toList();
    }
}
