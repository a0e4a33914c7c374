package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One ACL user as a server has it: a line of {@code users.acl} or of {@code ACL LIST}.
 *
 * @param name its username
 * @param logins {@code on} or {@code off}, then {@code nopass} or a {@code #} with each hash; never print them
 * @param permissions its root rules, then those of each selector; at least one
 */
public record Account(String name, List<String> logins, List<String> permissions) {

    /** Only some Valkey releases print these words, and they grant no right. */
    private static final Set<String> IDLE = Set.of("", "sanitize-payload", "alldbs");

    private static final Set<String> SWITCHES = Set.of("on", "off", "nopass");
    private static final Pattern SELECTOR = Pattern.compile(" \\(");

    /** Orders the logins, and refuses an account without root rules. */
    public Account {
        logins = logins.stream().distinct().sorted(Comparator.reverseOrder()).toList();
        permissions = List.copyOf(permissions);
        Check.that(!permissions.isEmpty(), "an account without root rules");
    }

    /** Reads a line; empty if it describes no user. */
    public static Optional<Account> parse(String line) {
        String[] head = line.split(" ", 3);
        if (head.length < 3 || !head[0].equals("user")) {
            return Optional.empty();
        }
        List<String> logins = new ArrayList<>();
        List<String> permissions = new ArrayList<>();
        for (String part : SELECTOR.split(head[2], -1)) {
            boolean selector = !permissions.isEmpty() && part.endsWith(")");
            List<String> rules = new ArrayList<>();
            for (String word : (selector ? part.substring(0, part.length() - 1) : part).split(" ", -1)) {
                if (SWITCHES.contains(word) || word.startsWith("#")) {
                    logins.add(word);
                } else if (!IDLE.contains(word)) {
                    rules.add(unquoted(word));
                }
            }
            permissions.add(String.join(" ", rules));
        }
        return Optional.of(new Account(head[1], logins, permissions));
    }

    /** Reads all users of a file. */
    public static List<Account> parseAll(String file) {
        return file.lines().flatMap(line -> parse(line).stream()).toList();
    }

    /** Returns the arguments of {@code ACL SETUSER} that make a fresh user this one. */
    public List<String> rules() {
        List<String> rules = new ArrayList<>(logins);
        rules.addAll(Permission.words(permissions.getFirst()));
        permissions.stream().skip(1).forEach(selector -> rules.add(selector(selector)));
        return rules;
    }

    /** Returns rules as a selector. Servers read quotes in a selector, though not in root rules, so a rule that has any is quoted. */
    public static String selector(String rules) {
        return Permission.words(rules).stream()
                .map(rule -> rule.contains("\"") || rule.contains("'")
                        ? '"' + rule.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                        : rule)
                .collect(Collectors.joining(" ", "(", ")"));
    }

    private static String unquoted(String word) {
        return word.length() > 1 && word.startsWith("\"")
                ? word.substring(1, word.length() - 1).replaceAll("\\\\(.)", "$1")
                : word;
    }

    /** Returns its line in {@code users.acl}. */
    public String line() {
        return "user " + name + " " + String.join(" ", rules());
    }

    /** Returns each of its permissions without the rules for keys and channels. */
    public List<String> commands() {
        return permissions.stream()
                .map(rules -> String.join(" ", Permission.commands(rules)))
                .toList();
    }

    /** True for the operator's own users. */
    public boolean internal() {
        return InternalUsers.ALL.contains(name);
    }

    /** True if this is the user {@code default}, and may run every command on every key without a password. */
    public boolean opensServer() {
        return name.equals(AclUser.DEFAULT)
                && logins.containsAll(List.of("on", "nopass"))
                && Permission.words(permissions.getFirst()).contains("~*")
                && Permission.commands(permissions.getFirst()).reversed().stream()
                        .findFirst()
                        .equals(Optional.of("+@all"));
    }

    /** True if a server with this {@code users.acl} is {@linkplain #opensServer open}. */
    public static boolean isOpen(String file) {
        return file.lines()
                .filter(line -> line.startsWith("user " + AclUser.DEFAULT + " "))
                .flatMap(line -> parse(line).stream())
                .anyMatch(Account::opensServer);
    }

    /** True if a client can log in as this user without a certificate. */
    public boolean admitsSomebody() {
        return logins.contains("on") && logins.size() > 1;
    }

    /**
     * True if an open connection may rely on something that this account has and {@code next} lacks. Servers don't remember with which
     * password a client came in, and check no rights of one that only listens, as after {@code MONITOR}.
     */
    public boolean losesTo(Account next) {
        boolean open = next.logins.containsAll(List.of("on", "nopass"));
        boolean loginGone = logins.contains("on") && !open && !next.logins.containsAll(logins);
        return loginGone
                || (!internal()
                        && permissions.stream()
                                .anyMatch(old ->
                                        next.permissions.stream().noneMatch(now -> Permission.covers(now, old))));
    }

    /** Leaves out the logins (invariant S19). */
    @Override
    public String toString() {
        return "Account[" + name + ", " + permissions + "]";
    }
}
