package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Sidecar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A ValkeyConfig merged with all ValkeyConfigs that it inherits from. The nearest value wins. Each value keeps the name
 * of its ValkeyConfig, so that messages can point to it.
 *
 * @param names the ValkeyConfigs, nearest first
 * @param imageRef the nearest value
 * @param cpu the nearest value
 * @param memory the nearest value
 * @param cpuLimit the nearest value
 * @param directives merged, by {@link Directive#nameOf}
 * @param acl the nearest list of users; lists are not merged, so that a ValkeyConfig can drop users of its base
 * @param exporter the nearest one, as a whole
 * @param sidecars the nearest list, as a whole
 * @param allowed the nearest {@code overrides}, as a whole
 * @param authentication the nearest value
 */
record ConfigChain(
        List<String> names,
        Optional<Sourced<String>> imageRef,
        Optional<Sourced<String>> cpu,
        Optional<Sourced<String>> memory,
        Optional<CpuLimit> cpuLimit,
        SortedMap<String, Sourced<String>> directives,
        Optional<Sourced<List<UserDeclaration>>> acl,
        Optional<Sourced<Exporter>> exporter,
        Optional<Sourced<List<Sidecar>>> sidecars,
        Optional<Sourced<AllowedOverrides>> allowed,
        Optional<Authentication> authentication) {

    /** Stands for the ValkeyCluster in {@link Sourced#config}. No ValkeyConfig can have this name. */
    private static final String CLUSTER = "";

    ConfigChain {
        names = List.copyOf(names);
        directives = Check.sortedCopy(directives);
    }

    /** A value and the name of the ValkeyConfig that contains it. */
    record Sourced<T>(T value, String config) {

        /** Names the ValkeyConfig for messages. */
        String where() {
            return config.equals(CLUSTER) ? "the ValkeyCluster" : "ValkeyConfig '" + config + "'";
        }
    }

    /**
     * Follows {@code configRef} and then every {@code baseRef}. Returns empty and reports the problem if a ValkeyConfig
     * is missing, unreadable or part of a loop.
     */
    static Optional<ConfigChain> follow(String configRef, Catalog catalog, Problems problems) {
        if (configRef.isEmpty()) {
            problems.add(DefaultConfig.newest(catalog)
                    .map(name -> "spec.configRef is not set, and the operator could not note the default ValkeyConfig '"
                            + name + "' in an annotation of this ValkeyCluster; set spec.configRef")
                    .orElse(DefaultConfig.MISSING));
            return Optional.empty();
        }
        LinkedHashMap<String, Catalog.Config> chain = new LinkedHashMap<>();
        Optional<String> next = Optional.of(configRef);
        String referrer = "spec.configRef";
        while (next.isPresent()) {
            String name = next.get();
            if (chain.containsKey(name)) {
                problems.add(
                        "ValkeyConfigs inherit from each other in a loop: "
                                + loop(new ArrayList<>(chain.keySet()), name),
                        V06Errors.LOOP);
                return Optional.empty();
            }
            Catalog.Entry<Catalog.Config> entry = catalog.configs().get(name);
            switch (entry) {
                case null -> {
                    problems.add(
                            referrer + " is '" + name + "', and there is no ValkeyConfig of that name",
                            V06Errors.notFound("ValkeyConfig", name));
                    return Optional.empty();
                }
                case Catalog.Unusable<Catalog.Config>(String reason) -> {
                    problems.add("ValkeyConfig '" + name + "' can't be read: " + reason);
                    return Optional.empty();
                }
                case Catalog.Usable<Catalog.Config>(Catalog.Config config) -> {
                    chain.put(name, config);
                    next = config.baseRef();
                    referrer = "baseRef of ValkeyConfig '" + name + "'";
                }
            }
        }
        return Optional.of(merge(chain, problems));
    }

    private static ConfigChain merge(LinkedHashMap<String, Catalog.Config> chain, Problems problems) {
        TreeMap<String, Sourced<String>> directives = new TreeMap<>();
        chain.reversed()
                .forEach((name, config) -> directives.putAll(ownDirectives(name, config.directives(), problems)));
        return new ConfigChain(
                List.copyOf(chain.keySet()),
                nearest(chain, Catalog.Config::imageRef),
                nearest(chain, Catalog.Config::cpu),
                nearest(chain, Catalog.Config::memory),
                nearest(chain, config -> config.cpuLimit()).map(Sourced::value),
                directives,
                nearest(chain, Catalog.Config::acl),
                nearest(chain, Catalog.Config::exporter),
                nearest(chain, config -> config.sidecars()),
                nearest(chain, config -> config.overrides()),
                nearest(chain, config -> config.authentication()).map(Sourced::value));
    }

    /**
     * Returns the chain with a cluster's own values, which are nearer than those of any ValkeyConfig. Reports those that are not allowed.
     *
     * @param reachesServers false for a directive that is ignored or refused anyway, so that no administrator is asked to allow it
     */
    ConfigChain with(Overrides own, Predicate<String> reachesServers, Problems problems) {
        if (own.equals(Overrides.NONE)) {
            return this;
        }
        SortedMap<String, Sourced<String>> ownDirectives = ownDirectives(CLUSTER, own.directives(), problems);
        Sourced<AllowedOverrides> limits = allowed.orElse(new Sourced<>(AllowedOverrides.NONE, names.getFirst()));
        limits.value()
                .check(
                        own,
                        ownDirectives.keySet().stream().filter(reachesServers).toList(),
                        limits.where(),
                        problems);
        SortedMap<String, Sourced<String>> merged = new TreeMap<>(directives);
        merged.putAll(ownDirectives);
        return new ConfigChain(
                names,
                imageRef,
                own.cpu().map(value -> new Sourced<>(value, CLUSTER)).or(() -> cpu),
                own.memory().map(value -> new Sourced<>(value, CLUSTER)).or(() -> memory),
                own.cpuLimit().or(() -> cpuLimit),
                merged,
                acl,
                exporter,
                sidecars,
                allowed,
                authentication);
    }

    private static SortedMap<String, Sourced<String>> ownDirectives(
            String name, Map<String, String> written, Problems problems) {
        TreeMap<String, Sourced<String>> own = new TreeMap<>();
        written.forEach((directive, value) -> {
            String known = Directive.nameOf(directive);
            String text = value.length() > SpecResolver.LONGEST_VALUE ? value : Spelling.forFile(known, value);
            Sourced<String> twin = own.put(known, new Sourced<>(text, name));
            if (twin != null && !twin.value().equals(text)) {
                problems.add("valkey of " + twin.where() + " sets '" + known
                        + "' twice, under different names or spellings; remove one");
            }
        });
        return own;
    }

    private static <T> Optional<Sourced<T>> nearest(
            LinkedHashMap<String, Catalog.Config> chain, Function<Catalog.Config, Optional<T>> field) {
        for (var entry : chain.entrySet()) {
            Optional<T> value = field.apply(entry.getValue());
            if (value.isPresent()) {
                return Optional.of(new Sourced<>(value.get(), entry.getKey()));
            }
        }
        return Optional.empty();
    }

    private static String loop(List<String> walked, String again) {
        List<String> loop = new ArrayList<>(walked.subList(walked.indexOf(again), walked.size()));
        loop.add(again);
        return String.join(" -> ", loop);
    }
}
