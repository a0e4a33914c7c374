package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;

/**
 * A node is forgotten as soon as its pod is being deleted. Until the process has really ended its gossip brings it back, and
 * the others list it for ever.
 */
final class ForgetWhileThePodEnds implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        situation.lostById().forEach((leaving, member) -> {
            boolean ends = member.pod().filter(PodView::terminating).isPresent();
            boolean used = situation.followed().contains(leaving)
                    || !situation.believedSlots(leaving).isEmpty();
            for (LiveMember teller : situation.live()) {
                if (ends && !used && teller.report().view().lists(leaving)) {
                    draft.act(new ValkeyAction.Forget(
                            teller.name(), teller.id(), leaving, Optional.of(member.name()), false));
                }
            }
        });
    }
}
