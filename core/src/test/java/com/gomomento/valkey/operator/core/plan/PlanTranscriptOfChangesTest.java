package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What follows when users edit the spec. */
class PlanTranscriptOfChangesTest {

    @Test
    void moreShards() {
        Scene scene = Scene.active(2, 1);
        Story story = new Story(scene, """
                A third shard starts without slots, and the two others give it a third of theirs.
                Slots move in portions, with their keys, and are served all the time.
                """);
        story.edit(() -> scene.shards = 3);
        story.then("the user asks for 3 shards instead of 2");
        story.then("the new servers run, and no other node knows them");
        story.then("all nodes have met");
        story.then("the new replica is in sync");
        story.then("the first slots have arrived");
        story.then("more have arrived");
        story.then("more have arrived again");
        story.then("all shards have equally many slots");
        story.compare("more-shards.txt");
    }

    @Test
    void fewerShards() {
        Scene scene = Scene.active(3, 1);
        Story story = new Story(scene, """
                The shard with the highest number gives all its slots to the others before its pods are deleted.
                So no key is lost, and the user may change their mind at any time.
                """);
        story.edit(() -> scene.shards = 2);
        story.then("the user asks for 2 shards instead of 3");
        story.then("the first slots have arrived at shard 0");
        story.then("more have arrived at shard 1");
        story.then("more have arrived at shard 0");
        story.then("shard 2 is empty");
        story.then("its pods are gone");
        story.then("no node lists them any more");
        story.then("the cluster has 2 shards");
        story.compare("fewer-shards.txt");
    }

    @Test
    void replicas() {
        Scene scene = Scene.active(1, 1);
        Story story = new Story(scene, """
                A shard gets a second replica, and later gives one back.
                Its primary serves all the time and is never the one that goes.
                """);
        story.edit(() -> scene.replicas = 2);
        story.then("the user asks for 2 replicas instead of 1");
        story.then("the new server runs");
        story.then("all nodes have met");
        story.then("the new replica is in sync");
        story.edit(() -> scene.replicas = 1);
        story.then("the user asks for 1 replica again");
        story.then("the pod of the surplus replica is gone");
        story.then("no node lists it any more");
        story.then("the shard has 1 replica");
        story.compare("replicas.txt");
    }

    @Test
    void directives() {
        Scene scene = Scene.active(2, 1);
        Story story = new Story(scene, """
                A new directive is tried on one replica, and all other servers get it once that has accepted it.
                A value that the replica refuses reaches nobody else, and the user is told in the server's words.
                """);
        story.edit(() -> scene.directives.putAll(Map.of("maxclients", "5000")));
        story.then("the user sets maxclients");
        story.then("the replica's pod says which directive is in doubt");
        story.then("the replica has accepted the value");
        story.then("the other pods say the same");
        story.then("all servers have accepted it");
        story.then("all servers run with it");
        story.edit(() -> scene.directives.putAll(Map.of("hz", "fast")));
        story.refusal = Optional.of("ERR CONFIG SET failed (possibly related to argument 'hz') - argument couldn't be"
                + " parsed into an integer");
        story.then("the user sets hz to a word");
        story.then("the replica's pod says which directive is in doubt");
        story.then("the replica has refused the value");
        story.edit(() -> scene.directives.remove("hz"));
        story.then("the user takes hz out again");
        story.compare("directives.txt");
    }

    @Test
    void roll() {
        Scene scene = Scene.active(1, 1);
        Story story = new Story(scene, """
                Every node is replaced by one with the new image: first the new node comes, then the old one goes.
                Replicas are first, and a primary hands over to a node that is in sync before its pod is deleted.
                """);
        story.edit(() -> scene.version = "9.1.3");
        story.then("the user asks for a newer image");
        story.then("a new server runs beside the old replica");
        story.then("all nodes have met");
        story.then("the new replica is in sync");
        story.then("the old replica's pod is gone");
        story.then("a new server runs beside the old primary");
        story.then("all nodes have met");
        story.then("the new server is in sync with the old primary");
        story.then("the old primary has handed over and follows the new one");
        story.then("the old primary's pod is gone");
        story.then("no node lists it any more");
        story.then("all nodes run the new image");
        story.compare("roll.txt");
    }

    @Test
    void takenBack() {
        Scene scene = Scene.active(2, 1);
        Story story = new Story(scene, """
                The user misspells an image, so the first new pod can't start.
                All old nodes serve on, and the new pod is deleted once the user has put the old image back.
                """);
        story.edit(() -> scene.version = "9.1.33");
        story.then("the user asks for an image that does not exist");
        SceneNode fresh = scene.nodes.getLast();
        fresh.trouble = Optional.of(new PodView.Waiting("ErrImagePull", "docker.io/valkey/valkey:9.1.33: not found"));
        story.then("the new pod's image can't be pulled");
        story.pass(300);
        story.then("nobody has noticed for five minutes");
        story.edit(() -> scene.version = "9.1.2");
        story.then("the user asks for the old image again");
        story.then("the new pod is gone");
        story.then("all is as before");
        story.compare("taken-back.txt");
    }
}
