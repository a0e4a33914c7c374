package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.Ledger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Slots that nobody owns, although some view gives them to a live node. That node itself says that it doesn't have them.
 *
 * <p>It happens like this. A node claimed the slots with a higher epoch, so their owner gave them up. Then the node died before
 * all others had heard of its claim. Those still believe in the earlier owner, and gossip never corrects that.
 *
 * <p>Slots that are just moving look the same for a while, because views are taken one after the other. So slots count as
 * ownerless only after 20 s.
 */
public final class OrphanedSlots {

    /** After this time gossip has reached every node, and every planned failover is long over. */
    private static final Duration SETTLED = Duration.ofSeconds(20);

    private OrphanedSlots() {}

    /** Returns the slots that look orphaned in what was just seen. */
    static SlotSet of(List<View> views, Map<NodeId, Member> standing, Collection<LiveMember> live) {
        SlotSet disowned = SlotSet.EMPTY;
        SlotSet others = SlotSet.union(live.stream().map(Member::slots).toList());
        for (View view : views) {
            for (MemberBelief line : view.beliefs().all()) {
                Member subject = standing.get(line.id());
                if (subject != null && subject.live()) {
                    disowned = disowned.plus(line.slots().minus(subject.slots()));
                } else {
                    others = others.plus(line.slots());
                }
            }
        }
        return disowned.minus(others);
    }

    /** Returns what to remember: the slots, and since when exactly these have looked orphaned. */
    public static Optional<Ledger.Disowned> next(SlotSet disowned, Optional<Ledger.Disowned> before, Instant now) {
        return disowned.isEmpty()
                ? Optional.empty()
                : before.filter(known -> known.slots().equals(disowned))
                        .or(() -> Optional.of(new Ledger.Disowned(disowned, now)));
    }

    /** Returns the slots if exactly these have looked orphaned for 20 s, otherwise none. */
    static SlotSet settled(SlotSet disowned, Optional<Ledger.Disowned> before, Instant now) {
        return before.filter(known -> known.slots().equals(disowned)
                        && !known.since().plus(SETTLED).isAfter(now))
                .map(Ledger.Disowned::slots)
                .orElse(SlotSet.EMPTY);
    }
}
