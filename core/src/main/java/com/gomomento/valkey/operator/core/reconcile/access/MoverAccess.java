package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users that backups, restores and imports add to a server, and take from it. */
final class MoverAccess {
    /** Clients can still log in, ping and ask for the topology. So they wait, as they do for a failover, and don't give up. */
    private static final String NO_KEYS = " resetkeys -@read -@write -@keyspace -@scripting";

    private MoverAccess() {}

    /** Returns the line of the user that reads snapshots for backups. */
    static String backupUser(AccessFacts facts) {
        return login(MoverUser.BACKUP, 0, facts) + MoverUser.BACKUP.rights();
    }

    /**
     * Returns the users of a server that is being filled. No file has them: a new pod has no data to hide, and it is closed before it
     * gets any.
     */
    static String closed(String users, Fill fill, AccessFacts facts) {
        Stream<String> others =
                Account.parseAll(users).stream().map(MoverAccess::withoutKeys).map(Account::line);

        String rights =
                fill.lost().isPresent() ? MoverUser.REFILL_RIGHTS : fill.user().rights();
        String mover = login(fill.user(), fill.attempt().number(), facts) + rights;
        return Stream.concat(others, Stream.of(mover)).collect(Collectors.joining("\n"));
    }

    private static Account withoutKeys(Account account) {
        if (account.internal() || !account.logins().contains("on")) {
            return account;
        }
        List<String> permissions =
                account.permissions().stream().map(rules -> rules + NO_KEYS).toList();
        return new Account(account.name(), account.logins(), permissions);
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
