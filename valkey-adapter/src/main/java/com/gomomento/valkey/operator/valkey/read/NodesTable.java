package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Reads the answer of one node to {@code CLUSTER NODES}. If any part is malformed, the whole answer is dropped.
 *
 * <p>{@link NodeLine} has the form of a line. Unknown flags are ignored, because newer servers may add some.
 *
 * @param self the node that answered
 * @param view all lines, including the node's own
 */
public record NodesTable(NodeId self, Beliefs view) {

    private static final Pattern FLAG = Pattern.compile("[a-z_-]+\\??");
    private static final int MOST_DIGITS = 19;

    /**
     * The lines and views that have already been read from other nodes. Thread-safe.
     *
     * <p>Lines are compared without the parts that depend on the answering node: the flag {@code myself} and the ping
     * times. While a cluster of hundreds is forming, no two views are equal, but they share most lines. Only because of
     * that do all views fit into memory.
     */
    public static final class Known {
        /** The key is the line's text, because the map finds a string quickly even if many strings have one hash code. */
        private final Map<String, Line> lines = new ConcurrentHashMap<>();

        private final Map<Set<Line>, Beliefs> views = new ConcurrentHashMap<>();
    }

    /** One line. Equal lines are the same instance, so comparing views is fast. */
    private static final class Line {
        private final MemberBelief member;

        private Line(MemberBelief member) {
            this.member = member;
        }
    }

    /**
     * Reads the text.
     *
     * @param known what was read from other nodes. If this node's view equals one of theirs, the result is the same
     *     instance
     * @throws MalformedReply if (1) a line has another form, (2) there isn't exactly one line for the node itself, (3)
     *     an id or a slot comes twice, or (4) the text is cut off
     */
    public static NodesTable parse(String text, Known known) throws MalformedReply {
        if (!text.endsWith("\n")) {
            throw new MalformedReply("CLUSTER NODES is cut off", text);
        }
        Set<Line> lines = new HashSet<>();
        List<String> selves = new ArrayList<>();

        for (String raw : text.lines().toList()) {
            List<String> words = List.of(raw.split(" ", -1));
            List<String> fields = new ArrayList<>(words);
            if (fields.size() < NodeLine.FIXED_FIELDS) {
                throw new MalformedReply("CLUSTER NODES has a line of " + fields.size() + " fields", raw);
            }
            List<String> times = fields.subList(4, 6);
            if (!Check.isDigits(times.getFirst(), MOST_DIGITS) || !Check.isDigits(times.getLast(), MOST_DIGITS)) {
                throw new MalformedReply("CLUSTER NODES has a line without its two times", raw);
            }

            times.clear();
            List<String> flags = new ArrayList<>(List.of(fields.get(2).split(",", -1)));
            if (flags.remove("myself")) {
                selves.add(fields.get(0));
                fields.set(2, String.join(",", flags));
            }
            Line line = line(words, fields, known);
            if (!lines.add(line)) {
                throw new MalformedReply("CLUSTER NODES has a line twice", raw);
            }
        }
        if (selves.size() != 1) {
            throw new MalformedReply(
                    "CLUSTER NODES has " + selves.size() + " lines with the flag myself instead of one", text);
        }
        Beliefs view = known.views.get(lines);
        if (view == null) {
            view = known.views.merge(lines, view(lines), (first, _) -> first);
        }
        return new NodesTable(new NodeId(selves.getFirst()), view);
    }

    /** The {@code fields} are the {@code words} without those that depend on the answering node. */
    private static Line line(List<String> words, List<String> fields, Known known) throws MalformedReply {
        String text = String.join(" ", fields);
        Line line = known.lines.get(text);
        return line != null ? line : known.lines.merge(text, new Line(member(words, fields)), (first, _) -> first);
    }

    private static Beliefs view(Set<Line> lines) throws MalformedReply {
        SortedMap<NodeId, MemberBelief> members = new TreeMap<>();
        SlotSet owned = SlotSet.EMPTY;
        for (Line line : lines) {
            MemberBelief member = line.member;
            if (members.put(member.id(), member) != null) {
                throw new MalformedReply(
                        "CLUSTER NODES has an id twice", member.id().value());
            }
            if (owned.intersects(member.slots())) {
                throw new MalformedReply(
                        "CLUSTER NODES has a slot twice, once with", member.id().value());
            }
            owned = owned.plus(member.slots());
        }
        return new Beliefs(members);
    }

    /** The line of the node that answered. */
    MemberBelief own() {
        return view.of(self).orElseThrow(() -> new IllegalStateException("node " + self + " is not in its own table"));
    }

    private static MemberBelief member(List<String> words, List<String> fields) throws MalformedReply {
        try {
            Set<String> flags = flags(fields.get(2));
            NodeLine line = NodeLine.parse(words);
            return new MemberBelief(
                    new NodeId(line.id()),
                    line.ip(),
                    line.hostname(),
                    flags.contains("slave") ? Role.REPLICA : Role.PRIMARY,
                    line.primary().map(NodeId::new),
                    health(flags),
                    flags.contains("handshake"),
                    linkUp(line.link()),
                    new ConfigEpoch(line.epoch()),
                    line.slots(),
                    line.openSlots());
        } catch (IllegalArgumentException e) {
            throw new MalformedReply(
                    "CLUSTER NODES has a malformed line (" + e.getMessage() + ")", String.join(" ", fields));
        }
    }

    private static Set<String> flags(String field) {
        List<String> words = List.of(field.split(",", -1));
        Set<String> flags = new TreeSet<>(words);
        Check.that(flags.size() == words.size(), "a flag comes twice");
        Check.that(
                flags.stream().allMatch(flag -> FLAG.matcher(flag).matches()),
                "flags must be lower-case words with commas between them");
        return flags;
    }

    private static Health health(Set<String> flags) {
        if (flags.contains("fail")) {
            return Health.FAILED;
        }
        return flags.contains("fail?") ? Health.SUSPECTED : Health.OK;
    }

    private static boolean linkUp(String state) {
        Check.that(state.equals("connected") || state.equals("disconnected"), "link state is " + state);
        return state.equals("connected");
    }
}
