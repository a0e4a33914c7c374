package com.gomomento.valkey.operator.sim.kubernetes;

import java.util.Locale;
import java.util.Optional;

/** The StorageClasses of every world. Each binds a claim when its first pod is placed. */
public enum StorageClass {
    /** The default. A volume is on one Kubernetes node, and can't be expanded. */
    LOCAL,
    /** A volume can be attached to any Kubernetes node, one at a time, and can be expanded. */
    NETWORK;

    /** Returns the class that a claim with this {@code storageClassName} gets. Any unknown name gets {@link #NETWORK}, as from an admission policy. */
    public static StorageClass of(Optional<String> name) {
        return name.isEmpty() || name.get().equals(LOCAL.objectName()) ? LOCAL : NETWORK;
    }

    /** Returns its {@code metadata.name}. */
    public String objectName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
