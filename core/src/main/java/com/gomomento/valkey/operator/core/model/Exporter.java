package com.gomomento.valkey.operator.core.model;

import java.util.Optional;

/**
 * A {@code redis_exporter} beside each server.
 *
 * @param image full image reference
 * @param cpu Kubernetes quantity, as request and limit
 * @param memory Kubernetes quantity, as request and limit
 * @param login empty if it logs in as {@link InternalUsers#EXPORTER}
 */
public record Exporter(String image, String cpu, String memory, Optional<Login> login) {
    /** A user, and the name and key of the Secret with its password. The Secret is in the cluster's namespace. */
    public record Login(String username, String secret, String key) {}
}
