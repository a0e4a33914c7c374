package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Names of new members, {@code {cluster}-{5 hex}}, derived from what the member is for. Two operators may see the same gap, or one may see it
 * twice through an old cache. They find the same name, so the second create fails as a duplicate. A successor's name derives from the old
 * member's, so it is a new one.
 */
final class MemberNames {

    private static final int HEX_DIGITS = 5;
    private static final int MAX_SALT = 1000;

    private MemberNames() {}

    /**
     * Returns the name for a seat.
     *
     * @param clusterUid UID of the cluster that owns the member
     * @param clusterName the prefix
     * @param replaces the member whose seat it takes over
     * @param taken whether a name belongs to another member already. Names have 20 bits, so they collide now and then.
     */
    static NodeName derive(
            String clusterUid,
            String clusterName,
            ShardId shard,
            int ordinal,
            Optional<NodeName> replaces,
            Predicate<NodeName> taken) {
        String predecessor = replaces.map(NodeName::value).orElse("");
        for (int salt = 0; salt < MAX_SALT; salt++) {
            String hex = Fingerprint.of(
                            clusterUid,
                            Integer.toString(shard.index()),
                            Integer.toString(ordinal),
                            predecessor,
                            Integer.toString(salt))
                    .hex()
                    .substring(0, HEX_DIGITS);
            NodeName name = new NodeName(clusterName + "-" + hex);
            if (!taken.test(name)) {
                return name;
            }
        }
        throw new IllegalStateException("no free name for shard " + shard.index() + " of " + clusterName);
    }
}
