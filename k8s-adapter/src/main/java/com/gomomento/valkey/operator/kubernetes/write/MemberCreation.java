package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.objects.VolumePods;
import com.gomomento.valkey.operator.kubernetes.write.OwnedWriter.Creation;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates a member: its ValkeyNode first, then its claim if it gets a new one, and its Pod last. If the ValkeyNode was already there, its
 * {@code status.podUID} tells whether the pod was ever created.
 *
 * <p>A lost pod is never created again, even if an old view asks for it. Its replacement gets a new name.
 */
record MemberCreation(OwnedWriter writer, VolumeWriter volumes, OnlyOperator operator) {

    ActionResult create(ClusterDeclaration owner, CreateMember member) {
        if (VolumePods.isOnOldVolume(member) && volumes.preparer().isEmpty()) {
            return MoverImage.UNKNOWN;
        }
        ObjectName name = Names.member(owner.key(), member.name());
        return switch (writer.create(ResourceKind.NODE, owner, name, OwnedObjects.node(owner, member))) {
            case Creation.Made(KubeObject node) -> afterRecord(owner, member, node);
            case Creation.Existed(KubeObject node)
            when node.terminating() -> OwnedWriter.terminating(ResourceKind.NODE, name);
            case Creation.Existed(KubeObject node) when node.at("status").has("podUID") -> podOfKnownMember(name, node);
            // An earlier attempt stopped after the ValkeyNode.
            case Creation.Existed(KubeObject node) -> afterRecord(owner, member, node);
            case Creation.Failed(ActionResult result) -> result;
        };
    }

    private ActionResult afterRecord(ClusterDeclaration owner, CreateMember member, KubeObject node) {
        return switch (member.volume().orElse(null)) {
            case null -> pod(owner, member, Optional.empty());
            case MemberVolume.Old old ->
                pod(owner, member, Optional.of(new VolumePods.Mount(old.start().volume(), volumes.preparer())));
            case MemberVolume.Empty empty ->
                onNewClaim(
                        owner,
                        member,
                        empty.unwritten().map(Volume::name).orElseGet(() -> Volume.nameOf(member.name(), node.uid())),
                        empty);
        };
    }

    private ActionResult onNewClaim(
            ClusterDeclaration owner, CreateMember member, String claim, MemberVolume.Empty volume) {
        ObjectName name = Names.member(owner.key(), member.name());
        Answer answer = writer.fetch(ResourceKind.POD, name);
        if (!answer.conclusive()) {
            return answer.asResult();
        }
        // A pod that exists has its volume, or has none. Nothing would use a new claim.
        return answer.successful()
                ? result(name, writer.existing(ResourceKind.POD, owner, name))
                : volumes.create(owner, member, claim, volume)
                        .orElseGet(
                                () -> pod(owner, member, Optional.of(new VolumePods.Mount(claim, Optional.empty()))));
    }

    private ActionResult pod(ClusterDeclaration owner, CreateMember member, Optional<VolumePods.Mount> mount) {
        PodOptions asked = member.spec().podOptions();
        Function<PodOptions, Creation> create = options -> PodCreation.create(
                writer, owner, member.withSpec(member.spec().withPodOptions(options)), mount, operator.toAvoid(member));
        boolean besideOldPod = writer.pods(owner).stream()
                .anyMatch(pod ->
                        member.replaces().equals(Optional.of(pod.name())) && !pod.finished() && !pod.terminating());
        return result(
                Names.member(owner.key(), member.name()),
                besideOldPod ? create.apply(asked) : PodIdentity.orEarlier(writer, owner, asked, create));
    }

    private static ActionResult result(ObjectName name, Creation creation) {
        return creation.asResult(pod ->
                pod.terminating() ? OwnedWriter.terminating(ResourceKind.POD, name) : new ActionResult.AlreadyDone());
    }

    private ActionResult podOfKnownMember(ObjectName name, KubeObject node) {
        Answer answer = writer.fetch(ResourceKind.POD, name);
        if (!(answer instanceof Answer.Reply)) {
            return answer.asResult();
        }
        boolean same = answer.successful()
                && answer.body().uid().equals(node.at("status").text("podUID").orElse(""))
                && !answer.body().terminating();
        return same
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Rejected(
                        "ValkeyNode " + name.name() + " has had its pod; a lost pod is replaced under a new name");
    }
}
