package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Holds what the planner decides and says against transcripts that a person has read. */
class PlanTranscriptTest {

    @Test
    void bootstrap() {
        Transcript transcript = new Transcript("""
                Every shard of a new cluster gets its slots before its nodes meet, so that no two nodes ever claim the same slot.
                Here 4 nodes become 2 shards; one pod has to wait for a machine, and the operator is cut off half way.
                """);
        Scene scene = Scene.of(2, 1);
        scene.published = Optional.of(ClusterState.CREATING);
        scene.support = false;
        transcript.add("applied a moment ago", scene.planAndRemember());
        scene.support = true;
        transcript.add("Service, ConfigMap and Secrets exist", scene.planAndRemember());
        scene.withFreshNodes();
        scene.nodes.forEach(node -> node.noted = false);
        scene.node(1, 1).phase = PodView.Phase.PENDING;
        scene.node(1, 1).trouble =
                Optional.of(new PodView.Unschedulable("0/3 nodes are available: 3 Insufficient cpu."));
        transcript.add("one pod can't be placed", scene.planAndRemember());
        scene.node(1, 1).phase = PodView.Phase.RUNNING;
        scene.node(1, 1).trouble = Optional.empty();
        scene.nodes.forEach(node -> node.noted = true);
        transcript.add("all servers answer", scene.planAndRemember());
        scene.formed = true;
        transcript.add("the claim is announced", scene.planAndRemember());
        claim(scene, 0);
        transcript.add("cut off after the first claim", scene.planAndRemember());
        claim(scene, 1);
        transcript.add("all slots are claimed", scene.planAndRemember());
        scene.nodes.forEach(node -> node.met = true);
        transcript.add("all know all", scene.planAndRemember());
        scene.node(0, 1).follows = Optional.of(scene.node(0, 0));
        scene.node(1, 1).follows = Optional.of(scene.node(1, 0));
        scene.node(1, 1).linkUp = false;
        transcript.add("one replica is still syncing", scene.planAndRemember());
        scene.node(1, 1).linkUp = true;
        transcript.add("whole", scene.planAndRemember());
        scene.published = Optional.of(ClusterState.ACTIVE);
        scene.nodes.forEach(node -> node.joined = true);
        transcript.add("at rest", scene.planAndRemember());
        transcript.compare("bootstrap.txt");
    }

    @Test
    void lostReplica() {
        Transcript transcript = new Transcript("""
                Nobody notices the loss of a replica, since its primary serves on.
                The operator removes the dead pod, makes a new one and lets all nodes forget the old one.
                """);
        Scene scene = Scene.active(2, 1);
        SceneNode dead = scene.node(1, 1).died("OOMKilled", 137, "");
        transcript.add("a replica was killed", scene.planAndRemember());
        SceneNode successor = scene.add(1, 1);
        successor.replaces = Optional.of(dead.name);
        successor.noted = false;
        successor.createdAt = scene.now;
        successor.phase = PodView.Phase.PENDING;
        dead.vanished();
        transcript.add("its pod is gone, the successor starts", scene.planAndRemember());
        scene.nodes.forEach(node -> node.delusions.put(dead.id, Optional.empty()));
        successor.noted = true;
        successor.phase = PodView.Phase.RUNNING;
        transcript.add("nobody lists it any more, the successor answers", scene.planAndRemember());
        transcript.compare("lost-replica.txt");
    }

    @Test
    void lostPrimary() {
        Transcript transcript = new Transcript("""
                With two shards, the death of one primary leaves too few others for an election.
                So the operator itself promotes the replica, and a new pod becomes the replica of that.
                """);
        Scene scene = Scene.active(2, 1);
        SceneNode dead = scene.node(0, 0).died("Error", 137, "");
        transcript.add("a primary was killed", scene.planAndRemember());
        SceneNode replica = scene.node(0, 1);
        replica.succeeds(dead, 9);
        dead.follows = Optional.empty();
        dead.vanished();
        SceneNode successor = scene.add(0, 0);
        successor.replaces = Optional.of(dead.name);
        successor.met = true;
        transcript.add("its replica was elected, the successor has joined", scene.planAndRemember());
        transcript.compare("lost-primary.txt");
    }

    private static void claim(Scene scene, int shard) {
        SceneNode node = scene.node(shard, 0);
        node.slots = SlotSet.share(shard, scene.shards);
        node.epoch = shard + 1L;
    }
}
