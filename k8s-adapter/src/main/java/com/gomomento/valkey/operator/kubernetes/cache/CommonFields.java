package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.objects.ClusterNote;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Leftovers;
import com.gomomento.valkey.operator.kubernetes.objects.NewObjectMetadata;
import java.time.Instant;
import java.util.Optional;

/**
 * What the mirror keeps of an object, whatever its kind is.
 *
 * @param note the note on a ConfigMap
 * @param createdAt of a ValkeyCluster
 */
public record CommonFields(
        Marks marks, Optional<ClusterNote> note, Optional<Leftovers.Seen> leftover, Optional<Instant> createdAt) {

    private static final CommonFields NONE =
            new CommonFields(Marks.NONE, Optional.empty(), Optional.empty(), Optional.empty());

    /** Reads the fields; empty for most objects, which then take no memory for them. */
    static Optional<CommonFields> of(ResourceKind kind, KubeObject object) {
        if (kind == ResourceKind.CLUSTER) {
            Instant createdAt = Leftovers.createdAt(object.metadata());
            return Optional.of(
                    new CommonFields(Marks.NONE, Optional.empty(), Optional.empty(), Optional.of(createdAt)));
        }
        return NewObjectMetadata.kind(kind)
                .map(known -> new CommonFields(
                        Marks.of(known, new Metadata(object.labels(), object.annotations())),
                        Leftovers.note(object),
                        Leftovers.read(known, object, key -> ClusterObserver.reads(kind, key)),
                        Optional.empty()))
                .filter(common -> !common.equals(NONE));
    }
}
