package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import java.util.Map;
import java.util.Optional;

/** The user's directives with which a healthy primary refuses writes. */
public record WriteConditions(ClusterSpec spec) {

    /** True if a server refuses clients while any slot has no owner. */
    public boolean needAllSlots() {
        return !spec.reach().isStandalone()
                && "yes".equalsIgnoreCase(spec.server().directives().get("cluster-require-full-coverage"));
    }

    /** Returns how many replicas a primary needs. */
    public long neededReplicas() {
        return neededReplicas(spec.server().directives());
    }

    /** Returns how many replicas a primary with these directives needs. */
    public static long neededReplicas(Map<String, String> directives) {
        return number(directives, "min-replicas-max-lag").equals(Optional.of(0L))
                ? 0
                : number(directives, LoadDirectives.MIN_REPLICAS).orElse(0L);
    }

    private static Optional<Long> number(Map<String, String> directives, String name) {
        return Optional.ofNullable(directives.get(name)).flatMap(MemorySize::parseBytes);
    }
}
