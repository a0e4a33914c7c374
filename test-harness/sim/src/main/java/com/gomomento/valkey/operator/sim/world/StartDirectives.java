package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what a server starts with. */
final class StartDirectives {
    private StartDirectives() {}

    /** Returns the directives of {@code valkey.conf}, of the pod's annotation and of its arguments. The later ones win. */
    static SortedMap<String, String> of(Stored pod, String serverConfig) {
        SortedMap<String, String> directives = directives(serverConfig);
        directives.putAll(ServerConfig.parseDirectives(pod.pod().annotations().getOrDefault(Markers.DIRECTIVES, "")));
        directives.putAll(directives(arguments(pod.pod().arguments())));
        directives.putIfAbsent(ServerConfig.ON_FAILED_COMMAND, "ignore");
        return directives;
    }

    /** Returns what a server announces to clients at first. Servers before 9.0 can't announce a port for clients. */
    static Map<String, String> announced(Stored pod) {
        Map<String, String> directives = new TreeMap<>(
                Map.of("cluster-announce-hostname", pod.pod().hostname(), "cluster-preferred-endpoint-type", "ip"));
        if (ServerVersion.parse(pod.pod().version()).major() >= 9) {
            directives.put("cluster-announce-client-port", "0");
        }
        return directives;
    }

    /** Returns {@code --maxmemory 1000 --save ""} as lines of a file. */
    private static String arguments(List<String> arguments) {
        return String.join(" ", arguments).replace(" --", "\n").replaceFirst("^--", "");
    }

    private static SortedMap<String, String> directives(String file) {
        SortedMap<String, String> directives = new TreeMap<>();
        file.lines()
                .forEach(line ->
                        directives.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1)));
        return directives;
    }
}
