package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.AclUser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Spares the connections that a change of users need not close.
 *
 * <p>Every connection is the user {@code default} until it logs in. Closing all of them would hit the clients of other users that are
 * connecting just then. So {@code default} is turned off in two rounds. The first takes all its rights, and closes the connections that
 * have had time to log in. The second closes the rest of them, after {@link #LOGIN_TIME}. Between the rounds the user has a hash of no
 * password, so any operator sees that the second round is due.
 */
final class Disconnects {

    /** Servers count the age of a connection in whole seconds, so a client has at least one second to log in. */
    static final Duration LOGIN_TIME = Duration.ofSeconds(2);

    private static final String MARK = "#" + "0".repeat(64);

    private Disconnects() {}

    /** Leaves the connections of these users open if they lose only a way to log in. */
    static ServerUsers.Changes keeping(Set<String> users, ServerUsers before, ServerUsers.Changes changes) {
        List<String> disconnect = new ArrayList<>(changes.disconnect());
        for (Account next : changes.set()) {
            if (users.contains(next.name())
                    && next.admitsSomebody()
                    && find(before.accounts(), next.name())
                            .filter(old -> !new Account(old.name(), next.logins(), old.permissions()).losesTo(next))
                            .isPresent()) {
                disconnect.remove(next.name());
            }
        }
        return new ServerUsers.Changes(changes.set(), disconnect, changes.delete(), changes.replication());
    }

    /**
     * Turns changes that shut {@code default} out into one of the two rounds.
     *
     * @param waited whether {@link #LOGIN_TIME} has passed since the first round
     */
    static ServerUsers.Changes inRounds(ServerUsers before, ServerUsers.Changes changes, boolean waited) {
        Optional<Account> next = find(changes.set(), AclUser.DEFAULT);
        boolean begun = isMarked(before.accounts());
        boolean othersLogIn = before.accounts().stream()
                .anyMatch(user -> !user.internal()
                        && !user.name().equals(AclUser.DEFAULT)
                        && user.logins().contains("on"));
        if (next.isEmpty() || !(begun || (othersLogIn && changes.disconnect().contains(AclUser.DEFAULT)))) {
            return changes;
        }
        List<String> disconnect = Stream.concat(changes.disconnect().stream(), Stream.of(AclUser.DEFAULT))
                .distinct()
                .toList();
        if (!isShutOut(next.get())) {
            return new ServerUsers.Changes(changes.set(), disconnect, changes.delete(), changes.replication());
        }
        List<Account> set = changes.set().stream()
                .map(user -> user.name().equals(AclUser.DEFAULT) && !(begun && waited)
                        ? new Account(user.name(), List.of("off", MARK), user.permissions())
                        : user)
                .toList();
        return new ServerUsers.Changes(set, disconnect, changes.delete(), changes.replication(), LOGIN_TIME);
    }

    /** True if a second round has to follow these changes. */
    static boolean isFirstRound(ServerUsers.Changes changes) {
        return !changes.spared().isZero() && isMarked(changes.set());
    }

    private static boolean isMarked(List<Account> users) {
        return find(users, AclUser.DEFAULT)
                .filter(user -> user.logins().containsAll(List.of("off", MARK)))
                .isPresent();
    }

    private static boolean isShutOut(Account user) {
        return !user.admitsSomebody() && user.permissions().stream().noneMatch(rules -> rules.contains("+"));
    }

    private static Optional<Account> find(List<Account> users, String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }
}
