package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The ValkeyConfig from which that of a cluster inherits its directives. Several clusters may share one. */
final class BaseConfig implements AutoCloseable {

    private final KubernetesClient client;
    private final String name;
    private final SortedMap<String, Integer> directives = new TreeMap<>(Map.of("tcp-backlog", 200, "maxclients", 1000));

    BaseConfig(KubernetesClient client, String name) {
        this.client = client;
        this.name = name;
        apply();
    }

    String name() {
        return name;
    }

    synchronized Map<String, Integer> directives() {
        return Map.copyOf(directives);
    }

    synchronized void raise(String directive) {
        directives.merge(directive, 1, Integer::sum);
        apply();
    }

    private void apply() {
        client.resource(object()).forceConflicts().serverSideApply();
    }

    private GenericKubernetesResource object() {
        return Manifests.object(ValkeyKind.CONFIG, "", name, Map.of("valkey", directives, "authentication", "None"));
    }

    @Override
    public void close() {
        client.resource(object()).delete();
    }
}
