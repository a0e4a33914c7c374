package com.gomomento.valkey.operator.valkey.access;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.read.ReportReader;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import com.gomomento.valkey.operator.valkey.wire.SocketProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and changes the users of running servers. */
public record AclUsers(Connections connections, FanOut fanOut, Limits limits) implements UsersPort {
    private static final List<String> LIST = List.of("ACL", "LIST");
    private static final List<String> LOGIN = List.of("CONFIG", "GET", "primaryuser", "primaryauth");

    /** A spec has at most 512 users, and their file at most 1 MiB. */
    private static final int MOST_USERS = 4096;

    private static final int MOST_RULES = 400_000;

    /** The limit for the distinct replies to {@code ACL LIST} of all servers that are asked together. */
    private static final int MOST_CHARACTERS = 8 << 20;

    /** The operator's own passwords are shorter. */
    private static final int LONGEST_PASSWORD = 1024;

    /** A server answers no client while it lists its users, so it gets only this many trial users at once. */
    private static final int TRIALS_AT_ONCE = 256;

    private static final Pattern REFUSED_RULE = Pattern.compile("Error in ACL SETUSER modifier '(\\S*)': (.*)");
    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    @Override
    public SortedMap<NodeName, ServerUsers> list(List<Target> servers) {
        Lists lists = new Lists();
        return fanOut.byName(servers, limits.longestObservation(), server -> list(server, lists));
    }

    /** The replies to {@code ACL LIST} of servers that are asked together. Most replies are equal, and equal ones are kept once. */
    private static final class Lists {
        private final Map<Reply, List<Account>> read = new HashMap<>();
        private long characters;

        synchronized ServerUsers users(Reply list, Optional<SecretText> replication) throws MalformedReply {
            if (!read.containsKey(list)) {
                Optional<String> excess = excess(list);
                long size = lines(list).mapToLong(String::length).sum();
                if (excess.isPresent() || characters + size > MOST_CHARACTERS) {
                    return ServerUsers.excessive(
                            excess.orElse("the differing users of this cluster's pods exceed the operator's limit of "
                                    + (MOST_CHARACTERS >> 20) + " MiB"));
                }
                characters += size;
                read.put(list, accounts(list));
            }
            return new ServerUsers(Objects.requireNonNull(read.get(list)), replication);
        }
    }

    private Optional<ServerUsers> list(Target server, Lists lists) {
        try {
            List<Reply> replies = usersAndLogin(server);
            if (replies.stream()
                    .anyMatch(reply -> reply instanceof Reply.Refusal refusal && refusal.hasCode("NOPERM"))) {
                return Optional.of(new ServerUsers(List.of(), Optional.empty()));
            }
            SortedMap<String, String> login = ReportReader.directives(replies.getLast());
            return Optional.of(lists.users(
                    replies.getFirst(),
                    Optional.ofNullable(login.get("primaryauth"))
                            .filter(password -> !password.isBlank()
                                    && password.length() <= LONGEST_PASSWORD
                                    && InternalUsers.REPLICATION.equals(login.get("primaryuser")))
                            .map(SecretText::of)));
        } catch (NoAnswer e) {
            return e.oversized().map(_ -> ServerUsers.excessive(e.sentence()));
        } catch (MalformedReply e) {
            return Optional.empty();
        }
    }

    private List<Reply> usersAndLogin(Target server) throws NoAnswer {
        try {
            return connections.ask(server, List.of(LIST, LOGIN));
        } catch (NoAnswer e) {
            if (!e.oversized().equals(Optional.of("CONFIG GET"))) {
                throw e;
            }
            // Such a login is not the operator's. It counts as none, and so it is set again.
            return List.of(connections.ask(server, List.of(LIST)).getFirst(), new Reply.Items(List.of()));
        }
    }

    /** Returns which limit a list of users exceeds. */
    private static Optional<String> excess(Reply list) throws MalformedReply {
        if (lines(list).count() > MOST_USERS) {
            return Optional.of("its reply to ACL LIST exceeds the operator's limit of " + MOST_USERS + " users");
        }
        long rules = lines(list)
                .flatMapToInt(String::chars)
                .filter(letter -> letter == ' ')
                .count();
        return rules > MOST_RULES
                ? Optional.of("its reply to ACL LIST exceeds the operator's limit of " + MOST_RULES + " rules")
                : Optional.empty();
    }

    private static List<Account> accounts(Reply reply) throws MalformedReply {
        return lines(reply).flatMap(line -> Account.parse(line).stream()).toList();
    }

    private static Stream<String> lines(Reply reply) throws MalformedReply {
        if (!(reply instanceof Reply.Items(List<Reply> lines))) {
            throw new MalformedReply("ACL LIST did not return a list", "");
        }
        return lines.stream()
                .flatMap(line -> line instanceof Reply.Text(String text) ? Stream.of(text) : Stream.empty());
    }

    @Override
    public SortedMap<String, Ruling> judge(Target server, List<String> permissions) {
        SortedMap<String, Ruling> rulings = new TreeMap<>();
        try {
            for (int from = 0; from < permissions.size(); from += TRIALS_AT_ONCE) {
                rulings.putAll(
                        tryOut(server, permissions.subList(from, Math.min(permissions.size(), from + TRIALS_AT_ONCE))));
            }
        } catch (NoAnswer | MalformedReply e) {
            // A trial user that is left behind is deleted like any user that the spec does not have.
            return rulings;
        }
        return rulings;
    }

    private Map<String, Ruling> tryOut(Target server, List<String> permissions) throws NoAnswer, MalformedReply {
        List<Account> trials = permissions.stream()
                .map(rules -> new Account(
                        InternalUsers.OPERATOR + "-trial-" + Fingerprint.of(rules), List.of("off"), List.of(rules)))
                .toList();
        List<List<String>> commands =
                new ArrayList<>(trials.stream().map(AclUsers::setUser).toList());
        commands.add(LIST);
        trials.forEach(trial -> commands.add(List.of("ACL", "DELUSER", trial.name())));
        List<Reply> replies = connections.to(server).ask(commands, limits.command());
        Reply listed = replies.get(trials.size());
        if (excess(listed).isPresent()) {
            return Map.of();
        }
        Map<String, String> wordings = new HashMap<>();
        for (Account account : accounts(listed)) {
            wordings.put(account.name(), account.permissions().getFirst());
        }
        Map<String, Ruling> rulings = new HashMap<>();
        for (int i = 0; i < trials.size(); i++) {
            Matcher refused = REFUSED_RULE.matcher(replies.get(i) instanceof Reply.Refusal(String words) ? words : "");
            String wording = wordings.get(trials.get(i).name());
            if (refused.find()) {
                rulings.put(permissions.get(i), new Ruling.Refused(refused.group(1), refused.group(2)));
            } else if (wording != null) {
                rulings.put(permissions.get(i), new Ruling.Accepted(wording));
            }
        }
        return Map.copyOf(rulings);
    }

    @Override
    public SortedMap<NodeName, ActionResult> change(
            List<Target> servers, Function<NodeName, ServerUsers.Changes> changes) {
        return tell(servers, server -> commands(changes.apply(server)));
    }

    @Override
    public SortedMap<NodeName, ActionResult> load(List<Target> servers) {
        return tell(servers, _ -> List.of(List.of("ACL", "LOAD")));
    }

    @Override
    public SortedMap<NodeName, ActionResult> loadAs(String user, List<Target> servers) {
        return fanOut.byName(
                servers,
                limits.longestAction(),
                server -> Optional.of(SocketProbe.tellAs(user, server, List.of("ACL", "LOAD"), limits.observe())));
    }

    @Override
    public SortedMap<NodeName, Integer> countShardsAs(String user, List<Target> servers) {
        return fanOut.byName(
                servers, limits.longestAction(), server -> SocketProbe.clusterSizeAs(user, server, limits.observe()));
    }

    @Override
    public SortedMap<NodeName, ActionResult> replicateAs(String user, SecretText password, List<Target> servers) {
        return tell(servers, _ -> List.of(replicationLogin(user, password)));
    }

    private static List<String> replicationLogin(String user, SecretText password) {
        return List.of("CONFIG", "SET", "primaryuser", user, "primaryauth", password.reveal());
    }

    private static List<List<String>> commands(ServerUsers.Changes changes) {
        List<List<String>> commands = new ArrayList<>();
        changes.set().forEach(account -> commands.add(setUser(account)));
        changes.disconnect().forEach(name -> commands.add(kill(name, changes.spared())));
        changes.delete().forEach(name -> commands.add(List.of("ACL", "DELUSER", name)));
        changes.replication()
                .ifPresent(password -> commands.add(replicationLogin(InternalUsers.REPLICATION, password)));
        return commands;
    }

    /** Only connections of {@code default} can be about to log in as somebody else. */
    private static List<String> kill(String user, Duration spared) {
        return spared.isZero() || !user.equals(AclUser.DEFAULT)
                ? List.of("CLIENT", "KILL", "USER", user)
                : List.of("CLIENT", "KILL", "USER", user, "MAXAGE", Long.toString(spared.toSeconds()));
    }

    /** The server applies all rules of one command or none, so no client sees the user just after its reset. */
    private static List<String> setUser(Account account) {
        return Stream.concat(Stream.of("ACL", "SETUSER", account.name(), "reset"), account.rules().stream())
                .toList();
    }

    private SortedMap<NodeName, ActionResult> tell(
            List<Target> servers, Function<NodeName, List<List<String>>> commands) {
        SortedMap<NodeName, ActionResult> results = fanOut.byName(
                servers, limits.longestAction(), server -> Optional.of(tell(server, commands.apply(server.name()))));
        servers.forEach(server -> results.putIfAbsent(server.name(), new ActionResult.Unknown("no result in time")));
        return results;
    }

    private ActionResult tell(Target server, List<List<String>> commands) {
        try {
            for (Reply reply : connections.to(server).ask(commands, limits.command())) {
                if (reply instanceof Reply.Refusal(String words)) {
                    return new ActionResult.Rejected(HASH.matcher(words).replaceAll("[redacted]"));
                }
            }
            return new ActionResult.Applied();
        } catch (NoAnswer e) {
            return new ActionResult.Unknown(e.sentence());
        }
    }
}
