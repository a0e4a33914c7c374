package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.stream.Stream;

/** The keys that an unfinished move key by key has taken to its target. A new shard has such keys before it owns any slot. */
public final class MovedKeys {
    private MovedKeys() {}

    /** True if slots are open towards a member that does not answer, and no live member of its shard has their keys. */
    public static boolean areOutOfReach(Member target, Situation situation) {
        Shard shard = situation.shardOf(target);
        return shard.owner().isEmpty()
                && target.nodeId()
                        .filter(id -> !Succession.isLive(id, situation) && isTarget(id, situation))
                        .isPresent()
                && shard.live().stream()
                        .noneMatch(mate -> mate.holdsCopy() && mate.follows().equals(target.nodeId()))
                && shard.live().stream()
                        .filter(mate -> mate.follows().isEmpty())
                        .flatMap(MovedKeys::openSlots)
                        .allMatch(OpenSlot::outgoing);
    }

    private static boolean isTarget(NodeId id, Situation situation) {
        return situation.live().stream()
                .filter(Member::ownsSlots)
                .flatMap(MovedKeys::openSlots)
                .anyMatch(open -> open.outgoing() && open.peer().equals(id));
    }

    private static Stream<OpenSlot> openSlots(LiveMember live) {
        return live.self().openSlots().stream();
    }
}
