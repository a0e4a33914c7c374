package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.ServiceNames;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.List;

/**
 * Gap: the Service, the ConfigMap or a Secret is missing or differs.
 *
 * <p>Action: write it. Credentials are created once and never overwritten. No pod is created while the Service of other servers would select it.
 * A standalone cluster does without the Service if its name is taken.
 *
 * <p>Evidence: what the cluster's UID owns.
 *
 * <p>Guard: the object is created only if it is missing, and changed only if the cluster's UID owns it.
 *
 * <p>Invariants: S14, S19.
 */
public final class SharedObjectsRule implements Rule.Repair {

    /** No watch reports the Services of others. */
    private static final Duration POLL = Duration.ofSeconds(2);

    @Override
    public void apply(Situation situation, Draft draft) {
        KubernetesView view = situation.cluster().kubernetes();
        boolean needsService = !view.servicePresent()
                && !ServiceNames.doesWithoutHeadless(situation, draft)
                && !ServiceNames.withholds(situation.metadata().key().name(), situation, draft);
        if (needsService) {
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

        List<String> shared = view.details().sharedServices();
        if (!shared.isEmpty()) {
            draft.because(
                    Reason.Kind.BLOCKED,
                    "no pod is created, because Service " + shared.getFirst()
                            + " would send the clients of other servers to it; add a label to the selector of that Service that only those servers have, or give this cluster another name");
            draft.wakeWithin(POLL);
        } else if (!situation.podsCanStart() || needsService) {
            draft.because(Reason.Kind.PROGRESS, "creating the Service, the ConfigMap and the Secrets");
        }
    }
}
