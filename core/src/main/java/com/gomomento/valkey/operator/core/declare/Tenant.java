package com.gomomento.valkey.operator.core.declare;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What an adapter knows about one cluster and its namespace, for the rules of administrators and the operator's budgets. */
public final class Tenant {

    /** Nothing is known. A ValkeyConfig that selects namespaces by other labels than their name then refuses the cluster. */
    public static final Tenant UNKNOWN =
            new Tenant(Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Optional.empty());

    private final Optional<Map<String, String>> namespaceLabels;
    private final Optional<Integer> autoscalingMaxShards;
    private final Map<String, String> unreadSecrets;
    private final Optional<String> unreadUsers;
    private final Optional<SharedConfig> awaited;

    private Tenant(
            Optional<Map<String, String>> namespaceLabels,
            Optional<Integer> autoscalingMaxShards,
            Map<String, String> unreadSecrets,
            Optional<String> unreadUsers,
            Optional<SharedConfig> awaited) {
        this.awaited = awaited;
        this.namespaceLabels = namespaceLabels;
        this.autoscalingMaxShards = autoscalingMaxShards;
        this.unreadSecrets = unreadSecrets;
        this.unreadUsers = unreadUsers;
    }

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

    /** Returns the shared configuration that the cluster waits for. */
    public Optional<SharedConfig> awaited() {
        return awaited;
    }

    /** Returns why the catalog lacks this Secret; empty if the catalog has it, or if there is no such Secret. */
    public Optional<String> unreadSecret(String name) {
        return Optional.ofNullable(unreadSecrets.get(name));
    }

    Optional<Map<String, String>> namespaceLabels() {
        return namespaceLabels;
    }

    Optional<Integer> autoscalingMaxShards() {
        return autoscalingMaxShards;
    }

    Optional<String> unreadUsers() {
        return unreadUsers;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Tenant that
                && namespaceLabels.equals(that.namespaceLabels)
                && autoscalingMaxShards.equals(that.autoscalingMaxShards)
                && unreadSecrets.equals(that.unreadSecrets)
                && unreadUsers.equals(that.unreadUsers)
                && awaited.equals(that.awaited);
    }

    @Override
    public int hashCode() {
        return Objects.hash(namespaceLabels, autoscalingMaxShards, unreadSecrets, unreadUsers, awaited);
    }

    @Override
    public String toString() {
        return "Tenant[" + namespaceLabels + ", " + autoscalingMaxShards + ", " + unreadSecrets + ", " + unreadUsers
                + "]";
    }
}
