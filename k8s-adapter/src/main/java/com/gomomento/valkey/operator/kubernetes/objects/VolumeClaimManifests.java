package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirements;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirementsBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds and reads the PersistentVolumeClaims of members. Their labels name their cluster, because they may outlive it. */
public final class VolumeClaimManifests {

    private VolumeClaimManifests() {}

    /**
     * A claim with the operator's label.
     *
     * @param cluster the name of its cluster; empty if it is not the volume of a member
     * @param volume has no {@link Volume#stranger}, because only the pods tell that
     * @param madeByHand true if Kubernetes has bound it to a PersistentVolume without asking a provisioner
     */
    public record Seen(Optional<String> cluster, Decoded<Volume> volume, boolean madeByHand) {}

    /** Returns the claim of a new member. */
    public static PersistentVolumeClaim claim(
            ClusterDeclaration owner, CreateMember member, ObjectName name, MemberVolume.Empty volume) {
        ObjectMetaBuilder metadata = OwnedObjects.ownedBy(owner, name)
                .withLabels(Markers.labels(owner.key(), member.shard()))
                .withAnnotations(
                        VolumeNotes.ofNew(owner.uid(), member.spec().reach().mode(), member.name(), volume.storage()));
        if (volume.owned()) {
            // As in ownerReference, the cluster is not the claim's controller.
            metadata.editFirstOwnerReference().withController(null).endOwnerReference();
        } else {
            metadata.withOwnerReferences(List.of());
        }
        return new PersistentVolumeClaimBuilder()
                .withMetadata(metadata.build())
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withResources(request(volume.storage().size()))
                .withStorageClassName(volume.storage().className().orElse(null))
                .endSpec()
                .build();
    }

    /** Returns {@code spec.resources} of a claim of this size. */
    public static VolumeResourceRequirements request(String size) {
        return new VolumeResourceRequirementsBuilder()
                .addToRequests("storage", new Quantity(size))
                .build();
    }

    /**
     * Returns an owner reference without {@code controller}. An object can have only one controller, and that of a retained claim may be another
     * tool.
     */
    public static Map<String, Object> ownerReference(ClusterDeclaration owner) {
        Map<String, Object> reference = new TreeMap<>(OwnedObjects.ownerReference(owner));
        reference.remove("controller");
        return reference;
    }

    /** True if the watch of claims reports this one. */
    public static boolean isWatched(KubeObject claim) {
        return Markers.OPERATOR.equals(claim.labels().get(Markers.MANAGED_BY));
    }

    /** True if the cluster with this UID has made or adopted the claim. */
    public static boolean isUsedBy(KubeObject claim, String clusterUid) {
        return clusterUid.equals(claim.annotations().get(VolumeNotes.CLUSTER));
    }

    /** Reads a claim. */
    public static Seen read(KubeObject claim) {
        Map<String, String> labels = claim.labels();
        // Tools such as Kustomize put the same labels on all objects of an application, also on a claim for backups.
        boolean ofMember = labels.containsKey(Markers.SHARD)
                || claim.metadata().at("annotations").has(VolumeNotes.MEMBER);
        Optional<String> cluster =
                Optional.ofNullable(labels.get(Markers.INSTANCE)).filter(name -> ofMember && !name.isBlank());
        String shard = labels.getOrDefault(Markers.SHARD, "missing");
        return new Seen(
                cluster,
                Check.isDigits(shard, 5)
                        ? new Decoded.Usable<>(volume(claim, new ShardId(Integer.parseInt(shard))))
                        : new Decoded.Unusable<>("label " + Markers.SHARD + " is " + shard
                                + ", allowed is the index of the shard whose data it has"),
                isMadeByHand(claim.metadata().at("annotations")));
    }

    private static boolean isMadeByHand(KubeObject annotations) {
        return annotations.has("pv.kubernetes.io/bind-completed")
                && !annotations.has("volume.kubernetes.io/storage-provisioner")
                && !annotations.has("volume.beta.kubernetes.io/storage-provisioner");
    }

    /** Returns the name of the claim that a pod has as its volume {@code data}. */
    static Optional<String> mountedBy(KubeObject pod) {
        return pod.at("spec").objects("volumes").stream()
                .filter(volume -> volume.hasText("name", VolumePods.DATA))
                .flatMap(volume -> volume.at("persistentVolumeClaim").text("claimName").stream())
                .findFirst();
    }

    private static Volume volume(KubeObject claim, ShardId shard) {
        KubeObject spec = claim.at("spec");
        SortedMap<String, String> notes = claim.annotations();
        notes.keySet().removeIf(name -> !name.startsWith(Markers.PREFIX));
        return new Volume(
                claim.objectName().name(),
                claim.uid(),
                claim.resourceVersion(),
                shard,
                claim.metadata().objects("ownerReferences").stream()
                        .filter(reference -> reference.hasText("kind", ValkeyKind.CLUSTER.kind())
                                && reference.text("apiVersion").orElse("").startsWith(ValkeyKind.GROUP + "/"))
                        .flatMap(reference -> reference.text("uid").stream())
                        .findFirst(),
                // The phase would not do: it is Lost while the PersistentVolume is missing, and Pending after a
                // restore.
                spec.text("volumeName").isPresent(),
                claim.terminating(),
                spec.text("storageClassName"),
                bytes(spec.at("resources", "requests")),
                bytes(claim.at("status", "capacity")),
                notes,
                Optional.empty());
    }

    private static long bytes(KubeObject amounts) {
        return amounts.text("storage").flatMap(Storage::bytes).orElse(0L);
    }
}
