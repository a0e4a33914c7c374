package com.gomomento.valkey.operator.core.plan.clients;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: the ConfigMap that tells applications how to connect is missing or differs.
 *
 * <p>Action: write it. The cluster works without it, so a refusal is only a matter for the condition {@code NeedsAttention}.
 *
 * <p>Evidence: the spec, and the CAs that the servers are given. During a change of the CA, it has both.
 *
 * <p>Guard: the object has not changed since it was seen.
 *
 * <p>Invariants: S14, S19.
 */
public final class ConnectionRule implements Rule.Repair {
    @Override
    public void apply(Situation situation, Draft draft) {
        KubernetesView view = situation.cluster().kubernetes();
        Endpoint endpoint = situation.spec().resolved().endpoint();
        ClusterKey key = situation.metadata().key();
        boolean tls = endpoint.tls().isPresent();
        if (view.details().clientObjects().isEmpty()
                || (tls && view.certificates().isEmpty())) {
            return;
        }
        SortedMap<String, String> data = new TreeMap<>(Map.of(
                "VALKEY_MODE", endpoint.reach().mode().word(),
                "VALKEY_HOST", endpoint.clientHost(key),
                "VALKEY_PORT", Integer.toString(ServerConfig.CLIENT_PORT),
                "VALKEY_URL", url(endpoint.clientHost(key), tls),
                "VALKEY_TLS", Boolean.toString(tls)));
        if (endpoint.reach().isStandalone()) {
            data.put("VALKEY_READ_HOST", endpoint.host(key, ServiceName.REPLICAS));
            data.put("VALKEY_READ_URL", url(endpoint.host(key, ServiceName.REPLICAS), tls));
        }
        view.certificates().ifPresent(files -> data.put("ca.crt", files.forClients()));
        ClientObjectWrites.write(new ClientObject.Connection(data), situation).ifPresent(draft::actIfAllowed);
    }

    /** Every client library knows these schemes, and only some know {@code valkey://}. */
    private static String url(String host, boolean tls) {
        return (tls ? "rediss://" : "redis://") + host + ":" + ServerConfig.CLIENT_PORT;
    }
}
