package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One cluster, as rollouts see it.
 *
 * @param cluster as its user wrote it
 * @param status as it is published
 * @param wanted what its ValkeyConfig says today; empty if that can't be read
 * @param changes the objects whose change it waits for; empty if it does not wait
 * @param order see {@link RolloutOrder}
 */
record Participant(
        ClusterDeclaration cluster,
        Optional<ClusterStatus> status,
        Optional<SharedConfig> wanted,
        List<String> changes,
        int order) {

    private static final String CONFIG = "ValkeyConfig/";

    /** This order is the same for every operator, so that all let the same clusters begin. */
    static final Comparator<Participant> IN_TURN =
            Comparator.comparingInt(Participant::order).thenComparing(Participant::key);

    static Participant of(ClusterDeclaration cluster, Optional<ClusterStatus> status, Optional<SharedConfig> wanted) {
        List<String> changes = wanted.flatMap(
                        today -> Hold.kept(cluster, status, today).map(today::changesSince))
                .orElse(List.of());
        return new Participant(cluster, status, wanted, changes, RolloutOrder.of(cluster));
    }

    ClusterKey key() {
        return cluster.key();
    }

    boolean waits() {
        return !changes.isEmpty();
    }

    /** A cluster with a mistyped {@code configRef} keeps its place, because it goes on with its update after the correction. */
    Optional<AppliedConfig> applied() {
        return wanted.isEmpty() ? status.flatMap(told -> told.config()) : Hold.applied(cluster, status);
    }

    /** Adds the ValkeyConfigs that the cluster has begun its update with, if it has a place and its references lead nowhere now. */
    List<String> withFormerConfigs(List<String> configs) {
        if (wanted.isPresent()) {
            return configs;
        }
        Stream<String> former = applied().filter(applied -> !applied.changes().isEmpty()).stream()
                .flatMap(applied -> applied.config().sources().keySet().stream())
                .filter(source -> source.startsWith(CONFIG))
                .map(source -> source.substring(CONFIG.length()));
        return Stream.concat(configs.stream(), former).distinct().toList();
    }

    /**
     * True if it will begin when its turn comes. An Invalid cluster has to have said that it waits, because a cluster with an object that can't be
     * read takes no steps, and would hold up all clusters behind it.
     */
    boolean canBegin() {
        return !cluster.paused()
                && !cluster.hibernate()
                && status.filter(told -> told.state() != ClusterState.INVALID
                                || told.condition(ClusterStatus.ROLLOUT_PENDING).isPresent())
                        .isPresent();
    }

    /** Returns the objects in whose rollouts the cluster counts. A cluster that is about to take a further change counts in that rollout, too. */
    Stream<String> places() {
        return applied().filter(applied -> !applied.changes().isEmpty()).stream()
                .flatMap(applied -> Stream.concat(
                        applied.changes().stream(),
                        wanted.filter(today -> !today.equals(applied.config())).stream()
                                .flatMap(today -> today.changesSince(applied.config()).stream())))
                .distinct();
    }
}
