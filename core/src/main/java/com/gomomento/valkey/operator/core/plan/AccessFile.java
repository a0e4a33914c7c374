package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders {@code users.acl} and {@code replication.conf}. They say which users may log in to a member, and as which user members log in
 * to each other.
 *
 * <p>Every server from 8.0 to 9.1 must be able to read both files, because the members of one cluster read the same files while
 * it is upgraded. A server refuses the whole file if it doesn't know a subcommand. So no subcommand is named that 8.0 lacks
 * ({@code cluster|syncslots}, {@code cluster|migrateslots}). Such rights come with their container command.
 *
 * <p>The same users give the same bytes in any order, so that a new order alone reloads nothing.
 */
public final class AccessFile {

    /**
     * The operator may read and change the topology, read the state, set directives, manage users, end scripts, copy functions to other shards, and
     * move keys of any database without atomic slot migration. It may ask how large a key is, but not what the key holds. It may read the slow log.
     */
    private static final String OPERATOR_RIGHTS =
            "resetkeys resetchannels -@all +cluster +info +ping +client|setinfo +acl|load +acl|list +config|get"
                    + " +config|set +acl|setuser +acl|deluser +client|kill +client|no-evict +script|kill +function|kill"
                    + " +function|dump +function|restore +function|list +function|load +select +slowlog|get";

    private static final String OPERATOR_KEY_RIGHTS = " (~* +migrate +memory|usage +type +hlen +scard +zcard)";

    /** On standalone servers, the operator also changes roles, and shuts a primary down without losing writes. */
    private static final String STANDALONE_RIGHTS = " +multi +exec +replicaof +client|pause +client|unpause +shutdown";

    /** On sharded servers, the operator also uses a channel that keeps another operator from moving slots at the same time. */
    private static final String SHARDED_RIGHTS =
            " &" + InternalUsers.MOVE_CHANNEL + " +subscribe +unsubscribe +pubsub|numsub";

    private static final String IDENTITY_RIGHTS = "resetkeys resetchannels -@all +info";

    /**
     * A member may replicate from another, and write the keys of slots that move there. All of {@code cluster} has
     * to be given for {@code cluster|syncslots}, so the topology commands are taken away again. Dual-channel replication
     * begins with {@code SYNC}. {@code PFCOUNT} counts as a read, but changes its key and is passed on like a write.
     */
    private static final String REPLICATION_RIGHTS =
            "resetkeys resetchannels ~* -@all +@write +@transaction +select +ping +psync +sync +replconf"
                    + " +pfcount +cluster"
                    + " -cluster|addslots -cluster|addslotsrange -cluster|bumpepoch -cluster|count-failure-reports"
                    + " -cluster|delslots -cluster|delslotsrange -cluster|failover -cluster|flushslots -cluster|forget"
                    + " -cluster|meet -cluster|replicate -cluster|reset -cluster|saveconfig"
                    + " -cluster|set-config-epoch -cluster|setslot";

    private static final Pattern BLANK_OR_CONTROL = Pattern.compile("[\\s\\p{Cntrl}]");
    private static final Pattern CONTROL_BUT_SPACE = Pattern.compile("[\\p{Cntrl}\\u2028\\u2029]");
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    private AccessFile() {}

    /**
     * Renders both files.
     *
     * @param acl client users. Without any, the default user is open to everybody. With some, it is off unless it is one of them.
     * @param credentials of the internal users
     * @throws IllegalArgumentException if {@link #refusal} refuses a user, or if two users have the same name
     */
    public static AclFile render(List<AclUser> acl, Credentials credentials) {
        return render(clients(acl), credentials, Optional.empty());
    }

    /**
     * Renders both files.
     *
     * @param clients a line for each client user. The default user is off unless it has one.
     * @param credentials with which the internal users log in
     * @param rotation the previous and next passwords of the internal users, which are accepted too
     */
    public static AclFile render(List<String> clients, Credentials credentials, Optional<Rotation> rotation) {
        return render(clients, credentials, rotation, ClusterMode.CLUSTER);
    }

    /** Like {@link #render(List, Credentials, Optional)}, for servers of this mode. */
    public static AclFile render(
            List<String> clients, Credentials credentials, Optional<Rotation> rotation, ClusterMode mode) {
        boolean standalone = mode == ClusterMode.STANDALONE;
        List<Credentials> valid = rotation.map(both -> List.of(both.previous(), both.next(), credentials))
                .orElse(List.of(credentials));
        List<String> lines = new ArrayList<>();
        lines.add(internal(
                InternalUsers.OPERATOR,
                valid.stream().map(Credentials::operator),
                OPERATOR_RIGHTS + (standalone ? STANDALONE_RIGHTS : SHARDED_RIGHTS) + OPERATOR_KEY_RIGHTS));
        if (standalone) {
            lines.add(internal(
                    InternalUsers.IDENTITY,
                    valid.stream().map(Credentials::operator).map(InternalUsers::identityPassword),
                    IDENTITY_RIGHTS));
        }
        lines.add(
                internal(InternalUsers.REPLICATION, valid.stream().map(Credentials::replication), REPLICATION_RIGHTS));
        if (clients.stream().noneMatch(line -> line.startsWith("user " + AclUser.DEFAULT + " "))) {
            // Without this line the server would give the default user every right and no password.
            lines.add("user " + AclUser.DEFAULT + " off");
        }
        lines.addAll(clients);
        return new AclFile(lines(lines), replication(credentials.replication()));
    }

    /**
     * Returns a line for each client user. Without any, it is the line of a default user that is open to everybody.
     *
     * @throws IllegalArgumentException as {@link #render(List, Credentials)} does
     */
    public static List<String> clients(List<AclUser> acl) {
        if (acl.isEmpty()) {
            return List.of("user " + AclUser.DEFAULT + " on nopass ~* &* +@all");
        }
        List<AclUser> users =
                acl.stream().sorted(Comparator.comparing(AclUser::username)).toList();
        for (AclUser user : users) {
            refusal(user).ifPresent(sentence -> {
                throw new IllegalArgumentException(sentence);
            });
        }
        Check.that(
                users.stream().map(AclUser::username).distinct().count() == users.size(),
                "two users of the ACL have the same name");
        return users.stream().map(AccessFile::client).toList();
    }

    /**
     * Returns why a server could not read this user's line, or would read more out of it than was meant.
     *
     * @return a sentence for people without any credential; empty if the user can be rendered
     */
    public static Optional<String> refusal(AclUser user) {
        String name = user.username();
        if (BLANK_OR_CONTROL.matcher(name).find()) {
            return Optional.of("username holds a blank or control character; allowed is one word");
        }
        if (InternalUsers.ALL.contains(name)) {
            return Optional.of("username " + name + " is reserved for the operator");
        }
        if (!user.passwordHashes().stream().allMatch(hash -> HASH.matcher(hash).matches())) {
            return Optional.of("user " + name + " has a password hash that is not 64 hex digits");
        }
        return user.rules().stream()
                .flatMap(rule -> refusalOfRule(name, rule).stream())
                .findFirst();
    }

    private static Optional<String> refusalOfRule(String name, String rule) {
        if (CONTROL_BUT_SPACE.matcher(rule).find()) {
            return Optional.of("user " + name + " has a rule with a control character");
        }
        // The server ends a selector at the first word that ends with a parenthesis, even inside a pattern.
        return Stream.of(rule.split(" ", -1))
                .filter(token -> token.startsWith("(") || token.endsWith(")"))
                .findFirst()
                .map(token -> "user " + name + " has the rule '" + token
                        + "'; allowed is one that neither begins with ( nor ends with )");
    }

    private static String internal(String name, Stream<SecretText> passwords, String rights) {
        return "user " + name + " on #"
                + passwords.distinct().map(SecretText::sha256Hex).collect(Collectors.joining(" #")) + " " + rights;
    }

    private static String client(AclUser user) {
        StringBuilder line = new StringBuilder("user ").append(user.username()).append(" on");
        if (user.login() == AclUser.Login.NO_PASSWORD) {
            line.append(" nopass");
        }
        // Servers know hashes in lower case only.
        user.passwordHashes().stream()
                .map(hash -> hash.toLowerCase(Locale.ROOT))
                .sorted()
                .distinct()
                .forEach(hash -> line.append(" #").append(hash));
        line.append(" resetkeys resetchannels -@all");
        List<String> rules = user.rules().stream()
                .filter(rule -> !rule.isBlank())
                .map(String::strip)
                .toList();
        rules.stream().limit(1).forEach(root -> line.append(' ').append(root));
        // Without resetchannels, a selector has all channels if acl-pubsub-default says so.
        rules.stream().skip(1).forEach(rule -> line.append(' ').append(Account.selector("resetchannels " + rule)));
        return line.toString();
    }

    private static String replication(SecretText password) {
        String secret = password.reveal();
        Check.that(
                !CONTROL_BUT_SPACE.matcher(secret).find(), "the replication user's password holds a control character");
        String escaped = secret.replace("\\", "\\\\").replace("\"", "\\\"");
        return lines(List.of("primaryuser " + InternalUsers.REPLICATION, "primaryauth \"" + escaped + "\""));
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }
}
