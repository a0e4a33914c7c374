package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.OwnedWriter.Creation;

/** Creates the Pod of one member. */
final class PodCreation {

    private PodCreation() {}

    static Creation create(OwnedWriter writer, ClusterDeclaration owner, CreateMember member) {
        ObjectName name = Names.member(owner.key(), member.name());
        Creation creation = writer.create(ResourceKind.POD, owner, name, PodTemplate.pod(owner, member));
        if (creation instanceof Creation.Failed(ActionResult.Rejected(String words))
                && PodTemplate.IDS.stream().anyMatch(words::contains)) {
            return writer.create(ResourceKind.POD, owner, name, PodTemplate.pod(owner, member, false));
        }
        return creation;
    }
}
