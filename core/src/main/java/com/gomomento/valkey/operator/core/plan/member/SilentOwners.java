package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Nodes that don't answer and own slots in some view. A live member that claims the same slots may not have heard yet that such a
 * node has taken them over.
 */
public final class SilentOwners {

    /** By node id, each as the view with its highest epoch shows it. */
    private final SortedMap<NodeId, MemberBelief> latest = new TreeMap<>();

    SilentOwners(List<View> views, List<Reachable> answers) {
        Set<NodeId> present = answers.stream().map(Reachable::id).collect(Collectors.toSet());
        for (View view : views) {
            for (MemberBelief line : view.beliefs().all()) {
                if (!line.slots().isEmpty() && !present.contains(line.id())) {
                    latest.merge(
                            line.id(), line, (one, other) -> one.epoch().compareTo(other.epoch()) >= 0 ? one : other);
                }
            }
        }
    }

    /**
     * True if one of these nodes has taken over slots that a member still claims. That happens to a primary that was cut off. It
     * lacks the data that its successor has received since, and its peers are about to tell it. They can do so only if it knows
     * the successor, otherwise this is false.
     */
    public boolean succeeded(LiveMember member) {
        if (latest.isEmpty()) {
            return false;
        }
        MemberBelief self = member.self();
        return latest.values().stream()
                .anyMatch(line -> line.epoch().compareTo(self.epoch()) > 0
                        && line.slots().intersects(self.slots())
                        && member.report().view().knows(line.id()));
    }
}
