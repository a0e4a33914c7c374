package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.ExporterLogins;
import com.gomomento.valkey.operator.core.access.PasswordHistory;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DeclaredUsers;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.AccessFile;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts together what is stored for new pods and other operators: the users, the history of their passwords, and the exporters' logins. */
final class FileToStore {

    private final AccessFacts facts;
    private final Optional<AclFile> last;
    private final Optional<ClusterSpec> spec;
    private final Instant now;
    private final PasswordHistory stored;
    private final PasswordHistory ofSpec;

    /** {@code last} is the stored file or, if that is gone, the one that was stored last. */
    FileToStore(AccessFacts facts, Optional<AclFile> last, Optional<ClusterSpec> spec, Instant now) {
        this.facts = facts;
        this.last = last;
        this.spec = spec;
        this.now = now;
        this.stored = last.map(PasswordHistory::of).orElse(PasswordHistory.NONE);
        this.ofSpec =
                spec.map(usable -> stored.next(sources(), usable.acl(), now)).orElse(stored);
    }

    /** Returns the spec's users, with the overwritten passwords that are still valid. */
    List<AclUser> users(ClusterSpec usable) {
        return ofSpec.addTo(usable.acl());
    }

    /**
     * Returns the file for the chosen client users.
     *
     * @param fromSpec whether they are those of {@link #users}
     */
    AclFile of(List<String> chosen, boolean fromSpec, Credentials credentials) {
        List<String> clients = fromSpec
                ? chosen
                : chosen.stream().map(line -> stored.withoutExpired(line, now)).toList();
        Optional<ExporterLogins.Wanted> wanted =
                spec.flatMap(usable -> usable.server().exporter()).map(this::wanted);
        Set<String> inPods = facts.view().pods().values().stream()
                .flatMap(pod -> PodRecipe.exporter(pod).stream())
                .map(ExporterLogins::username)
                .collect(Collectors.toSet());
        List<Account> accounts =
                wanted.isEmpty() && inPods.isEmpty() ? List.of() : Account.parseAll(String.join("\n", clients));
        ExporterLogins exporters = last.map(ExporterLogins::of)
                .orElse(ExporterLogins.NONE)
                .next(wanted, inPods, accounts, credentials.operator(), now);
        List<String> lines = new ArrayList<>(clients);
        if (!facts.backups().isEmpty()) {
            lines.add(MoverAccess.backupUser(facts));
        }
        if (facts.backups().stream().anyMatch(BackupSpec::continuous)) {
            lines.add(MoverAccess.journalUser(facts));
        }
        exporters.ownUser(accounts).ifPresent(lines::add);
        ClusterDeclaration cluster = facts.declaration();
        AclFile file = AccessFile.render(
                        lines,
                        credentials,
                        facts.view().rotation(),
                        cluster.reach().mode())
                .with(AclFile.PASSWORD_HISTORY, (fromSpec ? ofSpec : stored.at(now)).text());
        return exporters.addTo(
                withExposure(file, credentials),
                ExporterLogins.address(cluster.endpoint(Optional.empty()), cluster.key()));
    }

    /** Notes the password of the replicas in the write that closes a cluster, and for as long as it is in use. {@code CONFIG GET} has shown it to everybody. */
    private AclFile withExposure(AclFile file, Credentials credentials) {
        String hash = credentials.replication().sha256Hex();
        boolean exposed = facts.withoutUsers().isPresent()
                && last.filter(before -> Account.isOpen(before.users())
                                || before.further(AclFile.EXPOSED_PASSWORD).equals(hash))
                        .isPresent()
                && !Account.isOpen(file.users());
        return file.with(AclFile.EXPOSED_PASSWORD, exposed ? hash : "");
    }

    private List<PasswordHistory.Source> sources() {
        return DeclaredUsers.references(facts.declaration(), facts.catalog()).stream()
                .map(this::source)
                .toList();
    }

    /** The password of {@code spec.password} is one source wherever it is kept. So the old one also gets its grace period if the field names another Secret. */
    private PasswordHistory.Source source(DeclaredUsers.Reference reference) {
        UserDeclaration user = reference.user();
        boolean ofField = user.username().equals(AclUser.DEFAULT)
                && Password.of(facts.declaration(), facts.catalog()).isPresent();
        return new PasswordHistory.Source(
                user.username(),
                ofField ? "" : reference.key().name(),
                ofField ? "" : reference.key().key(),
                reference.hashes(),
                Duration.ofSeconds(user.options().gracePeriodSeconds()));
    }

    private ExporterLogins.Wanted wanted(Exporter exporter) {
        Optional<SecretText> password = exporter.login()
                .flatMap(login -> DeclaredUsers.password(
                        new UserDeclaration.SecretKey(login.secret(), login.key()), facts.catalog()))
                .map(bytes -> new String(bytes.reveal().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .filter(text -> !text.isBlank())
                .map(SecretText::of);
        return new ExporterLogins.Wanted(
                exporter,
                password,
                facts.declaration().tlsSecret().isPresent()
                        && facts.declaration().tls().clientAuth() == Tls.ClientAuth.REQUIRED);
    }
}
