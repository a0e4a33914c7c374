package com.gomomento.valkey.operator.core.access;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares the rules of two permissions, as {@code ACL LIST} prints them. */
final class Permission {

    /** The operator takes these away by itself, as at its upgrade. No open connection gets data by them, so none is closed for that. */
    private static final Set<String> WITHOUT_EFFECT_ON_CONNECTIONS =
            Set.of("client|no-evict", "script|debug", "msetex");

    private Permission() {}

    static List<String> words(String rules) {
        return rules.isEmpty() ? List.of() : List.of(rules.split(" ", -1));
    }

    /** True if {@code now} surely allows all that {@code old} did. Only servers know their categories, so doubt gives false. */
    static boolean covers(String now, String old) {
        if (now.equals(old)) {
            return true;
        }
        Set<String> present = new HashSet<>(words(now));
        List<String> before = lasting(old);
        return before.stream().noneMatch(rule -> rule.startsWith("+"))
                || (words(old).stream().filter(rule -> !isCommand(rule)).allMatch(pattern -> stays(pattern, present))
                        && onlyGrows(lasting(now), before));
    }

    private static boolean stays(String pattern, Set<String> present) {
        if (present.contains(pattern) || pattern.startsWith("reset")) {
            return true;
        }
        if (pattern.startsWith("&")) {
            return present.contains("&*");
        }
        int glob = pattern.indexOf('~');
        return glob >= 0 && (present.contains("~*") || present.contains(pattern.substring(glob)));
    }

    /** True if the rules differ only by grants that were added and denials that were taken out. Their order counts. */
    private static boolean onlyGrows(List<String> now, List<String> before) {
        int at = 0;
        for (String rule : before) {
            int next = at;
            while (next < now.size()
                    && !now.get(next).equals(rule)
                    && now.get(next).startsWith("+")) {
                next++;
            }
            if (next < now.size() && now.get(next).equals(rule)) {
                at = next + 1;
            } else if (rule.startsWith("+")) {
                return now.equals(List.of("+@all"));
            }
        }
        return now.stream().skip(at).allMatch(rule -> rule.startsWith("+"));
    }

    private static List<String> lasting(String rules) {
        return commands(rules).stream()
                .filter(rule -> !WITHOUT_EFFECT_ON_CONNECTIONS.contains(rule.substring(1)))
                .toList();
    }

    static List<String> commands(String rules) {
        return words(rules).stream().filter(Permission::isCommand).toList();
    }

    private static boolean isCommand(String rule) {
        return rule.startsWith("+") || rule.startsWith("-");
    }
}
