package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.Observation;
import java.util.Map;
import java.util.Optional;

/** An adopted shard whose replica has a successor, for tests outside of this package. */
public final class AdoptionScene {
    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);
    private final SceneNode successor;

    public AdoptionScene() {
        scene.nodes.forEach(node -> node.annotations = Optional.of(Scene.sorted(Map.of(Markers.ADOPTED, "v0.6"))));
        successor = scene.add(0, 1).joinedUnder(primary);
        successor.replaces = Optional.of(replica.name);
    }

    public void successorLeads() {
        successor.succeeds(primary, scene.nextEpoch());
    }

    public void oldReplicaIsRetired() {
        scene.nodes.remove(replica);
    }

    public void oldReplicaIsSilent() {
        replica.frozen();
    }

    public void oldPrimaryIsLost() {
        primary.vanished();
    }

    public Observation observation() {
        return scene.observation();
    }
}
