package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.plan.AdmissionRefusal;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends each patch of an existing pod as a dry run first (ADR 66). Admission may change a pod's spec with any write, even with a label. The
 * kubelet then restarts a container whose image has changed, whatever the {@code restartPolicy} is, and its data is gone.
 */
public final class PodPatches {

    private static final int UNPROCESSABLE = 422;

    /** The rule of {@code deploy/confinement.yaml} that refuses a write after admission has changed an image. */
    private static final String CONFINED = "pod-images: ";

    private PodPatches() {}

    /** Sends a merge patch to an object of any kind, or to its subresource. One that could restart a pod is answered with an {@link AdmissionRefusal}. */
    public static Answer merge(
            ApiServer api, ResourceKind kind, ObjectName name, String subresource, Map<String, ?> body) {
        String path = kind.path(name) + subresource + OwnedWriter.MANAGER;
        return kind == ResourceKind.POD || kind == ResourceKind.MOVER
                ? guarded(api, name, false, query -> api.merge(path + query, body))
                : api.merge(path, body);
    }

    /** Like {@link #merge}, for the subresource {@code resize}. */
    static Answer resize(ApiServer api, ObjectName pod, Map<String, ?> body) {
        String path = ResourceKind.POD.path(pod) + "/resize" + OwnedWriter.MANAGER;
        return guarded(api, pod, true, query -> api.mergeByName(path + query, body));
    }

    private static Answer guarded(ApiServer api, ObjectName name, boolean resizes, Function<String, Answer> send) {
        Answer before = api.get(ResourceKind.POD.path(name));
        if (!before.successful()) {
            return before;
        }
        Answer tried = send.apply("&dryRun=All");
        boolean changesSpec = tried.successful()
                ? !restartsFor(tried.body()).equals(restartsFor(before.body()))
                : tried.words().contains(CONFINED) || (!resizes && isSpecInvalid(tried));
        if (changesSpec) {
            String reason = AdmissionRefusal.of(name.name(), images(before.body()));
            return new Answer.Reply(UNPROCESSABLE, new KubeObject(Map.of("message", reason)));
        }
        return tried.successful() ? send.apply("") : tried;
    }

    /** Returns the fields that may change in an existing pod, and for which a kubelet ends a container. */
    private static List<Object> restartsFor(KubeObject pod) {
        return List.of(images(pod), pod.at("spec").number("activeDeadlineSeconds"));
    }

    private static List<String> images(KubeObject pod) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> pod.at("spec").objects(list).stream())
                .map(container -> container.text("image").orElse(""))
                .toList();
    }

    /** The patch has only metadata. So admission has changed a field that only a new pod can have, such as its pull secrets. */
    private static boolean isSpecInvalid(Answer refusal) {
        return refusal.code() == UNPROCESSABLE
                && refusal.body().at("details").objects("causes").stream()
                        .anyMatch(cause -> cause.text("field").orElse("").startsWith("spec"));
    }
}
