package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.NodeTimeout;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.RejoinDelay;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a primary refuses clients for 5 s, because it has seen no majority: in a new cluster before it got its slots, or with one or two
 * shards after a takeover or a network partition.
 *
 * <p>Action: lower {@code cluster-node-timeout} on such a primary, which cuts the wait to 0.5 s, and set it back as soon as it serves.
 *
 * <p>Evidence: no member is silent, and the primary sees each slot at its owner, so it has nothing left to learn. In a new cluster it need
 * only be its own shard's owner. Too few primaries have the short time-out to cause an election. A time-out that the user has set is left
 * alone.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S3, S5.
 */
public final class RejoinDelayRule implements Rule.Repair {

    private static final int MOST_SHARDS = 2;

    @Override
    public void apply(Situation situation, Draft draft) {
        // A primary is called failed only if most primaries miss it. With one or two shards, that can't happen.
        long room = situation.shards().size() <= MOST_SHARDS
                ? MOST_SHARDS
                : situation.shards().size() / 2;
        room -= situation.live().stream().filter(RejoinDelay.SHORT::isOf).count();
        for (LiveMember member : situation.live()) {
            boolean isShort = RejoinDelay.SHORT.isOf(member);
            if (!waitsInVain(member, situation)) {
                change(member, RejoinDelay.SHORT, RejoinDelay.USUAL, draft);
            } else if (!isShort && room > 0) {
                room--;
                change(member, RejoinDelay.USUAL, RejoinDelay.SHORT, draft);
            }
            if (isShort) {
                draft.wakeWhenNoticed();
            }
        }
    }

    private static void change(LiveMember member, RejoinDelay from, RejoinDelay to, Draft draft) {
        if (from.isOf(member)) {
            draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), to.directives()));
        }
    }

    private static boolean waitsInVain(LiveMember primary, Situation situation) {
        return !primary.serves()
                && primary.ownsSlots()
                && !situation.spec().isStandalone()
                && (isOfNewCluster(primary, situation)
                        || (isSmallAndFast(primary, situation) && knowsAllOwners(primary, situation)))
                && !situation.slotsMove()
                && situation.members().values().stream().noneMatch(Member::unheard)
                && !hasUsersTimeout(primary, situation);
    }

    private static boolean isOfNewCluster(Member primary, Situation situation) {
        return situation.cluster().published().map(ClusterStatus::state).equals(Optional.of(ClusterState.CREATING))
                && primary.start().isEmpty()
                && situation.shardOf(primary).owner().filter(primary::is).isPresent();
    }

    private static boolean isSmallAndFast(LiveMember primary, Situation situation) {
        return situation.hasBeenActive()
                && situation.spec().failover().isFast()
                && Math.max(
                                situation.shards().size(),
                                Succession.voters(primary).size())
                        <= MOST_SHARDS;
    }

    private static boolean knowsAllOwners(LiveMember primary, Situation situation) {
        List<MemberBelief> voters = Succession.voters(primary);
        return voters.stream().mapToInt(line -> line.slots().size()).sum() == SlotSet.COUNT
                && voters.stream()
                        .allMatch(line -> line.health() == MemberBelief.Health.OK
                                && situation
                                        .standing(line.id())
                                        .filter(owner -> owner.slots().equals(line.slots()))
                                        .isPresent());
    }

    private static boolean hasUsersTimeout(Member member, Situation situation) {
        return member.pod().stream()
                .flatMap(pod -> situation.usersDirectives(pod).stream())
                .anyMatch(NodeTimeout.DIRECTIVE::equals);
    }
}
