package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads pods that a ValkeyNode names and that the mirror has never seen directly from the API server. Each kind has its own watch, so the
 * ValkeyNode that another operator has written may arrive before its pod. Without this check, a new member would look lost.
 */
final class LatePods {

    private static final int MOST_REMEMBERED = 10_000;

    private final ApiServer api;
    private final Mirror mirror;

    /** The UIDs of pods that were looked for. Each is asked for once, so that no repair waits for an API server that is down. */
    private final Set<String> sought = ConcurrentHashMap.newKeySet();

    LatePods(ApiServer api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
    }

    /** Adds the pods of these ValkeyNodes to the mirror, if they exist and are missing there. */
    void fetch(String namespace, Collection<NodeRecord> records) {
        boolean answers = true;
        for (NodeRecord record : records) {
            ObjectName name = new ObjectName(namespace, record.name().value());
            Optional<String> uid = record.status().podUid().filter(named -> isUnknown(namespace, named));
            if (answers && uid.isPresent()) {
                answers = read(name, uid.get());
            }
        }
    }

    private boolean isUnknown(String namespace, String uid) {
        if (mirror.pods.since(namespace, uid).isPresent()) {
            return false;
        }
        if (sought.size() >= MOST_REMEMBERED) {
            sought.clear();
        }
        return sought.add(uid) && !mirror.pods.wasDeleted(uid);
    }

    /** Returns false if the API server does not say whether the pod exists. */
    private boolean read(ObjectName name, String uid) {
        Answer answer = api.get(ResourceKind.POD.path(name));
        if (answer.successful() && answer.body().uid().equals(uid)) {
            mirror.pods.seen(answer.body(), System.nanoTime());
        }
        return answer.conclusive();
    }
}
