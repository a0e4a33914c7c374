package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A Service is opened to the outside only when no server lets anybody in without a password. The stored file has passwords already. */
class OpeningTest {
    private static final AclFile CLOSED = new AclFile("user default off\n", "primaryauth x\n");
    private static final ServiceOptions BALANCED =
            new ServiceOptions(ServiceOptions.Type.LOAD_BALANCER, new TreeMap<>(), List.of());

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void itOpensOnceAllServersHaveTheUsers() {
        assertThat(opens(primary.name, replica.name)).isTrue();
    }

    @Test
    void itWaitsForAServerThatHasOtherUsers() {
        assertThat(opens(primary.name)).isFalse();
    }

    @Test
    void itWaitsForAServerThatDoesNotAnswer() {
        replica.answers = false;

        assertThat(opens(primary.name)).isFalse();
    }

    private boolean opens(NodeName... proven) {
        Reach reach = new Reach(
                ClusterMode.CLUSTER,
                ServiceOptions.INSIDE,
                Optional.of(new External("shop.example.com", 32_000, true, BALANCED)));
        ClusterSpec inside = scene.spec();
        ClusterSpec spec = new ClusterSpec(
                inside.key(),
                inside.generation(),
                inside.shards(),
                inside.replicasPerShard(),
                inside.server(),
                inside.placement(),
                inside.acl(),
                inside.podAnnotations(),
                new Endpoint("cluster.local", Optional.empty(), Optional.empty(), reach));
        Scene.Input input = scene.input();
        KubernetesView plain = input.observation().kubernetes();
        KubernetesView view = new KubernetesView(
                        plain.records(),
                        plain.pods(),
                        true,
                        plain.serverConfig(),
                        plain.credentials(),
                        true,
                        Optional.of(CLOSED),
                        OptionalInt.of(1))
                .withClientObjects(ClientObjects.of(List.of()));
        AccessReport access = new AccessReport(
                Optional.of(new AccessReport.Users(Optional.of(CLOSED), List.of(proven))),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of());
        Plan plan = Planner.plan(
                input.declaration().withReach(reach),
                new Resolution.Resolved(spec),
                new Observation(view, input.observation().reports(), access),
                input.published(),
                scene.ledger,
                scene.now);
        return Plans.actions(plan, ClientAction.Write.class).stream()
                .anyMatch(write -> write.object() instanceof ClientObject.Service service
                        && service.options().isExposed());
    }
}
