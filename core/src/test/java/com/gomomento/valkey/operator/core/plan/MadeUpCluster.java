package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;

/**
 * Asks the planner "what if", with observations that fit together. It is published with the classifier {@code fixtures}.
 * Shards and ordinals count from 0, and ordinal 0 is the primary.
 */
public final class MadeUpCluster {
    private final Scene scene;

    /** Begins with an Active cluster. */
    public MadeUpCluster(int shards, int replicasPerShard) {
        scene = Scene.active(shards, replicasPerShard);
    }

    /** A kubelet has seen this member's server exit. */
    public MadeUpCluster killed(int shard, int ordinal) {
        member(shard, ordinal).died("Error", 137, "");
        return this;
    }

    /** Neither the operator nor its peers hear this member, and its pod runs. */
    public MadeUpCluster silent(int shard, int ordinal) {
        member(shard, ordinal).frozen();
        return this;
    }

    /** The user asks for another size. */
    public MadeUpCluster scaledTo(int shards, int replicasPerShard) {
        scene.shards = shards;
        scene.replicas = replicasPerShard;
        scene.generation++;
        return this;
    }

    /** The operator has looked once, and nothing has changed for this long. */
    public MadeUpCluster after(Duration time) {
        scene.planAndRemember();
        scene.now = scene.now.plus(time);
        return this;
    }

    /** Returns what Kubernetes and the servers show. */
    public Observation observation() {
        return scene.observation();
    }

    /** Returns the next step, and why. */
    public Explanation explain() {
        return scene.explain();
    }

    private SceneNode member(int shard, int ordinal) {
        Check.that(
                scene.nodes.stream().anyMatch(node -> node.shard == shard && node.ordinal == ordinal),
                "there is no member " + ordinal + " in shard " + shard);
        return scene.node(shard, ordinal);
    }
}
