package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users that backups, restores and imports add to a server, and take from it. */
final class MoverAccess {
    /** Clients can still log in, ping and ask for the topology. So they wait, as they do for a failover, and don't give up. */
    private static final String NO_KEYS = " resetkeys -@read -@write -@keyspace -@scripting";

    private static final Pattern KEYS = Pattern.compile("(?is)(%[RW]+)?~(.*)");

    private MoverAccess() {}

    /** Returns the line of the user that reads snapshots for backups. */
    static String backupUser(AccessFacts facts) {
        return login(MoverUser.BACKUP, 0, facts) + MoverUser.BACKUP.rights();
    }

    /** Returns the line of the user that follows the servers for a journal. */
    static String journalUser(AccessFacts facts) {
        int attempt = ClusterStatus.backupIn(facts.published()).journalAttempt();
        return login(MoverUser.JOURNAL, attempt, facts) + MoverUser.JOURNAL.rights();
    }

    /**
     * Returns the users of a server that is being filled. No file has them: a new pod has no data to hide, and it is closed before it
     * gets any.
     */
    static String closed(String users, Fill fill, AccessFacts facts) {
        Stream<String> others = restricted(users, rules -> rules + NO_KEYS)
                .filter(line -> !line.startsWith("user " + MoverUser.JOURNAL.username() + " "));

        String rights = fill.lost().isPresent() && !fill.replaysJournal()
                ? MoverUser.REFILL_RIGHTS
                : fill.user().rights();
        String mover = login(fill.user(), fill.attempt().number(), facts) + rights;
        Stream<String> own = fill.user() == MoverUser.IMPORT ? Stream.of(mover, clientRights(users)) : Stream.of(mover);
        return Stream.concat(others, own).collect(Collectors.joining("\n"));
    }

    /**
     * Returns the line of {@link InternalUsers#CLIENT_RIGHTS}. It has the commands of the user default, as which most applications log in. If
     * that user is off, it has the commands that any other client has.
     */
    static String clientRights(String users) {
        List<Account> clients = Account.parseAll(users).stream()
                .filter(account -> !account.internal() && account.logins().contains("on"))
                .toList();
        boolean hasDefault = clients.stream().anyMatch(account -> account.name().equals(AclUser.DEFAULT));
        List<String> permissions = clients.stream()
                .filter(account -> !hasDefault || account.name().equals(AclUser.DEFAULT))
                .flatMap(account -> account.commands().stream())
                .distinct()
                .map(commands -> ("~* &* " + commands).strip())
                .toList();
        return new Account(
                        InternalUsers.CLIENT_RIGHTS,
                        List.of("off"),
                        permissions.isEmpty() ? List.of("-@all") : permissions)
                .line();
    }

    /** Returns the users of a server whose data is backed up for a restore. A write from now on would be in no backup. */
    static String readOnly(String users) {
        return restricted(users, MoverAccess::withoutWrites).collect(Collectors.joining("\n"));
    }

    /** The commands of a module need not be in {@code @write}, so the keys become read-only, too. */
    private static String withoutWrites(String rules) {
        return Stream.concat(
                        Stream.of(rules.split(" "))
                                .filter(rule -> !rule.isEmpty())
                                .flatMap(MoverAccess::readOnlyKeys),
                        Stream.of("-@write"))
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> readOnlyKeys(String rule) {
        Matcher keys = KEYS.matcher(rule.equalsIgnoreCase("allkeys") ? "~*" : rule);
        if (!keys.matches()) {
            return Stream.of(rule);
        }
        boolean reads =
                keys.group(1) == null || keys.group(1).toUpperCase(Locale.ROOT).contains("R");
        return reads ? Stream.of("%R~" + keys.group(2)) : Stream.empty();
    }

    private static Stream<String> restricted(String users, UnaryOperator<String> restriction) {
        return Account.parseAll(users).stream()
                .map(account -> account.internal() || !account.logins().contains("on")
                        ? account
                        : new Account(
                                account.name(),
                                account.logins(),
                                account.permissions().stream().map(restriction).toList()))
                .map(Account::line);
    }

    /** True if a server has the users of {@link #closed}. */
    static boolean isClosed(ServerUsers server) {
        return server.accounts().stream()
                .map(Account::name)
                .anyMatch(
                        name -> name.equals(MoverUser.RESTORE.username()) || name.equals(MoverUser.IMPORT.username()));
    }

    private static String login(MoverUser user, int attempt, AccessFacts facts) {
        SecretText operator = facts.view().credentials().orElseThrow().operator();
        return "user " + user.username() + " on #"
                + user.password(operator, attempt).sha256Hex() + " ";
    }
}
