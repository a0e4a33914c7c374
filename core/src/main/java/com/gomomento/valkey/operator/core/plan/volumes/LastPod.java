package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.PlacementNote;
import com.gomomento.valkey.operator.core.plan.note.ServerNote;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a volume notes about the last pod that used it. A change of the spec may be unfinished when a shard ends, and then no pod is left
 * that tells where the volume can be mounted, or with what its server has run.
 */
final class LastPod {

    private static final String PLACEMENT = Markers.PREFIX + "last-placement";
    private static final String MACHINE = Markers.PREFIX + "last-kubernetes-node";

    /** The note of a pod without a placement. An empty note would read as a missing one. */
    private static final String ANYWHERE = "anywhere";

    private LastPod() {}

    /** Returns the notes for the volume of a member. */
    static Map<String, String> notes(Member member, Situation situation) {
        Map<String, String> notes = new TreeMap<>();
        member.machine().ifPresent(machine -> {
            notes.put(MACHINE, machine);
            placementText(member, situation).ifPresent(text -> notes.put(PLACEMENT, text.isEmpty() ? ANYWHERE : text));
        });
        if (member.live() && !Outage.isStarting(member, situation)) {
            PodRecipe.server(
                            member.pod().orElseThrow(),
                            member.version(),
                            situation.inputs().directives().written(member))
                    .ifPresent(server -> notes.putAll(sealed(ServerNote.text(server), situation)));
        }
        return notes;
    }

    /** Returns the note of the last server with the seal of the next password, while the operator's passwords are rotated. */
    static Map<String, String> resealed(Volume volume, Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .rotation()
                .flatMap(_ -> unsealed(volume, situation))
                .map(text -> sealed(text, situation))
                .orElse(Map.of());
    }

    /** Returns the placement to record; none for a pod with the wider one of {@link StartPlacement}, which would grow with each start. */
    private static Optional<String> placementText(Member member, Situation situation) {
        if (situation.inputs().hasCurrentTemplate(member)) {
            return Optional.of(PlacementNote.text(situation.spec().placement()));
        }
        if (member.start().isPresent()) {
            return Optional.empty();
        }
        return member.pod().map(pod -> pod.annotations().getOrDefault(Markers.PLACEMENT, ""));
    }

    /** Notes where a volume was read, because that pod is gone by the time that the server's pod is scheduled. */
    static void noteReader(Volume volume, Situation situation, Draft draft) {
        machine(volume, situation).ifPresent(machine -> draft.volumes().note(volume, MACHINE, machine));
    }

    /** Returns the Kubernetes node on which a pod has last had the volume. */
    static Optional<String> machine(Volume volume, Situation situation) {
        return Optional.ofNullable(situation.volumes().readers().get(volume.name()))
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
        return unsealed(volume, situation).map(ServerNote::parse);
    }

    /** Returns the note of the last server; none while the operator's password is unknown. */
    private static Map<String, String> sealed(String text, Situation situation) {
        return passwords(situation)
                .findFirst()
                .map(password -> Map.of(ServerNote.ANNOTATION, seal(text, password, situation) + "\n" + text))
                .orElse(Map.of());
    }

    private static Optional<String> unsealed(Volume volume, Situation situation) {
        return text(volume, ServerNote.ANNOTATION)
                .map(text -> text.split("\n", 2))
                .filter(parts -> parts.length == 2
                        && passwords(situation)
                                .anyMatch(password ->
                                        seal(parts[1], password, situation).equals(parts[0])))
                .map(parts -> parts[1]);
    }

    /** Returns the operator's passwords, first the one that outlasts a rotation. */
    private static Stream<SecretText> passwords(Situation situation) {
        KubernetesView view = situation.cluster().kubernetes();
        return Stream.concat(
                        view.rotation().stream().flatMap(both -> Stream.of(both.next(), both.previous())),
                        view.credentials().stream())
                .map(Credentials::operator);
    }

    /** Returns a hash of the note and the password. The note names an image, so without it anybody who may annotate a claim could run any image. */
    private static String seal(String text, SecretText password, Situation situation) {
        return Fingerprint.of(text, situation.metadata().uid(), password.reveal())
                .hex();
    }

    private static Optional<String> text(Volume volume, String annotation) {
        return Optional.of(VolumeNotes.text(volume, annotation)).filter(text -> !text.isEmpty());
    }
}
