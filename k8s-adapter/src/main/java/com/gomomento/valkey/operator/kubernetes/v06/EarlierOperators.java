package com.gomomento.valkey.operator.kubernetes.v06;

import com.gomomento.valkey.operator.kubernetes.KubernetesUnavailableException;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds pods of operators that must not work beside this one, because they keep clusters in another format. Today's pods have two
 * labels. Those of v0.6 have only the first, and those of the first builds of 0.7 only the second.
 */
public record EarlierOperators(ApiServer api, InstantSource clock) {

    private static final List<String> SELECTORS =
            List.of("app=valkey-operator,!app.kubernetes.io/name", "app.kubernetes.io/name=valkey-operator,!app");
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /** Returns the names of such pods that may still run. */
    public List<String> beside(ObjectName self) throws KubernetesUnavailableException {
        List<String> names = new ArrayList<>();
        for (String selector : SELECTORS) {
            // Other programs may have such a label, but not in a Deployment with this service account.
            Answer answer = api.get(ResourceKind.POD.path(self.namespace(), selector + ",pod-template-hash")
                    + "&fieldSelector=spec.serviceAccountName%3Dvalkey-operator");
            if (!answer.successful() && !answer.forbidden()) {
                throw new KubernetesUnavailableException(
                        "the pods of namespace " + self.namespace() + " can't be listed: " + answer.words());
            }
            answer.body().objects("items").stream()
                    .filter(pod -> mayRun(pod) && !isCopyOf(self, pod))
                    .forEach(pod -> names.add(pod.objectName().name()));
        }
        return names;
    }

    /** A deleted pod stays listed while its Kubernetes node is lost. So it counts only until its grace period ends. */
    private boolean mayRun(KubeObject pod) {
        return !ENDED.contains(pod.at("status").text("phase").orElse(""))
                && pod.metadata()
                        .time("deletionTimestamp")
                        .map(deadline -> deadline.isAfter(clock.instant()))
                        .orElse(true);
    }

    /** After {@code kubectl set image} on an old Deployment, this operator's own pods have the old labels. */
    private static boolean isCopyOf(ObjectName self, KubeObject pod) {
        return pod.metadata()
                .text("generateName")
                .filter(self.name()::startsWith)
                .isPresent();
    }
}
