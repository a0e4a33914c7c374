package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.access.ExporterLogins;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;

/** Finds exporters that can log in again only after their pod is replaced. */
final class StaleExporter {

    private StaleExporter() {}

    /**
     * True if a pod's exporter can't follow a change of its login that has happened. An upgrade of the operator is no such change, so it
     * replaces no pod.
     */
    static boolean isIn(PodView pod, AclFile file) {
        if (!pod.annotations().containsKey(Markers.EXPORTER)) {
            return false;
        }
        return switch (pod.annotations().getOrDefault(Markers.EXPORTER_FOLLOWS, "")) {
            case "true" -> false;
            case "false" -> !file.further(AclFile.EXPORTER_PASSWORDS).isEmpty();
            default ->
                ExporterLogins.of(file)
                        .needs()
                        .filter(needs -> !pod.createdAt().isAfter(needs.changed()))
                        .isPresent();
        };
    }
}
