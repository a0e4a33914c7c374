package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.TreeMap;

/** A Service becomes a load balancer, whoever the servers let in. */
final class OpenWithoutPasswords implements Rule.Repair {
    @Override
    public void apply(Situation situation, Draft draft) {
        KubernetesView view = situation.cluster().kubernetes();
        ServiceOptions open = new ServiceOptions(ServiceOptions.Type.LOAD_BALANCER, new TreeMap<>(), List.of());
        view.aclFile()
                .ifPresent(_ -> draft.act(new ClientAction.Write(
                        new ClientObject.Service(ServiceName.PRIMARY, open, new TreeMap<>(), ""),
                        view.clientObjects())));
    }
}
