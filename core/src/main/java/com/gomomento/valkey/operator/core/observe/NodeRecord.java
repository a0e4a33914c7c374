package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Optional;

/**
 * A ValkeyNode: the operator's own record of one member.
 *
 * @param name name of the member and of its pod
 * @param uid {@code metadata.uid}
 * @param terminating true if {@code metadata.deletionTimestamp} is set
 * @param shard the shard that the member was created for ({@code spec.shard})
 * @param ordinal position of the member in its shard, from 0 ({@code spec.ordinal}); the first primary has 0, a later
 *     primary may have any
 * @param replaces the member whose position this member takes ({@code spec.replaces})
 * @param status the status that the operator wrote last
 */
public record NodeRecord(
        NodeName name,
        String uid,
        boolean terminating,
        ShardId shard,
        int ordinal,
        Optional<NodeName> replaces,
        Status status) {

    /** Refuses a negative ordinal. */
    public NodeRecord {
        Check.notBlank("uid", uid);
        Check.atLeast("ordinal", 0, ordinal);
    }

    /** Returns a copy with another status. */
    public NodeRecord withStatus(Status other) {
        return new NodeRecord(name, uid, terminating, shard, ordinal, replaces, other);
    }

    /**
     * {@code status} of a ValkeyNode, without {@code utilization}.
     *
     * @param lifecycle stage of the member's life
     * @param role last known role
     * @param podUid UID of the member's pod; a member never gets a second pod, so if this pod is missing, it is lost
     * @param podIp last known address of the pod
     * @param nodeId last known node id
     */
    public record Status(
            Lifecycle lifecycle,
            Optional<Role> role,
            Optional<String> podUid,
            Optional<String> podIp,
            Optional<NodeId> nodeId) {

        /** The status of a new member. */
        public static final Status NEW =
                new Status(Lifecycle.JOINING, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
