package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.PodTemplate;
import com.gomomento.valkey.operator.kubernetes.objects.VolumePods;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.function.Function;

/** Creates the Pod of one member. */
final class PodCreation {

    private PodCreation() {}

    /**
     * A server is more important than its metrics. So if the exporter's password file is missing, the pod is created without it, and is replaced
     * later.
     */
    static Creation create(
            OwnedWriter writer,
            ClusterDeclaration owner,
            CreateMember member,
            Optional<VolumePods.Mount> mount,
            Optional<String> avoided) {
        boolean logsIn;
        if (member.spec().server().exporter().isPresent()) {
            Answer answer = writer.fetch(ResourceKind.SECRET, Names.access(owner.key()));
            if (!answer.conclusive()) {
                return new Creation.Failed(answer.asResult());
            }
            logsIn = answer.body().at("data").text(AclFile.EXPORTER_PASSWORDS).isPresent();
        } else {
            logsIn = false;
        }
        return withAllowedIds(member.spec().podOptions(), fixedIds -> {
            Pod pod = PodTemplate.pod(owner, member, mount, fixedIds, logsIn);
            return writer.create(
                    ResourceKind.POD,
                    owner,
                    avoided.map(machine -> PodTemplate.awayFrom(machine, pod)).orElse(pod));
        });
    }

    /** Creates a pod with the operator's user and group. If an admission policy refuses them, and the spec names none, the platform chooses. */
    static Creation withAllowedIds(PodOptions options, Function<Boolean, Creation> create) {
        Creation creation = create.apply(true);
        return refusesIds(creation) && options.ids().isEmpty() ? create.apply(false) : creation;
    }

    static boolean refusesIds(Creation creation) {
        return creation instanceof Creation.Failed(ActionResult.Rejected(String words))
                && PodTemplate.IDS.stream().anyMatch(words::contains);
    }
}
