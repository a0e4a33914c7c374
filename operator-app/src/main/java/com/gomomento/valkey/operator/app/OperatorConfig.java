package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Typos;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.valkey.Transport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings in the ConfigMap {@code valkey-operator-config}. They are read once, at start.
 *
 * @param defaultZoneSpread for clusters without a {@code zoneSpread} of their own; {@code bestEffort} by default
 * @param metricsPort 1024 to 65535; by default no port is open
 * @param watchNamespace the only namespace to look after; all by default
 * @param moverImage for backups, restores and imports; the operator's own by default
 * @param moverEnvironment the variables that tell a mover of {@code moverProxy}, {@code moverNoProxy} and {@code moverNodeRole}
 * @param transport to the servers; {@code socket} by default
 */
record OperatorConfig(
        ZoneSpread defaultZoneSpread,
        Optional<Integer> metricsPort,
        Optional<String> watchNamespace,
        Optional<String> moverImage,
        Map<String, String> moverEnvironment,
        Transport transport) {

    /** The name of the ConfigMap. It is in the operator's own namespace. */
    static final String CONFIG_MAP = "valkey-operator-config";

    static final String DEFAULT_ZONE_SPREAD = "defaultZoneSpread";

    private static final List<String> KEYS = List.of(
            DEFAULT_ZONE_SPREAD,
            "metricsPort",
            "watchNamespace",
            "moverImage",
            "moverProxy",
            "moverNoProxy",
            "moverNodeRole",
            "transport");

    private static final int MOST_TYPOS = 2;

    /**
     * Reads the ConfigMap's data. A key that is nearly a known one is refused. Other keys are ignored, because they may belong to another version.
     *
     * @throws IllegalArgumentException if a value is invalid. The message names the key, the value and the allowed
     *     values
     */
    static OperatorConfig parse(Map<String, String> data) {
        data.keySet().stream().filter(key -> !KEYS.contains(key)).forEach(OperatorConfig::refuseTypo);
        return new OperatorConfig(
                zoneSpread(data.getOrDefault(DEFAULT_ZONE_SPREAD, ZoneSpread.BEST_EFFORT.word())),
                port(data.getOrDefault("metricsPort", "").strip()),
                namespace(data.getOrDefault("watchNamespace", "").strip()),
                Optional.of(data.getOrDefault("moverImage", "").strip()).filter(image -> !image.isEmpty()),
                moverEnvironment(data),
                transport(data.getOrDefault("transport", "").strip()));
    }

    private static void refuseTypo(String key) {
        for (String known : KEYS) {
            Check.that(
                    Typos.between(key.toLowerCase(Locale.ROOT), known.toLowerCase(Locale.ROOT)) > MOST_TYPOS,
                    "ConfigMap " + CONFIG_MAP + " has the key '" + key + "', which is no setting; did you mean " + known
                            + "?");
        }
    }

    private static Map<String, String> moverEnvironment(Map<String, String> data) {
        Map<String, String> variables = new TreeMap<>();
        String proxy = data.getOrDefault("moverProxy", "").strip();
        // The value is not repeated, because it may hold a password.
        Check.that(
                proxy.matches("(?i)((http://)?([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?/?)?"),
                "moverProxy of ConfigMap " + CONFIG_MAP
                        + " is no address without a login, such as http://proxy.example.com:3128");
        String direct = data.getOrDefault("moverNoProxy", "").strip();
        Check.that(
                direct.matches("[\\w\\s.,:/*-]*"),
                "moverNoProxy of ConfigMap " + CONFIG_MAP + " is '" + direct
                        + "', allowed are domains and networks with commas between them, such as .svc,10.0.0.0/8");
        if (!proxy.isEmpty()) {
            variables.putAll(Map.of("HTTPS_PROXY", proxy, "HTTP_PROXY", proxy, "NO_PROXY", direct));
        }
        String nodeRole = data.getOrDefault("moverNodeRole", "").strip();
        Check.that(
                nodeRole.matches("(?i)(fallback|never)?"),
                "moverNodeRole of ConfigMap " + CONFIG_MAP + " is '" + nodeRole + "', allowed is fallback or never");
        if (!nodeRole.equalsIgnoreCase("fallback")) {
            variables.put("AWS_EC2_METADATA_DISABLED", "true");
        }
        return variables;
    }

    private static ZoneSpread zoneSpread(String text) {
        return Stream.of(ZoneSpread.values())
                .filter(value -> value.word().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(DEFAULT_ZONE_SPREAD + " of ConfigMap " + CONFIG_MAP
                        + " is '" + text + "', allowed is bestEffort or required"));
    }

    private static Transport transport(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "", "socket" -> Transport.SOCKET;
            case "glide" -> Transport.GLIDE;
            default ->
                throw new IllegalArgumentException(
                        "transport of ConfigMap " + CONFIG_MAP + " is '" + text + "', allowed is socket or glide");
        };
    }

    private static Optional<Integer> port(String text) {
        if (text.isEmpty() || text.equals("0")) {
            return Optional.empty();
        }
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        Check.that(
                port >= 1024 && port <= 65535,
                "metricsPort of ConfigMap " + CONFIG_MAP + " is '" + text
                        + "', allowed is 1024 to 65535, or 0 for none");
        return Optional.of(port);
    }

    private static Optional<String> namespace(String text) {
        Check.that(
                text.matches("[a-z0-9-]{0,63}"),
                "watchNamespace of ConfigMap " + CONFIG_MAP + " is '" + text
                        + "', allowed is the name of one namespace");
        return Optional.of(text).filter(name -> !name.isEmpty());
    }
}
