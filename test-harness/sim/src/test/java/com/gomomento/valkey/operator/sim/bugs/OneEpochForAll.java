package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/**
 * Fresh primaries claim their slots all with one config epoch. When two of them ever claim the same slot, nothing tells which
 * claim is the later one.
 */
final class OneEpochForAll implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        int shards = situation.spec().shards();
        boolean allThere = situation.shards().values().stream()
                .allMatch(shard -> shard.live().size() >= situation.spec().membersPerShard());
        if (!situation.cluster().free().equals(SlotSet.ALL) || !allThere) {
            return;
        }
        if (!situation.formed()) {
            draft.act(new KubernetesAction.MarkFormed());
            return;
        }
        for (Shard shard : situation.shards().values()) {
            Optional<LiveMember> lead = shard.lead();
            lead.ifPresent(member -> draft.act(new ValkeyAction.ClaimSlots(
                    member.name(), member.id(), SlotSet.share(shard.id().index(), shards), new ConfigEpoch(1))));
        }
    }
}
