package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Turns the answers to one observation into a report. */
public final class ReportReader {

    static final List<String> INFO = List.of(
            "INFO", "server", "clients", "replication", "persistence", "memory", "stats", "modules", "keyspace");

    /** The questions for every node, in one round trip. {@link #read} expects the answers in this order. */
    static final List<List<String>> QUESTIONS = List.of(
            List.of("CLUSTER", "MYID"),
            List.of("CLUSTER", "NODES"),
            List.of("CLUSTER", "INFO"),
            INFO,
            List.of("CLUSTER", "GETSLOTMIGRATIONS"));

    /** The value of {@code master_link_down_since_seconds} on a replica whose link was never up. */
    private static final String NEVER = "-1";

    /** The offset of a replica that has dropped its place in the stream. */
    static final long NO_PLACE = 1;

    private static final Pattern SINCE_9 = Pattern.compile("\nvalkey_version:(9|\\d\\d)");

    private static final int TEXTS = 4;
    private static final int MIGRATIONS = 4;

    private ReportReader() {}

    /**
     * Asks {@link #QUESTIONS}, and the values of these directives. A server before 9.0 is not asked for migrations, because it would count an
     * error each time, and users alert on those.
     */
    public static List<Reply> ask(AdminConnection connection, Set<String> directives, Duration limit) throws NoAnswer {
        boolean all = connection.listsMigrations();
        List<List<String>> questions = new ArrayList<>(all ? QUESTIONS : QUESTIONS.subList(0, MIGRATIONS));
        if (!directives.isEmpty()) {
            questions.add(configGet(directives));
        }
        List<Reply> replies = new ArrayList<>(connection.ask(questions, limit));
        if (all) {
            return replies;
        }
        if (replies.get(TEXTS - 1) instanceof Reply.Text(String info)
                && SINCE_9.matcher(info).find()) {
            connection.noteThatItListsMigrations();
            return ask(connection, directives, limit);
        }
        replies.add(MIGRATIONS, new Reply.Items(List.of()));
        return replies;
    }

    /** The command that reads only these directives. */
    public static List<String> configGet(Set<String> directives) {
        List<String> question = new ArrayList<>(List.of("CONFIG", "GET"));
        question.addAll(directives);
        return List.copyOf(question);
    }

    /** The command that sets all of these directives or none. */
    public static List<String> configSet(Map<String, String> directives) {
        List<String> command = new ArrayList<>(List.of("CONFIG", "SET"));
        directives.forEach((name, value) -> command.addAll(List.of(name, value)));
        return List.copyOf(command);
    }

    /** Reads the answer to {@link #configGet}. */
    public static SortedMap<String, String> directives(Reply reply) throws MalformedReply {
        if (!(reply instanceof Reply.Items(List<Reply> items)) || items.size() % 2 != 0) {
            throw new MalformedReply("CONFIG GET did not return a map", reply.toString());
        }
        return textPairs(items);
    }

    /** Reads a list in which names and values alternate. It leaves out values that are not texts. */
    static SortedMap<String, String> textPairs(List<Reply> items) {
        SortedMap<String, String> pairs = new TreeMap<>();
        for (int i = 0; i < items.size(); i += 2) {
            if (items.get(i) instanceof Reply.Text(String name)
                    && items.get(i + 1) instanceof Reply.Text(String value)) {
                pairs.put(name, value);
            }
        }
        return pairs;
    }

    /**
     * Returns the report. The node counts as unreachable only if an answer is missing without which no plan is safe.
     *
     * @param known what was read from other nodes, see {@link NodesTable#parse}
     */
    public static NodeReport read(List<Reply> replies, NodesTable.Known known) {
        try {
            List<String> texts = new ArrayList<>();
            for (Reply reply : replies.subList(0, Math.min(TEXTS, replies.size()))) {
                switch (reply) {
                    case Reply.Text text -> texts.add(text.value());
                    case Reply.Refusal refusal -> {
                        return new Unreachable(reason(refusal), refusal.words());
                    }
                    case Reply.Items items ->
                        throw new MalformedReply("the server sent an array instead of a text", items.toString());
                }
            }
            if (replies.size() < QUESTIONS.size() || replies.size() > QUESTIONS.size() + 1) {
                throw new MalformedReply(
                        "the number of answers is not " + QUESTIONS.size(), replies.size() + " answers");
            }
            SortedMap<String, String> directives =
                    replies.size() > QUESTIONS.size() && !(replies.getLast() instanceof Reply.Refusal)
                            ? directives(replies.getLast())
                            : new TreeMap<>();
            return reachable(texts, replies.get(MIGRATIONS), directives, known);
        } catch (MalformedReply e) {
            return new Unreachable(Unreachable.Reason.OTHER, e.sentence());
        }
    }

    static Unreachable.Reason reason(Reply.Refusal refusal) {
        if (refusal.hasCode("LOADING")) {
            return Unreachable.Reason.LOADING;
        }
        return refusal.hasCode("NOAUTH") || refusal.hasCode("WRONGPASS")
                ? Unreachable.Reason.AUTHENTICATION
                : Unreachable.Reason.COMPLAINS;
    }

    private static NodeReport reachable(
            List<String> texts, Reply migrations, SortedMap<String, String> directives, NodesTable.Known known)
            throws MalformedReply {
        NodesTable table = NodesTable.parse(texts.get(1), known);
        if (!table.self().value().equals(texts.get(0))) {
            throw new MalformedReply("CLUSTER MYID differs from the node's own line " + table.self(), texts.get(0));
        }
        InfoText cluster = InfoText.parse("CLUSTER INFO", texts.get(2));
        ServerInfo all = ServerInfo.parse(texts.get(3));
        InfoText info = all.fields();
        if (info.count("loading") != 0) {
            return new Unreachable(Unreachable.Reason.LOADING, "the server is loading its data set");
        }
        Role role = role(info);
        return new Reachable(
                table.self(),
                info.text("valkey_version"),
                role,
                role == Role.REPLICA ? Optional.of(link(info)) : Optional.empty(),
                new ReplicationOffset(info.count(role == Role.REPLICA ? "slave_repl_offset" : "master_repl_offset")),
                cluster.text("cluster_state").equals("ok"),
                cluster.count("cluster_current_epoch"),
                table.view(),
                // A replica refuses this while it copies, and takes no part in migrations anyway.
                role == Role.REPLICA && migrations instanceof Reply.Refusal
                        ? List.of()
                        : MigrationsReader.read(migrations),
                info.memory(),
                directives,
                all.load(directives));
    }

    static Role role(InfoText info) throws MalformedReply {
        String role = info.text("role");
        return switch (role) {
            case "master" -> Role.PRIMARY;
            case "slave" -> Role.REPLICA;
            default -> throw new MalformedReply("INFO has an unknown role", role);
        };
    }

    static ReplicaLink link(InfoText info) throws MalformedReply {
        boolean up = info.text("master_link_status").equals("up");
        String down = "master_link_down_since_seconds";
        return new ReplicaLink(
                up,
                info.count("master_sync_in_progress") != 0,
                up || info.text(down).equals(NEVER) ? OptionalLong.empty() : OptionalLong.of(info.age(down)),
                info.text("master_host"),
                !up && info.count("slave_repl_offset") == NO_PLACE && !info.hasKeys());
    }
}
