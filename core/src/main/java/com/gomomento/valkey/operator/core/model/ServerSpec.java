package com.gomomento.valkey.operator.core.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The image, resources and configuration of every member of a cluster.
 *
 * @param image full image reference, {@code repository:tag} or {@code repository@digest}
 * @param version version of the valkey-server in the image
 * @param resources CPU and memory of each member
 * @param directives directives of the ValkeyConfig and its bases, merged; contains none that only the operator may set
 * @param ignored names of the user's directives that the operator overrides
 * @param exporter runs beside each server
 * @param sidecars further containers beside each server, in the order in which they start
 */
@RecordBuilder
public record ServerSpec(
        String image,
        ServerVersion version,
        Resources resources,
        SortedMap<String, String> directives,
        List<String> ignored,
        Optional<Exporter> exporter,
        List<Sidecar> sidecars)
        implements ServerSpecBuilder.With {

    /** Copies the directives and the sidecars. */
    public ServerSpec {
        Check.notBlank("image", image);
        directives = Check.sortedCopy(directives);
        sidecars = List.copyOf(sidecars);
    }

    /** Creates a server without sidecars. */
    public ServerSpec(
            String image,
            ServerVersion version,
            Resources resources,
            SortedMap<String, String> directives,
            List<String> ignored,
            Optional<Exporter> exporter) {
        this(image, version, resources, directives, ignored, exporter, List.of());
    }

    /** Creates a server without an exporter. */
    public ServerSpec(
            String image,
            ServerVersion version,
            Resources resources,
            SortedMap<String, String> directives,
            List<String> ignored) {
        this(image, version, resources, directives, ignored, Optional.empty());
    }

    /** Creates a server of which no directive is ignored. */
    public ServerSpec(String image, ServerVersion version, Resources resources, SortedMap<String, String> directives) {
        this(image, version, resources, directives, List.of());
    }
}
