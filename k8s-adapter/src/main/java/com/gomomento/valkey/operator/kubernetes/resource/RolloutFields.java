package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.rollout.Report;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the fields for rollouts: {@code spec.rollout} and the status of a ValkeyConfig, and {@code status.config} of a cluster. */
final class RolloutFields {

    /** Of each list, the status of a ValkeyConfig names so many clusters. */
    private static final int MOST_NAMES = 100;

    private RolloutFields() {}

    static RolloutLimits limits(Fields spec) {
        Fields rollout = spec.object("rollout");
        return new RolloutLimits(rollout.scalar("maxClusters"), rollout.integer("maxFailed"));
    }

    static Optional<AppliedConfig> applied(Fields status) {
        if (!status.has("config")) {
            return Optional.empty();
        }
        Fields config = status.object("config");
        Fields image = config.object("image");
        return Optional.of(new AppliedConfig(
                new SharedConfig(
                        config.requiredText("name"),
                        image.requiredText("name"),
                        new Catalog.Image(
                                image.requiredText("reference"),
                                image.requiredText("version"),
                                ResourceDecoder.readModules(image)),
                        ofConfig(config, "cpu", "overriddenCpu"),
                        ofConfig(config, "memory", "overriddenMemory"),
                        pairs(config.texts("directives")),
                        PodFields.exporter(config),
                        pairs(config.texts("sources")),
                        SidecarFields.read(config),
                        config.word("cpuLimit", Words.CPU_LIMITS)),
                config.requiredWord("phase", Words.PHASES),
                config.texts("changes")));
    }

    private static Optional<String> ofConfig(Fields config, String inForce, String overridden) {
        Optional<String> shown = config.text(inForce);
        return config.has(overridden) ? config.text(overridden).filter(value -> !value.equals(Resources.NONE)) : shown;
    }

    /** A merge patch replaces a list whole, while it would keep the entries that a map has lost. So maps are written as lines. */
    static Map<String, Object> json(AppliedConfig applied, Overrides overrides) {
        SharedConfig config = applied.config();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", config.name());
        json.put("phase", applied.phase().word());
        put(json, "changes", applied.changes());
        Map<String, Object> image = new LinkedHashMap<>();
        image.put("name", config.imageRef());
        image.put("reference", config.image().reference());
        image.put("version", config.image().version());
        put(
                image,
                "modules",
                config.image().modules().stream()
                        .map(module -> Map.of("name", module.name(), "path", module.path(), "args", module.args()))
                        .toList());
        json.put("image", image);
        json.put("cpu", overrides.cpu().or(config::cpu).orElse(null));
        json.put("cpuLimit", config.cpuLimit().map(CpuLimit::word).orElse(null));
        json.put("memory", overrides.memory().or(config::memory).orElse(null));
        // People read cpu and memory, and a rollout compares what the ValkeyConfig has said.
        json.put(
                "overriddenCpu",
                overrides.cpu().map(_ -> config.cpu().orElse(Resources.NONE)).orElse(null));
        json.put(
                "overriddenMemory",
                overrides
                        .memory()
                        .map(_ -> config.memory().orElse(Resources.NONE))
                        .orElse(null));
        put(json, "directives", lines(config.directives()));
        json.put("exporter", config.exporter().map(RolloutFields::json).orElse(null));
        put(json, SidecarFields.FIELD, SidecarFields.json(config.sidecars()));
        json.put("sources", lines(config.sources()));
        return json;
    }

    /** The same fields as in a ValkeyConfig. */
    static Map<String, Object> json(Exporter exporter) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("image", exporter.image());
        json.put("resources", Map.of("cpu", exporter.cpu(), "memory", exporter.memory()));
        json.put("username", exporter.login().map(Exporter.Login::username).orElse(null));
        json.put(
                "passwordSecretRef",
                exporter.login()
                        .map(login -> Map.of("name", login.secret(), "key", login.key()))
                        .orElse(null));
        return json;
    }

    static Map<String, Object> json(Report report) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("state", report.state());
        json.put("message", report.message());
        json.put("progress", report.updated().size() + "/" + report.clusters());
        Map.of(
                        "updated",
                        report.updated(),
                        "updating",
                        report.updating(),
                        "waiting",
                        report.waiting(),
                        "failed",
                        report.failed())
                .forEach((name, clusters) -> {
                    json.put(name, clusters.size());
                    put(
                            json,
                            name + "Clusters",
                            clusters.stream()
                                    .limit(MOST_NAMES)
                                    .map(ClusterKey::toString)
                                    .toList());
                });
        json.put(
                "conditions",
                List.of(Map.of(
                        "type", "RolledOut",
                        "status", report.isComplete() ? "True" : "False",
                        "observedGeneration", report.generation(),
                        "reason", report.state(),
                        "message", report.message())));
        return json;
    }

    static List<String> lines(SortedMap<String, String> map) {
        return map.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .toList();
    }

    static SortedMap<String, String> pairs(List<String> lines) {
        SortedMap<String, String> map = new TreeMap<>();
        for (String line : lines) {
            String[] pair = line.split(": ", 2);
            map.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
        return map;
    }

    /** An empty list removes the field. */
    private static void put(Map<String, Object> json, String name, List<?> list) {
        json.put(name, list.isEmpty() ? null : list);
    }
}
