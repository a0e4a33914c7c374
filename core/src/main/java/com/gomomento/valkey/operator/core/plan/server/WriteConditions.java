package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.MemorySize;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import java.util.Optional;

/** The user's directives with which a healthy primary refuses writes. */
public record WriteConditions(ClusterSpec spec) {

    /** True if a server refuses clients while any slot has no owner. */
    public boolean needAllSlots() {
        return !spec.reach().isStandalone()
                && value("cluster-require-full-coverage")
                        .filter("yes"::equalsIgnoreCase)
                        .isPresent();
    }

    /** Returns how many replicas a primary needs. */
    public long neededReplicas() {
        return number("min-replicas-max-lag").equals(Optional.of(0L))
                ? 0
                : number("min-replicas-to-write").orElse(0L);
    }

    private Optional<Long> number(String name) {
        return value(name).flatMap(MemorySize::parseBytes);
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(spec.server().directives().get(name));
    }
}
