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
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.declare.UserSecrets;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.PasswordPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.FirstChoices;
import com.gomomento.valkey.operator.core.secret.PasswordBytes;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the Secrets for applications up to date, and decides whether a generated password is deleted with its cluster. */
record BindingStep(PasswordPort port, AccessFacts facts, GatedSecretWriter secrets, AccessFindings findings) {

    /**
     * Makes the writes that are due.
     *
     * @param inForce the declaration whose {@code spec.password} counts
     * @param usable false while the written spec is not in force
     */
    void run(ClusterDeclaration inForce, boolean usable, AccessReport.Users users) {
        secrets.tellRefusal(FirstChoices.IMPLICATION);
        Optional<Password> asked = Password.of(inForce, facts.catalog());
        if (asked.filter(password -> password.secretRef().isEmpty()).isPresent()
                || !UserSecrets.withGeneratedPassword(inForce).isEmpty()) {
            keepGenerated();
        }
        // The stored spec has no users, so their Secrets stay as they are while the written one is Invalid.
        SortedMap<String, UserDeclaration> listed = usable ? UserSecrets.of(inForce) : new TreeMap<>();
        Map<String, String> wanted = new HashMap<>();
        asked.ifPresent(password -> {
            wanted.put(AclUser.DEFAULT, Password.bindingSecret(inForce));
            keep(Password.bindingSecret(inForce), AclUser.DEFAULT, password.source(inForce.key()), inForce, users);
        });
        listed.forEach((name, user) -> {
            wanted.put(user.username(), name);
            if (user.enabled()) {
                keep(name, user.username(), user.passwordSecretRefs().getLast(), inForce, users);
            }
        });
        if (usable) {
            facts.view().details().bindings().forEach((name, secret) -> {
                if (!wanted.containsValue(name) && isOver(Binding.username(secret), wanted, inForce)) {
                    delete(name);
                }
            });
        }
    }

    private void keep(
            String name,
            String username,
            UserDeclaration.SecretKey source,
            ClusterDeclaration inForce,
            AccessReport.Users users) {
        SortedMap<String, Catalog.Secret> bindings = facts.view().details().bindings();
        Optional<Catalog.Secret> present = Optional.ofNullable(bindings.get(name));
        Optional<SecretText> wanted = DeclaredUsers.password(source, facts.catalog());
        // An application that restarts takes the password from this Secret. So a new one goes there only when it works.
        Optional<SecretText> working = wanted.filter(text -> worksEverywhere(username, text, users));
        if (wanted.isPresent() && working.isEmpty() && present.isEmpty()) {
            findings.because(AccessMessages.bindingUnderWay());
        }
        working.or(() -> Stream.concat(present.stream(), bindings.values().stream())
                        .filter(secret -> Binding.username(secret).equals(username))
                        .findFirst()
                        .flatMap(Binding::password))
                .flatMap(text -> content(inForce, username, text))
                .filter(content -> !has(present, content))
                .ifPresent(content -> write(
                        "write Secret " + name,
                        "writing Secret for applications",
                        () -> port.writeBinding(facts.declaration(), name, content)));
    }

    /**
     * True if a user no longer needs a Secret that the spec does not name.
     *
     * @param wanted the name of each user's Secret
     */
    private boolean isOver(String username, Map<String, String> wanted, ClusterDeclaration inForce) {
        if (wanted.containsKey(username)) {
            // A deleted generated password is restored from these Secrets, so one of them always has it.
            return Optional.ofNullable(facts.view().details().bindings().get(wanted.get(username)))
                    .flatMap(Binding::password)
                    .isPresent();
        }
        if (username.equals(AclUser.DEFAULT)) {
            // A password that is only dropped stays.
            return facts.withoutUsers().isEmpty() || Password.isRuledOut(inForce, facts.catalog());
        }
        return forgetPassword(UserSecrets.generated(inForce.key(), username), inForce);
    }

    /** A user of the same name may be added later, and must not get a password that was revoked. Returns true once that password is gone. */
    private boolean forgetPassword(UserDeclaration.SecretKey generated, ClusterDeclaration inForce) {
        return inForce.acl().stream().anyMatch(user -> user.passwordSecretRefs().contains(generated))
                || secrets.write(
                        "remove key " + generated.key() + " of Secret " + generated.name(),
                        ActionJournal.of(
                                Journal.Level.INFO,
                                inForce.key(),
                                ActionJournal.ACL,
                                "removing generated password of user",
                                "key",
                                generated.key()),
                        () -> port.changePasswords(facts.declaration(), new TreeMap<>(), Set.of(generated.key())));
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
    private boolean worksEverywhere(String username, SecretText password, AccessReport.Users users) {
        String login = "#" + PasswordBytes.hash(password.reveal());
        return users.file().equals(facts.view().aclFile())
                && users.proven().containsAll(facts.servers().keySet())
                && users.file().stream()
                        .flatMap(file -> Account.parseAll(file.users()).stream())
                        .anyMatch(user ->
                                user.name().equals(username) && user.logins().contains(login));
    }

    private Optional<Catalog.Secret> content(ClusterDeclaration inForce, String username, SecretText password) {
        Optional<String> authorities = facts.view().certificates().map(MountedCertificates::forClients);
        if (inForce.tlsSecret().isPresent() && authorities.isEmpty()) {
            return Optional.empty();
        }
        String host = inForce.endpoint(Optional.empty()).clientHost(inForce.key());
        return Optional.of(
                Binding.of(inForce.reach().mode(), host, ServerConfig.CLIENT_PORT, username, password, authorities));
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
