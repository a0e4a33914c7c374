package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.access.ExporterLogins;
import com.gomomento.valkey.operator.core.access.PasswordHistory;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What users are told about passwords: which overwritten ones are still valid, and who can't log in. */
final class Passwords {

    private static final int NAMED = 5;

    private Passwords() {}

    /** Returns the condition {@code OldPasswordValid}; empty if no overwritten password is valid. */
    static Optional<ClusterStatus.Condition> oldPasswords(Situation situation) {
        List<String> sentences = history(situation).overwritten().stream()
                .sorted(Comparator.comparing(PasswordHistory.Overwritten::until))
                .map(old -> "an old password of user '" + old.user() + "' is valid until " + old.until())
                .toList();
        if (sentences.isEmpty()) {
            return Optional.empty();
        }
        String paused = situation.spec().paused() ? "; no password ends while the cluster is paused" : "";
        return Optional.of(new ClusterStatus.Condition(
                "OldPasswordValid", true, "GracePeriod", String.join("; ", first(sentences)) + paused));
    }

    /** Says where a password is that the spec does not name, because its user may not expect one. Otherwise it returns the empty text. */
    static String whereToFind(Situation situation) {
        if (situation.metadata().annotation(Password.IMPLIED).isEmpty()) {
            return "";
        }
        return situation
                .spec()
                .bindingAmong(situation.cluster().kubernetes().details())
                .map(name -> "the password is in Secret " + name)
                .orElse("");
    }

    /** Returns a sentence for each user that is of no use as it is declared, and for an exporter that servers refuse. */
    static List<String> advice(Situation situation) {
        boolean certificates =
                situation.spec().tls().filter(Tls::certificateUsers).isPresent();
        List<String> sentences = new ArrayList<>(first(situation.spec().acl().stream()
                .flatMap(user -> advice(user, certificates).stream())
                .toList()));
        situation
                .spec()
                .server()
                .exporter()
                .flatMap(Exporter::login)
                .filter(login -> isLockedOut(login, situation))
                .ifPresent(
                        login -> sentences.add(
                                "the exporter can't log in, because key '" + login.key() + "' of Secret '"
                                        + login.secret() + "' has no password of an enabled user '" + login.username()
                                        + "' in acl; correct the Secret or the user, or remove exporter.username and exporter.passwordSecretRef from the ValkeyConfig"));
        return sentences;
    }

    private static Optional<String> advice(AclUser user, boolean certificates) {
        return switch (user.login()) {
            case DISABLED -> Optional.empty();
            case NO_PASSWORD -> {
                if (!user.rules().isEmpty()) {
                    yield Optional.empty();
                }
                yield Optional.of("user '" + user.username()
                        + "' has noPassword but no permissions, so it may run no command; give it permissions");
            }
            case CREDENTIALS -> {
                // A certificate can name the user default, but a spec lists it for clients that don't log in.
                boolean byCertificate = certificates && !user.username().equals(AclUser.DEFAULT);
                if (byCertificate || !user.passwordHashes().isEmpty()) {
                    yield Optional.empty();
                }
                yield Optional.of(
                        "user '" + user.username()
                                + "' has no password, so nobody can log in as it; give it a password, or set noPassword: true or enabled: false");
            }
        };
    }

    private static boolean isLockedOut(Exporter.Login login, Situation situation) {
        List<AclUser> users = history(situation).addTo(situation.spec().acl());
        Optional<AclFile> file = situation.cluster().access().users().flatMap(AccessReport.Users::file);
        if (users.isEmpty() || file.isEmpty()) {
            return false;
        }
        Optional<String> hash = Optional.ofNullable(
                        ExporterLogins.of(file.get()).passwords().get(login.username()))
                .map(SecretText::sha256Hex);
        String name = hash.isPresent() ? login.username() : AclUser.DEFAULT;
        return users.stream()
                .filter(user -> user.username().equals(name))
                .noneMatch(user -> user.login() == AclUser.Login.NO_PASSWORD
                        || hash.filter(user.passwordHashes()::contains).isPresent());
    }

    private static PasswordHistory history(Situation situation) {
        return situation.inputs().accessFile().map(PasswordHistory::of).orElse(PasswordHistory.NONE);
    }

    private static List<String> first(List<String> sentences) {
        return sentences.size() <= NAMED
                ? sentences
                : Stream.concat(
                                sentences.stream().limit(NAMED),
                                Stream.of("and " + (sentences.size() - NAMED) + " more like this"))
                        .toList();
    }
}
