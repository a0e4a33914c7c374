package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ServerModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the modules of a ValkeyImage, and puts them among the directives. */
final class ImageModules {

    private static final int MOST = 16;
    private static final int MOST_ARGS = 64;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

    /** A message shows this many characters of a wrong value. */
    private static final int SHOWN = 80;

    private ImageModules() {}

    /**
     * Returns the directives together with the modules. A {@code loadmodule} of a listed file takes its place in the list, because a
     * server ends if it is to load a module twice.
     *
     * @param image the name of the ValkeyImage
     */
    static SortedMap<String, String> with(
            SortedMap<String, String> directives, String image, List<ServerModule> modules, Problems problems) {
        String of = " of ValkeyImage '" + image + "'";
        if (modules.size() > MOST) {
            problems.add(
                    "modules of ValkeyImage '" + image + "' has " + modules.size() + " items, allowed are " + MOST);
            return directives;
        }
        SortedMap<String, String> all = new TreeMap<>(directives);
        List<ModuleLine> ofConfig = ModuleLine.in(directives);
        List<ModuleLine> earlier = new ArrayList<>();
        for (ServerModule module : modules) {
            int index = earlier.size();
            ModuleLine line = ModuleLine.of(module);
            fault(module, line, earlier).ifPresent(fault -> problems.add("modules[" + index + "]" + of + " " + fault));
            earlier.add(line);
            if (line.isAmong(ofConfig)) {
                all.remove(ModuleLine.DIRECTIVE);
                line = ofConfig.getFirst();
            }
            all.put(ModuleLine.key(index, module.name()), line.value());
        }
        return all;
    }

    private static Optional<String> fault(ServerModule module, ModuleLine line, List<ModuleLine> earlier) {
        if (!NAME.matcher(module.name()).matches()) {
            return Optional.of("has the name '" + shown(module.name())
                    + "', allowed are up to 64 letters, digits, '-', '_' and '.', as MODULE LIST shows them");
        }
        if (!module.path().startsWith("/")) {
            return Optional.of("has the path '" + shown(module.path())
                    + "', allowed is an absolute path, such as /usr/lib/valkey/libjson.so");
        }
        if (line.value().chars().anyMatch(Character::isISOControl)) {
            return Optional.of("has a line break or another control character in its path or args");
        }
        if (module.args().size() > MOST_ARGS || line.value().length() > SpecResolver.LONGEST_VALUE) {
            return Optional.of("has more than " + MOST_ARGS + " args, or more than " + SpecResolver.LONGEST_VALUE
                    + " characters in its path and args together");
        }
        return line.isAmong(earlier)
                ? Optional.of("has the name or the path of an earlier module; list each module once")
                : Optional.empty();
    }

    private static String shown(String text) {
        return AccessRules.printable(text.substring(0, Math.min(SHOWN, text.length())));
    }
}
