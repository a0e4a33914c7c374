package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.objects.VolumeClaimManifests;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.Optional;

/** Tells which cluster a volume concerns. Its name decides and not its UID, because volumes outlive their cluster. */
public final class VolumeUsers {

    private VolumeUsers() {}

    /** Returns the cluster that is named in the labels of a claim, or of a server's pod that has a claim. */
    public static Optional<ObjectName> clusterOf(Cached<?> object) {
        Optional<String> name = switch (object.value()) {
            case VolumeClaimManifests.Seen claim -> claim.cluster();
            case Decoded.Usable<?>(PodView pod) ->
                pod.details().volume().map(_ -> pod.labels().getOrDefault(Markers.INSTANCE, ""));
            default -> Optional.empty();
        };
        return name.filter(text -> !text.isBlank())
                .map(text -> new ObjectName(object.name().namespace(), text));
    }
}
