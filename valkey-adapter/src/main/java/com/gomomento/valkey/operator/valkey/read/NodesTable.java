package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the answer of one node to {@code CLUSTER NODES}. If any part is malformed, the whole answer is dropped.
 *
 * <p>A line is {@code id address flags primary ping-sent pong-received epoch link slots...}. The address is
 * {@code ip:port@busport[,hostname[,aux=value...]]}; the ip is missing if it is unknown. Slots are {@code 5},
 * {@code 0-99}, {@code [77->-id]} (moving out) or {@code [77-<-id]} (moving in). Unknown flags are ignored, because
 * newer servers may add some.
 *
 * @param self the node that answered
 * @param view all lines, including the node's own
 */
public record NodesTable(NodeId self, Beliefs view) {

    private static final int FIXED_FIELDS = 8;
    private static final Pattern FLAG = Pattern.compile("[a-z_-]+\\??");
    private static final Pattern OPEN_SLOT = Pattern.compile("\\[(\\d{1,5})-([<>])-([0-9a-f]{40})]");
    private static final Pattern SLOTS = Pattern.compile("\\d{1,5}(-\\d{1,5})?");
    private static final Pattern PORTS = Pattern.compile("\\d{1,5}(@\\d{1,5})?");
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
            List<String> fields = new ArrayList<>(List.of(raw.split(" ", -1)));
            if (fields.size() < FIXED_FIELDS) {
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
            Line line = line(fields, known);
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

    private static Line line(List<String> fields, Known known) throws MalformedReply {
        String text = String.join(" ", fields);
        Line line = known.lines.get(text);
        return line != null ? line : known.lines.merge(text, new Line(member(fields)), (first, _) -> first);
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

    private static MemberBelief member(List<String> fields) throws MalformedReply {
        try {
            Set<String> flags = flags(fields.get(2));
            Address address = address(fields.get(1));
            List<SlotRange> ranges = new ArrayList<>();
            List<OpenSlot> open = new ArrayList<>();
            for (String slots : fields.subList(FIXED_FIELDS - 2, fields.size())) {
                Matcher openSlot = OPEN_SLOT.matcher(slots);
                if (openSlot.matches()) {
                    open.add(new OpenSlot(
                            Integer.parseInt(openSlot.group(1)),
                            openSlot.group(2).equals(">"),
                            new NodeId(openSlot.group(3))));
                } else {
                    ranges.add(range(slots));
                }
            }
            return new MemberBelief(
                    new NodeId(fields.get(0)),
                    address.ip(),
                    address.hostname(),
                    flags.contains("slave") ? Role.REPLICA : Role.PRIMARY,
                    fields.get(3).equals("-") ? Optional.empty() : Optional.of(new NodeId(fields.get(3))),
                    health(flags),
                    flags.contains("handshake"),
                    linkUp(fields.get(5)),
                    new ConfigEpoch(epoch(fields.get(4))),
                    SlotSet.of(ranges),
                    open);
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

    private static long epoch(String field) {
        Check.that(Check.isDigits(field, MOST_DIGITS), "'" + field + "' is not a whole number");
        return Long.parseLong(field);
    }

    private static SlotRange range(String slots) {
        Check.that(SLOTS.matcher(slots).matches(), "'" + slots + "' is not a slot range");
        int dash = slots.indexOf('-');
        int first = Integer.parseInt(dash < 0 ? slots : slots.substring(0, dash));
        return new SlotRange(first, dash < 0 ? first : Integer.parseInt(slots.substring(dash + 1)));
    }

    private static Address address(String field) {
        String[] parts = field.split(",", -1);
        // An IPv6 address contains colons, the port doesn't. So the last colon separates them.
        int colon = parts[0].lastIndexOf(':');
        Check.that(
                colon >= 0 && PORTS.matcher(parts[0].substring(colon + 1)).matches(), "address is not ip:port@busport");
        return new Address(word(parts[0].substring(0, colon)), parts.length < 2 ? Optional.empty() : word(parts[1]));
    }

    private static Optional<String> word(String text) {
        return text.isBlank() || text.equals("?") ? Optional.empty() : Optional.of(text);
    }

    private record Address(Optional<String> ip, Optional<String> hostname) {}
}
