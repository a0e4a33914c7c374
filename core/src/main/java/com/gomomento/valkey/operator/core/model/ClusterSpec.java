package com.gomomento.valkey.operator.core.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.SortedMap;

/**
 * The complete spec of one cluster, with every reference resolved.
 *
 * @param key namespace and name of the cluster
 * @param generation {@code metadata.generation} of the ValkeyCluster with this spec
 * @param shards 1 to 16384
 * @param replicasPerShard 0 or more
 * @param server image, resources and configuration of every member
 * @param placement where members may run
 * @param acl client users; if empty, the default user stays open to everybody
 * @param podAnnotations annotations that every pod gets unchanged
 * @param podOptions the plain fields of pods, without values that Kubernetes would refuse
 * @param endpoint how clients reach it
 */
@RecordBuilder
public record ClusterSpec(
        ClusterKey key,
        long generation,
        int shards,
        int replicasPerShard,
        ServerSpec server,
        Placement placement,
        List<AclUser> acl,
        SortedMap<String, String> podAnnotations,
        PodOptions podOptions,
        Endpoint endpoint)
        implements ClusterSpecBuilder.With {

    /** Checks the ranges and copies the collections. */
    public ClusterSpec {
        Check.that(shards >= 1 && shards <= SlotSet.COUNT, "shards is " + shards + ", allowed is 1 to 16384");
        Check.atLeast("replicasPerShard", 0, replicasPerShard);
        acl = List.copyOf(acl);
        podAnnotations = Check.sortedCopy(podAnnotations);
    }

    /** Returns a copy whose pods have no sidecars. The exporter stays. */
    public ClusterSpec withoutSidecars() {
        return withServer(server.withSidecars(List.of()));
    }

    /** Returns a copy with other directives. */
    public ClusterSpec withDirectives(SortedMap<String, String> directives) {
        return withServer(server.withDirectives(directives).withIgnored(List.of()));
    }

    /** Returns the number of members per shard: the primary and its replicas. */
    public int membersPerShard() {
        return 1 + replicasPerShard;
    }

    /** Returns the number of members in the whole cluster. */
    public int members() {
        return shards * membersPerShard();
    }

    /** Returns the DNS name of the headless Service, which lists the members. */
    public String endpointHost() {
        return endpoint.host(key);
    }

    /** Returns the mode, and the Services that clients use. */
    public Reach reach() {
        return endpoint.reach();
    }
}
