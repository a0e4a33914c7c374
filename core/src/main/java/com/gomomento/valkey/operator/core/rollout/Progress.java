package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.AppliedConfig.Phase;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what a cluster notes in {@code status.config} after a plan. */
public final class Progress {

    private static final Set<Reason.Kind> FAILURES =
            Set.of(Reason.Kind.INPUT, Reason.Kind.CRASHING, Reason.Kind.REFUSED, Reason.Kind.BLOCKED);

    private Progress() {}

    /**
     * Returns {@code status.config} for a cluster that begins no new rollout in this step.
     *
     * @param catalog what the plan was made with, from {@link Hold#catalog}
     * @param published the status before the plan
     */
    public static Optional<AppliedConfig> next(
            ClusterDeclaration cluster, Catalog catalog, Optional<ClusterStatus> published, Plan plan) {
        // A cluster learns nothing about a ValkeyConfig that it may not use, and has no place in its rollouts.
        if (!Restrictions.allow(cluster, catalog)) {
            return Optional.empty();
        }
        Optional<AppliedConfig> before = Hold.applied(cluster, published);
        Optional<SharedConfig> planned = catalog.tenant().awaited().isPresent()
                ? before.map(AppliedConfig::config)
                : SharedConfig.of(cluster.configRef(), catalog);
        if (planned.isEmpty()) {
            // A mistyped reference must not end the hold: its correction would reach all clusters at once.
            return published.flatMap(status -> status.config());
        }
        if (before.isEmpty() || plan.status().state() == ClusterState.ACTIVE) {
            return planned.map(AppliedConfig::done);
        }

        AppliedConfig taken = take(before.get(), planned.get());
        return Optional.of(new AppliedConfig(
                taken.config(), phase(taken.phase(), published.orElseThrow(), plan), taken.changes()));
    }

    /** Returns {@code status.config} for a cluster whose turn has come. */
    public static AppliedConfig begin(AppliedConfig before, SharedConfig awaited) {
        return new AppliedConfig(awaited, Phase.STARTING, awaited.changesSince(before.config()));
    }

    /** Notes a change that did not have to wait. */
    private static AppliedConfig take(AppliedConfig before, SharedConfig planned) {
        if (planned.equals(before.config())) {
            return before;
        }
        List<String> changes = before.changes().isEmpty()
                ? List.of()
                : Stream.concat(before.changes().stream(), planned.changesSince(before.config()).stream())
                        .distinct()
                        .sorted()
                        .toList();
        // A correction that leaves the cluster Invalid has failed, too.
        return new AppliedConfig(planned, before.phase() == Phase.FAILED ? Phase.UPDATING : Phase.STARTING, changes);
    }

    /** A failure stays until the cluster is Active, so that no other cluster begins between two attempts or after a restart. */
    private static Phase phase(Phase before, ClusterStatus published, Plan plan) {
        return switch (before) {
            case DONE, FAILED -> before;
            case STARTING, SKIPPED ->
                isStuck(published)
                                && isStuck(plan.status())
                                && published.state() == plan.status().state()
                        ? Phase.SKIPPED
                        : underWay(plan);
            case UPDATING -> underWay(plan);
        };
    }

    /** True if a cluster needs a person. If it did so before its turn, that says nothing about the change. */
    private static boolean isStuck(ClusterStatus status) {
        return status.state() == ClusterState.INVALID || status.state() == ClusterState.FAILED || isDown(status);
    }

    /** True if a shard has no primary, for example while it waits for a volume or for the decision to restore it. */
    private static boolean isDown(ClusterStatus status) {
        return status.condition(ClusterStatus.AVAILABLE)
                .filter(available -> !available.holds())
                .isPresent();
    }

    private static Phase underWay(Plan plan) {
        if (plan.ledger().doubt().isPresent()
                || plan.reasons().stream().map(Reason::kind).anyMatch(FAILURES::contains)) {
            return Phase.FAILED;
        }
        // An import may follow its source for days, and a restore may take hours.
        return plan.status().unfinishedFill().isPresent() ? Phase.SKIPPED : Phase.UPDATING;
    }
}
