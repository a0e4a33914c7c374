package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The users of one server.
 *
 * @param accounts as {@code ACL LIST} prints them; none if the operator may not read them
 * @param replication the password with which it logs in to other members; empty if it has none, or does so as another user
 * @param excess why its users could not be read, as a clause, if they are too many or too large
 */
public record ServerUsers(List<Account> accounts, Optional<SecretText> replication, Optional<String> excess) {

    /** Creates the users of a server that are within all limits. */
    public ServerUsers(List<Account> accounts, Optional<SecretText> replication) {
        this(accounts, replication, Optional.empty());
    }

    /** Returns the users of a server that are too many or too large to read. */
    public static ServerUsers excessive(String why) {
        return new ServerUsers(List.of(), Optional.empty(), Optional.of(why));
    }

    /** Orders the accounts by name. */
    public ServerUsers {
        accounts = accounts.stream().sorted(Comparator.comparing(Account::name)).toList();
    }

    /** True if the operator may change users there. Servers that an earlier release started let it only load their file. */
    public boolean changeable() {
        return accounts.stream()
                .filter(account -> account.name().equals(InternalUsers.OPERATOR))
                .anyMatch(operator -> operator.rules().contains("+acl|setuser"));
    }

    /** Returns the changes that turn these users into {@code wanted}. */
    public Changes changesTo(ServerUsers wanted) {
        SortedMap<String, Account> surplus = new TreeMap<>();
        accounts.forEach(account -> surplus.put(account.name(), account));
        List<Account> set = new ArrayList<>();
        List<String> disconnect = new ArrayList<>();
        for (Account next : wanted.accounts) {
            Account before = surplus.remove(next.name());
            if (!next.equals(before)) {
                set.add(next);
                if (before != null && before.losesTo(next)) {
                    disconnect.add(next.name());
                }
            }
        }
        return new Changes(
                set,
                disconnect,
                List.copyOf(surplus.keySet()),
                wanted.replication.equals(replication) ? Optional.empty() : wanted.replication);
    }

    /**
     * The changes that one server gets, in this order and in one round trip. So no crash of the operator leaves a revoked connection open.
     *
     * @param set users to create or to replace
     * @param disconnect users whose connections are closed
     * @param delete users to delete, which closes their connections too
     * @param replication a new password with which to log in to other members
     * @param spared connections of {@code default} that are younger than this need not be closed; whole seconds, and mostly zero
     */
    public record Changes(
            List<Account> set,
            List<String> disconnect,
            List<String> delete,
            Optional<SecretText> replication,
            Duration spared) {
        /** Copies the lists. */
        public Changes {
            set = List.copyOf(set);
            disconnect = List.copyOf(disconnect);
            delete = List.copyOf(delete);
        }

        /** Creates changes that spare no connection. */
        public Changes(
                List<Account> set, List<String> disconnect, List<String> delete, Optional<SecretText> replication) {
            this(set, disconnect, delete, replication, Duration.ZERO);
        }

        /** True if nothing has to change. */
        public boolean isEmpty() {
            return set.isEmpty() && disconnect.isEmpty() && delete.isEmpty() && replication.isEmpty();
        }
    }
}
