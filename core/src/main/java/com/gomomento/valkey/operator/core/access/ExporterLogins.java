package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the exporters of a cluster log in. It is stored with the ACL file, so it changes in the same write as the users.
 *
 * <p>A {@code redis_exporter} takes its username from its environment, and its password from a file. It reads that file again whenever
 * its kubelet probes it. It sends no login if the file has no password for it.
 *
 * @param passwords by username
 * @param earlier the last password of {@link InternalUsers#EXPORTER}, while exporters may still send it
 * @param needs what an exporter of the spec must have to get in
 */
public record ExporterLogins(
        SortedMap<String, SecretText> passwords, Optional<Earlier> earlier, Optional<Needs> needs) {

    /** The logins of a cluster without exporters. */
    public static final ExporterLogins NONE = new ExporterLogins(new TreeMap<>(), Optional.empty(), Optional.empty());

    /** A kubelet delivers a changed Secret within 90 s, even if it misses the change of the pod's annotation. */
    private static final Duration DELIVERY = Duration.ofMinutes(3);

    /** The rights of the shipped role {@code exporter}. {@code CONFIG GET} would show the password of the replicas. */
    private static final String RIGHTS =
            "-@all +ping +info +client|setname +cluster|info +latency|latest +latency|histogram +slowlog|len";

    private static final Pattern PASSWORD = Pattern.compile("password (\\S+) ((?:[0-9a-f]{2})++)");
    private static final Pattern EARLIER = Pattern.compile("earlier ([0-9a-f]{64}) (\\d{1,11})");
    private static final Pattern NEEDS = Pattern.compile("needs (\\w+) (true|false) (\\d{1,11})");

    /** The characters that Go escapes in the user of a URL. */
    private static final Pattern ESCAPED_IN_URL = Pattern.compile("[^A-Za-z0-9_.~$&+,;=-]");

    private static final Pattern ESCAPED_IN_JSON = Pattern.compile("[\"\\\\\\p{Cntrl}]");

    /** Copies the map. */
    public ExporterLogins {
        passwords = Check.sortedCopy(passwords);
    }

    /** The hash of a password, and when the password expires. */
    public record Earlier(String hash, Instant until) {
        @Override
        public String toString() {
            return "Earlier[until " + until + "]";
        }
    }

    /**
     * What an exporter needs to log in. Exporters in pods of earlier releases keep what they started with, so they can't follow a change.
     *
     * @param login a word that differs for each password; never print it
     * @param certificate whether servers ask for one
     * @param changed when exporters last needed something new; the start of 1970 if that never happened
     */
    public record Needs(String login, boolean certificate, Instant changed) {

        private Needs next(String nextLogin, boolean nextCertificate, Instant now) {
            boolean more = !nextLogin.equals(login) || (nextCertificate && !certificate);
            return new Needs(nextLogin, nextCertificate, more ? now.truncatedTo(ChronoUnit.SECONDS) : changed);
        }

        @Override
        public String toString() {
            return "Needs[changed " + changed + "]";
        }
    }

    /**
     * The exporter of a usable spec.
     *
     * @param password what its Secret has, as text
     * @param certificate whether servers ask every client for one
     */
    public record Wanted(Exporter exporter, Optional<SecretText> password, boolean certificate) {}

    /** Returns the name with which an exporter logs in. */
    public static String username(Exporter exporter) {
        return exporter.login().map(Exporter.Login::username).orElse(InternalUsers.EXPORTER);
    }

    /** Returns where an exporter finds its server. It is the same in all pods, so that they can share one password file. */
    public static String address(Endpoint endpoint, ClusterKey cluster) {
        return (endpoint.tls().isPresent() ? "rediss://" + localName(endpoint, cluster) : "redis://localhost")
                + ":6379";
    }

    /** Returns a name for the pod itself that the wildcard of the cluster's certificate covers. */
    public static String localName(Endpoint endpoint, ClusterKey cluster) {
        return "localhost." + endpoint.host(cluster);
    }

    /** Reads what is stored with a file, and skips the lines that can't be read. */
    public static ExporterLogins of(AclFile file) {
        SortedMap<String, SecretText> passwords = new TreeMap<>();
        Optional<Earlier> earlier = Optional.empty();
        Optional<Needs> needs = Optional.empty();
        for (String line : file.further(AclFile.EXPORTER_HISTORY).lines().toList()) {
            Matcher words = PASSWORD.matcher(line);
            if (words.matches()) {
                String password = new String(HexFormat.of().parseHex(words.group(2)), StandardCharsets.UTF_8);
                if (!password.isBlank()) {
                    passwords.put(words.group(1), SecretText.of(password));
                }
            } else if (words.usePattern(EARLIER).matches()) {
                earlier =
                        Optional.of(new Earlier(words.group(1), Instant.ofEpochSecond(Long.parseLong(words.group(2)))));
            } else if (words.usePattern(NEEDS).matches()) {
                needs = Optional.of(new Needs(
                        words.group(1),
                        Boolean.parseBoolean(words.group(2)),
                        Instant.ofEpochSecond(Long.parseLong(words.group(3)))));
            }
        }
        return new ExporterLogins(passwords, earlier, needs);
    }

    /**
     * Returns the logins for these client users.
     *
     * @param inPods the usernames of the exporters in the cluster's pods. During a rolling update they may differ from the spec's.
     * @param operator the operator's password, from which that of {@link InternalUsers#EXPORTER} is derived
     */
    public ExporterLogins next(
            Optional<Wanted> wanted, Set<String> inPods, List<Account> clients, SecretText operator, Instant now) {
        Set<String> names = new TreeSet<>(inPods);
        wanted.ifPresent(its -> names.add(username(its.exporter)));
        SortedMap<String, SecretText> next = new TreeMap<>();
        for (String name : names) {
            Optional<SecretText> given =
                    wanted.filter(its -> username(its.exporter).equals(name)).flatMap(Wanted::password);
            password(name, given, clients, operator).ifPresent(password -> next.put(name, password));
        }
        Optional<Earlier> nextEarlier = Optional.ofNullable(passwords.get(InternalUsers.EXPORTER))
                .filter(last -> !Objects.equals(last, next.get(InternalUsers.EXPORTER)))
                .map(last -> new Earlier(last.sha256Hex(), now.plus(DELIVERY).truncatedTo(ChronoUnit.SECONDS)))
                .or(() -> earlier)
                .filter(old -> next.containsKey(InternalUsers.EXPORTER) && old.until.isAfter(now));
        Optional<Needs> nextNeeds = wanted.map(its -> {
                    String login = login(its.exporter, next, clients);
                    return needs.map(last -> last.next(login, its.certificate, now))
                            .orElse(new Needs(login, its.certificate, Instant.EPOCH));
                })
                .or(() -> names.isEmpty() ? Optional.empty() : needs);
        return new ExporterLogins(next, nextEarlier, nextNeeds);
    }

    /** Prefers a password that servers accept. So the last password stays while the Secret is missing, or is ahead of {@code passwordHashes}. */
    private Optional<SecretText> password(
            String name, Optional<SecretText> given, List<Account> clients, SecretText operator) {
        if (name.equals(InternalUsers.EXPORTER)) {
            return Optional.of(
                    SecretText.of(SecretText.of(name + operator.reveal()).sha256Hex()));
        }
        Optional<Account> account =
                clients.stream().filter(client -> client.name().equals(name)).findFirst();
        if (account.isEmpty() && openDefault(clients).isPresent()) {
            return Optional.empty();
        }
        List<SecretText> candidates = Stream.of(
                        given,
                        given.map(password -> SecretText.of(password.reveal().replaceFirst("\\r?\\n\\z", ""))),
                        Optional.ofNullable(passwords.get(name)))
                .flatMap(Optional::stream)
                .toList();
        return candidates.stream()
                .filter(password -> account.filter(user -> user.logins().contains("#" + password.sha256Hex()))
                        .isPresent())
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    private static String login(Exporter exporter, Map<String, SecretText> passwords, List<Account> clients) {
        if (exporter.login().isEmpty()) {
            return openDefault(clients).isPresent() ? "none" : "own";
        }
        return Optional.ofNullable(passwords.get(username(exporter)))
                .map(SecretText::sha256Hex)
                .orElse("none");
    }

    private static Optional<Account> openDefault(List<Account> clients) {
        return clients.stream()
                .filter(client ->
                        client.name().equals(AclUser.DEFAULT) && client.logins().contains("nopass"))
                .findFirst();
    }

    /**
     * Returns the line of {@link InternalUsers#EXPORTER}, if an exporter needs that user. While everybody may run every command, so may
     * the exporter. It then reports the server's configuration, too.
     */
    public Optional<String> ownUser(List<Account> clients) {
        boolean open = openDefault(clients)
                .flatMap(user -> Permission.commands(user.permissions().getFirst()).stream()
                        .reduce((_, last) -> last))
                .equals(Optional.of("+@all"));
        return Optional.ofNullable(passwords.get(InternalUsers.EXPORTER))
                .map(password -> "user " + InternalUsers.EXPORTER + " on #" + password.sha256Hex()
                        + earlier.map(old -> " #" + old.hash).orElse("") + " resetkeys resetchannels "
                        + (open ? "+@all" : RIGHTS));
    }

    /** Returns the file with the texts that {@link #of} and exporters read. {@code address} is that of {@link #address}. */
    public AclFile addTo(AclFile file, String address) {
        StringBuilder history = new StringBuilder();
        List<String> entries = new ArrayList<>();
        passwords.forEach((name, password) -> {
            history.append("password " + name + " "
                    + HexFormat.of().formatHex(password.reveal().getBytes(StandardCharsets.UTF_8)) + "\n");
            String user = ESCAPED_IN_URL
                    .matcher(name)
                    .replaceAll(sign -> "%%%02X".formatted((int) sign.group().charAt(0)));
            entries.add(entry(address.replace("://", "://" + user + "@"), password));
            if (passwords.size() == 1) {
                // Older releases look the address up without the user.
                entries.add(entry(address, password));
            }
        });
        earlier.ifPresent(old -> history.append("earlier " + old.hash + " " + old.until.getEpochSecond() + "\n"));
        needs.ifPresent(its -> history.append(
                "needs " + its.login + " " + its.certificate + " " + its.changed.getEpochSecond() + "\n"));
        return file.with(AclFile.EXPORTER_HISTORY, history.toString())
                .with(AclFile.EXPORTER_PASSWORDS, equals(NONE) ? "" : "{" + String.join(",", entries) + "}");
    }

    private static String entry(String url, SecretText password) {
        return "\"" + url + "\":\""
                + ESCAPED_IN_JSON
                        .matcher(password.reveal())
                        .replaceAll(
                                sign -> "\\\\u%04x".formatted((int) sign.group().charAt(0)))
                + "\"";
    }
}
