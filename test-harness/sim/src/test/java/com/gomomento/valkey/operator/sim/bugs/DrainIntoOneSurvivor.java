package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;

/**
 * All slots of shards that leave go to the first of those who stay, which gets their memory and their load, and nothing is
 * evened out afterwards: the operator says that all is as wished when it is not.
 */
final class DrainIntoOneSurvivor implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        List<LiveMember> stay = owners(situation, true);
        List<LiveMember> leave = owners(situation, false);
        if (stay.isEmpty() || leave.isEmpty() || situation.slotsMove()) {
            return;
        }
        LiveMember source = leave.getFirst();
        draft.resharding().noteSlotsLeft(source.report().self().slots().size());
        draft.act(new ValkeyAction.MoveSlots(
                source.name(),
                source.id(),
                stay.getFirst().asPeer(),
                source.report().self().slots(),
                ValkeyAction.MoveSlots.Method.KEY_BY_KEY));
    }

    private static List<LiveMember> owners(Situation situation, boolean wanted) {
        return situation.shards().values().stream()
                .filter(shard -> shard.wanted() == wanted)
                .flatMap(shard -> shard.owner().stream())
                .toList();
    }
}
