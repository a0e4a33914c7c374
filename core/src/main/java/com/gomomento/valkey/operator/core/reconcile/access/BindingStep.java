package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessMessages;
import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.FirstChoices;
import com.gomomento.valkey.operator.core.secret.PasswordBytes;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the Secret for applications up to date, and decides whether a generated password is deleted with its cluster. */
record BindingStep(PasswordPort port, AccessFacts facts, GatedSecretWriter secrets, AccessFindings findings) {

    /**
     * Makes the writes that are due.
     *
     * @param inForce the declaration whose {@code spec.password} counts
     * @param usable false while the written spec is not in force
     */
    void run(ClusterDeclaration inForce, boolean usable, AccessReport.Users users) {
        ClusterDeclaration owner = facts.declaration();
        String name = Password.bindingSecret(inForce);
        ViewDetails objects = facts.view().details();
        Optional<Catalog.Secret> present =
                Optional.ofNullable(objects.bindings().get(name));
        secrets.tellRefusal(FirstChoices.IMPLICATION);
        Optional<Password> asked = Password.of(inForce, facts.catalog());
        if (asked.isEmpty()) {
            // A password that is only dropped stays.
            boolean ended = facts.withoutUsers().isEmpty() || Password.isRuledOut(inForce, facts.catalog());
            if (usable && ended) {
                objects.bindings().keySet().forEach(this::delete);
            }
            return;
        }
        Password password = asked.get();
        if (password.secretRef().isEmpty()) {
            keepGenerated();
        }
        Optional<SecretText> wanted = DeclaredUsers.password(password.source(owner.key()), facts.catalog());
        // An application that restarts takes the password from this Secret. So a new one goes there only when it works.
        Optional<SecretText> working = wanted.filter(text -> worksEverywhere(text, users));
        if (wanted.isPresent() && working.isEmpty() && present.isEmpty()) {
            findings.because(AccessMessages.bindingUnderWay());
        }
        working.or(() -> objects.binding(inForce).flatMap(Binding::password))
                .flatMap(text -> content(inForce, text))
                .filter(content -> !has(present, content))
                .ifPresent(content -> write(
                        "write Secret " + name,
                        "writing Secret for applications",
                        () -> port.writeBinding(owner, name, content)));
        // A deleted generated password is restored from these Secrets, so one of them always has it.
        if (usable && present.flatMap(Binding::password).isPresent()) {
            objects.bindings().keySet().stream()
                    .filter(earlier -> !earlier.equals(name))
                    .forEach(this::delete);
        }
    }

    private void delete(String name) {
        ClusterDeclaration owner = facts.declaration();
        // The spec may take a password from a Secret that was once written for applications.
        boolean isSource = Stream.concat(
                        owner.password().flatMap(Password::secretRef).stream(),
                        DeclaredUsers.listed(owner, facts.catalog()).stream()
                                .flatMap(user -> user.passwordSecretRefs().stream()))
                .anyMatch(source -> source.name().equals(name));
        if (!isSource) {
            write("delete Secret " + name, "deleting Secret for applications", () -> port.deleteBinding(owner, name));
        }
    }

    private void write(String key, String logged, Supplier<ActionResult> request) {
        if (!secrets.isRefused(key)) {
            findings.because(AccessMessages.bindingUnderWay());
        }
        secrets.write(
                key,
                ActionJournal.of(Journal.Level.INFO, facts.declaration().key(), ActionJournal.ACL, logged),
                request);
    }

    /** Other tools may add keys of their own. */
    private static boolean has(Optional<Catalog.Secret> present, Catalog.Secret content) {
        return present.isPresent()
                && present.get().data().entrySet().containsAll(content.data().entrySet());
    }

    /** A server that does not answer gets the password when it is back. Waiting for it could outlast the grace period of the old one. */
    private boolean worksEverywhere(SecretText password, AccessReport.Users users) {
        String login = "#" + PasswordBytes.hash(password.reveal());
        return users.file().equals(facts.view().aclFile())
                && users.proven().containsAll(facts.servers().keySet())
                && users.file().stream()
                        .flatMap(file -> Account.parseAll(file.users()).stream())
                        .anyMatch(user -> user.name().equals(AclUser.DEFAULT)
                                && user.logins().contains(login));
    }

    private Optional<Catalog.Secret> content(ClusterDeclaration inForce, SecretText password) {
        Optional<String> authorities = facts.view().certificates().map(MountedCertificates::forClients);
        if (inForce.tlsSecret().isPresent() && authorities.isEmpty()) {
            return Optional.empty();
        }
        String host = inForce.endpoint(Optional.empty()).clientHost(inForce.key());
        return Optional.of(Binding.of(inForce.reach().mode(), host, ServerConfig.CLIENT_PORT, password, authorities));
    }

    /** The password of retained volumes has no owner. The written spec and the stored one must agree before it gets one. */
    private void keepGenerated() {
        ClusterDeclaration owner = facts.declaration();
        String name = Password.generatedSecret(owner.key());
        if (!facts.catalog().secrets().containsKey(name)) {
            secrets.tellRefusal(FirstChoices.creation(owner.key()));
            return;
        }
        boolean owned = SpecInForce.eitherOf(owner, facts.published())
                .flatMap(spec -> spec.storage().stream())
                .noneMatch(storage -> storage.whenDeleted() == Storage.WhenDeleted.RETAIN);
        if (owned != facts.view().details().ownsPassword() && !owner.deleting()) {
            write(
                    "change the owner of Secret " + name,
                    "changing owner of generated password",
                    () -> port.ownPassword(owner, owned));
        }
    }
}
