package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A shard, or a second primary in a shard, as a party to the distribution of slots.
 *
 * @param shard the shard
 * @param member the shard's lead, if it has one; or another member of the shard that owns slots beside the owner
 * @param slots the slots that it has. No two holders have the same slot.
 * @param stays whether it is to have a share: the shard is in the spec, and this member leads it
 */
public record SlotHolder(Shard shard, Optional<LiveMember> member, SlotSet slots, boolean stays) {

    /**
     * Returns all holders, by shard. A shard has one owner, but a second holder if another of its members has claimed slots, too.
     */
    public static List<SlotHolder> of(Situation situation) {
        List<SlotHolder> holders = new ArrayList<>();
        SlotSet dealt = SlotSet.EMPTY;
        for (Shard shard : situation.shards().values()) {
            SlotSet held = held(shard, situation).minus(dealt);
            dealt = dealt.plus(held);
            holders.add(new SlotHolder(
                    shard,
                    shard.lead(),
                    held,
                    shard.id().index() < situation.spec().shards()));
        }
        for (LiveMember member : situation.live()) {
            Shard shard = situation.shardOf(member);
            if (member.ownsSlots() && !shard.owner().equals(Optional.of(member))) {
                SlotSet held = member.slots().minus(dealt);
                dealt = dealt.plus(held);
                holders.add(new SlotHolder(shard, Optional.of(member), held, false));
            }
        }
        return holders;
    }

    /** True if this is a member that owns slots beside its shard's lead. */
    public boolean isSecondPrimary() {
        return !member.equals(shard.lead());
    }

    /** Returns the slots of a shard: those of its owner or, while none is live, those that views give to its members. */
    private static SlotSet held(Shard shard, Situation situation) {
        return shard.owner().isPresent()
                ? shard.slots()
                : SlotSet.union(shard.members().stream()
                        .flatMap(member -> member.nodeId().stream())
                        .map(situation::believedSlots)
                        .toList());
    }
}
