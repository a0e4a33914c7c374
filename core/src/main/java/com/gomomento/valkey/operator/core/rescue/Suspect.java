package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A primary whose process may have ended, and the other members as they were last observed.
 *
 * @param name its member
 * @param id its node id
 * @param siblings the running members that may have a copy of its data, whether they answered or not
 * @param members the names of all members that answered, by node id
 */
public record Suspect(NodeName name, NodeId id, SortedSet<NodeName> siblings, SortedMap<NodeId, NodeName> members) {
    /** Copies the collections. */
    public Suspect {
        siblings = Collections.unmodifiableSortedSet(new TreeSet<>(siblings));
        members = Check.sortedCopy(members);
    }

    /** Returns the primary with this name and id among the members that were observed. */
    public static Suspect of(NodeName name, NodeId id, Observation observation) {
        SortedMap<NodeName, PodView> pods = observation.kubernetes().pods();
        Optional<ShardId> shard = Optional.ofNullable(pods.get(name)).map(PodView::shard);
        SortedSet<NodeName> siblings = new TreeSet<>();
        SortedMap<NodeId, NodeName> members = new TreeMap<>();
        observation.reports().forEach((member, report) -> {
            if (report instanceof Reachable server) {
                members.put(server.id(), member);
                server.self().primary().filter(id::equals).ifPresent(_ -> siblings.add(member));
            }
            if (!(report instanceof NodeReport.NotAsked)
                    && shard.equals(Optional.ofNullable(pods.get(member)).map(PodView::shard))) {
                siblings.add(member);
            }
        });
        siblings.remove(name);
        return new Suspect(name, id, siblings, members);
    }

    /** Returns {@link PodView#wasSeenToEnd}. */
    public static boolean wasSeenToEnd(PodView pod) {
        return pod.wasSeenToEnd();
    }
}
