package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;

/** The Service leads to a replica, as a selector on a label that is late would. */
final class RouteByLabel implements Rule.Repair {
    @Override
    public void apply(Situation situation, Draft draft) {
        ClientObjects seen = situation.cluster().kubernetes().clientObjects();
        situation.live().stream()
                .filter(member -> member.follows().isPresent()
                        && seen.slice(ServiceName.PRIMARY).isPresent())
                .findFirst()
                .ifPresent(member -> draft.act(new ClientAction.Write(
                        ClientObject.EndpointSlice.ofPrimary(
                                member.name(), member.asPeer().ip(), new Term(1, member.id())),
                        seen)));
    }
}
