package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.config.SafeCopiesRule;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.peers.FollowRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.Optional;

/** A new replica copies its primary at once, whatever memory the primary has. The kernel ends a full one that clients write to. */
final class CopyWithoutRoom implements Rule.Repair {

    /** SafeCopiesRule would make the primary put the copy off, so this operator lacks that rule, too. */
    static Planning planning() {
        Rule.Repair nothing = (_, _) -> {};
        return HistoricalBug.with(Map.of(FollowRule.class, new CopyWithoutRoom(), SafeCopiesRule.class, nothing));
    }

    @Override
    public void apply(Situation situation, Draft draft) {
        situation
                .shards()
                .values()
                .forEach(shard -> shard.owner()
                        .ifPresent(owner -> shard.live().stream()
                                .filter(member -> !member.is(owner) && follows(member, owner, situation))
                                .forEach(member -> draft.act(
                                        new ValkeyAction.Replicate(member.name(), member.id(), owner.id())))));
    }

    private static boolean follows(LiveMember member, LiveMember owner, Situation situation) {
        return situation.believedSlots(member.id()).isEmpty()
                && !member.follows().equals(Optional.of(owner.id()))
                && situation.views().stream()
                        .allMatch(view -> view.beliefs().knows(member.id())
                                && view.beliefs().knows(owner.id()));
    }
}
