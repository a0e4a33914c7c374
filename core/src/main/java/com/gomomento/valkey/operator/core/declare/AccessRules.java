package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.declare.UserDeclaration.KeyPattern;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.Permission;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.secret.PasswordBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the users of a ValkeyCluster and its ValkeyConfig into ACL users. Resolves the {@code roleRef} of each
 * permission.
 *
 * <p>ACL files have no quoting. A space ends a token, and {@code )} at the end of a token ends a selector. Names and
 * patterns that contain such characters are refused, because they could add rules of their own.
 */
final class AccessRules {

    private static final Pattern TOKEN = Pattern.compile("[!-~]+");
    private static final Pattern GLOB = Pattern.compile("[^\\p{Z}\\p{Cc}]+");
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern CATEGORY = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Pattern COMMAND = Pattern.compile("[A-Za-z0-9_.-]+(\\|[A-Za-z0-9_.:-]+)?");

    /**
     * The limit for the rules of all users, in characters. A role counts once for each permission that names it, so a short spec can ask for very
     * long rules.
     */
    private static final int MOST_RULES = 512 << 10;

    /** In bytes. Valkey takes no longer argument from a client that has not logged in. */
    static final int LONGEST_PASSWORD = 16 << 10;

    private final Catalog catalog;
    private final Problems problems;
    private final Map<String, String> listedIn = new HashMap<>();
    private final List<AclUser> resolved = new ArrayList<>();
    private final Map<UserDeclaration.SecretKey, List<String>> hashed = new HashMap<>();
    private long length;

    AccessRules(Catalog catalog, Problems problems) {
        this.catalog = catalog;
        this.problems = problems;
    }

    /** Adds the users of one list. {@code where} names the list in messages, for instance {@code spec.acl}. */
    void add(String where, List<UserDeclaration> users) {
        for (UserDeclaration user : users) {
            String before = listedIn.putIfAbsent(user.username(), where);
            if (before != null) {
                problems.add(
                        where + " names user '" + printable(user.username()) + "'"
                                + (before.equals(where)
                                        ? " twice, but may name each user only once"
                                        : ", but " + before + " already has a user of this name"),
                        V06Errors.duplicate(printable(user.username())));
            }
            resolved.add(resolve(where, user));
            if (length > MOST_RULES) {
                problems.add("the rules of all users have more than " + (MOST_RULES >> 10)
                        + " KiB with their roles written out; use fewer permissions, patterns or commands");
                return;
            }
        }
    }

    /** Adds the user of {@code spec.password}. Call it after all lists. */
    void add(Password password, ClusterKey cluster) {
        String before = listedIn.get(AclUser.DEFAULT);
        if (before != null) {
            problems.add("spec.password is for the user 'default', but " + before
                    + " has that user, too; remove one of them");
        }
        checkGracePeriod("spec.password has gracePeriodSeconds ", password.gracePeriodSeconds());
        UserDeclaration.SecretKey source = password.source(cluster);
        password.secret().faults("spec.password.secret", cluster).forEach(problems::add);
        String written = password.secret().usable(cluster).name().orElse(Password.defaultBindingSecret(cluster));
        if (source.name().equals(written)) {
            problems.add(
                    "spec.password.secretRef names Secret '" + source.name()
                            + "', but the operator writes the Secret of that name; keep the password in another Secret, or set spec.password.secret.name to another name");
            return;
        }
        String field = password.secretRef().isPresent() ? "spec.password.secretRef" : "spec.password";
        resolved.add(new AclUser(AclUser.DEFAULT, hashes(field, source), List.of(Password.RIGHTS)));
    }

    /** Returns one ACL user per declaration, in the order of the calls to {@code add}. */
    List<AclUser> resolved() {
        return List.copyOf(resolved);
    }

    private AclUser resolve(String where, UserDeclaration user) {
        String username = user.username();
        if (InternalUsers.ALL.contains(username)) {
            problems.add(where + " names user '" + username + "', but this name is reserved for the operator");
        }
        if (!TOKEN.matcher(username).matches()) {
            problems.add(where + " has user '" + printable(username)
                    + "', but a username may contain only visible ASCII characters and no spaces");
        }
        if (!user.passwordHashes().stream().allMatch(hash -> HASH.matcher(hash).matches())) {
            problems.add(where + " user '" + printable(username)
                    + "' has a password hash that is not a SHA-256 as 64 hex digits");
        }
        checkOptions(where + " user '" + printable(username) + "'", user);
        if (!user.enabled()) {
            return new AclUser(username, List.of(), List.of(), AclUser.Login.DISABLED);
        }
        List<String> hashes = new ArrayList<>();
        user.passwordHashes().forEach(hash -> hashes.add(hash.toLowerCase(Locale.ROOT)));
        for (UserDeclaration.SecretKey reference : user.passwordSecretRefs()) {
            hashes.addAll(hashed.computeIfAbsent(
                    reference, _ -> hashes("passwordSecretRefs of user '" + printable(username) + "'", reference)));
        }
        List<String> rules = user.permissions().stream()
                .takeWhile(_ -> length <= MOST_RULES)
                .map(permission -> rule(where, username, permission))
                .filter(rule -> !rule.isEmpty())
                .toList();
        return new AclUser(
                username,
                hashes,
                rules,
                user.options().noPassword() ? AclUser.Login.NO_PASSWORD : AclUser.Login.CREDENTIALS);
    }

    private void checkOptions(String who, UserDeclaration user) {
        if (user.options().noPassword()
                && !(user.passwordHashes().isEmpty()
                        && user.passwordSecretRefs().isEmpty())) {
            problems.add(
                    who
                            + " has noPassword and a password, but only one of them is allowed; remove noPassword, or passwordHashes and passwordSecretRefs");
        }
        checkGracePeriod(
                who + " has passwordGracePeriodSeconds ", user.options().gracePeriodSeconds());
    }

    private void checkGracePeriod(String field, long seconds) {
        long most = LoginOptions.LONGEST_GRACE_PERIOD.toSeconds();
        if (seconds < 0 || seconds > most) {
            problems.add(field + seconds + ", allowed is 0 to " + most);
        }
    }

    private List<String> hashes(String referrer, UserDeclaration.SecretKey reference) {
        Catalog.Secret secret = catalog.secrets().get(reference.name());
        String field = referrer + " names Secret '" + printable(reference.name()) + "'";
        if (secret == null) {
            problems.add(catalog.tenant()
                    .unreadSecret(reference.name())
                    .orElse(field + ", and there is no Secret of that name in the cluster's namespace"));
            return List.of();
        }
        String password = secret.data().getOrDefault(reference.key(), "");
        if (password.isBlank()) {
            problems.add(field + ", which has no password under the key '" + printable(reference.key())
                    + "'; its keys are " + secret.data().keySet());
            return List.of();
        }
        if (password.length() > LONGEST_PASSWORD) {
            problems.add(field + ", whose key '" + printable(reference.key()) + "' has " + password.length()
                    + " bytes, but a password may have up to " + LONGEST_PASSWORD);
            return List.of();
        }
        return hashes(password);
    }

    /**
     * Returns the hashes of a password in a Secret. Files often end with a line break, which some programs send and others cut off. So
     * the password is valid in both forms.
     */
    static List<String> hashes(String password) {
        return Stream.of(password, PasswordBytes.withoutLineBreak(password))
                .distinct()
                .map(PasswordBytes::hash)
                .toList();
    }

    /** Returns the rules of a role as servers take them. */
    static List<String> tokens(Catalog.AccessRole role) {
        return Stream.concat(
                        role.categories().stream().map(rule -> token("@", rule)),
                        role.commands().stream().map(rule -> token("", rule)))
                .toList();
    }

    private static String token(String prefix, Catalog.AccessRule rule) {
        return (rule.allow() ? "+" : "-") + prefix + rule.name().toLowerCase(Locale.ROOT);
    }

    private String rule(String where, String username, Permission permission) {
        List<String> tokens = new ArrayList<>();
        role(username, permission.roleRef()).ifPresent(role -> {
            role.categories().forEach(rule -> check(permission.roleRef(), "category", CATEGORY, rule));
            role.commands().forEach(rule -> check(permission.roleRef(), "command", COMMAND, rule));
            tokens.addAll(tokens(role));
        });
        tokens.addAll(only(
                "~*",
                permission.keys().stream()
                        .map(key -> prefix(key) + pattern(where, username, "key", key.pattern()))
                        .toList()));
        tokens.addAll(only(
                "&*",
                permission.channels().stream()
                        .map(channel -> "&" + pattern(where, username, "channel", channel))
                        .toList()));
        String rule = String.join(" ", tokens);
        length += rule.length();
        return rule;
    }

    /** Servers refuse a pattern beside the one that matches everything. */
    private static List<String> only(String everything, List<String> patterns) {
        return patterns.contains(everything) ? List.of(everything) : patterns;
    }

    private Optional<Catalog.AccessRole> role(String username, String roleRef) {
        Catalog.Entry<Catalog.AccessRole> entry = catalog.roles().get(roleRef);
        return switch (entry) {
            case null -> {
                problems.add(
                        "roleRef of user '" + printable(username) + "' is '" + roleRef
                                + "', and there is no ValkeyRole of that name",
                        V06Errors.roleNotFound(roleRef, username));
                Choices.roles(catalog).ifPresent(problems::offer);
                yield Optional.empty();
            }
            case Catalog.Unusable<Catalog.AccessRole>(String reason) -> {
                problems.add("ValkeyRole '" + roleRef + "' can't be read: " + reason);
                yield Optional.empty();
            }
            case Catalog.Usable<Catalog.AccessRole>(Catalog.AccessRole role) -> Optional.of(role);
        };
    }

    private void check(String roleRef, String what, Pattern form, Catalog.AccessRule rule) {
        if (!form.matcher(rule.name()).matches()) {
            problems.add("ValkeyRole '" + roleRef + "' has " + what + " '" + printable(rule.name())
                    + "', but that is not a valid " + what + " name");
        }
    }

    private String pattern(String where, String username, String what, String pattern) {
        if (!GLOB.matcher(pattern).matches() || pattern.endsWith(")")) {
            problems.add(where + " user '" + printable(username) + "' has " + what + " pattern '" + printable(pattern)
                    + "', but a pattern may contain no spaces, no control characters, and no ')' at the end");
        }
        return pattern;
    }

    private static String prefix(KeyPattern key) {
        return switch (key.access()) {
            case READ -> "%R~";
            case WRITE -> "%W~";
            case READWRITE -> "~";
        };
    }

    /** Replaces line breaks and other control characters, because a status message and a log entry must be one line. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
