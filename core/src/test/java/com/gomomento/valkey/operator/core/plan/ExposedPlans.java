package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Plans for a cluster that is reached from outside. */
final class ExposedPlans {
    private static final AclFile CLOSED = new AclFile("user default off\n", "primaryauth x\n");

    private ExposedPlans() {}

    /** Returns the plan with a stored ACL file that has passwords. {@code proven} are the servers that have the stored users. */
    static Plan of(Scene scene, Reach reach, List<ClientObject> objects, List<NodeName> proven) {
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
                OptionalInt.of(1));
        return plan(
                scene, reach, objects, new Observation(view, input.observation().reports(), usersOn(proven)));
    }

    /** Returns the report that these servers have the stored users. */
    static AccessReport usersOn(List<NodeName> proven) {
        return new AccessReport(
                Optional.of(new AccessReport.Users(Optional.of(CLOSED), proven)),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Returns the plan with the scene's own users. */
    static Plan of(Scene scene, Reach reach, List<ClientObject> objects) {
        return plan(scene, reach, objects, scene.input().observation());
    }

    private static Plan plan(Scene scene, Reach reach, List<ClientObject> objects, Observation seen) {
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
                inside.podOptions(),
                new Endpoint("cluster.local", Optional.empty(), Optional.empty(), reach));
        KubernetesView view = seen.kubernetes()
                .withClientObjects(ClientObjects.of(objects.stream()
                        .map(object -> new ClientObjects.Seen(object, "uid", "1", true, Optional.empty()))
                        .toList()));
        Scene.Input input = scene.input();
        return Planner.plan(
                input.declaration().withReach(reach),
                new Resolution.Resolved(spec),
                new Observation(view, seen.reports(), seen.access()),
                input.published(),
                scene.ledger,
                scene.now);
    }
}
