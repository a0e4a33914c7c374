package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Clusters of two ValkeyConfigs share a base and an image. Each test changes these, and lets the clusters take their turns. */
abstract class RolloutFixture {

    final Map<String, Catalog.Config> configs = new TreeMap<>(Map.of(
            "base", config(Optional.empty(), Map.of("maxclients", "1000")),
            "blue", config(Optional.of("base"), Map.of()),
            "green", config(Optional.of("base"), Map.of())));
    final Map<String, Rollouts.Cluster> clusters = new TreeMap<>();
    Catalog.Image image = new Catalog.Image("valkey:8.1.1", "8.1.1");

    void newImage() {
        image = new Catalog.Image("valkey:9.1.2", "9.1.2");
    }

    /** Gives a ValkeyConfig that inherits from the base a directive that servers read only at start. */
    void newBacklog(String config) {
        configs.put(config, config(Optional.of("base"), Map.of("tcp-backlog", "600")));
    }

    void limit(String name, String maxClusters, int maxFailed) {
        configs.computeIfPresent(
                name,
                (_, config) -> config.withRollout(new RolloutLimits(Optional.of(maxClusters), Optional.of(maxFailed))));
    }

    void add(String name, String config, String order) {
        add(name, config, order, ClusterState.ACTIVE);
    }

    void add(String name, String config, String order, ClusterState state) {
        clusters.put(name, new Rollouts.Cluster(declaration(name, config, order, false), Optional.empty()));
        step(name, state);
    }

    void delete(String name) {
        String config = cluster(name).declaration().configRef();
        clusters.put(
                name,
                new Rollouts.Cluster(
                        declaration(name, config, false, true), cluster(name).status()));
    }

    void edit(String name, String config, String order, boolean paused) {
        clusters.put(
                name,
                new Rollouts.Cluster(
                        declaration(name, config, order, paused), cluster(name).status()));
    }

    /** Takes the cluster's turn if it has come, and then notes a plan with this result. */
    void step(String name, ClusterState state, Reason.Kind... reasons) {
        step(name, state, List.of(), Optional.empty(), reasons);
    }

    void step(
            String name,
            ClusterState state,
            List<ClusterStatus.Condition> conditions,
            Optional<Fill> fill,
            Reason.Kind... reasons) {
        ClusterDeclaration declaration = cluster(name).declaration();
        if (mayBegin().contains(name) && Restrictions.allow(declaration, catalog())) {
            AppliedConfig begun = Progress.begin(
                    status(name).config().orElseThrow(), turn(name).awaited());
            publish(name, status(name).withRollout(Optional.of(begun), Optional.empty()));
        }
        ClusterStatus status = ClusterStatus.builder(state, 1)
                .conditions(conditions)
                .shards(2)
                .readyNodes(2)
                .desiredNodes(2)
                .slotsAssigned(16384)
                .fill(fill)
                .build();
        Plan plan = new Plan(
                List.of(),
                status,
                Duration.ZERO,
                Stream.of(reasons).map(kind -> new Reason(kind, "why")).toList(),
                List.of(),
                Ledger.EMPTY);
        publish(
                name,
                status.withRollout(
                        Progress.next(declaration, held(name), cluster(name).status(), plan), Optional.empty()));
    }

    void publish(String name, ClusterStatus status) {
        clusters.put(name, new Rollouts.Cluster(cluster(name).declaration(), Optional.of(status)));
    }

    List<String> mayBegin() {
        return rollouts().turns().entrySet().stream()
                .filter(turn -> turn.getValue().obstacle().isEmpty())
                .map(turn -> turn.getKey().name())
                .toList();
    }

    String reason(String name) {
        return turn(name).obstacle().orElseThrow().reason();
    }

    Turn turn(String name) {
        return Objects.requireNonNull(rollouts().turns().get(key(name)));
    }

    Report report(String config) {
        return Objects.requireNonNull(rollouts().reports().get(config));
    }

    Rollouts rollouts() {
        return Rollouts.of(clusters.values(), catalog());
    }

    ServerSpec planned(String name) {
        return spec(name).server();
    }

    ClusterSpec spec(String name) {
        return ((Resolution.Resolved)
                        SpecResolver.resolve(cluster(name).declaration(), held(name), ZoneSpread.BEST_EFFORT))
                .spec();
    }

    Catalog held(String name) {
        return Hold.catalog(
                cluster(name).declaration(), catalog(), cluster(name).status());
    }

    Catalog catalog() {
        return Catalog.of(configs, Map.of("valkey", image));
    }

    ClusterStatus status(String name) {
        return cluster(name).status().orElseThrow();
    }

    Rollouts.Cluster cluster(String name) {
        return Objects.requireNonNull(clusters.get(name));
    }

    static ClusterKey key(String name) {
        return new ClusterKey("shop", name);
    }

    private static ClusterDeclaration declaration(String name, String config, String order, boolean paused) {
        return declaration(name, config, paused, false)
                .withRequestsAmong(order.isEmpty() ? Map.of() : Map.of(RolloutOrder.LABEL, order));
    }

    private static ClusterDeclaration declaration(String name, String config, boolean paused, boolean deleting) {
        return ClusterDeclaration.builder(key(name), "uid-" + name, config, 2, 0)
                .deleting(deleting)
                .formedAt(Optional.of(Instant.EPOCH))
                .paused(paused)
                .build();
    }

    static Catalog.Config config(Optional<String> base, Map<String, String> directives) {
        return new Catalog.Config(
                base,
                base.isEmpty() ? Optional.of("valkey") : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(directives));
    }
}
