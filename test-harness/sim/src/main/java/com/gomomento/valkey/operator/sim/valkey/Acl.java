package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users of one server, the file in its pod, and clients that stay connected with every password that ever worked. */
public final class Acl {
    /** A command that no server knows. */
    public static final String TYPO = "gte";

    private static final String DEFAULT = "user default ";

    private final SortedMap<String, Account> accounts = new TreeMap<>();
    private final SortedMap<String, Set<String>> connected = new TreeMap<>();
    private Optional<SecretText> replication = Optional.empty();
    private String file = "";
    private boolean reloaded;

    /** The answer of {@link #servesClients} until a user changes. Checkers ask for it at each moment. */
    private Optional<Boolean> serving = Optional.empty();

    /** As on a real server, these stay if somebody changes only the operator's rights. Without any, every password is accepted. */
    private List<String> operatorHashes = List.of();

    /** Spares most of the operator's requests a hash. */
    private Optional<SecretText> lastAdmitted = Optional.empty();

    private final List<Account> byHand = new ArrayList<>();

    /** True if the server reads a copy of the file, which no kubelet renews. */
    private boolean copied;

    Acl() {}

    /** Returns what a server makes of a permission. Like a real one, it lists it in other words than it was given. */
    public static Ruling judge(String rules) {
        return rules.contains("+" + TYPO)
                ? new Ruling.Refused("+" + TYPO, "Unknown command or category name in ACL")
                : new Ruling.Accepted(wording(rules));
    }

    /** True if a server can read this file. */
    public static boolean readable(String users) {
        return !users.contains("+" + TYPO);
    }

    private static String wording(String rules) {
        return rules.replace("resetkeys ", "");
    }

    /** Starts with these files, which must be readable. */
    public void start(AclFile files) {
        deliver(files);
        load();
        replication = Optional.of(SecretText.of(files.replication().split("\"", -1)[1]));
    }

    /**
     * Starts on an old volume. The user {@code default} needs all rights to replay transactions. If it lacks them, the init container
     * writes a copy of the file in which that user has them and is off. For a closed start, the copy has no users for clients.
     */
    public void startForLoad(AclFile files, boolean closed) {
        boolean fits = !closed
                && files.users()
                        .lines()
                        .anyMatch(line -> line.startsWith(DEFAULT) && line.contains(" ~* ") && line.endsWith(" +@all"));
        String others = files.users()
                .lines()
                .filter(line -> !line.startsWith(DEFAULT))
                .filter(line -> !closed || Account.parseAll(line).stream().allMatch(Account::internal))
                .collect(Collectors.joining("\n", "", "\n"));
        start(fits ? files : new AclFile(DEFAULT + "off ~* &* +@all\n" + others, files.replication()));
        copied = !fits;
    }

    /** The kubelet puts a file into the pod. */
    public void deliver(AclFile files) {
        file = copied ? file : files.users();
    }

    /** {@code ACL LIST}. */
    public ServerUsers list() {
        return new ServerUsers(List.copyOf(accounts.values()), replication);
    }

    /** {@code ACL LOAD}. Returns false, and changes nothing, if the file can't be read. */
    public boolean load() {
        if (!readable(file)) {
            return false;
        }
        reloaded = !accounts.isEmpty();
        accounts.clear();
        serving = Optional.empty();
        Account.parseAll(file).forEach(this::set);
        connected.keySet().retainAll(accounts.keySet());
        return true;
    }

    /** Runs the operator's commands. Returns false if it may not. */
    public boolean change(ServerUsers.Changes changes) {
        if (!list().changeable()) {
            return false;
        }
        reloaded &= changes.set().isEmpty() && changes.delete().isEmpty();
        changes.disconnect().forEach(name -> connected.remove(name));
        changes.set().forEach(this::set);
        changes.delete().forEach(name -> accounts.remove(name));
        serving = Optional.empty();
        connected.keySet().retainAll(accounts.keySet());
        replication = changes.replication().or(() -> replication);
        return true;
    }

    /** Somebody other than an operator runs {@code ACL SETUSER}. */
    public void setByHand(Account account) {
        set(account);
        byHand.add(account);
    }

    /** True if a user is still as somebody has set it by hand. */
    public boolean hasEditByHand() {
        return byHand.stream().anyMatch(account -> accounts.containsValue(account));
    }

    /** {@code ACL SETUSER}. */
    public void set(Account account) {
        serving = Optional.empty();
        accounts.put(
                account.name(),
                new Account(
                        account.name(),
                        account.logins(),
                        account.permissions().stream().map(Acl::wording).toList()));
        if (account.name().equals(InternalUsers.OPERATOR) && account.admitsSomebody()) {
            operatorHashes = account.logins();
            lastAdmitted = Optional.empty();
        }
        // Nobody can log in as a user that is off, whatever passwords it has.
        if (account.logins().contains("on")) {
            connected.computeIfAbsent(account.name(), _ -> new TreeSet<>()).addAll(account.logins());
        }
    }

    /** Returns who is connected or can connect, other than internal users: each name with a hash or {@code nopass}. */
    public Set<String> logins() {
        Set<String> logins = new TreeSet<>();
        accounts.values().stream()
                .filter(account -> !account.internal())
                .forEach(account -> Stream.concat(
                                account.logins().stream(), connected.getOrDefault(account.name(), Set.of()).stream())
                        .filter(login -> !login.equals("on") && !login.equals("off"))
                        .forEach(login -> logins.add(account.name() + " " + login)));
        return logins;
    }

    /** True from an {@code ACL LOAD} on the running server until an operator next changes its users. Closing connections is no such change. */
    public boolean isReloaded() {
        return reloaded;
    }

    /** True if this user can log in with this password now. */
    public boolean admits(String username, SecretText password) {
        Account account = accounts.get(username);
        return account != null && account.logins().containsAll(List.of("on", "#" + password.sha256Hex()));
    }

    boolean admitsOperator(SecretText password) {
        boolean admitted = operatorHashes.isEmpty()
                || lastAdmitted.filter(password::equals).isPresent()
                || operatorHashes.contains("#" + password.sha256Hex());
        if (admitted) {
            lastAdmitted = Optional.of(password);
        }
        return admitted;
    }

    /** True if a connection that has logged in like this is still open. A new password alone closes none. */
    public boolean keeps(String username, SecretText password) {
        return connected.getOrDefault(username, Set.of()).contains("#" + password.sha256Hex());
    }

    /** False if every client that can log in is refused all writes. {@code +@all} alone names no key. */
    public boolean servesClients() {
        serving = serving.or(() -> Optional.of(hasWriter()));
        return serving.orElseThrow();
    }

    private boolean hasWriter() {
        return accounts.values().stream()
                .filter(account -> !account.internal() && account.logins().contains("on"))
                .flatMap(account -> account.permissions().stream())
                .anyMatch(rules -> !rules.equals("+@all") && !rules.contains("-@write"));
    }
}
