package com.gomomento.valkey.operator.sim.store;

import java.util.Map;
import java.util.TreeMap;

/** Everything from which clusters are filled. */
public final class Sources {

    private final Bucket bucket = new Bucket();
    private final Map<String, ImportSource> servers = new TreeMap<>();

    /** Returns the store of all backups. */
    public Bucket bucket() {
        return bucket;
    }

    /** Returns the server that the cluster with this UID imports. */
    public ImportSource importedBy(String clusterUid) {
        return servers.computeIfAbsent(clusterUid, _ -> new ImportSource());
    }
}
