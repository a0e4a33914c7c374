package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.BusyScripts;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;

/** The condition {@code Available}: true exactly while every slot is served. A shard that is closed for a restore serves none. */
final class Availability {
    private Availability() {}

    static ClusterStatus.Condition of(Situation situation, Draft draft) {
        if (Hibernation.holds(situation) && !situation.cluster().servedSlots().equals(SlotSet.ALL)) {
            return no(ClusterStatus.HIBERNATING, "spec.hibernate is true");
        }
        boolean standalone = situation.spec().isStandalone();
        Optional<Fill> closing = draft.fill().next().filter(Fill::isUnfinished).or(() -> Filling.of(situation));
        if (closing.isPresent()) {
            boolean whole = standalone || closing.get().lost().isEmpty();
            return no(
                    "Closed",
                    (whole ? "the cluster is closed to clients for the " : "lost slots are closed to clients for the ")
                            + closing.get().user().purpose());
        }
        if (draft.fill().request().filter(RestoreRequest::isReadOnly).isPresent() || Filling.isReadOnly(situation)) {
            return no("ReadOnly", "clients can only read while the present data is backed up for the restore");
        }
        // A server that misses most primaries refuses clients, although it has its slots.
        SlotSet refusing = SlotSet.union(situation.live().stream()
                .filter(member -> !member.serves())
                .map(Member::slots)
                .toList());
        SlotSet serving = SlotSet.union(situation.live().stream()
                .filter(Member::serves)
                .map(Member::slots)
                .toList());
        // Links count as up for many seconds after a primary has fallen silent. Its replicas notice sooner that nothing
        // arrives.
        SlotSet missed = SlotSet.union(situation.members().values().stream()
                .filter(member -> member.silent()
                        && Downtimes.missedSeconds(member, situation).orElse(0L) > 0)
                .flatMap(member -> member.nodeId().map(situation::believedSlots).stream())
                .toList());
        if (situation
                .missing()
                .servedInAll()
                .minus(refusing)
                .minus(missed)
                .minus(BusyScripts.slots(situation))
                .plus(serving)
                .equals(SlotSet.ALL)) {
            return new ClusterStatus.Condition(ClusterStatus.AVAILABLE, true, "Serving", "");
        }
        if (!situation.hasBeenActive()) {
            return no("Creating", "");
        }
        return no("NotServing", standalone ? "no primary serves clients" : "not all slots are served");
    }

    /** Returns the condition of a step that asks no server. It goes by the pods of the primaries. */
    static Optional<ClusterStatus.Condition> withoutServers(
            Optional<ClusterStatus> published, List<ClusterStatus.Node> nodes) {
        boolean down = nodes.stream()
                .anyMatch(node -> !node.slots().isEmpty()
                        && nodes.stream().noneMatch(mate -> mate.shard().equals(node.shard()) && mate.ready()));
        return published
                .flatMap(status -> status.condition(ClusterStatus.AVAILABLE))
                .map(before -> down ? no("NotServing", "a shard has no ready pod") : before);
    }

    private static ClusterStatus.Condition no(String reason, String message) {
        return new ClusterStatus.Condition(ClusterStatus.AVAILABLE, false, reason, message);
    }
}
