package com.gomomento.valkey.operator.core.directive;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.Typos;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds what a server would refuse, before any server or file gets it. */
public final class Syntax {

    /** Servers take these in their file, and ignore them. */
    public static final Set<String> OBSOLETE =
            Set.of("list-max-ziplist-entries", "list-max-ziplist-value", "lua-replicate-commands");

    /** A known name is suggested if it is at most this many typos away. */
    private static final int TYPOS = 3;

    private static final Form FILE = new Form("[^/\\\\]+", "a name without a folder");
    private static final Map<String, Form> FORMS = Map.of(
            "save",
            new Form(
                    "([1-9]\\d{0,8} \\d{1,9}( |$))*+",
                    "pairs of seconds and changes, such as 900 1 300 10, or \"\" for none"),
            "client-output-buffer-limit",
            new Form(
                    "((normal|replica|slave|pubsub)( \\d{1,18}[kmg]?b?){2} \\d{1,9}( |$))++",
                    "normal, replica or pubsub with two sizes and seconds, such as pubsub 32mb 8mb 60"),
            "oom-score-adj-values",
            new Form("(-?(1?\\d{1,3}|2000)( |$)){3}", "three numbers from -2000 to 2000, such as 0 200 800"),
            "latency-tracking-info-percentiles",
            new Form("((\\d{1,2}(\\.\\d+)?|100)( |$))*+", "numbers from 0 to 100, such as 50 99 99.9"),
            "notify-keyspace-events",
            new Form("[AKEg$lshzxetmdn]*", "letters of AKEg$lshzxetmdn, such as Ex"),
            "unixsocketperm",
            new Form("0*[0-7]{1,3}", "an octal mode, such as \"770\""),
            "proc-title-template",
            new Form(
                    "(?=.*\\S)([^{]|\\{\\{|\\{(title|listen-addr|server-mode|config-file|port|tls-port|unixsocket)})++",
                    "text with {title}, {listen-addr}, {server-mode} or {port}"),
            // Valkey 9.1 takes any text, and then calls its own table of nodes corrupted.
            "availability-zone",
            new Form("[\\w.-]*", "letters, digits, '-', '_' and '.'"));

    private Syntax() {}

    private record Form(String pattern, String words) {}

    /**
     * Returns what is wrong with a directive, as a clause that follows its name and value. A release that is newer than all known ones, and a
     * module, judge their directives themselves.
     *
     * @param value from {@link Spelling#forCommand}
     */
    public static Optional<String> fault(String name, String value, ServerSpec server) {
        ServerVersion version = server.version();
        Optional<Directive> known = Directive.of(name, version);
        if (known.isPresent()) {
            return takes(known.get(), value) ? Optional.empty() : Optional.of("allowed is " + allowed(known.get()));
        }
        Optional<Directive> elsewhere = Directive.of(name);
        if (elsewhere.isPresent()) {
            // Servers ignore a directive that only earlier releases have used.
            return Directive.all().stream()
                    .filter(row -> row.name().equals(name))
                    .findFirst()
                    .map(Directive::first)
                    .filter(first -> first.compareTo(version) > 0)
                    .map(first -> "but it needs Valkey " + first.release() + " and the image has " + version);
        }
        if (name.contains(".") && !isUntested(version)) {
            return faultOfModule(name, ModuleLine.in(server.directives()));
        }
        return name.equals(ModuleLine.DIRECTIVE) || OBSOLETE.contains(name) || isUntested(version)
                ? Optional.empty()
                : Optional.of("but Valkey " + version.release() + " has no such directive"
                        + nearest(name)
                                .map(other -> "; did you mean " + other + "?")
                                .orElse(""));
    }

    /** The name of a module's directive begins with the module's own. A {@code loadmodule} may hold any module. */
    private static Optional<String> faultOfModule(String name, List<ModuleLine> modules) {
        boolean mayBeListed = modules.stream()
                .anyMatch(line ->
                        line.name().isEmpty() || name.startsWith(line.name().get() + "."));
        return mayBeListed
                ? Optional.empty()
                : Optional.of("but the ValkeyImage lists no module " + name.substring(0, name.indexOf('.')));
    }

    /** True if a release is newer than all whose directives are known. */
    public static boolean isUntested(ServerVersion version) {
        return new ServerVersion(version.major(), version.minor(), 0).compareTo(Directive.NEWEST) > 0;
    }

    /** Says which values a server takes. */
    public static String allowed(Directive directive) {
        List<String> choices = directive.choices();
        String range = choices.getFirst()
                + (choices.getLast().equals(Long.toString(Long.MAX_VALUE)) ? " or more" : " to " + choices.getLast());
        return switch (directive.type()) {
            case WORD, WORDS -> String.join(", ", choices.subList(0, choices.size() - 1)) + " or " + choices.getLast();
            case NUMBER -> "a number without a unit, " + range;
            case BYTES -> range + " bytes, such as 16mb";
            case SHARE -> "an amount such as 16mb, or up to 100%";
            case TEXT, LIST -> form(directive).map(Form::words).orElse("text");
        };
    }

    private static boolean takes(Directive directive, String value) {
        return switch (directive.type()) {
            case WORD -> directive.choices().contains(value);
            case WORDS -> directive.choices().containsAll(List.of(value.split(" ")));
            case NUMBER -> isInRange(directive, value);
            case BYTES ->
                isInRange(
                        directive,
                        MemorySize.parseBytes(value).map(String::valueOf).orElse(value));
            case SHARE -> MemorySize.parseBytes(value).isPresent() || value.matches("([1-9]?\\d|100)%");
            case TEXT, LIST ->
                form(directive).map(form -> value.matches(form.pattern())).orElse(true);
        };
    }

    private static Optional<Form> form(Directive directive) {
        return directive.name().endsWith("filename") || directive.name().endsWith("dirname")
                ? Optional.of(FILE)
                : Optional.ofNullable(FORMS.get(directive.name()));
    }

    private static boolean isInRange(Directive directive, String value) {
        if (!Check.isDigits(value.startsWith("-") ? value.substring(1) : value, 19)) {
            return false;
        }
        BigInteger number = new BigInteger(value);
        return number.compareTo(new BigInteger(directive.choices().getFirst())) >= 0
                && number.compareTo(new BigInteger(directive.choices().getLast())) <= 0;
    }

    private static Optional<String> nearest(String name) {
        return Directive.all().stream()
                .map(Directive::name)
                .filter(known -> Math.abs(known.length() - name.length()) <= TYPOS
                        && Typos.between(name, known) <= Math.min(TYPOS, name.length() / 3))
                .min(Comparator.comparingInt(known -> Typos.between(name, known)));
    }
}
