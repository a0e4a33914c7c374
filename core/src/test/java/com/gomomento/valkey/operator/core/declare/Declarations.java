package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.declare.Catalog.AccessRole;
import com.gomomento.valkey.operator.core.declare.Catalog.Config;
import com.gomomento.valkey.operator.core.declare.Catalog.Entry;
import com.gomomento.valkey.operator.core.declare.Catalog.Image;
import com.gomomento.valkey.operator.core.declare.Catalog.Unusable;
import com.gomomento.valkey.operator.core.declare.Catalog.Usable;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A valid declaration and a valid catalog. Tests change one part and check the result. */
final class Declarations {

    final SortedMap<String, Entry<Config>> configs = new TreeMap<>();
    final SortedMap<String, Entry<Image>> images = new TreeMap<>();
    final SortedMap<String, Entry<AccessRole>> roles = new TreeMap<>();

    String name = "orders";
    String configRef = "production";
    int shards = 3;
    int replicasPerShard = 1;
    Reach reach = Reach.DEFAULT;
    List<UserDeclaration> acl = List.of();
    Optional<String> tlsSecret = Optional.empty();
    List<String> zones = List.of();
    Optional<ZoneSpread> zoneSpread = Optional.empty();
    SortedMap<String, String> nodeSelector = new TreeMap<>();
    List<Toleration> tolerations = List.of();
    SortedMap<String, String> podAnnotations = new TreeMap<>();
    Overrides overrides = Overrides.NONE;
    Optional<PodIds> podIds = Optional.empty();

    Declarations() {
        image("valkey-9-1", "docker.io/valkey/valkey:9.1.2", "9.1.2");
        config("production", "", "valkey-9-1", "500m", "1Gi", Map.of());
    }

    Declarations image(String image, String reference, String version) {
        images.put(image, new Usable<>(new Image(reference, version)));
        return this;
    }

    /** Adds a ValkeyConfig. An empty text means that the field is absent. */
    Declarations config(
            String config, String base, String image, String cpu, String memory, Map<String, String> directives) {
        configs.put(
                config,
                new Usable<>(new Config(some(base), some(image), some(cpu), some(memory), new TreeMap<>(directives))));
        return this;
    }

    /** Replaces the only ValkeyConfig by one with these directives. */
    Declarations directives(Map<String, String> directives) {
        return config("production", "", "valkey-9-1", "500m", "1Gi", directives);
    }

    /** Changes the further fields of a ValkeyConfig. */
    Declarations changeConfig(String config, UnaryOperator<Config> change) {
        Config before = References.config(catalog(), config).orElseThrow();
        configs.put(config, new Usable<>(change.apply(before)));
        return this;
    }

    Declarations unreadableConfig(String config, String reason) {
        configs.put(config, new Unusable<>(reason));
        return this;
    }

    Declarations role(String role, AccessRole value) {
        roles.put(role, new Usable<>(value));
        return this;
    }

    Resolution resolve() {
        return resolve(ZoneSpread.BEST_EFFORT);
    }

    Resolution resolve(ZoneSpread defaultZoneSpread) {
        return SpecResolver.resolve(declaration(), catalog(), defaultZoneSpread);
    }

    Catalog catalog() {
        return new Catalog(configs, images, roles);
    }

    ClusterDeclaration declaration() {
        return ClusterDeclaration.builder(new ClusterKey("shop", name), "1f0c", configRef, shards, replicasPerShard)
                .generation(7)
                .acl(acl)
                .tlsSecret(tlsSecret)
                .zones(zones)
                .zoneSpread(zoneSpread)
                .nodeSelector(nodeSelector)
                .tolerations(tolerations)
                .podAnnotations(podAnnotations)
                .overrides(overrides)
                .podOptions(PodOptions.NONE.withIds(podIds))
                .build()
                .withReach(reach);
    }

    private static Optional<String> some(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }

    /** Returns the resolved spec. Fails if the declaration is refused. */
    ClusterSpec spec() {
        return resolved(resolve());
    }

    /** Returns the reason for the refusal. Fails if the declaration is accepted. */
    String sentence() {
        return switch (resolve()) {
            case Resolution.Resolved(ClusterSpec spec) -> throw new AssertionError("was resolved: " + spec);
            case Resolution.Unusable(String sentence) -> sentence;
        };
    }

    static ClusterSpec resolved(Resolution resolution) {
        return switch (resolution) {
            case Resolution.Resolved(ClusterSpec spec) -> spec;
            case Resolution.Unusable(String sentence) -> throw new AssertionError(sentence);
        };
    }
}
