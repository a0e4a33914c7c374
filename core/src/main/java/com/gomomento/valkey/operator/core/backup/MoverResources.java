package com.gomomento.valkey.operator.core.backup;

import java.util.Optional;

/**
 * {@code spec.mover.resources}. Each amount is a Kubernetes quantity, and is both request and limit. The operator chooses an amount that
 * is missing.
 */
public record MoverResources(Optional<String> cpu, Optional<String> memory) {

    /** The operator chooses both. */
    public static final MoverResources NONE = new MoverResources(Optional.empty(), Optional.empty());
}
