package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;

/**
 * The successor of a primary that is to be replaced is made primary as soon as it follows it: whether it has received the data
 * set yet is not asked, and what it lacks is lost with the old one.
 */
final class PromoteUnsynced implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            shard.owner()
                    .ifPresent(owner -> shard.live().stream()
                            .filter(member ->
                                    member.follows().filter(owner.id()::equals).isPresent())
                            .filter(member -> situation.inputs().isUpToDate(member)
                                    && !situation.inputs().isUpToDate(owner))
                            .findFirst()
                            .ifPresent(heir -> draft.disrupt(new ValkeyAction.Failover(
                                    heir.name(), heir.id(), owner.id(), ValkeyAction.Failover.Mode.GRACEFUL))));
        }
    }
}
