package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@code CLUSTER NODES} or of {@code nodes.conf}. It is in core, because the program that reads volumes has no adapter.
 *
 * <p>A line is {@code id address flags primary ping-sent pong-received epoch link slots...}. The address is
 * {@code ip:port@busport[,hostname[,aux=value...]]}; the ip is missing if it is unknown. Slots are {@code 5},
 * {@code 0-99}, {@code [77->-id]} (moving out) or {@code [77-<-id]} (moving in). Ids, flags and the state of the link may be any
 * words, because the source of an import may be another program than Valkey.
 *
 * @param hostname what the node announces, if anything
 * @param primary the id of the primary that a replica follows
 * @param openSlots slots that are migrating or importing; only a node's line about itself shows them
 */
public record NodeLine(
        String id,
        Optional<String> ip,
        int port,
        Optional<String> hostname,
        List<String> flags,
        Optional<String> primary,
        long epoch,
        String link,
        SlotSet slots,
        List<OpenSlot> openSlots) {

    /** How many fields come before the slots. */
    public static final int FIXED_FIELDS = 8;

    private static final Pattern OPEN_SLOT = Pattern.compile("\\[(\\d{1,5})-([<>])-([0-9a-f]{40})]");
    private static final Pattern SLOTS = Pattern.compile("\\d{1,5}(-\\d{1,5})?");
    private static final Pattern PORTS = Pattern.compile("(\\d{1,5})(@\\d{1,5})?");
    private static final int MOST_DIGITS = 19;

    /**
     * Reads the words of a line.
     *
     * @throws IllegalArgumentException if they have another form
     */
    public static NodeLine parse(List<String> fields) {
        Check.that(fields.size() >= FIXED_FIELDS, "fields are missing");
        String[] names = fields.get(1).split(",", -1);
        // An IPv6 address contains colons, the port doesn't. So the last colon separates them.
        int colon = names[0].lastIndexOf(':');
        Matcher ports = PORTS.matcher(names[0].substring(colon + 1));
        Check.that(colon >= 0 && ports.matches(), "address is not ip:port@busport");
        List<SlotRange> ranges = new ArrayList<>();
        List<OpenSlot> open = new ArrayList<>();
        for (String slots : fields.subList(FIXED_FIELDS, fields.size())) {
            Matcher openSlot = OPEN_SLOT.matcher(slots);
            if (openSlot.matches()) {
                open.add(new OpenSlot(
                        Integer.parseInt(openSlot.group(1)),
                        openSlot.group(2).equals(">"),
                        new NodeId(openSlot.group(3))));
            } else {
                Check.that(SLOTS.matcher(slots).matches(), "'" + slots + "' is not a slot range");
                ranges.add(SlotRange.parse(slots));
            }
        }
        String epoch = fields.get(6);
        Check.that(Check.isDigits(epoch, MOST_DIGITS), "'" + epoch + "' is not a whole number");
        return new NodeLine(
                fields.get(0),
                word(names[0].substring(0, colon)),
                Integer.parseInt(ports.group(1)),
                names.length < 2 ? Optional.empty() : word(names[1]),
                List.of(fields.get(2).split(",", -1)),
                fields.get(3).equals("-") ? Optional.empty() : Optional.of(fields.get(3)),
                Long.parseLong(epoch),
                fields.get(7),
                SlotSet.of(ranges),
                List.copyOf(open));
    }

    /** True for a primary, with or without slots. */
    public boolean isPrimary() {
        return flags.contains("master");
    }

    /** Returns the numbers of the {@link #openSlots}. */
    public SlotSet open() {
        return SlotSet.union(
                openSlots.stream().map(slot -> SlotSet.of(slot.slot())).toList());
    }

    private static Optional<String> word(String text) {
        return text.isBlank() || text.equals("?") ? Optional.empty() : Optional.of(text);
    }
}
