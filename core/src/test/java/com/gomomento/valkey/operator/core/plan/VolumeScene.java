package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.declare.DeclarationDetails;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A {@link Scene} in which every member has a volume. The test plays the pods that read them. */
final class VolumeScene {

    static final long GIB = 1L << 30;
    static final AppendOnlyFile WRITTEN = new AppendOnlyFile(1000, 1000, false, false, false, 0);
    static final AppendOnlyFile REWRITING = new AppendOnlyFile(1000, 1000, true, false, false, 0);

    final Scene scene;
    final SortedMap<String, Volume> volumes = new TreeMap<>();
    final SortedMap<String, VolumeReader> readers = new TreeMap<>();
    final SortedMap<String, VolumeView.Drawback> drawbacks = new TreeMap<>();
    final Map<String, String> requests = new HashMap<>();
    Optional<Storage> storage = Optional.of(Storage.of("1Gi"));

    /** Returns an Active cluster whose volumes have their notes. */
    VolumeScene(int shards, int replicas) {
        scene = Scene.active(shards, replicas);
        scene.nodes.forEach(this::giveVolume);
        step();
    }

    static String volumeOf(SceneNode node) {
        return node.name + "-data";
    }

    Volume volume(SceneNode node) {
        return Objects.requireNonNull(volumes.get(volumeOf(node)));
    }

    void giveVolume(SceneNode node) {
        node.details = node.details.withVolume(Optional.of(volumeOf(node)));
        node.appendOnlyFile = Optional.of(WRITTEN);
        node.tells.put(VolumeDirectives.FSYNC, "everysec");
        volumes.put(
                volumeOf(node),
                new Volume(
                        volumeOf(node),
                        "uid-" + node.name,
                        "1",
                        Scene.shard(node.shard),
                        Optional.empty(),
                        true,
                        false,
                        Optional.of("standard"),
                        GIB,
                        GIB,
                        VolumeNotes.ofNew(scene.uid, ClusterMode.CLUSTER, node.name),
                        Optional.empty()));
    }

    /** Plans, and carries out the writes to annotations. */
    Plan step() {
        Scene.Input input = scene.input();
        Observation seen = input.observation();
        Plan plan = Planner.plan(
                input.declaration()
                        .withDetails(DeclarationDetails.NONE.withStorage(storage))
                        .withRequests(requests),
                input.resolution(),
                new Observation(
                        seen.kubernetes().withVolumes(new VolumeView(volumes, readers, drawbacks)), seen.reports()),
                input.published(),
                scene.ledger,
                scene.now);
        scene.ledger = plan.ledger();
        for (VolumeAction.Mark mark : only(VolumeAction.Mark.class, plan)) {
            Volume old = mark.volume();
            SortedMap<String, String> notes = new TreeMap<>(old.annotations());
            notes.putAll(mark.annotations());
            volumes.put(
                    old.name(),
                    new Volume(
                            old.name(),
                            old.uid(),
                            old.version(),
                            old.shard(),
                            Optional.of(scene.uid).filter(_ -> mark.owned()),
                            true,
                            false,
                            old.className(),
                            old.requestedBytes(),
                            old.capacityBytes(),
                            notes,
                            Optional.empty()));
        }
        return plan;
    }

    /** Plans once now, so that waits begin, and once after this time. */
    Plan stepAfter(int seconds) {
        step();
        scene.now = scene.now.plusSeconds(seconds);
        return step();
    }

    static <A> List<A> only(Class<A> kind, Plan plan) {
        return plan.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns how the new members of a plan start on old volumes, by shard. */
    static List<Start> starts(Plan plan) {
        return only(KubernetesAction.CreateMember.class, plan).stream()
                .flatMap(member -> member.details().volume().stream())
                .flatMap(volume -> volume instanceof MemberVolume.Old old ? Stream.of(old.start()) : Stream.empty())
                .toList();
    }

    /** Ends these servers, and has their volumes read as they were. */
    void kill(List<SceneNode> nodes) {
        nodes.forEach(node -> {
            node.died("Error", 137, "");
            read(node, Reading.State.COMPLETE);
        });
    }

    void read(SceneNode node, Reading.State state, OpenSlot... open) {
        read(node, state, scene.nextEpoch() - 1, open);
    }

    void read(SceneNode node, Reading.State state, long currentEpoch, OpenSlot... open) {
        SceneNode lead = node.follows.orElse(node);
        Position position =
                new Position(node.id, lead.equals(node) ? Role.PRIMARY : Role.REPLICA, lead.epoch, lead.slots);
        // Replicas write last, so no test passes because of the time.
        Reading reading = new Reading(
                state,
                "",
                Optional.of(new Reading.Nodes(position, currentEpoch, List.of(open))),
                Scene.NOW.plusSeconds(node.ordinal),
                0,
                GIB,
                "stamp");
        report(node, Optional.empty(), Optional.of(reading.text()));
    }

    /** A power cut has left this node's {@code nodes.conf} empty. */
    void readWithoutNodes(SceneNode node) {
        report(
                node,
                Optional.empty(),
                Optional.of(new Reading(
                                Reading.State.COMPLETE,
                                "",
                                Optional.empty(),
                                Scene.NOW.plusSeconds(node.ordinal),
                                0,
                                GIB,
                                "stamp")
                        .text()));
    }

    /** The pod that is to read this node's volume can't be scheduled. */
    void away(SceneNode node) {
        report(node, Optional.of("volume node affinity conflict"), Optional.empty());
    }

    void skip(SceneNode node) {
        requests.put("valkey.gomomento.com/skip-volumes", "other, persistentvolumeclaim/" + volumeOf(node));
    }

    private void report(SceneNode node, Optional<String> trouble, Optional<String> result) {
        readers.put(
                volumeOf(node),
                new VolumeReader(volumeOf(node), "reader", scene.now, false, Optional.empty(), trouble, result));
    }
}
