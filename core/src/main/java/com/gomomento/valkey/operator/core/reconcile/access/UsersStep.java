package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.WithoutUsers;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Gives all servers the users that {@link UserChoice} names, and reports how many servers have them. */
final class UsersStep {
    /** So many servers are asked which users are in force. */
    private static final int SAMPLE = 9;

    private final Context context;
    private final UsersPort port;
    private final AccessFacts facts;
    private final ChangeGate gate;
    private final AccessFindings findings;
    private final AclRuleCheck rulings;
    private final UsersOnServers servers;
    private final Optional<AclFile> lastFile;

    UsersStep(
            Context context,
            UsersPort port,
            AccessFacts facts,
            ChangeGate gate,
            AccessFindings findings,
            AccessLedger known) {
        this.context = context;
        this.port = port;
        this.facts = facts;
        this.gate = gate;
        this.findings = findings;
        this.lastFile = facts.view().aclFile().or(known::file);
        this.rulings = new AclRuleCheck(context, port, facts, known);
        this.servers = new UsersOnServers(context, port, facts, gate, findings, rulings, known);
    }

    AccessReport.Users run(Optional<ClusterSpec> spec, GatedSecretWriter secrets) {
        KubernetesView view = facts.view();
        FileToStore toStore = new FileToStore(facts, lastFile, spec, context.now());
        UserChoice.Wanted wanted = view.credentials()
                .flatMap(_ -> spec)
                .map(usable -> judge(toStore.users(usable)))
                .orElseGet(UserChoice.Unusable::new);
        spec.flatMap(this::advice).ifPresent(findings::advise);
        Optional<UserChoice> choice = view.credentials().flatMap(_ -> choose(wanted));
        if (choice.isEmpty()) {
            return new AccessReport.Users(view.aclFile(), List.of());
        }
        Credentials credentials = view.credentials().orElseThrow();
        AclFile file = toStore.of(choice.get().clients(), wanted instanceof UserChoice.Accepted, credentials);
        boolean stored = view.aclFile().equals(Optional.of(file));
        boolean held = !stored && view.aclFile().isPresent() && !gate.isOpenOnFreshInputs();
        Fingerprint fingerprint = file.fingerprint();
        List<NodeName> proven = servers.keep(file, fingerprint, choice.get().settled());
        Set<NodeName> members = facts.members();
        Set<NodeName> lagging = new TreeSet<>(members);
        proven.forEach(lagging::remove);
        rotate(credentials, file, stored, lagging, secrets);
        // Other messages tell of a server that starts or is silent, if it has these users as far as anybody knows.
        lagging.removeIf(name -> !facts.servers().containsKey(name) && facts.notes(name, fingerprint));
        if (!lagging.isEmpty()) {
            findings.because(AccessMessages.usersUnderWay(members.size(), lagging));
        }
        return new AccessReport.Users(
                held ? view.aclFile() : Optional.of(file), stored ? proven : List.of(), servers.leftClosed());
    }

    /** Returns a sentence if the user {@code default} is not what the spec alone would make of it. */
    private Optional<String> advice(ClusterSpec spec) {
        ClusterDeclaration cluster = facts.declaration();
        if (spec.acl().isEmpty()) {
            boolean unasked = facts.withoutUsers().equals(Optional.of(WithoutUsers.OPEN))
                    && cluster.authentication().isEmpty()
                    && !DeclaredUsers.isOpenInConfig(cluster, facts.catalog());
            return unasked ? Optional.of(AccessMessages.stillOpen()) : Optional.empty();
        }
        boolean kept = spec.acl().size() > 1
                && cluster.password().isEmpty()
                && Password.of(cluster, facts.catalog()).isPresent();
        return kept ? Optional.of(AccessMessages.keptPassword(Password.bindingSecret(cluster))) : Optional.empty();
    }

    private void rotate(
            Credentials credentials,
            AclFile file,
            boolean fileIsStored,
            Set<NodeName> lagging,
            GatedSecretWriter secrets) {
        KubernetesView view = facts.view();
        String asked = facts.declaration().rotation();
        if (!Rotation.isDue(asked, credentials, view.rotation())
                && file.further(AclFile.EXPOSED_PASSWORD).isEmpty()) {
            return;
        }
        // The mover's password derives from the operator's, so it would have to begin again.
        if (facts.fill()
                .filter(fill -> fill.needsMover() && !fill.isStandingBy())
                .isPresent()) {
            findings.warn(ActionJournal.ACL, "rotation of internal passwords waits for a restore or an import");
            return;
        }
        Set<NodeName> awaited = new TreeSet<>(lagging);
        awaited.addAll(facts.startingFromVolumes());
        findings.because(AccessMessages.rotating(awaited));
        if (fileIsStored && view.credentialsStored() && awaited.isEmpty()) {
            secrets.write(Rotation.step(credentials, view.rotation()));
        }
    }

    SortedMap<NodeName, AccessLedger.UsersCheck> checks() {
        return servers.checks();
    }

    SortedMap<String, SortedMap<String, Ruling>> rulings() {
        return rulings.known();
    }

    Optional<AclFile> lastFile() {
        return lastFile;
    }

    private Optional<UserChoice> choose(UserChoice.Wanted wanted) {
        return UserChoice.of(wanted, facts, servers.checks())
                .or(() -> UserChoice.ofMostServers(
                        wanted, sample(), facts.declaration().reach().mode()));
    }

    private UserChoice.Wanted judge(List<AclUser> users) {
        List<String> lines = AccessFile.clients(users);
        boolean open = users.isEmpty() || users.stream().anyMatch(user -> user.login() == AclUser.Login.NO_PASSWORD);
        if (open && facts.view().clientObjects().isExposed()) {
            // The servers stay closed until no Service leads to them from outside any more.
            return new UserChoice.Unusable();
        }
        if (users.isEmpty()) {
            return facts.mayBeOpen() ? new UserChoice.Accepted(lines) : new UserChoice.Unusable();
        }
        List<Account> accounts = Account.parseAll(String.join("\n", lines));
        if (!rulings.judged(accounts)) {
            return new UserChoice.Unjudged();
        }
        List<Reason> refusals = rulings.refusals(accounts);
        refusals.forEach(findings::because);
        refusals.forEach(refusal -> findings.warn(ActionJournal.ACL, UsersOnServers.FAILED, "error", refusal.text()));
        return refusals.isEmpty() ? new UserChoice.Accepted(lines) : new UserChoice.Unusable();
    }

    private Collection<ServerUsers> sample() {
        List<NodeName> asked = facts.servers().keySet().stream().limit(SAMPLE).toList();
        return port.list(context.targets(asked)).values().stream()
                .filter(server -> !MoverAccess.isClosed(server) && !hasUsersForLoad(server))
                .filter(server -> !facts.view().clientObjects().isExposed() || !letsAnybodyIn(server))
                .toList();
    }

    /** True if a user needs no password. Such a server's users are never copied to others while a Service exposes the cluster. */
    private static boolean letsAnybodyIn(ServerUsers server) {
        return server.accounts().stream().anyMatch(user -> user.logins().containsAll(List.of("on", "nopass")));
    }

    /** A server that has loaded an old volume has a default user that is off and has all rights. */
    private static boolean hasUsersForLoad(ServerUsers server) {
        return server.accounts().stream()
                .anyMatch(user -> user.name().equals(AclUser.DEFAULT)
                        && user.logins().equals(List.of("off"))
                        && user.rules().contains("+@all"));
    }
}
