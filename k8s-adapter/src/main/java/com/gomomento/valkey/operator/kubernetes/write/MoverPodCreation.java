package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.PodSizes;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Optional;

/** Creates a pod without a server, which is a mover or the reader of a volume, in a form that its namespace accepts. */
final class MoverPodCreation {

    private MoverPodCreation() {}

    interface Template {
        Pod pod(ClusterDeclaration owner, ResourceRequirements resources, boolean fixedIds);
    }

    /** Tries one size after the other. Only a refusal leads to another try, because after any other answer the pod may exist. */
    static ActionResult create(OwnedWriter writer, ClusterDeclaration owner, PodSizes sizes, Template template) {
        Creation creation = PodIdentity.orEarlier(
                writer,
                owner,
                owner.podOptions().usable(),
                options -> PodCreation.withAllowedIds(
                        options,
                        fixedIds -> writer.create(
                                ResourceKind.MOVER,
                                owner,
                                template.pod(owner.withPodOptions(options), sizes.resources(), fixedIds))));
        ActionResult result = creation.asResult(_ -> new ActionResult.AlreadyDone());
        Optional<PodSizes> others =
                result instanceof ActionResult.Rejected(String words) ? sizes.after(words) : Optional.empty();
        return others.map(next -> create(writer, owner, next, template)).orElse(result);
    }
}
