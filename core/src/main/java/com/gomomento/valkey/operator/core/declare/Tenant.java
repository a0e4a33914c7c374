package com.gomomento.valkey.operator.core.declare;

import java.util.Map;
import java.util.Optional;

/**
 * What an adapter knows about one cluster and its namespace, for the rules of administrators and the operator's budgets.
 *
 * @param namespaceLabels the labels of the cluster's Namespace
 * @param autoscalingMaxShards {@code spec.autoscaling.maxShards}
 * @param unreadSecrets for each Secret that the catalog lacks although it may exist, a sentence that says why
 * @param unreadUsers why the declaration lacks the users of {@code spec.acl}
 * @param awaited the shared configuration that the cluster waits for
 */
public record Tenant(
        Optional<Map<String, String>> namespaceLabels,
        Optional<Integer> autoscalingMaxShards,
        Map<String, String> unreadSecrets,
        Optional<String> unreadUsers,
        Optional<SharedConfig> awaited) {

    /** Nothing is known. A ValkeyConfig that selects namespaces by other labels than their name then refuses the cluster. */
    public static final Tenant UNKNOWN =
            new Tenant(Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Optional.empty());

    /** Returns a copy with the labels of the cluster's Namespace. */
    public Tenant withNamespaceLabels(Map<String, String> labels) {
        return new Tenant(Optional.of(Map.copyOf(labels)), autoscalingMaxShards, unreadSecrets, unreadUsers, awaited);
    }

    /** Returns a copy with {@code spec.autoscaling.maxShards}. */
    public Tenant withAutoscalingMaxShards(int shards) {
        return new Tenant(namespaceLabels, Optional.of(shards), unreadSecrets, unreadUsers, awaited);
    }

    /** Returns a copy with the Secrets that the catalog lacks although they may exist: a whole sentence for each name. */
    public Tenant withUnreadSecrets(Map<String, String> sentences) {
        return new Tenant(namespaceLabels, autoscalingMaxShards, Map.copyOf(sentences), unreadUsers, awaited);
    }

    /** Returns a copy that says why the declaration lacks the users of {@code spec.acl}. The spec is then unusable. */
    public Tenant withUnreadUsers(String sentence) {
        return new Tenant(namespaceLabels, autoscalingMaxShards, unreadSecrets, Optional.of(sentence), awaited);
    }

    /** Returns a copy that says which shared configuration the cluster waits for, while the catalog has the one that it runs. */
    public Tenant withAwaited(SharedConfig config) {
        return new Tenant(namespaceLabels, autoscalingMaxShards, unreadSecrets, unreadUsers, Optional.of(config));
    }

    /** Returns why the catalog lacks this Secret; empty if the catalog has it, or if there is no such Secret. */
    public Optional<String> unreadSecret(String name) {
        return Optional.ofNullable(unreadSecrets.get(name));
    }

    @Override
    public String toString() {
        return "Tenant[" + namespaceLabels + ", " + autoscalingMaxShards + ", " + unreadSecrets + ", " + unreadUsers
                + "]";
    }
}
