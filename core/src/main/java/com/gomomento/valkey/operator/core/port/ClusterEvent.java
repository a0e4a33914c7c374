package com.gomomento.valkey.operator.core.port;

/**
 * A Kubernetes Event on a ValkeyCluster.
 *
 * @param warning true if somebody may have to act
 * @param reason CamelCase, for programs
 * @param message for people
 */
public record ClusterEvent(boolean warning, String reason, String message) {}
