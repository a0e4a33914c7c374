package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.declare.ConfigChain.Sourced;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.Sidecar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * What a ValkeyConfig, its bases and its ValkeyImage say about servers, merged. Users and restrictions are no part of it, because changes of
 * those never wait. Its values are not checked.
 *
 * @param name of the ValkeyConfig that the cluster refers to
 * @param imageRef name of the ValkeyImage
 * @param image that ValkeyImage
 * @param cpu Kubernetes quantity
 * @param memory Kubernetes quantity
 * @param directives by name
 * @param exporter runs beside each server
 * @param sources a digest of what each object has contributed, by kind and name, such as {@code ValkeyImage/valkey-9-1}
 * @param sidecars further containers beside each server
 * @param cpuLimit whether {@code cpu} is also a limit
 */
public record SharedConfig(
        String name,
        String imageRef,
        Catalog.Image image,
        Optional<String> cpu,
        Optional<String> memory,
        SortedMap<String, String> directives,
        Optional<Exporter> exporter,
        SortedMap<String, String> sources,
        List<Sidecar> sidecars,
        Optional<CpuLimit> cpuLimit) {

    /** The size limit, in characters. The status of each cluster has a copy, and must stay readable. */
    private static final int LONGEST = 64 << 10;

    private static final String CONFIG = "ValkeyConfig/";
    private static final String IMAGE = "ValkeyImage/";

    /** Copies the maps and the sidecars. */
    public SharedConfig {
        directives = Check.sortedCopy(directives);
        sources = Check.sortedCopy(sources);
        sidecars = List.copyOf(sidecars);
    }

    /** Returns what the catalog says now; empty if an object is missing or can't be read, or if all that is too long to keep. */
    public static Optional<SharedConfig> of(String name, Catalog catalog) {
        return of(name, catalog, (chain, image) -> sources(chain, image, catalog));
    }

    /** True if the catalog says the same about servers, whichever objects say it. That needs no digests, so it is cheaper than {@link #of}. */
    public boolean agreesWith(Catalog catalog) {
        return of(name, catalog, (_, _) -> Optional.of(sources)).equals(Optional.of(this));
    }

    private static Optional<SharedConfig> of(
            String name,
            Catalog catalog,
            BiFunction<ConfigChain, Catalog.Image, Optional<SortedMap<String, String>>> sources) {
        Problems problems = new Problems();
        Optional<ConfigChain> found = ConfigChain.follow(name, catalog, problems);
        if (!problems.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> imageRef = found.flatMap(ConfigChain::imageRef).map(Sourced::value);
        if (imageRef.isEmpty()
                || !(catalog.images().get(imageRef.get())
                        instanceof Catalog.Usable<Catalog.Image>(Catalog.Image image))) {
            return Optional.empty();
        }
        ConfigChain chain = found.orElseThrow();
        SortedMap<String, String> directives = new TreeMap<>();
        chain.directives().forEach((directive, value) -> directives.put(directive, value.value()));
        return sources.apply(chain, image)
                .map(digests -> new SharedConfig(
                        name,
                        imageRef.get(),
                        image,
                        chain.cpu().map(Sourced::value),
                        chain.memory().map(Sourced::value),
                        directives,
                        chain.exporter().map(Sourced::value),
                        digests,
                        chain.sidecars().map(Sourced::value).orElse(List.of()),
                        chain.cpuLimit()));
    }

    private static Optional<SortedMap<String, String>> sources(
            ConfigChain chain, Catalog.Image image, Catalog catalog) {
        SortedMap<String, String> texts = new TreeMap<>();
        texts.put(IMAGE + chain.imageRef().orElseThrow().value(), image.toString());
        chain.names()
                .forEach(each -> texts.put(
                        CONFIG + each, text(References.config(catalog, each).orElseThrow())));
        if (texts.values().stream().mapToLong(String::length).sum() > LONGEST) {
            return Optional.empty();
        }
        texts.replaceAll((_, text) -> Fingerprint.of(text).hex());
        return Optional.of(texts);
    }

    private static String text(Catalog.Config config) {
        return List.of(
                        config.baseRef(),
                        config.imageRef(),
                        config.cpu(),
                        config.memory(),
                        config.directives(),
                        config.exporter())
                + config.sidecars().map(List::toString).orElse("")
                + config.cpuLimit().map(CpuLimit::word).orElse("");
    }

    /** Returns the {@link #sources} that were edited since {@code earlier}. An object that is new among them came by the edit of another. */
    public List<String> changesSince(SharedConfig earlier) {
        List<String> changed = sources.entrySet().stream()
                .filter(source ->
                        !source.getValue().equals(earlier.sources.getOrDefault(source.getKey(), source.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        return changed.isEmpty() ? List.of(CONFIG + name) : changed;
    }

    /** Returns a catalog for one cluster that has the servers of this configuration, and the users and restrictions of {@code today}. */
    public Catalog placedIn(Catalog today, ClusterDeclaration cluster) {
        SortedMap<String, Catalog.Entry<Catalog.Config>> configs = new TreeMap<>();
        for (String each : References.configs(cluster, today)) {
            Catalog.Config config = References.config(today, each).orElseThrow();
            // Bases are emptied, because this configuration includes their values.
            Optional<SharedConfig> own = each.equals(name) ? Optional.of(this) : Optional.empty();
            configs.put(
                    each,
                    new Catalog.Usable<>(config.with()
                            .imageRef(own.map(SharedConfig::imageRef))
                            .cpu(own.flatMap(SharedConfig::cpu))
                            .memory(own.flatMap(SharedConfig::memory))
                            .directives(own.map(SharedConfig::directives).orElseGet(TreeMap::new))
                            .exporter(own.flatMap(SharedConfig::exporter))
                            .sidecars(own.map(SharedConfig::sidecars))
                            .cpuLimit(own.flatMap(SharedConfig::cpuLimit))
                            .build()));
        }
        SortedMap<String, Catalog.Entry<Catalog.Image>> images = new TreeMap<>();
        images.put(imageRef, new Catalog.Usable<>(image));
        return new Catalog(configs, images, today.roles(), today.secrets(), today.tenant());
    }
}
