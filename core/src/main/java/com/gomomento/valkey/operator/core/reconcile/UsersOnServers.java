package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives running servers the users of a file, and believes it only when they list them. */
final class UsersOnServers {
    static final String FAILED = "ACL LOAD failed, will retry next tick";

    /** A change by hand is noticed after this time, so that it is undone within a heartbeat. */
    private static final Duration RECHECK = Duration.ofSeconds(15);

    /** The lists of many servers with many users would not fit into the operator's heap together. */
    private static final int AT_ONCE = 32;

    private final AccessStep step;
    private final Context context;
    private final UsersPort port;
    private final Rulings rulings;
    private final SortedMap<NodeName, AccessLedger.UsersCheck> checks;

    UsersOnServers(AccessStep step, UsersPort port, Rulings rulings, AccessLedger known) {
        this.step = step;
        this.context = step.context();
        this.port = port;
        this.rulings = rulings;
        this.checks = new TreeMap<>(known.users());
        checks.entrySet()
                .removeIf(check ->
                        !step.answersAs(check.getKey(), check.getValue().server()));
    }

    SortedMap<NodeName, AccessLedger.UsersCheck> checks() {
        return checks;
    }

    /**
     * Returns the servers that have the file's users afterwards.
     *
     * @param settled false if servers are only to be made ready for changes
     */
    List<NodeName> keep(AclFile file, Fingerprint fingerprint, boolean settled) {
        Instant now = context.now();
        List<NodeName> due = step.servers().keySet().stream()
                .filter(name -> check(name, fingerprint)
                        .filter(check -> check.due().isAfter(now))
                        .isEmpty())
                .toList();
        for (int from = 0; from < due.size(); from += AT_ONCE) {
            SortedMap<NodeName, ServerUsers> listed =
                    port.list(context.targets(due.subList(from, Math.min(due.size(), from + AT_ONCE))));
            if (step.view().aclFile().equals(Optional.of(file))) {
                load(listed, fingerprint);
            }
            if (settled) {
                change(listed, Account.parseAll(file.users()), fingerprint);
            }
        }
        if (!due.isEmpty()) {
            rulings.forgetUnused();
        }
        List<NodeName> proven = new ArrayList<>();
        for (NodeName name : step.servers().keySet()) {
            check(name, fingerprint)
                    .ifPresent(check -> check.failure()
                            .ifPresentOrElse(failure -> tellFailure(name, failure), () -> proven.add(name)));
        }
        return settled ? proven : List.of();
    }

    /** Lets servers read their file if the operator may not change their users. The file has that right, once it is delivered. */
    private void load(SortedMap<NodeName, ServerUsers> listed, Fingerprint file) {
        SortedMap<NodeName, ServerUsers> before = new TreeMap<>(listed);
        before.values().removeIf(ServerUsers::changeable);
        if (before.isEmpty() || step.declaration().paused()) {
            return;
        }
        before.keySet().forEach(step::awaitsFiles);
        checks.keySet().removeAll(before.keySet());
        List<Target> targets = context.targets(before.keySet());
        port.load(targets).forEach((name, result) -> {
            if (result instanceof ActionResult.Rejected(String reason)) {
                note(name, file, Optional.of(reason));
            }
        });
        SortedMap<NodeName, ServerUsers.Changes> revoked = new TreeMap<>();
        port.list(targets).forEach((name, after) -> {
            List<String> disconnect =
                    before.getOrDefault(name, after).changesTo(after).disconnect();
            if (!disconnect.isEmpty()) {
                revoked.put(name, new ServerUsers.Changes(List.of(), disconnect, List.of(), Optional.empty()));
            }
        });
        send(revoked);
    }

    private void change(SortedMap<NodeName, ServerUsers> listed, List<Account> accounts, Fingerprint file) {
        SortedMap<NodeName, ServerUsers.Changes> changes = compare(listed, accounts, file);
        Set<NodeName> drifted = changes.keySet().stream()
                .filter(name -> check(name, file)
                        .filter(check -> check.failure().isEmpty())
                        .isPresent())
                .collect(Collectors.toSet());
        changes.keySet().forEach(name -> checks.remove(name));
        if (changes.isEmpty() || !step.mayChange()) {
            return;
        }
        SortedMap<NodeName, ActionResult> results = send(changes);
        Set<NodeName> differing = compare(port.list(context.targets(changes.keySet())), accounts, file)
                .keySet();
        changes.forEach((name, change) -> {
            ActionResult result = results.get(name);
            if (result instanceof ActionResult.Rejected(String reason)) {
                note(name, file, Optional.of(reason));
            } else if (result instanceof ActionResult.Applied && differing.contains(name)) {
                note(name, file, Optional.of("it lists other users than it was given"));
            } else if (result instanceof ActionResult.Applied) {
                tell(name, change, drifted.contains(name));
            }
        });
    }

    /** Notes the servers that have these users, and returns what the others lack. */
    private SortedMap<NodeName, ServerUsers.Changes> compare(
            SortedMap<NodeName, ServerUsers> listed, List<Account> accounts, Fingerprint file) {
        Optional<SecretText> replication = step.view().credentials().map(Credentials::replication);
        SortedMap<NodeName, ServerUsers.Changes> changes = new TreeMap<>();
        listed.forEach((name, users) -> Optional.of(users)
                .filter(ServerUsers::changeable)
                .flatMap(_ -> rulings.asListed(name, accounts))
                .map(wanted -> Stream.concat(
                                wanted.stream(),
                                users.accounts().stream()
                                        .filter(user ->
                                                user.name().startsWith(Adoption.OLD_USERS) && step.isAdopted(name)))
                        .toList())
                .map(wanted -> users.changesTo(new ServerUsers(wanted, replication)))
                .ifPresent(change -> {
                    if (change.isEmpty()) {
                        note(name, file, Optional.empty());
                    } else {
                        changes.put(name, change);
                    }
                }));
        return changes;
    }

    private SortedMap<NodeName, ActionResult> send(SortedMap<NodeName, ServerUsers.Changes> changes) {
        return port.change(context.targets(changes.keySet()), name -> Objects.requireNonNull(changes.get(name)));
    }

    private void tell(NodeName server, ServerUsers.Changes changes, boolean drifted) {
        context.tell(
                drifted ? Journal.Level.WARN : Journal.Level.INFO,
                ActionJournal.ACL,
                drifted ? "users were changed by somebody else, setting them back" : "users set at run time",
                "node",
                server.value(),
                "set",
                changes.set().stream().map(Account::name).collect(Collectors.joining(",")),
                "deleted",
                String.join(",", changes.delete()),
                "disconnected",
                String.join(",", changes.disconnect()));
    }

    private void tellFailure(NodeName server, String failure) {
        step.because(AccessMessages.refused("set users on " + server, failure));
        step.warn(ActionJournal.ACL, FAILED, "node", server.value(), "error", failure);
    }

    private Optional<AccessLedger.UsersCheck> check(NodeName server, Fingerprint file) {
        return Optional.ofNullable(checks.get(server))
                .filter(check -> check.file().equals(file));
    }

    private void note(NodeName server, Fingerprint file, Optional<String> failure) {
        checks.put(
                server,
                new AccessLedger.UsersCheck(step.id(server), file, context.now().plus(RECHECK), failure));
    }
}
