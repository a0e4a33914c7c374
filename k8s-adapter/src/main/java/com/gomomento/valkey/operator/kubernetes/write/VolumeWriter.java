package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.PodSizes;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import com.gomomento.valkey.operator.kubernetes.objects.VolumePods;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Writes the claims of members, and the pods that read them. A claim may have no owner, so each change of one names the version that was
 * seen.
 */
public record VolumeWriter(ApiServer api, Mirror mirror, OwnedWriter writer, MoverImage image) {

    public ActionResult run(ClusterDeclaration owner, VolumeAction action) {
        return switch (action) {
            case VolumeAction.Mark mark -> mark(owner, mark);
            case VolumeAction.Grow grow -> grow(owner, grow);
            case VolumeAction.Delete(Volume volume, List<NodeName> _) ->
                writer.deleteUnchanged(
                        ResourceKind.CLAIM, name(owner, volume.name()), volume.uid(), volume.version(), Map.of());
            case VolumeAction.Read read ->
                image.get().map(known -> read(owner, read, known)).orElse(MoverImage.UNKNOWN);
            case VolumeAction.DeleteReader(VolumeReader reader) ->
                writer.delete(
                        ResourceKind.MOVER,
                        Names.volumeReader(owner.key(), reader.volume()),
                        reader.uid(),
                        Map.of("gracePeriodSeconds", 0));
        };
    }

    /** Returns the image that prepares an old volume; empty if it is unknown. */
    Optional<String> preparer() {
        return image.get();
    }

    /** Creates the claim of a new member, or takes that of an earlier try. Returns a result if its pod is not to be created now. */
    Optional<ActionResult> create(
            ClusterDeclaration owner, CreateMember member, String claim, MemberVolume.Empty volume) {
        if (volume.unwritten().isPresent()) {
            Volume earlier = volume.unwritten().get();
            if (VolumeNotes.isTakenBy(earlier, member.name())) {
                return Optional.empty();
            }
            ActionResult taken =
                    mark(owner, new VolumeAction.Mark(earlier, VolumeNotes.ofNextTry(member.name()), volume.owned()));
            return taken instanceof ActionResult.Applied ? Optional.empty() : Optional.of(taken);
        }
        ObjectName name = name(owner, claim);
        Map<String, Object> manifest = Models.fields(VolumeClaimManifests.claim(owner, member, name, volume));
        Answer answer = writer.post(ResourceKind.CLAIM, owner, name.namespace(), manifest);
        if (answer.successful()) {
            return Optional.empty();
        }
        // Admission comes before the check of the name. So a quota that this very claim has filled refuses it, too.
        if (answer instanceof Answer.Reply
                && writer.fetch(ResourceKind.CLAIM, name) instanceof Answer.Reply found
                && found.successful()) {
            if (!VolumeClaimManifests.isUsedBy(found.body(), owner.uid())) {
                return Optional.of(OwnedWriter.foreign(ResourceKind.CLAIM, name));
            }
            return found.body().terminating()
                    ? Optional.of(OwnedWriter.terminating(ResourceKind.CLAIM, name))
                    : Optional.empty();
        }
        return Optional.of(answer.asResult());
    }

    /** Asks the API server for a claim that a member has, and gives it its labels back if it has lost any. Empty if it is gone. */
    public Decoded<Optional<KubeObject>> find(ClusterDeclaration owner, String claim, ShardId shard) {
        ObjectName name = name(owner, claim);
        Map<String, String> labels = Markers.labels(owner.key(), shard);
        Answer answer = writer.fetch(ResourceKind.CLAIM, name);
        if (answer.successful() && !answer.body().metadata().has(Map.of("labels", labels))) {
            if (!VolumeClaimManifests.isUsedBy(answer.body(), owner.uid())) {
                return new Decoded.Unusable<>(ResourceKind.CLAIM.kind() + " " + claim
                        + " is the volume of a member, but lacks the labels of this cluster; put them back");
            }
            // Kubernetes' controllers write to claims, too, so this names the UID and not the version.
            answer = patch(name, Map.of("uid", answer.body().uid(), "labels", labels), Map.of());
        }
        return answer.conclusive()
                ? new Decoded.Usable<>(answer.successful() ? Optional.of(answer.body()) : Optional.empty())
                : new Decoded.Unusable<>(
                        ResourceKind.CLAIM.kind() + " " + claim + " can't be read or labelled: " + answer.words());
    }

    private ActionResult grow(ClusterDeclaration owner, VolumeAction.Grow grow) {
        String resizedAt = Long.toString(grow.at().getEpochSecond());
        return change(
                owner,
                grow.volume(),
                Map.of("annotations", Map.of(VolumeNotes.RESIZED_AT, resizedAt)),
                Map.of("spec", Map.of("resources", Models.fields(VolumeClaimManifests.request(grow.size())))),
                now -> now.requestedBytes() >= Storage.bytes(grow.size()).orElse(0L));
    }

    private ActionResult mark(ClusterDeclaration owner, VolumeAction.Mark mark) {
        Optional<String> wanted = mark.owned() ? Optional.of(owner.uid()) : Optional.empty();
        Optional<String> seen = mark.volume().owner();
        Map<String, Object> metadata = new TreeMap<>(Map.of("annotations", mark.annotations()));
        if (!seen.equals(wanted)) {
            // The API server merges this list by UID, so the references of others stay.
            List<Map<String, Object>> references = new ArrayList<>();
            seen.ifPresent(uid -> references.add(Map.of("$patch", "delete", "uid", uid)));
            wanted.ifPresent(_ -> references.add(VolumeClaimManifests.ownerReference(owner)));
            metadata.put("ownerReferences", references);
        }
        return change(
                owner,
                mark.volume(),
                metadata,
                Map.of(),
                now -> now.owner().equals(wanted)
                        && now.annotations()
                                .entrySet()
                                .containsAll(mark.annotations().entrySet()));
    }

    /** {@code kept} says whether the claim in the answer has the change. */
    private ActionResult change(
            ClusterDeclaration owner,
            Volume volume,
            Map<String, Object> metadata,
            Map<String, Object> rest,
            Predicate<Volume> kept) {
        ObjectName name = name(owner, volume.name());
        Map<String, Object> guarded = new TreeMap<>(metadata);
        guarded.put("resourceVersion", volume.version());
        Answer answer = patch(name, guarded, rest);
        if (answer.conflict() || answer.notFound()) {
            writer.fetch(ResourceKind.CLAIM, name);
            return new ActionResult.AlreadyDone();
        }
        if (!answer.successful()) {
            return answer.asResult();
        }
        if (Mirror.readable(VolumeClaimManifests.read(answer.body()).volume())
                .filter(kept)
                .isEmpty()) {
            return new ActionResult.Rejected(ResourceKind.CLAIM.kind() + " " + name.name() + OwnedWriter.UNDONE);
        }
        return answer.body().resourceVersion().equals(volume.version())
                ? new ActionResult.AlreadyDone()
                : new ActionResult.Applied();
    }

    private Answer patch(ObjectName name, Map<String, Object> metadata, Map<String, Object> rest) {
        Map<String, Object> body = OwnedWriter.withMetadata(rest, metadata);
        Answer answer = api.mergeByName(ResourceKind.CLAIM.path(name) + OwnedWriter.MANAGER, body);
        if (answer.successful()) {
            mirror.claims.written(answer.body(), System.nanoTime());
        }
        return answer;
    }

    private ActionResult read(ClusterDeclaration owner, VolumeAction.Read read, String known) {
        return MoverPodCreation.create(
                writer,
                owner,
                PodSizes.ofReader(read.serverSize()),
                (cluster, resources, fixedIds) -> VolumePods.reader(cluster, read, known, resources, fixedIds));
    }

    private static ObjectName name(ClusterDeclaration owner, String claim) {
        return new ObjectName(owner.key().namespace(), claim);
    }
}
