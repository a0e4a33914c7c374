package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The life of a cluster as a {@link Transcript}: something happens, the operator plans, its plan is carried out, and so on. Tests
 * tell only what comes from outside.
 */
final class Story {

    private final Scene scene;
    private final Transcript transcript;

    /** What servers answer to new directives; empty while they take them. */
    Optional<String> refusal = Optional.empty();

    /** Begins with a cluster at rest. */
    Story(Scene scene, String introduction) {
        this.scene = scene;
        this.transcript = new Transcript(introduction, id -> scene.node(id).name.value());
        for (SceneNode node : scene.nodes) {
            node.written = node.record().map(NodeRecord::status);
            node.wrongLabels.put(Markers.ROLE, node.follows.isPresent() ? "replica" : "primary");
        }
        keepPodsAsMade();
        scene.budget = scene.observation().kubernetes().minAvailable();
        new Aftermath(scene, refusal).of(scene.planAndRemember());
    }

    /** Adds the next plan. By then, all is done that the last one began: pods have started and ended, data has been copied. */
    void then(String happened) {
        pass(1);
        scene.nodes.forEach(Story::finish);
        slotsArrive();
        Plan plan = scene.planAndRemember();
        transcript.add(happened, plan);
        new Aftermath(scene, refusal).of(plan);
    }

    void compare(String file) {
        transcript.compare(file);
    }

    void pass(int seconds) {
        scene.now = scene.now.plusSeconds(seconds);
        scene.nodes.stream().filter(node -> !node.linkUp).forEach(node -> node.downSeconds += seconds);
    }

    /** The user changes the spec, and pods stay as they were made. */
    void edit(Runnable change) {
        keepPodsAsMade();
        change.run();
        scene.generation++;
    }

    /** The user removes all conditions from the status. */
    void removeConditions() {
        scene.told = scene.told.map(status -> Plans.withConditions(status, List.of()));
    }

    private void keepPodsAsMade() {
        for (SceneNode node : scene.nodes) {
            PodView pod = node.pod().orElseThrow();
            node.annotations = Optional.of(new TreeMap<>(pod.annotations()));
            node.template = pod.template().map(fingerprint -> fingerprint.hex());
        }
    }

    /** Its process ends. Kubernetes and its replicas see that at once, the others only {@link #failed} later. */
    void dies(SceneNode node, String reason, int exitCode) {
        MemberBelief before = node.line();
        node.died(reason, exitCode, "");
        loseTouch(node, before);
    }

    /** Its machine is away, so it hears nobody and answers nobody. Kubernetes does not know yet. */
    void fallsSilent(SceneNode node) {
        MemberBelief before = node.line();
        node.frozen();
        loseTouch(node, before);
    }

    private void loseTouch(SceneNode node, MemberBelief before) {
        MemberBelief unlinked = ChangedBelief.withoutLink(before);
        for (SceneNode other : scene.nodes) {
            other.delusions.put(node.id, Optional.of(unlinked));
            other.linkUp &= other.follows.filter(node::equals).isEmpty();
        }
    }

    /** Most primaries have missed it for longer than the node timeout, and agree that it has failed. */
    void failed(SceneNode node) {
        scene.nodes.forEach(other -> other.delusions.remove(node.id));
    }

    /** The other primaries vote for it. */
    void elected(SceneNode replica) {
        Aftermath.promote(replica, replica.follows.orElseThrow(), scene.nextEpoch());
    }

    private static void finish(SceneNode node) {
        if (node.terminating && !node.hangs) {
            node.vanished();
        } else if (node.phase == PodView.Phase.PENDING && node.trouble.isEmpty()) {
            node.phase = PodView.Phase.RUNNING;
        }
        if (node.syncing) {
            node.syncing = false;
            node.copied = true;
            node.linkUp = true;
            node.downSeconds = 0;
        }
    }

    private void slotsArrive() {
        for (SceneNode source : scene.nodes) {
            source.migrations.stream()
                    .filter(migration -> migration.active() && migration.outgoing())
                    .forEach(migration -> {
                        SceneNode target = scene.node(migration.target());
                        source.slots = source.slots.minus(migration.slots());
                        target.slots = target.slots.plus(migration.slots());
                        target.epoch = scene.nextEpoch();
                    });
        }
        for (SceneNode node : scene.nodes) {
            node.migrations = node.migrations.stream().map(Story::ended).toList();
        }
    }

    /** Servers go on listing it for a while. */
    private static SlotMigration ended(SlotMigration migration) {
        return new SlotMigration(
                migration.outgoing(), migration.slots(), migration.source(), migration.target(), false, "success", "");
    }
}
