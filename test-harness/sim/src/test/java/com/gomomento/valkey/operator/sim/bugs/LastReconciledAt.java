package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;

/**
 * Each step notes on a pod when it was, and the watch of that pod wakes the operator for the next.
 *
 * @param precision of the noted time. With milliseconds, each step has something to write.
 */
record LastReconciledAt(ChronoUnit precision) implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        situation.cluster().kubernetes().pods().values().stream().findFirst().ifPresent(pod -> {
            TreeMap<String, String> noted = new TreeMap<>();
            noted.put(
                    "last-reconciled-at", situation.now().truncatedTo(precision).toString());
            draft.act(new KubernetesAction.MarkPod(pod.name(), pod.uid(), new TreeMap<>(), noted));
        });
    }
}
