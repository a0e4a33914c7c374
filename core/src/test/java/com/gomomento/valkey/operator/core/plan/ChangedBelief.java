package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.util.List;
import java.util.Optional;

/** Copies a line of {@code CLUSTER NODES} with one field changed. */
final class ChangedBelief {

    private ChangedBelief() {}

    static MemberBelief withoutLink(MemberBelief line) {
        return copy(line, line.hostname(), false, line.slots(), line.openSlots());
    }

    static MemberBelief withHostname(MemberBelief line, String hostname) {
        return copy(line, Optional.of(hostname), line.linkUp(), line.slots(), line.openSlots());
    }

    static MemberBelief withSlots(MemberBelief line, SlotSet slots) {
        return copy(line, line.hostname(), line.linkUp(), slots, line.openSlots());
    }

    static MemberBelief withOpenSlots(MemberBelief line, List<OpenSlot> open) {
        return copy(line, line.hostname(), line.linkUp(), line.slots(), open);
    }

    private static MemberBelief copy(
            MemberBelief line, Optional<String> hostname, boolean linkUp, SlotSet slots, List<OpenSlot> open) {
        return new MemberBelief(
                line.id(),
                line.ip(),
                hostname,
                line.role(),
                line.primary(),
                line.health(),
                line.handshake(),
                linkUp,
                line.epoch(),
                slots,
                open);
    }
}
