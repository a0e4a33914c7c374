package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.Credentials;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the first passwords seen of each cluster's internal users, until a rotation. Running servers accept only these. If somebody
 * deletes the Secret, it must come back with the same passwords; otherwise the operator is locked out. A restart of the
 * operator clears this memory.
 */
public final class KnownCredentials {

    private record Known(String clusterUid, Credentials credentials) {}

    private final Map<ClusterKey, Known> known = new ConcurrentHashMap<>();

    void remember(ClusterKey cluster, String uid, Credentials credentials) {
        known.merge(cluster, new Known(uid, credentials), (before, now) -> {
            String rotation = credentials.rotation();
            boolean rotated =
                    !rotation.isEmpty() && !before.credentials().rotation().equals(rotation);
            return rotated || !before.clusterUid().equals(uid) ? now : before;
        });
    }

    void forget(ClusterKey cluster) {
        known.remove(cluster);
    }

    public Optional<Credentials> of(ClusterKey cluster, String uid) {
        return Optional.ofNullable(known.get(cluster))
                .filter(found -> found.clusterUid().equals(uid))
                .map(Known::credentials);
    }
}
