package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The pods that were lately seen to {@linkplain PodView#hasShutDown shut down}. Such a pod is often gone before the next step looks. */
public final class ShutDownPods {

    /** Each matters for some seconds only. */
    private static final int MOST = 2_000;

    private final SequencedSet<String> uids = new LinkedHashSet<>();

    /** Notes an object that a watch has brought, if it is such a pod. */
    public synchronized void heard(Cached<?> object) {
        if (object.value() instanceof Decoded.Usable<?>(PodView pod) && pod.hasShutDown()) {
            uids.add(pod.uid());
            if (uids.size() > MOST) {
                uids.removeFirst();
            }
        }
    }

    synchronized List<NodeName> among(Collection<NodeRecord> records) {
        return records.stream()
                .filter(record ->
                        record.status().podUid().filter(uids::contains).isPresent())
                .map(NodeRecord::name)
                .toList();
    }
}
