package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The fingerprint in a pod's annotation {@code Markers.TEMPLATE}. A part that is absent adds nothing, so pods of earlier releases keep theirs. */
public final class TemplateNote {
    /**
     * Taints that pods tolerate although no user asked for it. The API server adds tolerations of the first two, with a time of
     * its own, and the operator one of the third. So no pod is replaced because of them.
     */
    private static final Set<String> ALWAYS_TOLERATED =
            Set.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "kubernetes.io/arch");

    private TemplateNote() {}

    /** Returns the text of the annotation {@code Markers.SIDECARS}; empty for a server without sidecars. */
    public static Optional<String> sidecars(ServerSpec server) {
        return Sidecar.fingerprint(server.sidecars()).map(Fingerprint::hex);
    }

    /** Returns the fingerprint of a server in this place, with the sidecars that this annotation stands for. */
    public static Fingerprint of(ServerSpec server, Placement placement, Optional<String> sidecars) {
        return of(
                server.image(),
                cpu(server.resources()),
                server.resources().memory(),
                placement,
                server.exporter(),
                sidecars);
    }

    /** Returns the fingerprint of what only another pod can change. */
    public static Fingerprint of(
            String image,
            String cpu,
            String memory,
            Placement placement,
            Optional<Exporter> exporter,
            Optional<String> sidecars) {
        List<String> parts = new ArrayList<>(List.of(
                image,
                amount(cpu),
                amount(memory),
                new TreeSet<>(placement.zones()).toString(),
                placement.nodeSelector().toString(),
                placement.tolerations().stream()
                        .filter(toleration ->
                                !ALWAYS_TOLERATED.contains(toleration.key().orElse("")))
                        .map(TemplateNote::inFull)
                        .collect(Collectors.toCollection(TreeSet::new))
                        .toString()));
        placement.affinity().stream().map(PlacementNote::words).sorted().forEach(parts::add);
        exporter.map(ExporterNote::text).ifPresent(parts::add);
        sidecars.ifPresent(parts::add);
        return Fingerprint.of(parts.toArray(String[]::new));
    }

    /** Returns the CPU as {@link #of} takes it. A request without a limit is another size than a request with one. */
    private static String cpu(Resources resources) {
        return resources.cpu().equals(resources.cpuRequest())
                ? resources.cpu()
                : "at least " + amount(resources.cpuRequest());
    }

    private static String inFull(Toleration toleration) {
        return toleration.operator().orElse("Equal") + " " + toleration.key() + toleration.value() + toleration.effect()
                + toleration.tolerationSeconds();
    }

    private static String amount(String quantity) {
        return Quantity.parse(quantity)
                .map(amount -> amount.stripTrailingZeros().toPlainString())
                .orElse(quantity);
    }
}
