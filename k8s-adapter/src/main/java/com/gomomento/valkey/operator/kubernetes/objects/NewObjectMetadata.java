package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.objects.Marks;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives a new object the cluster's common labels and annotations, so that admission policies already see them at its creation. */
public final class NewObjectMetadata {

    private NewObjectMetadata() {}

    /** Returns a copy of the manifest with the common labels and annotations, and with the hints for other tools. */
    public static Map<String, Object> on(ObjectRef.Kind kind, ClusterDeclaration owner, Map<String, ?> manifest) {
        KubeObject before = new KubeObject(new TreeMap<>(manifest)).metadata();
        SortedMap<String, String> labels = before.texts("labels");
        SortedMap<String, String> annotations = before.texts("annotations");
        Metadata own = kind.isPod()
                ? new Metadata(owner.podOptions().labels(), owner.podAnnotations())
                : Metadata.of(Map.of(), annotations);
        Marks.Change common = Marks.NONE.towards(wanted(kind, owner, manifest), own);
        common.labels().forEach((name, value) -> labels.put(name, value.orElseThrow()));
        common.annotations().forEach((name, value) -> annotations.put(name, value.orElseThrow()));
        Metadata.defaults(kind).labels().forEach((name, value) -> labels.putIfAbsent(name, value));
        Metadata.defaults(kind).annotations().forEach((name, value) -> annotations.putIfAbsent(name, value));

        Map<String, Object> metadata = new TreeMap<>(before.fields());
        metadata.put("labels", labels);
        metadata.put("annotations", annotations);
        Map<String, Object> stamped = new TreeMap<>(manifest);
        stamped.put("metadata", metadata);
        return stamped;
    }

    private static Metadata wanted(ObjectRef.Kind kind, ClusterDeclaration owner, Map<String, ?> manifest) {
        Metadata common = owner.conventions().usable().common();
        if (kind != ObjectRef.Kind.SECRET) {
            return common;
        }
        return OwnedObjects.BINDING_TYPE.equals(manifest.get("type"))
                ? Password.bindingMetadata(owner, username(manifest))
                : common.forInternalSecret();
    }

    private static String username(Map<String, ?> binding) {
        return new KubeObject(new TreeMap<>(binding))
                .at("data")
                .text("username")
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8))
                .orElse(AclUser.DEFAULT);
    }

    /** Returns what the core calls a kind; empty for one that the operator never writes. */
    public static Optional<ObjectRef.Kind> kind(ResourceKind kind) {
        return Stream.of(ObjectRef.Kind.values())
                .filter(known -> known.name().equals(kind.name()))
                .findFirst();
    }

    /** The reverse of {@link #kind(ResourceKind)}. */
    public static ResourceKind kind(ObjectRef.Kind kind) {
        return ResourceKind.valueOf(kind.name());
    }
}
