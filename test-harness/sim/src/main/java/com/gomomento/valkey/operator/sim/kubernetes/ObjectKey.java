package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.volume.VolumeReader;

/**
 * The kind, namespace and name of an object.
 *
 * @param kind kind of the object
 * @param namespace namespace of the object; empty for the kinds of the catalog, which have none
 * @param name name of the object
 */
public record ObjectKey(Kind kind, String namespace, String name) implements Comparable<ObjectKey> {

    /** Returns the key of a ValkeyCluster. */
    public static ObjectKey cluster(ClusterKey cluster) {
        return of(Kind.CLUSTER, cluster, "");
    }

    /** Returns the key of a member's Pod. */
    public static ObjectKey pod(ClusterKey cluster, NodeName member) {
        return new ObjectKey(Kind.POD, cluster.namespace(), member.value());
    }

    /** Returns the key of a member's ValkeyNode. */
    public static ObjectKey node(ClusterKey cluster, NodeName member) {
        return new ObjectKey(Kind.NODE, cluster.namespace(), member.value());
    }

    /** Returns the key of an object in the catalog. */
    public static ObjectKey catalog(Kind kind, String name) {
        return new ObjectKey(kind, "", name);
    }

    /** Returns the key of a ValkeyBackup in a cluster's namespace. */
    public static ObjectKey backup(ClusterKey cluster, String name) {
        return new ObjectKey(Kind.BACKUP, cluster.namespace(), name);
    }

    /** Returns the key of the PersistentVolumeClaim with this name in this object's namespace. */
    public ObjectKey claim(String claim) {
        return new ObjectKey(Kind.CLAIM, namespace, claim);
    }

    static ObjectKey reader(ClusterKey cluster, String claim) {
        return new ObjectKey(Kind.READER, cluster.namespace(), VolumeReader.nameOf(claim));
    }

    /** Returns the key of the Secret that this pod of a mover mounts. */
    public static ObjectKey loginOf(ObjectKey mover) {
        return new ObjectKey(Kind.SECRET, mover.namespace(), mover.name());
    }

    /** Returns the key of a cluster's Secret for applications. */
    public static ObjectKey binding(ClusterKey cluster) {
        return binding(cluster, Password.defaultBindingSecret(cluster));
    }

    /** Returns the key of a Secret for applications that the spec names. */
    public static ObjectKey binding(ClusterKey cluster, String name) {
        return new ObjectKey(Kind.SECRET, cluster.namespace(), name);
    }

    static ObjectKey mover(ClusterKey cluster, MoverUser user) {
        return of(Kind.MOVER, cluster, "-" + user.purpose());
    }

    static ObjectKey service(ClusterKey cluster) {
        return of(Kind.SERVICE, cluster, "");
    }

    /** EndpointSlices share the kind and the watch of Services here. */
    static ObjectKey forClients(ClusterKey cluster, ClientObject object) {
        return switch (object) {
            case ClientObject.Service _, ClientObject.Address _ -> of(Kind.SERVICE, cluster, "-" + object.suffix());
            case ClientObject.EndpointSlice _, ClientObject.HostNames _ ->
                of(Kind.SERVICE, cluster, "-" + object.suffix() + ".slice");
            case ClientObject.Connection _ -> of(Kind.CONFIG_MAP, cluster, "-" + object.suffix());
        };
    }

    static ObjectKey budget(ClusterKey cluster) {
        return of(Kind.DISRUPTION_BUDGET, cluster, "");
    }

    static ObjectKey serverConfig(ClusterKey cluster) {
        return of(Kind.CONFIG_MAP, cluster, "-config");
    }

    static ObjectKey credentials(ClusterKey cluster) {
        return of(Kind.SECRET, cluster, "-internal");
    }

    static ObjectKey rotation(ClusterKey cluster) {
        return of(Kind.SECRET, cluster, "-internal-rotation");
    }

    static ObjectKey access(ClusterKey cluster) {
        return of(Kind.SECRET, cluster, "-access");
    }

    private static ObjectKey of(Kind kind, ClusterKey cluster, String suffix) {
        return new ObjectKey(kind, cluster.namespace(), cluster.name() + suffix);
    }

    @Override
    public int compareTo(ObjectKey other) {
        if (kind != other.kind) {
            return kind.compareTo(other.kind);
        }
        int byNamespace = namespace.compareTo(other.namespace);
        return byNamespace != 0 ? byNamespace : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
