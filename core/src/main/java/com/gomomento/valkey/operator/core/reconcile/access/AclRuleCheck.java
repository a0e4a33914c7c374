package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.declare.References;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks servers whether they accept ACL rules. Servers with the same image and modules agree, so only one of them is asked, once. */
final class AclRuleCheck {
    /** If this many servers of a kind give no ruling, the next step tries again. */
    private static final int TRIES = 2;

    private final Context context;
    private final AccessFacts facts;
    private final UsersPort port;
    private final SortedMap<String, SortedMap<String, Ruling>> known = new TreeMap<>();
    private final SortedMap<String, List<NodeName>> kinds = new TreeMap<>();
    private final Set<String> used = new HashSet<>();

    AclRuleCheck(Context context, UsersPort port, AccessFacts facts, AccessLedger ledger) {
        this.context = context;
        this.facts = facts;
        this.port = port;
        ledger.rulings().forEach((kind, rulings) -> known.put(kind, new TreeMap<>(rulings)));
        // Servers that have been given users before come first, because they surely let the operator try.
        facts.servers().keySet().stream()
                .sorted(Comparator.comparing(
                        name -> Optional.ofNullable(ledger.users().get(name))
                                .filter(check -> check.failure().isEmpty())
                                .isEmpty()))
                .forEach(name -> kinds.computeIfAbsent(kind(name), _ -> new ArrayList<>())
                        .add(name));
    }

    /** True if servers of every kind that answers have ruled on all these users. */
    boolean judged(List<Account> accounts) {
        return !kinds.isEmpty()
                && kinds.values().stream()
                        .allMatch(servers -> servers.stream().limit(TRIES).anyMatch(server -> ask(server, accounts)));
    }

    /** Returns a sentence for each rule of these users that a server has refused. */
    List<Reason> refusals(List<Account> accounts) {
        SortedMap<String, Reason> byRule = new TreeMap<>();
        for (List<NodeName> servers : kinds.values()) {
            SortedMap<String, Ruling> rulings = of(servers.getFirst());
            for (Account account : accounts) {
                for (String permission : account.permissions()) {
                    if (rulings.get(permission) instanceof Ruling.Refused refused) {
                        byRule.merge(
                                refused.rule(),
                                reason(account, refused, servers.getFirst()),
                                (first, other) -> other.kind().compareTo(first.kind()) < 0 ? other : first);
                    }
                }
            }
        }
        return List.copyOf(byRule.values());
    }

    /** Returns the message for a refused ACL rule. The rule may name a command of a module that a rolling update is about to bring. */
    private Reason reason(Account account, Ruling.Refused refused, NodeName server) {
        if (awaitsModule(server)) {
            return AccessMessages.ruleAwaitsModules(account.name(), refused.rule());
        }
        return AccessMessages.refusedRule(
                account.name(),
                References.rolesWith(refused.rule(), facts.declaration(), facts.catalog()),
                refused,
                version(server));
    }

    private boolean awaitsModule(NodeName server) {
        PodView pod = facts.view().pods().get(server);
        return pod != null
                && SpecResolver.resolve(facts.declaration(), facts.catalog(), ZoneSpread.BEST_EFFORT)
                        instanceof Resolution.Resolved(ClusterSpec spec)
                && ModuleLine.in(spec.server().directives()).stream()
                        .anyMatch(line -> !line.isAmong(ServerConfig.modules(pod)));
    }

    /** Returns these users as a server would list them; empty if it does not say. A permission that it refuses stays as it is. */
    Optional<List<Account>> asListed(NodeName server, List<Account> accounts) {
        if (!ask(server, accounts)) {
            return Optional.empty();
        }
        SortedMap<String, Ruling> rulings = of(server);
        return Optional.of(accounts.stream()
                .map(account -> new Account(
                        account.name(),
                        account.logins(),
                        account.permissions().stream()
                                .map(rules ->
                                        rulings.get(rules) instanceof Ruling.Accepted(String wording) ? wording : rules)
                                .toList()))
                .toList());
    }

    /** Forgets the rulings that this step has not needed. */
    void forgetUnused() {
        known.keySet().retainAll(kinds.keySet());
        known.values().forEach(rulings -> rulings.keySet().retainAll(used));
    }

    SortedMap<String, SortedMap<String, Ruling>> known() {
        return known;
    }

    private boolean ask(NodeName server, List<Account> accounts) {
        SortedMap<String, Ruling> rulings = of(server);
        accounts.forEach(account -> used.addAll(account.permissions()));
        List<String> unknown = accounts.stream()
                .flatMap(account -> account.permissions().stream())
                .filter(rules -> !rulings.containsKey(rules))
                .distinct()
                .toList();
        if (!unknown.isEmpty()) {
            rulings.putAll(port.judge(context.target(server), unknown));
        }
        return rulings.keySet().containsAll(unknown);
    }

    private SortedMap<String, Ruling> of(NodeName server) {
        return known.computeIfAbsent(kind(server), _ -> new TreeMap<>());
    }

    private String kind(NodeName server) {
        return version(server)
                + facts.pod(server)
                        .map(pod -> pod.image()
                                + pod.annotations()
                                        .getOrDefault(Markers.DIRECTIVES, "")
                                        .lines()
                                        .filter(line -> line.startsWith("loadmodule ") || line.startsWith("acl-"))
                                        .toList())
                        .orElse("");
    }

    private String version(NodeName server) {
        return Objects.requireNonNull(facts.servers().get(server)).version();
    }
}
