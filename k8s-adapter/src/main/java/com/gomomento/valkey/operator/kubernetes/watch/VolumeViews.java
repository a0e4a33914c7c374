package com.gomomento.valkey.operator.kubernetes.watch;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.StorageClasses;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.write.VolumeWriter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives a cluster its volumes and their readers. It gives all volumes or no list at all, because a shard whose volume is missing from the
 * list would start empty.
 */
public record VolumeViews(Mirror mirror, Watches watches, VolumeWriter writer, StorageClasses classes) {

    /**
     * Returns the view with volumes. The view is unchanged until claims have been listed. If a claim was left out or can't be read, a cluster that
     * uses volumes gets the reason, and any other goes on without the list.
     */
    public Decoded<KubernetesView> addTo(KubernetesView view, ClusterDeclaration cluster) {
        if (!watches.hasListed(ResourceKind.CLAIM)) {
            return new Decoded.Usable<>(view);
        }
        // A gap may end or begin while the claims are read.
        Optional<String> gapBefore = mirror.gapInClaims(cluster);
        SortedMap<String, Cached<VolumeClaimManifests.Seen>> claims = new TreeMap<>();
        mirror.claimsOf(cluster.key()).forEach(claim -> claims.put(claim.name().name(), claim));
        Optional<String> unknown = gapBefore.or(() -> addMounted(claims, view, cluster));
        SortedMap<String, Volume> volumes = new TreeMap<>();
        claims.forEach((name, claim) -> Mirror.readable(claim.value().volume())
                .ifPresent(volume -> volumes.put(name, withStranger(volume, claim.name(), cluster))));
        SortedMap<String, VolumeReader> readers = new TreeMap<>();
        mirror.movers.ownedBy(cluster.key().namespace(), cluster.uid()).stream()
                .flatMap(pod -> pod.value().reader().stream())
                .forEach(reader -> readers.put(reader.volume(), reader));

        Optional<String> fault = unknown.or(() -> mirror.gapInClaims(cluster))
                .or(() -> claims.isEmpty() ? Optional.empty() : mirror.gap(cluster))
                .or(() -> claims.values().stream()
                        .flatMap(claim -> whyUnreadable(claim).stream())
                        .findFirst());
        if (fault.isEmpty()) {
            return new Decoded.Usable<>(view.withVolumes(new VolumeView(volumes, readers, drawbacks(volumes, claims)))
                    .withReaderImage(
                            volumes.isEmpty()
                                    ? Optional.empty()
                                    : writer.image().getSparingly()));
        }
        boolean usesVolumes = cluster.storage().isPresent()
                || view.pods().values().stream().anyMatch(pod -> pod.volume().isPresent());
        return usesVolumes ? new Decoded.Unusable<>(fault.get()) : new Decoded.Usable<>(view);
    }

    /**
     * Adds the claims that members have and that the mirror lacks. The watch may be late, or the claim may have lost a label.
     *
     * @return why it is unknown whether one of them exists
     */
    private Optional<String> addMounted(
            Map<String, Cached<VolumeClaimManifests.Seen>> claims, KubernetesView view, ClusterDeclaration cluster) {
        for (PodView pod : view.pods().values()) {
            Optional<String> missing = pod.volume().filter(name -> !claims.containsKey(name));
            if (missing.isPresent()) {
                switch (writer.find(cluster, missing.get(), pod.shard())) {
                    case Decoded.Usable<Optional<KubeObject>>(Optional<KubeObject> found) ->
                        found.ifPresent(claim -> claims.put(missing.get(), mirror.claims.read(claim)));
                    case Decoded.Unusable<Optional<KubeObject>>(String sentence) -> {
                        return Optional.of(sentence);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private SortedMap<String, VolumeView.Drawback> drawbacks(
            SortedMap<String, Volume> volumes, Map<String, Cached<VolumeClaimManifests.Seen>> claims) {
        SortedMap<String, VolumeView.Drawback> drawbacks = new TreeMap<>();
        volumes.forEach((name, volume) -> {
            if (Objects.requireNonNull(claims.get(name)).value().madeByHand()) {
                drawbacks.put(name, VolumeView.Drawback.MADE_BY_HAND);
            } else if (volume.className().filter(classes::retains).isPresent()) {
                drawbacks.put(name, VolumeView.Drawback.RETAINED);
            }
        });
        return drawbacks;
    }

    private static Optional<String> whyUnreadable(Cached<VolumeClaimManifests.Seen> claim) {
        return claim.incomplete()
                .or(() -> claim.value().volume() instanceof Decoded.Unusable<Volume>(String sentence)
                        ? Optional.of(
                                ResourceKind.CLAIM.kind() + " " + claim.name().name() + ": " + sentence)
                        : Optional.empty());
    }

    private Volume withStranger(Volume volume, ObjectName claim, ClusterDeclaration cluster) {
        Optional<String> stranger = mirror.podsOn(claim).stream()
                .filter(pod -> !pod.ownedBy(cluster.uid()))
                .flatMap(pod -> Mirror.readable(pod.value()).stream())
                .filter(pod -> pod.phase() != PodView.Phase.SUCCEEDED && pod.phase() != PodView.Phase.FAILED)
                .map(pod -> pod.name().value())
                .findFirst();
        return volume.withStranger(stranger);
    }
}
