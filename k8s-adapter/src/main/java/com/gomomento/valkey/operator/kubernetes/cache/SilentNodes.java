package com.gomomento.valkey.operator.kubernetes.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The Kubernetes nodes on which a mover has just fallen silent. The scheduler takes a dead one for Ready for most of a minute, and would put
 * the next mover there again.
 */
public final class SilentNodes {

    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    private final Map<String, Long> silentAt = new ConcurrentHashMap<>();

    /** Notes a node. */
    public void add(String node) {
        silentAt.put(node, System.nanoTime());
    }

    /** Returns their names. */
    public List<String> names() {
        silentAt.values().removeIf(at -> System.nanoTime() - at > REMEMBERED.toNanos());
        return silentAt.keySet().stream().sorted().toList();
    }
}
