package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.BrokenCommands;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The client users that all servers are to have. The choice is a pure function, and takes the first of these:
 *
 * <ol>
 *   <li>the users of the spec, if running servers accept all their rules;
 *   <li>the users of the stored file, if most pods note that file, because then nobody has edited it;
 *   <li>the users that most servers have;
 *   <li>no user. A new cluster starts closed, and its first server judges the spec.
 * </ol>
 *
 * @param clients a line of {@code users.acl} for each user
 * @param settled false while no server has judged the spec. Then only new pods get these users.
 */
record UserChoice(List<String> clients, boolean settled) {

    /** What servers make of the users of the spec. */
    sealed interface Wanted {}

    /** Servers accept all rules of these lines. */
    record Accepted(List<String> lines) implements Wanted {}

    /** No server has judged the rules yet. */
    record Unjudged() implements Wanted {}

    /** A server has refused a rule, or the spec can't be resolved. */
    record Unusable() implements Wanted {}

    /** Chooses between the spec and the stored file. Returns empty if neither can be used, so that the servers must be asked. */
    static Optional<UserChoice> of(Wanted wanted, AccessFacts facts, Map<NodeName, AccessLedger.UsersCheck> checks) {
        Optional<AclFile> stored = facts.view().aclFile();
        return switch (wanted) {
            case Accepted(List<String> lines) -> Optional.of(new UserChoice(lines, true));
            case Unjudged _ ->
                isUnreadable(facts, checks)
                        ? Optional.empty()
                        : stored.map(file -> new UserChoice(clients(file), false));
            case Unusable _ ->
                stored.filter(file -> isVouchedFor(file.fingerprint(), facts, checks))
                        .map(file -> new UserChoice(clients(file), true));
        };
    }

    /** Chooses the users that most of these servers have. Returns empty if nobody knows which users are right. */
    static Optional<UserChoice> ofMostServers(Wanted wanted, Collection<ServerUsers> servers, ClusterMode mode) {
        List<List<String>> lists = servers.stream()
                .filter(users -> !users.accounts().isEmpty())
                .map(users -> users.accounts().stream()
                        .filter(account -> !account.internal())
                        .map(account -> BrokenCommands.forFile(account, mode).line())
                        .toList())
                .toList();
        Optional<List<String>> most =
                lists.stream().max(Comparator.comparingInt(list -> Collections.frequency(lists, list)));
        return wanted instanceof Unjudged
                ? Optional.of(new UserChoice(most.orElse(List.of()), false))
                : most.map(lines -> new UserChoice(lines, true));
    }

    private static boolean isUnreadable(AccessFacts facts, Map<NodeName, AccessLedger.UsersCheck> checks) {
        return checks.values().stream().anyMatch(check -> check.failure().isPresent())
                || facts.view().pods().values().stream()
                        .flatMap(pod -> pod.exit().stream())
                        .anyMatch(exit -> exit.message().contains("ACL errors"));
    }

    private static boolean isVouchedFor(
            Fingerprint file, AccessFacts facts, Map<NodeName, AccessLedger.UsersCheck> checks) {
        long vouching = facts.servers().keySet().stream()
                .filter(name -> facts.notes(name, file)
                        && Optional.ofNullable(checks.get(name))
                                .filter(check -> !check.file().equals(file))
                                .isEmpty())
                .count();
        return 2 * vouching > facts.servers().size();
    }

    private static List<String> clients(AclFile file) {
        return file.users()
                .lines()
                .filter(line -> Account.parse(line)
                        .filter(account -> !account.internal())
                        .isPresent())
                .toList();
    }
}
