package com.gomomento.valkey.operator.core.directive;

import com.gomomento.valkey.operator.core.model.ServerModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One {@code loadmodule} line among a server's directives.
 *
 * <p>The modules of a ValkeyImage are stored among the user's directives, so all code that notes, compares or restores directives does the same for
 * modules. Each has a key of its own that no directive can have, and these keys sort in the order of the list.
 *
 * @param name in lower case; empty for the {@code loadmodule} of a ValkeyConfig, which has no name
 * @param value the path and the arguments, as they stand in the file
 */
public record ModuleLine(Optional<String> name, String value) {

    /** The directive that loads a module. */
    public static final String DIRECTIVE = "loadmodule";

    private static final String MARK = "#";

    /** Returns the key for the module at this place of a list, from 0 to 99. */
    public static String key(int index, String name) {
        return MARK + (index < 10 ? "0" : "") + index + MARK + name.toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the module if this is the key of a listed one. */
    public static Optional<String> listedAs(String key) {
        return key.startsWith(MARK) ? Optional.of(key.substring(key.lastIndexOf(MARK) + 1)) : Optional.empty();
    }

    /** Returns the line that loads a listed module. */
    public static ModuleLine of(ServerModule module) {
        return new ModuleLine(
                Optional.of(module.name().toLowerCase(Locale.ROOT)),
                Stream.concat(Stream.of(module.path()), module.args().stream())
                        .map(Spelling::quoted)
                        .collect(Collectors.joining(" ")));
    }

    /** Returns all lines of these directives, in the order in which a server loads them. */
    public static List<ModuleLine> in(SortedMap<String, String> directives) {
        List<ModuleLine> lines = new ArrayList<>();
        directives.forEach((key, value) -> {
            if (key.startsWith(MARK) || key.equals(DIRECTIVE)) {
                lines.add(new ModuleLine(listedAs(key), value));
            }
        });
        return lines;
    }

    /** Returns the module names of those lines that have one. */
    public static List<String> names(List<ModuleLine> lines) {
        return lines.stream().flatMap(line -> line.name().stream()).toList();
    }

    /** Returns the module's file. */
    public String path() {
        return Spelling.arguments(value).getFirst();
    }

    /** True if one of these lines loads the same file, or a module of the same name. */
    public boolean isAmong(List<ModuleLine> others) {
        return others.stream()
                .anyMatch(other -> other.path().equals(path()) || (name.isPresent() && name.equals(other.name())));
    }
}
