package com.gomomento.valkey.operator.kubernetes.http;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;

/** The namespace and name of an object. The namespace is empty for cluster-scoped kinds. */
public record ObjectName(String namespace, String name) implements Comparable<ObjectName> {

    private static final Comparator<ObjectName> ORDER =
            Comparator.comparing(ObjectName::namespace).thenComparing(ObjectName::name);

    public static ObjectName of(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name());
    }

    public static ObjectName of(HasMetadata object) {
        return new ObjectName(
                object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    @Override
    public int compareTo(ObjectName other) {
        return ORDER.compare(this, other);
    }
}
