package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.pods.RetireRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;

/**
 * A shard that is to leave is taken for drained as soon as any one node gives its members no slots. That
 * node may be new, cut off, or late.
 */
final class ScaleInByOneView implements Rule.Repair {

    private final Rule others = new RetireRule();

    @Override
    public void apply(Situation situation, Draft draft) {
        others.apply(situation, draft);
        if (situation.live().isEmpty() || !situation.formed()) {
            return;
        }
        situation.live().forEach(witness -> retire(witness.report().view(), situation, draft));
    }

    private static void retire(Beliefs topology, Situation situation, Draft draft) {
        for (Shard shard : situation.shards().values()) {
            List<Member> standing = shard.standing();
            boolean drained = standing.stream()
                    .allMatch(member -> member.nodeId()
                            .flatMap(topology::of)
                            .map(MemberBelief::slots)
                            .orElse(SlotSet.EMPTY)
                            .isEmpty());
            if (!shard.wanted() && drained) {
                for (Member member : standing) {
                    member.pod().ifPresent(pod -> draft.act(new KubernetesAction.DeletePod(pod, 30)));
                }
            }
        }
    }
}
