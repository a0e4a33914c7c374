package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;

/**
 * Gap: the Service, the ConfigMap or a Secret is missing or differs.
 *
 * <p>Action: write it. Credentials are created once and never overwritten.
 *
 * <p>Evidence: what the cluster's UID owns.
 *
 * <p>Guard: the object is created only if it is missing, and changed only if the cluster's UID owns it.
 *
 * <p>Invariants: S14, S19.
 */
public final class SharedObjectsRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        KubernetesView view = situation.cluster().kubernetes();
        if (!view.servicePresent()) {
            draft.act(new KubernetesAction.ApplyService());
        }
        if (!situation.serverConfigInPlace()) {
            draft.act(new KubernetesAction.ApplyServerConfig(ServerConfig.file()));
        }
        if (!view.credentialsStored()) {
            draft.act(new KubernetesAction.CreateCredentials());
        }
        situation.inputs().accessFile().ifPresent(file -> {
            if (view.aclFile().filter(file::equals).isEmpty()) {
                draft.act(new KubernetesAction.ApplyAclFile(file));
            }
        });

        if (!situation.podsCanStart() || !view.servicePresent()) {
            draft.because(Reason.Kind.PROGRESS, "creating the Service, the ConfigMap and the Secrets");
        }
    }
}
