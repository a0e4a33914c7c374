package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The conditions of a cluster that its user has paused or put to sleep. Such a cluster can be Active, so its message says so, too. */
final class Standstill {

    private Standstill() {}

    static List<ClusterStatus.Condition> of(Situation situation) {
        List<ClusterStatus.Condition> conditions = new ArrayList<>();
        if (situation.spec().paused()) {
            conditions.add(
                    new ClusterStatus.Condition(
                            "Paused",
                            true,
                            "Requested",
                            "the cluster is paused, so the operator does no failover or repair; set spec.paused to false to resume"));
        }
        if (Hibernation.isReached(situation)) {
            conditions.add(new ClusterStatus.Condition(
                    ClusterStatus.HIBERNATING,
                    true,
                    "Requested",
                    "the cluster hibernates on its volumes; set spec.hibernate to false to start it"));
        }
        return conditions;
    }

    /** Returns the message of a cluster that has no other. */
    static String message(Situation situation) {
        return of(situation).stream().map(ClusterStatus.Condition::message).collect(Collectors.joining("; "));
    }
}
