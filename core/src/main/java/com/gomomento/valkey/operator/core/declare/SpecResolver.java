package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.declare.ConfigChain.Sourced;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.MemoryBudget;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Resolves a ValkeyCluster and everything that it refers to into one complete {@link ClusterSpec}.
 *
 * <p>The schemas of the custom resources already refuse most bad values. The checks here repeat them for two reasons:
 * schemas can't compare several objects, and the installed schema may be older than the operator. All problems are
 * reported together.
 */
public final class SpecResolver {

    /** Annotations with this prefix belong to the operator. */
    public static final String RESERVED_PREFIX = "valkey.gomomento.com/";

    /** Pods are named {@code {cluster}-{5 hex}}, and a pod's name may have 63 characters at most. */
    public static final int MAX_NAME_LENGTH = 57;

    /** With less memory, the container of a valkey-server can't even start. */
    private static final long LEAST_MEMORY_BYTES = 16L << 20;

    private static final BigDecimal LEAST_CPU = new BigDecimal("0.001");
    private static final BigDecimal MOST_CPU = BigDecimal.valueOf(4096);
    private static final ServerVersion OLDEST = new ServerVersion(8, 0, 0);
    private static final ServerVersion FIRST_TOO_NEW = new ServerVersion(10, 0, 0);
    private static final Pattern CLUSTER_NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern DIRECTIVE = Pattern.compile("[a-z0-9._-]{1,128}");

    private static final String OPTIONS = RESERVED_PREFIX + "options";
    private static final int MOST_ANNOTATIONS = 256 << 10;

    /** In characters. */
    static final int LONGEST_VALUE = 1024;

    private final ClusterDeclaration declaration;
    private final Catalog catalog;
    private final Problems problems = new Problems();

    private SpecResolver(ClusterDeclaration declaration, Catalog catalog) {
        this.declaration = declaration;
        this.catalog = catalog;
    }

    /**
     * Returns the resolved spec, or every reason why there is none.
     *
     * @param declaration the ValkeyCluster as its user wrote it
     * @param catalog the objects that it may refer to
     * @param defaultZoneSpread applies if the declaration has no zone spread
     */
    public static Resolution resolve(ClusterDeclaration declaration, Catalog catalog, ZoneSpread defaultZoneSpread) {
        return new SpecResolver(declaration, catalog).resolve(defaultZoneSpread);
    }

    /** Returns what v0.6 would log about the problems of a spec, for alerts that match its words. Empty if it had none for them. */
    public static List<String> errorsOfV06(ClusterDeclaration declaration, Catalog catalog) {
        SpecResolver resolver = new SpecResolver(declaration, catalog);
        resolver.resolve(ZoneSpread.BEST_EFFORT);
        return resolver.problems.errorsOfV06();
    }

    private Resolution resolve(ZoneSpread defaultZoneSpread) {
        Optional<String> refusal = Restrictions.refusal(declaration, catalog).or(catalog.tenant()::unreadUsers);
        if (refusal.isPresent()) {
            return new Resolution.Unusable(refusal.get());
        }
        if (References.secrets(declaration, catalog).size() > References.MOST_SECRETS) {
            return new Resolution.Unusable("passwordSecretRefs and tls name more than " + References.MOST_SECRETS
                    + " Secrets; keep several passwords in one Secret");
        }
        checkCluster();
        Optional<ConfigChain> chain = ConfigChain.follow(declaration.configRef(), catalog, problems)
                .map(shared -> shared.with(declaration.overrides(), this::reachesServers, problems));
        if (Choices.lacksConfig(declaration, catalog)) {
            Choices.configs(declaration, catalog).ifPresent(problems::offer);
        }
        Optional<ServerSpec> server = chain.flatMap(this::server);
        if (declaration.tls().certificateUsers()
                && server.isPresent()
                && server.get().version().major() < 9) {
            problems.add("spec.tls.certificateUsers is true, which needs Valkey 9.0 or newer, but the image has "
                    + server.get().version());
        }
        AccessRules users = new AccessRules(catalog, problems);
        chain.flatMap(ConfigChain::acl).ifPresent(shared -> users.add("acl of " + shared.where(), shared.value()));
        users.add("spec.acl", declaration.acl());
        Password.of(declaration, catalog).ifPresent(password -> users.add(password, declaration.key()));
        // Without its ValkeyConfig, nobody knows whether the cluster has users.
        ReachCheck.check(declaration, server, chain.map(_ -> users.resolved()), problems);
        if (!problems.isEmpty() || server.isEmpty()) {
            return new Resolution.Unusable(problems.sentence());
        }

        return new Resolution.Resolved(spec(
                declaration,
                server.get(),
                defaultZoneSpread,
                users.resolved(),
                declaration.tlsSecret().map(name -> catalog.secrets().get(name)).map(Catalog.Secret::fingerprint)));
    }

    /** Puts the parts of a spec together, which have been checked. */
    static ClusterSpec spec(
            ClusterDeclaration declaration,
            ServerSpec server,
            ZoneSpread defaultZoneSpread,
            List<AclUser> users,
            Optional<Fingerprint> tlsSecret) {
        return new ClusterSpec(
                declaration.key(),
                declaration.generation(),
                declaration.shards(),
                declaration.replicasPerShard(),
                server,
                declaration.placement(defaultZoneSpread),
                users,
                podAnnotations(declaration),
                declaration.podOptions().usable(),
                declaration.endpoint(tlsSecret));
    }

    /** Adds a digest of the pod options. So a pod that can't start is replaced when the options change, as it is for new annotations. */
    private static SortedMap<String, String> podAnnotations(ClusterDeclaration declaration) {
        SortedMap<String, String> annotations = new TreeMap<>(declaration.podAnnotations());
        declaration.podOptions().digest().ifPresent(digest -> annotations.put(OPTIONS, digest));
        return annotations;
    }

    private void checkCluster() {
        String name = declaration.key().name();
        if (name.length() > MAX_NAME_LENGTH || !CLUSTER_NAME.matcher(name).matches()) {
            problems.add("metadata.name is '" + name + "', but it may have at most " + MAX_NAME_LENGTH
                    + " lower-case letters, digits and '-', must start with a letter and must not end with '-'");
        }

        if (declaration.shards() < 1 || declaration.shards() > SlotSet.COUNT) {
            problems.add("spec.shards is " + declaration.shards() + ", allowed is 1 to " + SlotSet.COUNT);
        }
        if (declaration.replicasPerShard() < 0) {
            problems.add("spec.replicasPerShard is " + declaration.replicasPerShard() + ", allowed is 0 or more");
        }
        if (declaration.hibernate() && declaration.storage().isEmpty()) {
            problems.add(
                    "spec.hibernate is true, but a cluster without spec.storage would lose its data; add spec.storage, or remove spec.hibernate");
        }
        UserSecrets.faults(declaration).forEach(problems::add);
        declaration.conventions().faults().forEach(problems::add);
        declaration.podOptions().faults().forEach(problems::add);
        long annotated = declaration.podAnnotations().entrySet().stream()
                .mapToLong(entry ->
                        (long) entry.getKey().length() + entry.getValue().length())
                .sum();
        if (annotated > MOST_ANNOTATIONS) {
            problems.add("spec.podAnnotations has " + annotated + " characters, but Kubernetes allows a pod "
                    + MOST_ANNOTATIONS);
        }
        for (String annotation : declaration.podAnnotations().keySet()) {
            if (annotation.startsWith(RESERVED_PREFIX)) {
                problems.add("spec.podAnnotations has '" + annotation + "', but the prefix " + RESERVED_PREFIX
                        + " is reserved for the operator");
            }
        }
    }

    private Optional<ServerSpec> server(ConfigChain chain) {
        Optional<Catalog.Image> image = image(chain);
        Optional<ServerVersion> version = image.flatMap(found -> version(chain, found));
        Optional<Resources> resources = resources(chain);
        chain.exporter().ifPresent(exporter -> {
            isCpu("exporter.resources", new Sourced<>(exporter.value().cpu(), exporter.config()));
            memoryBytes("exporter.resources", new Sourced<>(exporter.value().memory(), exporter.config()));
        });
        chain.sidecars().ifPresent(this::checkSidecars);
        SortedMap<String, String> directives = ImageModules.with(
                directives(chain),
                chain.imageRef().map(Sourced::value).orElse(""),
                image.map(Catalog.Image::modules).orElse(List.of()),
                problems);
        resources.filter(Resources::limitsMemory).ifPresent(given -> checkMaxmemory(chain, given));
        if (image.isEmpty() || version.isEmpty() || resources.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ServerSpec(
                image.get().reference(),
                version.get(),
                resources.get(),
                directives,
                chain.directives().entrySet().stream()
                        .filter(set -> isIgnored(set.getKey())
                                || hidesLostWrites(set.getKey(), set.getValue().value()))
                        .map(Map.Entry::getKey)
                        .toList(),
                chain.exporter().map(Sourced::value),
                chain.sidecars().map(Sourced::value).orElse(List.of())));
    }

    private void checkSidecars(Sourced<List<Sidecar>> sidecars) {
        SidecarCheck.check(sidecars, problems);
        for (Sidecar sidecar : sidecars.value()) {
            String field = SidecarCheck.field(sidecar, "resources");
            isCpu(field, new Sourced<>(sidecar.cpu(), sidecars.config()));
            memoryBytes(field, new Sourced<>(sidecar.memory(), sidecars.config()));
        }
    }

    private Optional<Catalog.Image> image(ConfigChain chain) {
        Optional<Sourced<String>> imageRef = chain.imageRef();
        if (imageRef.isEmpty()) {
            problems.add(
                    "imageRef is missing, set it in ValkeyConfig '" + String.join("' or '", chain.names()) + "'",
                    V06Errors.noImageRef(chain.names().getLast()));
            return Optional.empty();
        }
        String name = imageRef.get().value();
        Catalog.Entry<Catalog.Image> entry = catalog.images().get(name);
        return switch (entry) {
            case null -> {
                problems.add(
                        "imageRef of " + imageRef.get().where() + " is '" + name
                                + "', and there is no ValkeyImage of that name",
                        V06Errors.notFound("ValkeyImage", name));
                yield Optional.empty();
            }
            case Catalog.Unusable<Catalog.Image>(String reason) -> {
                problems.add("ValkeyImage '" + name + "' can't be read: " + reason);
                yield Optional.empty();
            }
            case Catalog.Usable<Catalog.Image>(Catalog.Image image) -> Optional.of(image);
        };
    }

    private Optional<ServerVersion> version(ConfigChain chain, Catalog.Image image) {
        Optional<ServerVersion> version = parse(image.version())
                .filter(found -> found.compareTo(OLDEST) >= 0 && found.compareTo(FIRST_TOO_NEW) < 0);
        if (version.isEmpty()) {
            problems.add("version of ValkeyImage '"
                    + chain.imageRef().map(Sourced::value).orElse("") + "' is '" + image.version()
                    + "', allowed is 8.0 to 9.x, as major.minor or major.minor.patch");
        }
        return version;
    }

    private static Optional<ServerVersion> parse(String version) {
        try {
            return Optional.of(ServerVersion.parse(version));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Optional<Resources> resources(ConfigChain chain) {
        boolean cpuIsUsable = chain.cpu().map(cpu -> isCpu("resources", cpu)).orElse(true);
        Optional<Long> bytes =
                chain.memory().map(memory -> memoryBytes("resources", memory)).orElse(Optional.of(0L));
        if (!cpuIsUsable || bytes.isEmpty()) {
            return Optional.empty();
        }
        Resources given = new Resources(
                chain.cpu().map(Sourced::value).orElse(Resources.NONE),
                chain.memory().map(Sourced::value).orElse(Resources.NONE),
                bytes.get());
        return Optional.of(chain.cpuLimit().equals(Optional.of(CpuLimit.NONE)) ? given.withoutCpuLimit() : given);
    }

    private boolean isCpu(String field, Sourced<String> cpu) {
        boolean usable = Quantity.parse(cpu.value())
                .filter(amount -> amount.compareTo(LEAST_CPU) >= 0 && amount.compareTo(MOST_CPU) <= 0)
                .isPresent();
        if (!usable) {
            problems.add(field + ".cpu of " + cpu.where() + " is '" + cpu.value()
                    + "', allowed is a quantity from 1m to 4096, such as 500m or 2");
        }
        return usable;
    }

    private Optional<Long> memoryBytes(String field, Sourced<String> memory) {
        Optional<Long> bytes = Quantity.parseBytes(memory.value()).filter(amount -> amount >= LEAST_MEMORY_BYTES);
        if (bytes.isEmpty()) {
            problems.add(field + ".memory of " + memory.where() + " is '" + memory.value()
                    + (isHuge(memory.value())
                            ? "', allowed is up to 7Ei"
                            : "', allowed is a quantity of 16Mi or more, such as 512Mi or 4Gi"));
        }
        return bytes;
    }

    private static boolean isHuge(String memory) {
        return Quantity.parse(memory).isPresent() && Quantity.parseBytes(memory).isEmpty();
    }

    private SortedMap<String, String> directives(ConfigChain chain) {
        TreeMap<String, String> usable = new TreeMap<>();
        SortedMap<String, List<String>> owned = new TreeMap<>();
        chain.directives().forEach((name, directive) -> {
            if (!DIRECTIVE.matcher(name).matches()) {
                problems.add("valkey of " + directive.where() + " has directive '" + AccessRules.printable(name)
                        + "', but the name of a directive may contain only letters, digits, '-', '_' and '.'");
            } else if (OwnedDirectives.owns(name) || isIgnored(name)) {
                if (!isIgnored(name)) {
                    owned.computeIfAbsent(directive.where(), _ -> new ArrayList<>())
                            .add(name);
                }
            } else if (directive.value().length() > LONGEST_VALUE) {
                problems.add("valkey of " + directive.where() + " sets '" + name + "' to more than " + LONGEST_VALUE
                        + " characters");
            } else if (directive.value().chars().anyMatch(Character::isISOControl)) {
                problems.add(
                        "valkey of " + directive.where() + " sets '" + name
                                + "' to a value with a line break or another control character, but a value must be one line of text");
            } else {
                usable.put(name, hidesLostWrites(name, directive.value()) ? "notice" : directive.value());
            }
        });
        owned.forEach((where, names) -> problems.add(
                "valkey of " + where + " sets '" + String.join("', '", names) + "', but only the operator may set it"));
        return Check.sortedCopy(usable);
    }

    /** Only a server's log tells how many writes a former primary has lost, and it does so at the level {@code notice}. */
    private static boolean hidesLostWrites(String directive, String value) {
        return directive.equals("loglevel") && (value.equalsIgnoreCase("warning") || value.equalsIgnoreCase("nothing"));
    }

    private boolean reachesServers(String directive) {
        return DIRECTIVE.matcher(directive).matches() && !OwnedDirectives.owns(directive) && !isIgnored(directive);
    }

    /** A ValkeyConfig may be shared by clusters with and without volumes, so what {@code spec.storage} decides is not refused. */
    private boolean isIgnored(String directive) {
        return OwnedDirectives.IGNORED.contains(directive)
                || (declaration.storage().isPresent() && VolumeDirectives.owns(directive));
    }

    private void checkMaxmemory(ConfigChain chain, Resources resources) {
        Sourced<String> maxmemory = chain.directives().get("maxmemory");
        if (maxmemory == null) {
            return;
        }
        long bytes = MemorySize.parseBytes(maxmemory.value()).orElse(-1L);
        if (bytes == 0) {
            problems.add("maxmemory of " + maxmemory.where()
                    + " is 0, which means no limit, so the kernel would end a full server; remove maxmemory, and the operator sets it to "
                    + Resources.DATA_PERCENT + " % of resources.memory");
        } else if (bytes < 1 || bytes > resources.memoryBytes()) {
            problems.add("maxmemory of " + maxmemory.where() + " is '" + Spelling.forCommand(maxmemory.value())
                    + "', allowed is 1 byte to resources.memory (" + resources.memory() + " = "
                    + resources.memoryBytes()
                    + " bytes); the largest safe value is "
                    + MemorySize.inMegabytes(MemoryBudget.safeMaxmemory(resources.memoryBytes())));
        }
    }
}
