package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.ExporterNote;
import com.gomomento.valkey.operator.core.plan.note.PlacementNote;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a volume notes about the last pod that used it. A change of the spec may be unfinished when a shard ends, and then no pod is left
 * that tells where the volume can be mounted, or with what its server has run.
 */
final class LastPod {

    private static final String PLACEMENT = Markers.PREFIX + "last-placement";
    private static final String MACHINE = Markers.PREFIX + "last-kubernetes-node";
    private static final String SERVER = Markers.PREFIX + "last-server";

    /** The note of a pod without a placement. An empty note would read as a missing one. */
    private static final String ANYWHERE = "anywhere";

    private static final int SERVER_FIELDS = 8;

    private LastPod() {}

    /** Returns the notes for the volume of a member. */
    static Map<String, String> notes(Member member, Situation situation) {
        Map<String, String> notes = new TreeMap<>();
        member.machine().ifPresent(machine -> {
            notes.put(MACHINE, machine);
            placementText(member, situation).ifPresent(text -> notes.put(PLACEMENT, text.isEmpty() ? ANYWHERE : text));
        });
        if (member.live() && !Outage.isStarting(member, situation)) {
            serverText(member, situation)
                    .flatMap(text -> seal(text, situation).map(seal -> seal + "\n" + text))
                    .ifPresent(text -> notes.put(SERVER, text));
        }
        return notes;
    }

    /** A pod on an old volume may have the wider placement of {@link StartPlacement}, which must not grow with each start. */
    private static Optional<String> placementText(Member member, Situation situation) {
        if (situation.inputs().hasCurrentTemplate(member)) {
            return Optional.of(PlacementNote.text(situation.spec().placement()));
        }
        return member.pod()
                .filter(_ -> member.start().isEmpty())
                .map(pod -> pod.annotations().getOrDefault(Markers.PLACEMENT, ""));
    }

    /** Notes where a volume was read, because that pod is gone by the time that the server's pod is scheduled. */
    static void noteReader(Volume volume, Situation situation, Draft draft) {
        machine(volume, situation).ifPresent(machine -> draft.volumes().note(volume, MACHINE, machine));
    }

    /** Returns the Kubernetes node on which a pod has last had the volume. */
    static Optional<String> machine(Volume volume, Situation situation) {
        return Optional.ofNullable(situation.cluster().volumes().readers().get(volume.name()))
                .flatMap(VolumeReader::machine)
                .or(() -> text(volume, MACHINE));
    }

    /** Returns the placement of the last pod. */
    static Optional<Placement> placement(Volume volume, Situation situation) {
        return text(volume, PLACEMENT)
                .map(text ->
                        PlacementNote.parse(text, situation.spec().placement().zoneSpread()));
    }

    /** Returns image, resources and directives of the last server that was a member; empty unless this cluster has noted them. */
    static Optional<ServerSpec> server(Volume volume, Situation situation) {
        return text(volume, SERVER)
                .map(text -> text.split("\n", 2))
                .filter(parts -> parts.length == 2 && seal(parts[1], situation).equals(Optional.of(parts[0])))
                .map(parts -> parts[1].split("\n", SERVER_FIELDS))
                .map(fields -> new ServerSpec(
                                fields[0],
                                ServerVersion.parse(fields[1]),
                                new Resources(
                                        fields[2], fields[3], Long.parseLong(fields[4]), Integer.parseInt(fields[5])),
                                Directives.parse(fields[7]).values())
                        .withExporter(ExporterNote.parse(fields[6])));
    }

    private static Optional<String> serverText(Member member, Situation situation) {
        PodView pod = member.pod().orElseThrow();
        Optional<ServerVersion> version = member.version();
        Optional<Resources> resources = ServerConfig.resources(pod);
        return situation
                .inputs()
                .directives()
                .written(member)
                .filter(written -> written.doubtful().isEmpty() && version.isPresent() && resources.isPresent())
                .map(written -> String.join(
                        "\n",
                        pod.image(),
                        version.orElseThrow().toString(),
                        resources.orElseThrow().cpu(),
                        resources.orElseThrow().memory(),
                        Long.toString(resources.orElseThrow().memoryBytes()),
                        Integer.toString(resources.orElseThrow().dataPercent()),
                        ServerConfig.exporter(pod).map(ExporterNote::text).orElse(""),
                        written.text()));
    }

    /** The note names an image. Without a seal, the right to annotate a claim would be enough to have any image run. */
    private static Optional<String> seal(String text, Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .credentials()
                .map(credentials -> Fingerprint.of(
                                text,
                                situation.declaration().uid(),
                                credentials.operator().reveal())
                        .hex());
    }

    private static Optional<String> text(Volume volume, String annotation) {
        return Optional.of(VolumeNotes.text(volume, annotation)).filter(text -> !text.isEmpty());
    }
}
