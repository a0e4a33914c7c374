package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.List;
import java.util.Optional;

/**
 * The members that were made for one shard. A member's ValkeyNode says which shard that is, never gossip.
 *
 * @param id position in the spec
 * @param wanted whether the spec has this shard, or it keeps its slots until the cluster has its first volumes. Otherwise it is
 *     drained and removed.
 * @param members all members, by seat
 * @param live members that answer
 * @param standing members that are not lost
 * @param seats in ascending order
 * @param filledSeats seats with a member that may stay
 * @param replaced members that leave as soon as another has taken their place
 * @param owner the live primary that serves the shard's slots. If several say so, it is the one with the highest config epoch.
 *     Empty while some view gives these slots to a silent node with a higher config epoch
 * @param lead the owner or, in a shard without slots, the live member that is to get them. Empty while the slots are believed to
 *     belong to a node that is not live
 */
public record Shard(
        ShardId id,
        boolean wanted,
        List<Member> members,
        List<LiveMember> live,
        List<Member> standing,
        List<Seat> seats,
        List<Seat> filledSeats,
        List<Member> replaced,
        Optional<LiveMember> owner,
        Optional<LiveMember> lead) {

    /** Returns a shard that is not in the spec and has no members. */
    public static Shard empty(ShardId id) {
        return new Shard(
                id,
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the slots that the owner says it serves; none without an owner. */
    public SlotSet slots() {
        return owner.map(Member::slots).orElse(SlotSet.EMPTY);
    }

    /** True if the shard has filled seats, but none of its servers can start. */
    public boolean isBlocked(Situation situation) {
        return !filledSeats.isEmpty() && standing.stream().allMatch(situation::blocked);
    }

    /** True if a member of this shard is being replaced. */
    public boolean isReplacing() {
        return !replaced.isEmpty();
    }
}
