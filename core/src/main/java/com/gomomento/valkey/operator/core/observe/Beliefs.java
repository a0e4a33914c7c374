package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Everything that one node knows about the members of the cluster, itself included ({@code CLUSTER NODES}).
 *
 * <p>Give nodes with equal knowledge the same instance. A healthy cluster then needs one comparison, not one per node.
 *
 * @param byId one line per member, by the member's id
 */
public record Beliefs(SortedMap<NodeId, MemberBelief> byId) {

    /** Copies the lines. */
    public Beliefs {
        byId = Check.sortedCopy(byId);
    }

    /** Returns the line about a node, or empty if there is none. */
    public Optional<MemberBelief> of(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** True if there is a line about a node, even if the handshake with it is not finished. */
    public boolean lists(NodeId id) {
        return byId.containsKey(id);
    }

    /** True if there is a line about a node and the handshake with it is finished. */
    public boolean knows(NodeId id) {
        MemberBelief line = byId.get(id);
        return line != null && !line.handshake();
    }

    /** Returns all lines, ordered by id. */
    public Collection<MemberBelief> all() {
        return byId.values();
    }

    /** Returns the slots that have an owner according to this node. */
    public SlotSet slots() {
        return SlotSet.union(byId.values().stream().map(MemberBelief::slots).toList());
    }

    /** Returns the number of members in the list, 1 or more. */
    public int size() {
        return byId.size();
    }

    /** Returns the lines of the nodes that vote in an election: the primaries with slots. */
    public List<MemberBelief> voters() {
        return all().stream()
                .filter(line -> line.role() == Role.PRIMARY && !line.slots().isEmpty())
                .toList();
    }
}
