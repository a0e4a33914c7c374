package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.ExporterNote;
import com.gomomento.valkey.operator.core.plan.note.PlacementNote;
import com.gomomento.valkey.operator.core.plan.note.TemplateNote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a server's pod is made from. This record alone writes that into the annotations of a new pod, compares it with a pod that exists, and
 * reads it back. What the operator adds by itself is no part of it, so that an upgrade of the operator replaces no pod.
 *
 * @param server the image, resources, directives, exporter and sidecars
 * @param placement where the pod may run
 * @param options the plain fields of the pod
 * @param template the fingerprint of the image, resources, placement, exporter and sidecars, which only another pod can change
 * @param origin the fingerprint of what replaces only a pod that can't start: the version that the image is said to hold, the spread over
 *     zones, the TLS Secret, and the user's annotations, among which is the {@link PodOptions#digest}
 * @param directives the user's directives, a line each. They are in no fingerprint, because servers take most of them at run time.
 */
public record PodRecipe(
        ServerSpec server,
        Placement placement,
        PodOptions options,
        Fingerprint template,
        Fingerprint origin,
        String directives) {

    /** The share of the memory for data in pods that don't note one. */
    private static final int EARLIER_DATA_PERCENT = 75;

    /** Returns the recipe for the pods of a spec. */
    public static PodRecipe of(ClusterSpec spec) {
        ServerSpec server = spec.server();
        return new PodRecipe(
                server,
                spec.placement(),
                spec.podOptions(),
                TemplateNote.of(server, spec.placement(), TemplateNote.sidecars(server)),
                Fingerprint.of(
                        server.version().toString(),
                        spec.placement().zoneSpread().name(),
                        spec.podAnnotations()
                                + spec.endpoint()
                                        .tlsSecret()
                                        .map(Fingerprint::hex)
                                        .orElse("")),
                Directives.of(server.directives()).text());
    }

    /** True if the pods of both specs have the same {@link #template}. */
    public static boolean haveSameTemplate(ClusterSpec one, ClusterSpec other) {
        return of(one).template.equals(of(other).template);
    }

    /** Returns the annotations by which a new pod notes this recipe. */
    public SortedMap<String, String> notes() {
        SortedMap<String, String> notes = partsOfTemplate();
        notes.putAll(options.notes());
        notes.put(Markers.TEMPLATE, template.hex());
        notes.put(Markers.ORIGIN, origin.hex());
        notes.put(Markers.IMAGE, server.image());
        notes.put(Markers.DIRECTIVES, directives);
        return notes;
    }

    /** Returns those {@link #notes} that spell out the resources, the exporter, the sidecars and the placement. */
    public SortedMap<String, String> partsOfTemplate() {
        SortedMap<String, String> notes = new TreeMap<>(Map.of(Markers.RESOURCES, resourcesNote()));
        int dataPercent = server.resources().dataPercent();
        if (dataPercent != EARLIER_DATA_PERCENT) {
            notes.put(Markers.DATA_PERCENT, Integer.toString(dataPercent));
        }
        String where = PlacementNote.text(placement);
        if (!where.isEmpty()) {
            notes.put(Markers.PLACEMENT, where);
        }
        server.exporter().ifPresent(exporter -> notes.put(Markers.EXPORTER, ExporterNote.text(exporter)));
        TemplateNote.sidecars(server).ifPresent(digest -> notes.put(Markers.SIDECARS, digest));
        return notes;
    }

    /** Returns CPU and memory as the user wrote them, and the memory in bytes, as a pod notes them. */
    public String resourcesNote() {
        Resources resources = server.resources();
        return resources.cpuNote() + " " + resources.memory() + " " + resources.memoryBytes();
    }

    /** True if a pod has this {@link #template}. */
    public boolean isTemplateOf(PodView pod) {
        return pod.template().equals(Optional.of(template));
    }

    /** True if a pod has this {@link #origin}, or does not tell. */
    public boolean isOriginOf(PodView pod) {
        return origin.hex().equals(pod.annotations().getOrDefault(Markers.ORIGIN, origin.hex()));
    }

    /** True if a pod notes these {@link #directives}. */
    public boolean hasDirectivesOf(PodView pod) {
        return directives.equals(pod.annotations().get(Markers.DIRECTIVES));
    }

    /** True if a pod has those {@link #options} whose change starts a rolling update. */
    public boolean hasOptionsOf(PodView pod) {
        return options.areNotedIn(pod.annotations());
    }

    /** True if a pod has this template and these directives, so that its server is the same. */
    public boolean hasServerOf(PodView pod) {
        return isTemplateOf(pod) && hasDirectivesOf(pod);
    }

    /** True if the pods of both recipes have the same template and directives. */
    public boolean hasServerOf(PodRecipe other) {
        return template.equals(other.template) && directives.equals(other.directives);
    }

    /** True if a pod would have this template once it is resized, and Kubernetes can give it that size while it runs. */
    public boolean isTemplateAfterResize(PodView pod) {
        return resources(pod)
                .filter(made -> made.resizesTo(server.resources()))
                .map(made -> TemplateNote.of(server.withResources(made), placement, TemplateNote.sidecars(server)))
                .equals(pod.template());
    }

    /** Returns the resources that a pod was made with, if it notes them. */
    public static Optional<Resources> resources(PodView pod) {
        return Optional.ofNullable(pod.annotations().get(Markers.RESOURCES))
                .map(text -> text.split(" ", -1))
                .filter(parts -> parts.length == 3 && Check.isDigits(parts[2], 18))
                .map(parts -> Resources.noted(parts[0], parts[1], Long.parseLong(parts[2]), dataPercent(pod)));
    }

    private static int dataPercent(PodView pod) {
        String noted = pod.annotations().getOrDefault(Markers.DATA_PERCENT, "");
        return Check.isDigits(noted, 2) && !noted.startsWith("0") ? Integer.parseInt(noted) : EARLIER_DATA_PERCENT;
    }

    /** Returns the exporter that a pod was made with. */
    public static Optional<Exporter> exporter(PodView pod) {
        return ExporterNote.parse(pod.annotations().getOrDefault(Markers.EXPORTER, ""));
    }

    /** Returns what the server of a pod runs with, without its sidecars; empty if a part is unknown, or a directive is in doubt. */
    public static Optional<ServerSpec> server(
            PodView pod, Optional<ServerVersion> version, Optional<Directives> directives) {
        Optional<Resources> resources = resources(pod);
        if (version.isEmpty() || resources.isEmpty()) {
            return Optional.empty();
        }
        return directives
                .filter(written -> written.doubtful().isEmpty())
                .map(written -> new ServerSpec(pod.image(), version.get(), resources.get(), written.values())
                        .withExporter(exporter(pod)));
    }

    /**
     * Returns {@code spec} with the exporter and placement of the pod. The placement is the spec's own, or the one that the pod notes.
     * Empty if the pod was made from something else.
     *
     * @param known a pod notes only a digest of its sidecars, so the result has sidecars only if one of these servers has the same
     */
    public static Optional<ClusterSpec> spec(PodView pod, ClusterSpec spec, List<ServerSpec> known) {
        Optional<String> noted = Optional.ofNullable(pod.annotations().get(Markers.SIDECARS));
        List<Sidecar> sidecars = known.stream()
                .filter(server -> TemplateNote.sidecars(server).equals(noted))
                .findFirst()
                .map(ServerSpec::sidecars)
                .orElse(List.of());
        ServerSpec made = spec.server().withExporter(exporter(pod)).withSidecars(sidecars);
        return Stream.of(
                        spec.placement(),
                        PlacementNote.parse(
                                pod.annotations().getOrDefault(Markers.PLACEMENT, ""),
                                spec.placement().zoneSpread()))
                .filter(where -> pod.template().equals(Optional.of(TemplateNote.of(made, where, noted))))
                .findFirst()
                .map(spec.withServer(made)::withPlacement);
    }

    /** Returns the {@link #template} of a pod without notes, from its fields. The API server writes some in other words, which gives the same. */
    public static Fingerprint template(String image, String cpu, String memory, Placement placement) {
        return TemplateNote.of(image, cpu, memory, placement, Optional.empty(), Optional.empty());
    }
}
