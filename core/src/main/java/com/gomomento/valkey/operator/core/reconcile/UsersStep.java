package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.UsersPort;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Chooses the users that all servers are to have, and tells how far they do. They are the first of these:
 *
 * <ol>
 *   <li>those of the spec, if running servers take all their rules;
 *   <li>those of the stored file, if most pods note it: then nobody has edited it;
 *   <li>those that most servers have;
 *   <li>none. A new cluster starts closed, and its first server judges the spec.
 * </ol>
 */
final class UsersStep {
    /** So many servers are asked which users are in force. */
    private static final int SAMPLE = 9;

    private final AccessStep step;
    private final UsersPort port;
    private final Rulings rulings;
    private final UsersOnServers servers;

    /** Lines of client users. Running servers get them only if they are {@code settled}, and not while the spec awaits its ruling. */
    private record Choice(List<String> clients, boolean settled) {}

    UsersStep(AccessStep step, UsersPort port, AccessLedger known) {
        this.step = step;
        this.port = port;
        this.rulings = new Rulings(step, port, known);
        this.servers = new UsersOnServers(step, port, rulings, known);
    }

    AccessReport.Users run(Resolution resolution) {
        KubernetesView view = step.view();
        Optional<Choice> choice = view.credentials().flatMap(_ -> choose(resolution));
        if (choice.isEmpty()) {
            return new AccessReport.Users(view.aclFile(), List.of());
        }
        Credentials credentials = view.credentials().orElseThrow();
        AclFile file = AccessFile.render(choice.get().clients(), credentials, view.rotation());
        boolean stored = view.aclFile().equals(Optional.of(file));
        boolean held = !stored && view.aclFile().isPresent() && !step.mayChange();
        Fingerprint fingerprint = file.fingerprint();
        List<NodeName> proven = servers.keep(file, fingerprint, choice.get().settled());
        Set<NodeName> members = step.members();
        Set<NodeName> lagging = new TreeSet<>(members);
        proven.forEach(lagging::remove);
        if (Rotation.isDue(step.declaration().rotation(), credentials, view.rotation())) {
            step.because(AccessMessages.rotating(lagging));
            Rotation.step(
                            step.declaration().rotation(),
                            credentials,
                            view.rotation(),
                            stored && view.credentialsStored() && lagging.isEmpty())
                    .ifPresent(step::write);
        }
        // Other messages tell of a server that starts or is silent, if it has these users as far as anybody knows.
        lagging.removeIf(name -> !step.servers().containsKey(name) && step.notes(name, fingerprint));
        if (!lagging.isEmpty()) {
            step.because(AccessMessages.usersUnderWay(members.size(), lagging));
        }
        return new AccessReport.Users(held ? view.aclFile() : Optional.of(file), stored ? proven : List.of());
    }

    SortedMap<NodeName, AccessLedger.UsersCheck> checks() {
        return servers.checks();
    }

    SortedMap<String, SortedMap<String, Ruling>> rulings() {
        return rulings.known();
    }

    private Optional<Choice> choose(Resolution resolution) {
        if (!(resolution instanceof Resolution.Resolved(ClusterSpec spec))) {
            return lastGood();
        }
        List<String> wanted = AccessFile.clients(spec.acl());
        if (spec.acl().isEmpty()) {
            return Optional.of(new Choice(wanted, true));
        }
        List<Account> accounts = Account.parseAll(String.join("\n", wanted));
        if (!rulings.judged(accounts)) {
            return Optional.of(new Choice(meanwhile(), false));
        }
        List<Reason> refusals = rulings.refusals(accounts);
        refusals.forEach(step::because);
        refusals.forEach(refusal -> step.warn(ActionJournal.ACL, UsersOnServers.FAILED, "error", refusal.text()));
        return refusals.isEmpty() ? Optional.of(new Choice(wanted, true)) : lastGood();
    }

    private Optional<Choice> lastGood() {
        return step.view()
                .aclFile()
                .filter(this::isVouchedFor)
                .map(UsersStep::clients)
                .or(this::inForce)
                .map(clients -> new Choice(clients, true));
    }

    /** Returns the users for new pods while no server can judge the spec: the stored ones, unless servers can't read that file. */
    private List<String> meanwhile() {
        boolean unreadable = servers.checks().values().stream()
                        .anyMatch(check -> check.failure().isPresent())
                || step.view().pods().values().stream()
                        .flatMap(pod -> pod.exit().stream())
                        .anyMatch(exit -> exit.message().contains("ACL errors"));
        return step.view()
                .aclFile()
                .filter(_ -> !unreadable)
                .map(UsersStep::clients)
                .or(this::inForce)
                .orElse(List.of());
    }

    private boolean isVouchedFor(AclFile stored) {
        Fingerprint file = stored.fingerprint();
        long vouching = step.servers().keySet().stream()
                .filter(name -> step.notes(name, file)
                        && Optional.ofNullable(servers.checks().get(name))
                                .filter(check -> !check.file().equals(file))
                                .isEmpty())
                .count();
        return 2 * vouching > step.servers().size();
    }

    private Optional<List<String>> inForce() {
        List<List<String>> lists =
                port
                        .list(step.context()
                                .targets(step.servers().keySet().stream()
                                        .limit(SAMPLE)
                                        .toList()))
                        .values()
                        .stream()
                        .filter(users -> !users.accounts().isEmpty())
                        .map(users -> users.accounts().stream()
                                .filter(account -> !account.internal())
                                .map(Account::line)
                                .toList())
                        .toList();
        return lists.stream().max(Comparator.comparingInt(list -> Collections.frequency(lists, list)));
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
