package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes {@code status.specInForce}. It has a copy of the spec as the API server had it, and the same decoder reads both. So
 * it has every field, also those that are added later.
 */
final class StoredSpecFields {

    static final String FIELD = "specInForce";

    /** It is a part of {@code server}, whose fields also the CRDs of earlier releases keep. */
    private static final String PREVIOUS = "previous";

    /** The users have password hashes, and a pause is no part of what the cluster is to be. */
    private static final Set<String> NOT_STORED = Set.of("acl", "paused");

    private StoredSpecFields() {}

    /** Returns the stored spec; empty if there is none that can be trusted. That never makes the rest of the status unreadable. */
    static Optional<StoredSpec> read(CustomObject cluster) {
        try {
            Fields status = Fields.root(cluster.content()).object("status");
            return status.objects(FIELD).stream()
                    .findFirst()
                    // An earlier release has written the status since, and may have followed other specs.
                    .filter(stored ->
                            stored.wholeNumber("observedGeneration").equals(status.wholeNumber("observedGeneration")))
                    .flatMap(stored -> readOne(cluster, stored));
        } catch (UnreadableFieldException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<StoredSpec> readOne(CustomObject cluster, Fields stored) {
        return declaration(cluster, stored)
                .map(declaration -> new StoredSpec(
                        declaration,
                        server(stored.object("server")),
                        stored.requiredWord("zoneSpread", Words.ZONE_SPREAD),
                        stored.text("tlsDigest").map(Fingerprint::new),
                        previous(stored.object("server").object(PREVIOUS))));
    }

    private static Optional<StoredSpec.Previous> previous(Fields previous) {
        return previous.text("image")
                .map(_ -> new StoredSpec.Previous(
                        server(previous), previous.text("placement").orElse("")));
    }

    private static Optional<ClusterDeclaration> declaration(CustomObject cluster, Fields stored) {
        CustomObject then = new CustomObject(
                cluster.namespace(),
                cluster.name(),
                cluster.uid(),
                stored.wholeNumber("generation").orElse(0),
                false,
                Map.of(
                        "spec",
                        stored.object("spec").values(),
                        "status",
                        Map.of("autoscaling", Map.of("shards", stored.requiredInteger("shards")))));
        return ResourceDecoder.cluster(then)
                        instanceof Decoded.Usable<ClusterDeclaration>(ClusterDeclaration declaration)
                ? Optional.of(declaration)
                : Optional.empty();
    }

    private static ServerSpec server(Fields server) {
        String memory = server.text("memory").orElse(Resources.NONE);
        return new ServerSpec(
                server.requiredText("image"),
                ServerVersion.parse(server.requiredText("version")),
                Resources.noted(
                        server.text("cpu").orElse(Resources.NONE),
                        memory,
                        Quantity.parseBytes(memory).orElse(0L),
                        Resources.DATA_PERCENT),
                RolloutFields.pairs(server.texts("directives")),
                server.texts("ignored"),
                PodFields.exporter(server),
                SidecarFields.read(server));
    }

    /**
     * Returns the field's value. It is a list of one element, because a merge patch would mix an object with the one before.
     *
     * @param current the ValkeyCluster as it is now. If it does not have the spec of the plan any more, the field stays as it is.
     */
    static Optional<List<Map<String, Object>>> json(ClusterStatus status, CustomObject current) {
        Optional<StoredSpec> wanted = status.specInForce();
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Fields root = Fields.root(current.content());
        return copy(wanted.get(), root.object("spec"), status, current)
                .or(() -> read(current).map(stored -> {
                    Fields text =
                            root.object("status").objects(FIELD).getFirst().object("spec");
                    return copy(wanted.get(), text, status, current).orElseGet(() -> json(stored, text, status));
                }))
                .map(List::of);
    }

    /** Returns the field with this text of a spec, if it then reads as {@code wanted}. */
    private static Optional<Map<String, Object>> copy(
            StoredSpec wanted, Fields text, ClusterStatus status, CustomObject current) {
        return Optional.of(json(wanted, text, status))
                .filter(json -> readOne(current, Fields.root(json)).equals(Optional.of(wanted)));
    }

    private static Map<String, Object> json(StoredSpec stored, Fields spec, ClusterStatus status) {
        Map<Object, Object> fields = new HashMap<>(spec.values());
        fields.keySet().removeAll(NOT_STORED);
        // The copy has no annotations, and so has to name the default that was chosen.
        fields.putIfAbsent("configRef", stored.declaration().configRef());
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("generation", stored.declaration().generation());
        json.put("observedGeneration", status.observedGeneration());
        json.put("spec", fields);
        json.put("shards", stored.declaration().shards());
        json.put("zoneSpread", stored.zoneSpread().word());
        stored.tlsSecret().ifPresent(digest -> json.put("tlsDigest", digest.hex()));
        Map<String, Object> server = json(stored.server());
        stored.previous().ifPresent(previous -> {
            Map<String, Object> last = json(previous.server());
            last.put("placement", previous.placement());
            server.put(PREVIOUS, last);
        });
        json.put("server", server);
        return json;
    }

    private static Map<String, Object> json(ServerSpec server) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("image", server.image());
        json.put("version", server.version().toString());
        json.put("cpu", server.resources().cpuNote());
        json.put("memory", server.resources().memory());
        json.put("directives", RolloutFields.lines(server.directives()));
        json.put("ignored", server.ignored());
        server.exporter().map(RolloutFields::json).ifPresent(exporter -> {
            exporter.values().removeIf(Objects::isNull);
            json.put("exporter", exporter);
        });
        if (!server.sidecars().isEmpty()) {
            json.put(SidecarFields.FIELD, SidecarFields.json(server.sidecars()));
        }
        return json;
    }
}
