package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;

/**
 * An operator that has just started believes what the status says: Creating means that an earlier process was cut off in the
 * middle, so everything is removed and creation begins again. The status may be older than the cluster, which serves already.
 */
final class StoredPhase implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        boolean justStarted = situation.ledger().lastGood().isEmpty();
        boolean creating = situation
                .cluster()
                .published()
                .filter(status -> status.state() == ClusterState.CREATING)
                .isPresent();
        if (justStarted && creating) {
            for (PodView pod : situation.cluster().kubernetes().pods().values()) {
                draft.act(new KubernetesAction.DeletePod(pod, 0));
            }
        }
    }
}
