package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.slots.ClaimRule;

/** A cluster without any slot counts as a new one, whatever it was before, and is formed empty as if nothing had been there. */
final class RebornInSilence implements Rule.Repair {

    private final Rule others = new ClaimRule();

    @Override
    public void apply(Situation situation, Draft draft) {
        boolean allThere = situation.shards().values().stream()
                .allMatch(shard -> !shard.wanted()
                        || shard.live().size() >= situation.spec().membersPerShard());
        if (!situation.formed() || !situation.cluster().free().equals(SlotSet.ALL) || !allThere) {
            others.apply(situation, draft);
            return;
        }
        for (Shard shard : situation.shards().values()) {
            shard.lead()
                    .ifPresent(member -> draft.act(new ValkeyAction.ClaimSlots(
                            member.name(),
                            member.id(),
                            SlotSet.share(shard.id().index(), situation.spec().shards()),
                            new ConfigEpoch(1L + shard.id().index()))));
        }
    }
}
