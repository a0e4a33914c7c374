package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What follows when servers and machines fail: three shards with a replica each, on three machines. */
class PlanTranscriptOfFailuresTest {

    private final Scene scene = Scene.active(3, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);

    @Test
    void election() {
        Story story = new Story(scene, """
                While most primaries live, Valkey itself elects a replica in place of a dead primary, and the operator waits.
                Then a new pod becomes a replica, and a hand-over spreads the primaries over the machines again.
                """);
        story.dies(primary, "Error", 137);
        story.then("the primary of shard 0 was killed");
        story.pass(5);
        story.failed(primary);
        story.then("the other primaries agree that it has failed");
        story.elected(replica);
        story.then("they have elected its replica");
        story.then("a new server runs, and no node lists the dead one any more");
        story.then("all nodes have met");
        story.then("the new replica is in sync");
        story.then("shard 0 is whole, and two primaries share a machine");
        story.then("one of them has handed over to its replica");
        story.then("each machine has one primary, as before");
        story.compare("election.txt");
    }

    @Test
    void noMajority() {
        Story story = new Story(scene, """
                Two of three primaries die at once, and the last one alone can't elect new ones.
                Kubernetes says that both have ended, so the operator itself promotes their replicas.
                """);
        SceneNode second = scene.node(1, 0);
        story.dies(primary, "Error", 137);
        story.dies(second, "Error", 137);
        story.then("the primaries of shards 0 and 1 were killed");
        story.failed(primary);
        story.failed(second);
        story.then("their replicas have taken over");
        story.then("two new servers run, and no node lists the dead ones any more");
        story.then("all nodes have met");
        story.then("the new replicas are in sync");
        story.then("all shards are whole, and two primaries share a machine");
        story.then("one of them has handed over to its replica");
        story.then("each machine has one primary, as before");
        story.compare("no-majority.txt");
    }

    @Test
    void lostMachine() {
        Story story = new Story(scene, """
                A machine loses its power, and Kubernetes can't tell whether its pods have ended.
                Their successors run elsewhere within seconds, but the lost pods stay until the user deletes the machine's Node.
                """);
        List<SceneNode> lost = List.of(primary, scene.node(2, 1));
        lost.forEach(story::fallsSilent);
        story.then("machine-0 is lost, and with it the primary of shard 0 and the replica of shard 2");
        story.pass(7);
        lost.forEach(story::failed);
        story.elected(replica);
        story.then("the other primaries agree that both have failed, and have elected a replica in shard 0");
        story.then("both pods are Terminating, and stay so");
        story.then("two new servers run on the other machines");
        story.then("all nodes have met");
        story.then("the new replicas are in sync");
        story.pass(60);
        story.then("the lost pods should have ended a while ago");
        story.pass(600);
        lost.forEach(SceneNode::vanished);
        story.then("the user has deleted the Node machine-0, and Kubernetes the pods");
        story.then("no node lists them any more");
        story.then("nothing is left of them");
        story.compare("lost-machine.txt");
    }

    @Test
    void lostShard() {
        Story story = new Story(scene, """
                All copies of a shard are gone, so its slots come back empty and the other shards serve on.
                The loss stays in the condition DataLost, shown as "lost", until the user removes it.
                """);
        story.dies(replica, "OOMKilled", 137);
        story.dies(primary, "OOMKilled", 137);
        story.failed(replica);
        story.failed(primary);
        story.then("the kernel has killed the primary of shard 0 and its only replica");
        story.then("two new servers run, and no node lists the dead primary any more");
        story.then("shard 0 has its slots again, without keys");
        story.then("the new replica is in sync");
        story.then("all shards are whole");
        story.removeConditions();
        story.then("the user has loaded the data again and removed the conditions");
        story.compare("lost-shard.txt");
    }

    @Test
    void unreachable() {
        Story story = new Story(scene, """
                A server that does not answer the operator may still serve, so silence alone is never a reason to replace it.
                The operator names the server and its machine, and asks the other nodes whether they reach it.
                """);
        primary.answers = false;
        story.then("a firewall keeps the operator from the primary of shard 0, and nobody else");
        story.pass(15);
        story.then("it still does, 15 seconds later");
        primary.answers = true;
        story.then("the firewall lets the operator through again");
        story.compare("unreachable.txt");
    }
}
