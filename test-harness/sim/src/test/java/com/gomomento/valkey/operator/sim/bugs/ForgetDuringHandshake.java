package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whoever is in a view and not in the operator's own list is taken for a leftover and forgotten: also a newcomer whose
 * handshake is under way, and whose entry therefore has a made-up id.
 */
final class ForgetDuringHandshake implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        Set<NodeId> listed = situation.members().values().stream()
                .flatMap(member -> member.record().status().nodeId().stream())
                .collect(Collectors.toSet());
        for (LiveMember teller : situation.live()) {
            for (MemberBelief line : teller.report().view().all()) {
                if (!listed.contains(line.id()) && !line.id().equals(teller.id())) {
                    draft.act(new ValkeyAction.Forget(teller.name(), teller.id(), line.id(), Optional.empty(), false));
                }
            }
        }
    }
}
