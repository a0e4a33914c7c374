package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.NodeTimeout;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.RejoinDelay;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import java.util.List;

/**
 * Gap: the primaries of one or two shards refuse clients for 5 s after a takeover or a cut, because they have seen no majority.
 *
 * <p>Action: lower {@code cluster-node-timeout} on such a primary, which cuts the wait to 0.5 s, and set it back as soon as it serves.
 *
 * <p>Evidence: no member is silent, and the primary sees each slot at its owner, so it has nothing left to learn. So few primaries
 * can hold no election, however short the time-out is. A time-out that the user has set is left alone.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S3, S5.
 */
public final class RejoinDelayRule implements Rule.Repair {

    private static final int MOST_SHARDS = 2;

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Member member : situation.live()) {
            if (waitsInVain(member, situation)) {
                change(member, RejoinDelay.USUAL, RejoinDelay.SHORT, draft);
            } else {
                change(member, RejoinDelay.SHORT, RejoinDelay.USUAL, draft);
            }
            if (RejoinDelay.SHORT.isOf(member)) {
                draft.wakeWhenNoticed();
            }
        }
    }

    private static void change(Member member, RejoinDelay from, RejoinDelay to, Draft draft) {
        if (from.isOf(member)) {
            draft.act(new ValkeyAction.SetDirectives(member.name(), member.liveId(), to.directives()));
        }
    }

    private static boolean waitsInVain(Member primary, Situation situation) {
        return !primary.serves()
                && primary.ownsSlots()
                && situation.hasBeenActive()
                && !situation.spec().isStandalone()
                && situation.spec().failover().isFast()
                && situation.shards().size() <= MOST_SHARDS
                && !situation.slotsMove()
                && situation.members().values().stream().noneMatch(Member::unheard)
                && Succession.voters(primary).size() <= MOST_SHARDS
                && knowsAllOwners(primary, situation)
                && !hasUsersTimeout(primary, situation);
    }

    private static boolean knowsAllOwners(Member primary, Situation situation) {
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
