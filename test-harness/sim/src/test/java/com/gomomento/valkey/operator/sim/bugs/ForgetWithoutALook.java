package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/** A node whose pod has ended is forgotten as an empty one, without a look at the slots that the others still give it. */
final class ForgetWithoutALook implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        situation.lostById().forEach((dead, member) -> {
            boolean followed = situation.followed().contains(dead);
            boolean gone = member.pod().map(PodView::finished).orElse(true);
            for (LiveMember teller : situation.live()) {
                if (gone && !followed && teller.report().view().lists(dead)) {
                    draft.act(new ValkeyAction.Forget(
                            teller.name(), teller.id(), dead, Optional.of(member.name()), false));
                }
            }
        });
    }
}
