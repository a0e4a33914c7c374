package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A merge patch changes only the fields that it names, and fabric8's models leave out nulls and empty lists. */
class ClientManifestsTest {

    @Test
    void thePatchOfAServiceClearsWhatTheSpecHasDropped() {
        ServiceOptions before = new ServiceOptions(
                ServiceOptions.Type.LOAD_BALANCER,
                new TreeMap<>(Map.of("team", "shop")),
                List.of("10.0.0.0/8"),
                Optional.empty(),
                true,
                Optional.empty());

        KubeObject patch = patch(service(before), service(ServiceOptions.INSIDE));

        assertThat(patch.at("spec").fields())
                .containsEntry("loadBalancerSourceRanges", List.of())
                .containsEntry("externalTrafficPolicy", null)
                .containsEntry("selector", null);
        assertThat(patch.at("metadata", "annotations").fields()).containsEntry("team", null);
    }

    @Test
    void thePatchOfTheConfigMapRemovesOldKeys() {
        KubeObject patch = patch(
                new ClientObject.Connection(new TreeMap<>(Map.of("old", "1"))),
                new ClientObject.Connection(new TreeMap<>(Map.of("host", "orders"))));

        assertThat(patch.at("data").fields()).containsEntry("old", null).containsEntry("host", "orders");
    }

    private static ClientObject service(ServiceOptions options) {
        return new ClientObject.Service(ServiceName.EXTERNAL, options, new TreeMap<>(Map.of("client", 6379)), "");
    }

    private static KubeObject patch(ClientObject before, ClientObject wanted) {
        return new KubeObject(ClientManifests.manifest(
                Fixtures.declaration(), wanted, Optional.of(before), _ -> Optional.empty(), _ -> true));
    }
}
