package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.core.model.Sidecar;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The objects that ValkeyClusters refer to, by name.
 *
 * @param configs every ValkeyConfig
 * @param images every ValkeyImage
 * @param roles every ValkeyRole
 * @param secrets those of {@link References#secrets} that exist in the namespace of one cluster
 * @param tenant what else is known about that cluster and its namespace
 */
@RecordBuilder
public record Catalog(
        SortedMap<String, Entry<Config>> configs,
        SortedMap<String, Entry<Image>> images,
        SortedMap<String, Entry<AccessRole>> roles,
        SortedMap<String, Secret> secrets,
        Tenant tenant)
        implements CatalogBuilder.With {

    /** Copies the maps. */
    public Catalog {
        configs = Check.sortedCopy(configs);
        images = Check.sortedCopy(images);
        roles = Check.sortedCopy(roles);
        secrets = Check.sortedCopy(secrets);
    }

    /** Creates a catalog that knows nothing else about the cluster. */
    public Catalog(
            SortedMap<String, Entry<Config>> configs,
            SortedMap<String, Entry<Image>> images,
            SortedMap<String, Entry<AccessRole>> roles,
            SortedMap<String, Secret> secrets) {
        this(configs, images, roles, secrets, Tenant.UNKNOWN);
    }

    /** Creates a catalog without Secrets. */
    public Catalog(
            SortedMap<String, Entry<Config>> configs,
            SortedMap<String, Entry<Image>> images,
            SortedMap<String, Entry<AccessRole>> roles) {
        this(configs, images, roles, new TreeMap<>());
    }

    /** Returns a catalog of readable objects, without roles. */
    public static Catalog of(Map<String, Config> configs, Map<String, Image> images) {
        return new Catalog(usable(configs), usable(images), new TreeMap<>());
    }

    private static <T> SortedMap<String, Entry<T>> usable(Map<String, T> values) {
        SortedMap<String, Entry<T>> entries = new TreeMap<>();
        values.forEach((name, value) -> entries.put(name, new Usable<>(value)));
        return entries;
    }

    /**
     * A Secret of the user.
     *
     * @param data values by key, with one character for each byte (ISO 8859-1)
     */
    public record Secret(SortedMap<String, String> data) {
        /** Copies the map. */
        public Secret {
            data = Check.sortedCopy(data);
        }

        /** Returns a digest that differs between two versions of the data. */
        public Fingerprint fingerprint() {
            return Fingerprint.of(data.toString());
        }

        /** Shows only the keys (invariant S19). */
        @Override
        public String toString() {
            return "Secret" + data.keySet();
        }
    }

    /** An object of the catalog, or the reason why it could not be read. */
    public sealed interface Entry<T> {}

    /** An object that was read. */
    public record Usable<T>(T value) implements Entry<T> {}

    /** An object that exists but could not be decoded. */
    public record Unusable<T>(String reason) implements Entry<T> {}

    /**
     * A ValkeyConfig.
     *
     * @param baseRef name of the ValkeyConfig that this one inherits from
     * @param imageRef name of a ValkeyImage
     * @param cpu Kubernetes quantity, such as {@code 500m}
     * @param memory Kubernetes quantity, such as {@code 1Gi}
     * @param directives {@code spec.valkey}, values as text
     * @param acl users of every cluster with this configuration; if absent, the users of the base apply
     * @param exporter if absent, that of the base applies
     * @param restrictions who may use it; those of all bases apply, too
     * @param rollout {@code spec.rollout}
     * @param generation {@code metadata.generation}; 0 if it is not known
     * @param sidecars {@code spec.sidecars}. If it is absent, the sidecars of the base apply.
     * @param cpuLimit {@code spec.resources.cpuLimit}. If it is absent, that of the base applies.
     * @param overrides {@code spec.overrides}. If it is absent, that of the base applies.
     * @param defaultSince when the ValkeyConfig was created, if it has the annotation {@link DefaultConfig#MARK}
     * @param authentication {@code spec.authentication}. If it is absent, that of the base applies.
     */
    @RecordBuilder
    public record Config(
            Optional<String> baseRef,
            Optional<String> imageRef,
            Optional<String> cpu,
            Optional<String> memory,
            SortedMap<String, String> directives,
            Optional<List<UserDeclaration>> acl,
            Optional<Exporter> exporter,
            Restrictions restrictions,
            RolloutLimits rollout,
            long generation,
            Optional<List<Sidecar>> sidecars,
            Optional<CpuLimit> cpuLimit,
            Optional<AllowedOverrides> overrides,
            Optional<Instant> defaultSince,
            Optional<Authentication> authentication)
            implements CatalogConfigBuilder.With {

        /** Copies the collections. */
        public Config {
            directives = Check.sortedCopy(directives);
            acl = acl.map(List::copyOf);
            sidecars = sidecars.map(List::copyOf);
        }

        /** Creates a configuration that inherits all other fields from its base. */
        public Config(
                Optional<String> baseRef,
                Optional<String> imageRef,
                Optional<String> cpu,
                Optional<String> memory,
                SortedMap<String, String> directives) {
            this(
                    baseRef,
                    imageRef,
                    cpu,
                    memory,
                    directives,
                    Optional.empty(),
                    Optional.empty(),
                    Restrictions.NONE,
                    RolloutLimits.NONE,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * A ValkeyImage.
     *
     * @param reference {@code repository:tag} or {@code repository@digest}
     * @param version version of the valkey-server in the image, as the user declared it
     * @param modules what servers load, in this order
     */
    public record Image(String reference, String version, List<ServerModule> modules) {

        /** Refuses blank values. */
        public Image {
            Check.notBlank("reference", reference);
            Check.notBlank("version", version);
            modules = List.copyOf(modules);
        }

        /** Creates an image without modules. */
        public Image(String reference, String version) {
            this(reference, version, List.of());
        }
    }

    /**
     * A ValkeyRole. The rules of the categories apply before those of the commands.
     *
     * @param categories ACL categories without the {@code @}
     * @param commands commands such as {@code get}, and subcommands such as {@code config|get}
     */
    public record AccessRole(List<AccessRule> categories, List<AccessRule> commands) {

        /** Copies the lists. */
        public AccessRole {
            categories = List.copyOf(categories);
            commands = List.copyOf(commands);
        }
    }

    /** Allows or denies one category or command. */
    public record AccessRule(String name, boolean allow) {

        /** Refuses a blank name. */
        public AccessRule {
            Check.notBlank("name", name);
        }
    }
}
