package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import java.util.List;

/**
 * The names of objects that the operator creates, and the keys in its ConfigMap and Secrets. Users and their tools rely
 * on them.
 */
public final class Names {

    static final String CONFIG_KEY = "valkey.conf";
    public static final String USERS_KEY = "users.acl";
    static final String REPLICATION_KEY = "replication.conf";
    public static final String OPERATOR_PASSWORD_KEY = "operator-password";
    public static final String REPLICATION_PASSWORD_KEY = "replication-password";

    static final String ROTATION_KEY = "rotation";

    /** The keys of the earlier passwords in the Secret of a rotation begin with this. */
    static final String PREVIOUS = "previous-";

    private static final String CREDENTIALS_SUFFIX = "-internal";
    private static final String ACCESS_SUFFIX = "-access";

    private Names() {}

    /** The headless Service and the PodDisruptionBudget share the cluster's name. */
    public static ObjectName service(ClusterKey key) {
        return ObjectName.of(key);
    }

    public static ObjectName disruptionBudget(ClusterKey key) {
        return ObjectName.of(key);
    }

    /** The budget has this name if an application's budget has the cluster's. */
    public static ObjectName secondBudget(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + "-servers");
    }

    public static ObjectName serverConfig(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + "-config");
    }

    public static ObjectName credentials(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + CREDENTIALS_SUFFIX);
    }

    public static ObjectName access(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + ACCESS_SUFFIX);
    }

    public static ObjectName rotation(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + "-internal-rotation");
    }

    /** Users tend to call their own Secret {@code {cluster}-tls}. */
    public static ObjectName certificates(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + "-tls-mounted");
    }

    public static ObjectName generatedPassword(ClusterKey key) {
        return new ObjectName(key.namespace(), Password.generatedSecret(key));
    }

    public static ObjectName defaultBinding(ClusterKey key) {
        return new ObjectName(key.namespace(), Password.defaultBindingSecret(key));
    }

    /** The Secret from which exporters in pods of earlier releases read their password. Nothing writes it any more. */
    public static ObjectName exporterLogin(ClusterKey key) {
        return new ObjectName(key.namespace(), key.name() + "-exporter-mounted");
    }

    /** The pod that moves data. */
    public static ObjectName mover(ClusterKey key, MoverUser user) {
        return new ObjectName(key.namespace(), key.name() + "-" + user.purpose());
    }

    /** The Secret with the mover's password. Users tend to call their own Secret {@code {cluster}-backup}. */
    public static ObjectName moverLogin(ClusterKey key, MoverUser user) {
        return new ObjectName(key.namespace(), mover(key, user).name() + "-mounted");
    }

    /** The pod that reads this volume. */
    public static ObjectName volumeReader(ClusterKey key, String volume) {
        return new ObjectName(key.namespace(), VolumeReader.nameOf(volume));
    }

    /** The keys that the operator's Secret with this name must have. Empty for other Secrets. */
    static List<String> keysOfSecret(String name) {
        if (name.endsWith(CREDENTIALS_SUFFIX)) {
            return List.of(OPERATOR_PASSWORD_KEY, REPLICATION_PASSWORD_KEY);
        }
        return name.endsWith(ACCESS_SUFFIX)
                ? List.of(USERS_KEY, REPLICATION_KEY, OPERATOR_PASSWORD_KEY, REPLICATION_PASSWORD_KEY)
                : List.of();
    }

    /** The name of an object by which clients find the cluster. */
    public static ObjectName forClients(ClusterKey key, String suffix) {
        return new ObjectName(key.namespace(), key.name() + "-" + suffix);
    }

    public static ObjectName member(ClusterKey key, NodeName name) {
        return new ObjectName(key.namespace(), name.value());
    }
}
