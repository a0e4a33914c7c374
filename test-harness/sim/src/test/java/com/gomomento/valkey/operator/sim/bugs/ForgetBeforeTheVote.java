package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/**
 * A node whose pod has ended is forgotten at once, slots and all. If it was a primary, its replicas need the others to know it:
 * who has forgotten a primary does not vote for its successor.
 */
final class ForgetBeforeTheVote implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        situation.lostById().forEach((dead, member) -> {
            for (LiveMember teller : situation.live()) {
                if (member.ended()
                        && teller.report().view().lists(dead)
                        && !teller.follows().equals(Optional.of(dead))) {
                    draft.act(new ValkeyAction.Forget(teller.name(), teller.id(), dead, Optional.empty(), true));
                }
            }
        });
    }
}
