package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.Optional;

/** Plays Kubernetes and the server for the pods that the planner puts on old volumes. */
record StartingPods(VolumeScene world) {
    /** The pods stay as they were made, whatever becomes of the spec. */
    void keepOld() {
        Scene scene = world.scene;
        scene.nodes.forEach(node -> {
            node.annotations = Optional.of(node.pod().orElseThrow().annotations());
            node.template = Optional.of(PodRecipe.of(scene.spec()).template().hex());
        });
    }

    /** The ended pods are gone, and the new member has only its ValkeyNode. */
    SceneNode plan(KubernetesAction.CreateMember member) {
        Scene scene = world.scene;
        scene.nodes.stream().filter(node -> node.phase == PodView.Phase.FAILED).forEach(SceneNode::vanished);
        SceneNode node = new SceneNode(scene, member.shard().index(), member.ordinal(), member.name()).vanished();
        node.noted = false;
        node.replaces = member.replaces();
        scene.nodes.add(node);
        return node;
    }

    /** The API server refuses the pod. */
    void refuse(KubernetesAction.CreateMember member, String words) {
        plan(member);
        world.refuse(member.key(), words, 5);
    }

    /** The pod exists, and does not start. */
    SceneNode pend(KubernetesAction.CreateMember member, PodView.Trouble why) {
        SceneNode node = create(member).blocked(why);
        if (why instanceof PodView.Unschedulable) {
            node.machine = "";
        }
        return node;
    }

    /** The server has loaded the volume and answers. Its ValkeyNode names its pod, and it has met no other server. */
    SceneNode load(KubernetesAction.CreateMember member) {
        SceneNode node = create(member);
        Start start = startOf(member);
        node.appendOnlyFile = Optional.of(VolumeScene.WRITTEN);
        node.written = Optional.of(new NodeRecord.Status(
                Lifecycle.JOINING, Optional.empty(), Optional.of(node.podUid), Optional.of(node.ip), Optional.empty()));
        if (!world.reach.isStandalone()) {
            node.id = start.position().id();
            node.epoch = start.position().epoch();
            node.slots = start.position().slots();
            node.delusions.put(
                    Start.PLACEHOLDER, Optional.of(Plans.primaryLine(Start.PLACEHOLDER, start.foreign(), false)));
        }
        return node;
    }

    /** The operator has let the server go, and has written down its node id. */
    void release(SceneNode node) {
        node.delusions.remove(Start.PLACEHOLDER);
        node.written = Optional.empty();
        node.noted = true;
    }

    private SceneNode create(KubernetesAction.CreateMember member) {
        SceneNode node = plan(member);
        node.podExists = true;
        node.createdAt = world.scene.now;
        node.image = member.spec().server().image();
        node.template = Optional.of(member.template().hex());
        node.annotations = Optional.of(member.annotations());
        node.volume = Optional.of(startOf(member).volume());
        return node;
    }

    private static Start startOf(KubernetesAction.CreateMember member) {
        return ((MemberVolume.Old) member.volume().orElseThrow()).start();
    }
}
