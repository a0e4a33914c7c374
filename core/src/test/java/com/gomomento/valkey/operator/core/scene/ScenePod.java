package com.gomomento.valkey.operator.core.scene;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.ExporterNote;
import com.gomomento.valkey.operator.core.plan.note.PlacementNote;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The pod of a {@link SceneNode}, as Kubernetes shows it. */
record ScenePod(Scene scene, SceneNode node) {

    private SortedMap<String, String> labels() {
        SortedMap<String, String> labels = Markers.labels(Scene.KEY, Scene.shard(node.shard), node.name);
        if (node.ofOldRelease) {
            labels.remove(Markers.NODE);
        }
        labels.put(Markers.ROLE, node.role() == Role.PRIMARY ? "primary" : "replica");
        labels.putAll(node.wrongLabels);
        return labels;
    }

    Optional<PodView> view() {
        if (!node.podExists) {
            return Optional.empty();
        }
        boolean running = node.phase == PodView.Phase.RUNNING;
        String fingerprint = node.template.orElseGet(
                () -> PodRecipe.of(scene.spec()).template().hex());
        return Optional.of(
                PodView.builder(node.name, node.podUid, "1", Scene.shard(node.shard), node.phase, node.createdAt)
                        .ready(node.ready && running)
                        .unreadySince(node.unreadySince)
                        .deadline(node.terminating ? Optional.of(node.deadline) : Optional.empty())
                        .machine(Optional.of(node.machine).filter(it -> !it.isEmpty()))
                        .ip(running || waitsForImage() ? Optional.of(node.ip) : Optional.empty())
                        .template(Optional.of(new Fingerprint(fingerprint)))
                        .image(node.image)
                        .trouble(node.trouble)
                        .exit(node.exit)
                        .labels(labels())
                        .annotations(annotations())
                        .sizing(node.phase == PodView.Phase.PENDING ? Optional.empty() : node.sizing)
                        .limits(node.limits)
                        .asCreated(node.asCreated)
                        .volume(node.volume)
                        .nodeSilence(node.nodeSilence)
                        .build());
    }

    /** Its sandbox is made by then, and has an address. */
    private boolean waitsForImage() {
        return node.phase == PodView.Phase.PENDING
                && node.trouble.filter(PodView.Waiting.class::isInstance).isPresent();
    }

    SortedMap<String, String> annotations() {
        if (node.ofOldRelease) {
            return new TreeMap<>();
        }
        if (node.annotations.isPresent()) {
            return node.annotations.get();
        }
        SortedMap<String, String> annotations = Scene.sorted(Map.of(
                Markers.RESOURCES,
                node.resources.orElseGet(() -> PodRecipe.of(scene.spec()).resourcesNote()),
                Markers.DATA_PERCENT,
                Integer.toString(scene.resources.dataPercent()),
                Markers.DIRECTIVES,
                node.directives.orElseGet(() -> Directives.of(scene.directives).text()),
                Markers.ACCESS,
                node.access.orElseGet(() -> scene.accessFile().fingerprint().hex())));
        String place = PlacementNote.text(node.placement.orElse(scene.placement));
        if (!place.isEmpty()) {
            annotations.put(Markers.PLACEMENT, place);
        }
        Sidecar.fingerprint(node.sidecars.orElse(scene.sidecars))
                .ifPresent(digest -> annotations.put(Markers.SIDECARS, digest.hex()));
        scene.exporter.ifPresent(exporter -> annotations.put(Markers.EXPORTER, ExporterNote.text(exporter)));
        node.origin.ifPresent(hex -> annotations.put(Markers.ORIGIN, hex));
        node.told.ifPresent(text -> annotations.put(Markers.DIRECTIVES_TOLD, text));
        return annotations;
    }
}
