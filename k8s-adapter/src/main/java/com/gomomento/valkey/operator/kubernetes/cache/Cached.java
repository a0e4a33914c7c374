package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Leftovers;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.util.Optional;

/**
 * What the mirror keeps of one object.
 *
 * @param uid tells the object from an earlier one with the same name
 * @param resourceVersion compared as a number. Kubernetes guarantees this since 1.35 and has always worked this way
 * @param owner the ValkeyCluster that controls the object; empty if none does
 * @param value what the operator reads from the object
 * @param incomplete why {@code value} lacks something that the object has, so that nothing may be decided from it
 */
public record Cached<T>(
        ObjectName name,
        String uid,
        String resourceVersion,
        Optional<Owner> owner,
        T value,
        Optional<String> incomplete,
        Optional<CommonFields> common) {

    /** A ValkeyCluster, as named in an owner reference. */
    public record Owner(String uid, String name) {}

    static <T> Cached<T> of(ResourceKind kind, KubeObject object, T value, Optional<String> incomplete) {
        return new Cached<>(
                object.objectName(),
                object.uid(),
                object.resourceVersion(),
                owner(object),
                value,
                incomplete,
                CommonFields.of(kind, object));
    }

    /** Returns a copy with a smaller value. */
    Cached<T> reducedTo(T rest, String why) {
        return new Cached<>(name, uid, resourceVersion, owner, rest, Optional.of(why), common);
    }

    /** Returns the object as a leftover, if it is one. */
    public Optional<Leftovers.Seen> leftover() {
        return common.flatMap(CommonFields::leftover);
    }

    /** The ValkeyCluster that controls {@code object}. Other owner references are ignored. */
    public static Optional<Owner> owner(KubeObject object) {
        return object.metadata().objects("ownerReferences").stream()
                .filter(reference -> reference.flag("controller"))
                .filter(reference -> reference.hasText("kind", ValkeyKind.CLUSTER.kind()))
                .filter(reference -> reference.text("apiVersion").orElse("").startsWith(ValkeyKind.GROUP + "/"))
                .map(reference -> new Owner(
                        reference.text("uid").orElse(""), reference.text("name").orElse("")))
                .filter(owner -> !owner.name().isBlank())
                .findFirst();
    }

    /** True if the ValkeyCluster with this UID controls {@code object}. */
    public static boolean isOwnedBy(KubeObject object, String clusterUid) {
        return owner(object).filter(owner -> owner.uid().equals(clusterUid)).isPresent();
    }

    /**
     * Returns the cluster that is named in the labels of a claim, or of a server's pod that has a claim. The cluster's name decides and not
     * its UID, because volumes outlive their cluster.
     */
    public Optional<ObjectName> clusterOfVolume() {
        Optional<String> cluster = switch (value) {
            case VolumeClaimManifests.Seen claim -> claim.cluster();
            case Decoded.Usable<?>(PodView pod) ->
                pod.volume().map(_ -> pod.labels().getOrDefault(Markers.INSTANCE, ""));
            default -> Optional.empty();
        };
        return cluster.filter(text -> !text.isBlank()).map(text -> new ObjectName(name.namespace(), text));
    }

    public boolean ownedBy(String clusterUid) {
        return owner.isPresent() && owner.get().uid().equals(clusterUid);
    }

    /** True if both look the same to readers of the mirror. The {@code resourceVersion} may differ. */
    boolean looksLike(Cached<T> other) {
        return uid.equals(other.uid)
                && owner.equals(other.owner)
                && value.equals(other.value)
                && common.equals(other.common)
                && incomplete.equals(other.incomplete);
    }

    /** True if this state is the same as {@code other} or newer. */
    boolean reaches(Cached<T> other) {
        return resourceVersion.equals(other.resourceVersion) || isLaterThan(other.resourceVersion);
    }

    /** True if this state is newer than that {@code resourceVersion}. */
    public boolean isLaterThan(String version) {
        try {
            return Long.compareUnsigned(Long.parseUnsignedLong(resourceVersion), Long.parseUnsignedLong(version)) > 0;
        } catch (NumberFormatException e) {
            // Versions of other stores than Kubernetes' own may not be numbers. Then the state that arrives last counts
            // as the newest.
            return true;
        }
    }
}
