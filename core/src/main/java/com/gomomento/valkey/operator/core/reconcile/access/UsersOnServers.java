package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.BrokenCommands;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.V06Users;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives running servers the users of a file, and believes it only when they list them. */
final class UsersOnServers {
    static final String FAILED = "ACL LOAD failed, will retry next tick";

    /** A change by hand is noticed by the first step after this time. It is under 15 s, so that every other check falls on a heartbeat. */
    private static final Duration RECHECK = Duration.ofMillis(14_500);

    /** The lists of many servers with many users would not fit into the operator's heap together. */
    private static final int AT_ONCE = 32;

    private static final int LONGEST_NAMES = 40_000;

    private final Context context;
    private final UsersPort port;
    private final AccessFacts facts;
    private final ChangeGate gate;
    private final AccessFindings findings;
    private final AclRuleCheck rulings;
    private final SortedMap<NodeName, AccessLedger.UsersCheck> checks;
    private final List<NodeName> leftClosed = new ArrayList<>();
    private boolean asked;

    UsersOnServers(
            Context context,
            UsersPort port,
            AccessFacts facts,
            ChangeGate gate,
            AccessFindings findings,
            AclRuleCheck rulings,
            AccessLedger known) {
        this.context = context;
        this.port = port;
        this.facts = facts;
        this.gate = gate;
        this.findings = findings;
        this.rulings = rulings;
        this.checks = new TreeMap<>(known.users());
        checks.entrySet()
                .removeIf(check ->
                        !facts.answersAs(check.getKey(), check.getValue().server()));
    }

    SortedMap<NodeName, AccessLedger.UsersCheck> checks() {
        return checks;
    }

    /** Returns the servers that a deleted cluster has left closed to clients. */
    List<NodeName> leftClosed() {
        return List.copyOf(leftClosed);
    }

    /**
     * Returns the servers that have the file's users afterwards.
     *
     * @param settled false if servers are only to be made ready for changes
     */
    List<NodeName> keep(AclFile file, Fingerprint fingerprint, boolean settled) {
        Map<Boolean, List<NodeName>> closed =
                facts.servers().keySet().stream().collect(Collectors.partitioningBy(facts::isClosed));
        String ofOthers = facts.isReadOnly() ? MoverAccess.readOnly(file.users()) : file.users();
        Fingerprint theirs = facts.isReadOnly() ? Fingerprint.of(ofOthers, fingerprint.hex()) : fingerprint;
        List<NodeName> proven =
                new ArrayList<>(keep(closed.getOrDefault(false, List.of()), file, ofOthers, theirs, settled));
        if (facts.fill().isPresent()) {
            String users = MoverAccess.closed(file.users(), facts.fill().get(), facts);
            Fingerprint ofClosed = Fingerprint.of(users, fingerprint.hex());
            proven.addAll(keep(closed.getOrDefault(true, List.of()), file, users, ofClosed, settled));
        }
        // A remembered check vouches for the stored file, and these servers have other users. So they are asked in
        // every step.
        checks.keySet().removeIf(facts::isRestricted);
        if (asked && facts.fill().isEmpty() && !facts.isReadOnly()) {
            rulings.forgetUnused();
        }
        return settled ? proven : List.of();
    }

    private List<NodeName> keep(
            List<NodeName> servers, AclFile file, String wanted, Fingerprint fingerprint, boolean settled) {
        Instant now = context.now();
        List<NodeName> due = servers.stream()
                .filter(name -> check(name, fingerprint)
                        .or(() -> check(name, firstRound(fingerprint)))
                        .filter(check -> check.due().isAfter(now))
                        .isEmpty())
                .toList();
        for (int from = 0; from < due.size(); from += AT_ONCE) {
            SortedMap<NodeName, ServerUsers> listed =
                    new TreeMap<>(port.list(context.targets(due.subList(from, Math.min(due.size(), from + AT_ONCE)))));
            listed.forEach((name, users) -> users.excess().ifPresent(why -> tellExcess(name, why, fingerprint)));
            holdBackLeftClosed(listed);
            if (facts.view().aclFile().equals(Optional.of(file))) {
                // The file opens a server to clients, and a mover would overwrite what they write. So it is closed
                // again at once.
                load(listed, fingerprint).forEach((name, loaded) -> {
                    if (facts.isRestricted(name)) {
                        listed.put(name, loaded);
                    }
                });
            }
            if (settled) {
                change(listed, Account.parseAll(wanted), fingerprint);
            }
        }
        asked |= !due.isEmpty();
        List<NodeName> proven = new ArrayList<>();
        for (NodeName name : servers) {
            check(name, fingerprint)
                    .ifPresent(check -> check.failure()
                            .ifPresentOrElse(failure -> tellFailure(name, failure), () -> proven.add(name)));
        }
        return proven;
    }

    /**
     * The status of a restore or a refill goes with a deleted cluster. The mover's user on a server is then the only sign that the server
     * has just a part of its keys. Opening the server removes that user, so the server stays as it is until the status has DataLost.
     */
    private void holdBackLeftClosed(SortedMap<NodeName, ServerUsers> listed) {
        listed.forEach((name, users) -> {
            if (MoverAccess.isClosed(users) && facts.isInherited(name)) {
                leftClosed.add(name);
            }
        });
        if (!facts.tellsOfLoss()) {
            listed.keySet().removeIf(leftClosed::contains);
        }
    }

    /** Reports users that are too large to read. The server is not asked again soon unless it loads its file, because each reply is costly. */
    private void tellExcess(NodeName server, String why, Fingerprint file) {
        note(server, file, Optional.of(why));
        findings.because(AccessMessages.excessiveUsers(server, why));
        findings.warn(ActionJournal.ACL, "users of a server are too large to read", "node", server, "error", why);
    }

    /**
     * Lets servers read their file if the operator may not change their users, or can't read them. The file has that right, once it is
     * delivered, and loading it removes all other users. Returns the users that those servers have afterwards.
     */
    private SortedMap<NodeName, ServerUsers> load(SortedMap<NodeName, ServerUsers> listed, Fingerprint file) {
        SortedMap<NodeName, ServerUsers> before = new TreeMap<>(listed);
        before.values().removeIf(ServerUsers::changeable);
        for (NodeName name : List.copyOf(before.keySet())) {
            if (facts.hasStartedFromVolume(name)) {
                // Its file is a copy from its start, which may have users that were revoked since.
                before.remove(name);
                String why = "it can't load the ACL file, because it has started from a volume; delete the pod";
                note(name, file, Optional.of(why));
            }
        }
        // A closed server is opened only if this step may close it again.
        before.keySet().removeIf(name -> facts.isRestricted(name) && !gate.isOpenOnFreshInputs());
        if (before.isEmpty() || !ChangeGate.isOpen(facts.declaration())) {
            return new TreeMap<>();
        }
        before.keySet().forEach(findings::awaitsFiles);
        checks.keySet().removeAll(before.keySet());
        List<Target> targets = context.targets(before.keySet());
        port.load(targets).forEach((name, result) -> {
            if (result instanceof ActionResult.Rejected(String reason)) {
                note(name, file, Optional.of(reason));
            }
        });
        SortedMap<NodeName, ServerUsers.Changes> revoked = new TreeMap<>();
        SortedMap<NodeName, ServerUsers> loaded = port.list(targets);
        loaded.forEach((name, after) -> {
            after.excess().ifPresent(why -> checks.computeIfAbsent(name, _ -> outcome(name, file, Optional.of(why))));
            List<String> disconnect =
                    before.getOrDefault(name, after).changesTo(after).disconnect();
            if (!disconnect.isEmpty()) {
                revoked.put(name, closing(disconnect));
            }
        });
        send(revoked);
        return loaded;
    }

    private static ServerUsers.Changes closing(List<String> users) {
        return new ServerUsers.Changes(List.of(), users, List.of(), Optional.empty());
    }

    private void change(SortedMap<NodeName, ServerUsers> listed, List<Account> accounts, Fingerprint file) {
        SortedMap<NodeName, ServerUsers.Changes> changes = compare(listed, accounts, file);
        Set<NodeName> drifted = changes.keySet().stream()
                .filter(name -> check(name, file)
                        .filter(check -> check.failure().isEmpty())
                        .isPresent())
                .collect(Collectors.toSet());
        spare(changes, listed, drifted, file);
        // Connections are closed with the first try. After a failure, they are closed again only once the change has
        // worked.
        SortedMap<NodeName, ServerUsers.Changes> closings = new TreeMap<>();
        changes.replaceAll((name, change) -> {
            if (change.disconnect().isEmpty()
                    || check(name, file)
                            .flatMap(AccessLedger.UsersCheck::failure)
                            .isEmpty()) {
                return change;
            }
            closings.put(name, closing(change.disconnect()));
            return new ServerUsers.Changes(
                    change.set(), List.of(), change.delete(), change.replication(), change.spared());
        });
        changes.keySet().forEach(name -> checks.remove(name));
        if (changes.isEmpty() || !gate.isOpenOnFreshInputs()) {
            return;
        }
        SortedMap<NodeName, ActionResult> results = send(changes);
        Set<NodeName> differing = compare(port.list(context.targets(changes.keySet())), accounts, file)
                .keySet();
        closings.keySet().removeAll(differing);
        if (!closings.isEmpty()) {
            send(closings);
        }
        changes.forEach((name, change) -> {
            ActionResult result = results.get(name);
            if (result instanceof ActionResult.Rejected(String reason)) {
                note(name, file, Optional.of(reason));
            } else if (result instanceof ActionResult.Applied && Disconnects.isFirstRound(change)) {
                Instant due = context.now().plus(Disconnects.LOGIN_TIME);
                checks.put(name, new AccessLedger.UsersCheck(facts.id(name), firstRound(file), due, Optional.empty()));
                tell(name, change, drifted.contains(name));
            } else if (result instanceof ActionResult.Applied && differing.contains(name)) {
                note(name, file, Optional.of("it lists other users than it was given"));
            } else if (result instanceof ActionResult.Applied) {
                tell(name, change, drifted.contains(name));
            }
        });
    }

    /** Keeps connections open where a change allows it. Undoing a change by hand spares no connection, because it may have let strangers in. */
    private void spare(
            SortedMap<NodeName, ServerUsers.Changes> changes,
            SortedMap<NodeName, ServerUsers> listed,
            Set<NodeName> drifted,
            Fingerprint file) {
        if (changes.isEmpty()) {
            return;
        }
        Set<String> keeping = new TreeSet<>(DeclaredUsers.keepingConnections(facts.declaration(), facts.catalog()));
        keeping.add(InternalUsers.EXPORTER);
        changes.replaceAll((name, change) -> {
            if (drifted.contains(name)) {
                return change;
            }
            ServerUsers before = Objects.requireNonNull(listed.get(name));
            ServerUsers.Changes kept = Disconnects.keeping(keeping, before, change);
            // Nothing is remembered of a server that is being filled, so its second round would never come.
            return facts.isRestricted(name)
                    ? kept
                    : Disconnects.inRounds(
                            before, kept, check(name, firstRound(file)).isPresent());
        });
    }

    /** Stands for the users of a file after the first of the rounds that {@link Disconnects} describes. */
    private static Fingerprint firstRound(Fingerprint file) {
        return Fingerprint.of(file.hex(), "first round");
    }

    /** Notes the servers that have these users, and returns what the others lack. */
    private SortedMap<NodeName, ServerUsers.Changes> compare(
            SortedMap<NodeName, ServerUsers> listed, List<Account> accounts, Fingerprint file) {
        Optional<SecretText> replication = facts.view().credentials().map(Credentials::replication);
        SortedMap<NodeName, ServerUsers.Changes> changes = new TreeMap<>();
        listed.forEach((name, users) -> {
            Optional<List<Account>> asListed =
                    users.changeable() ? rulings.asListed(name, safeOn(name, accounts)) : Optional.empty();
            if (asListed.isEmpty()) {
                return;
            }
            List<Account> wanted = new ArrayList<>(asListed.get());
            if (facts.isAdopted(name)) {
                users.accounts().stream()
                        .filter(user -> user.name().startsWith(V06Users.PREFIX))
                        .forEach(wanted::add);
            }
            ServerUsers.Changes change = users.changesTo(new ServerUsers(wanted, replication));
            if (change.isEmpty()) {
                note(name, file, Optional.empty());
            } else {
                changes.put(name, change);
            }
        });
        return changes;
    }

    private List<Account> safeOn(NodeName server, List<Account> accounts) {
        String version = Objects.requireNonNull(facts.servers().get(server)).version();
        return accounts.stream()
                .map(account -> BrokenCommands.deny(
                        account, version, facts.declaration().reach().mode()))
                .toList();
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
                server,
                "set",
                changes.set().stream().map(Account::name).collect(Collectors.joining(",")),
                "deleted",
                shortened(String.join(",", changes.delete())),
                "disconnected",
                String.join(",", changes.disconnect()));
    }

    /** Shortens a list of user names for the log. Users that somebody made by hand can have names of any length. */
    private static String shortened(String names) {
        return names.length() <= LONGEST_NAMES ? names : names.substring(0, LONGEST_NAMES) + "...";
    }

    private void tellFailure(NodeName server, String failure) {
        findings.because(AccessMessages.refused("set users on " + server, failure));
        findings.warn(ActionJournal.ACL, FAILED, "node", server, "error", failure);
    }

    private Optional<AccessLedger.UsersCheck> check(NodeName server, Fingerprint file) {
        return Optional.ofNullable(checks.get(server))
                .filter(check -> check.file().equals(file));
    }

    private void note(NodeName server, Fingerprint file, Optional<String> failure) {
        checks.put(server, outcome(server, file, failure));
    }

    private AccessLedger.UsersCheck outcome(NodeName server, Fingerprint file, Optional<String> failure) {
        return new AccessLedger.UsersCheck(facts.id(server), file, context.now().plus(RECHECK), failure);
    }
}
