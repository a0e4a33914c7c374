package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What some live members believe, all of them alike. In a quiet cluster all members have the same view. So comparing views takes
 * as many steps as there are members, not their square.
 *
 * @param beliefs what these members believe
 * @param tellers the members
 */
public record View(Beliefs beliefs, List<LiveMember> tellers) {

    /** A node that was introduced knows others long before this time is over. */
    private static final Duration JOINING = Duration.ofSeconds(60);

    public View {
        tellers = List.copyOf(tellers);
    }

    /** Returns the views of live members, in the order of the first member that has each. */
    static List<View> of(List<LiveMember> live) {
        IdentityHashMap<Beliefs, List<LiveMember>> tellers = new IdentityHashMap<>();
        List<Beliefs> order = new ArrayList<>();
        for (LiveMember member : live) {
            Beliefs beliefs = member.report().view();
            tellers.computeIfAbsent(beliefs, first -> {
                        order.add(first);
                        return new ArrayList<>();
                    })
                    .add(member);
        }
        return order.stream()
                .map(beliefs -> new View(beliefs, tellers.getOrDefault(beliefs, List.of())))
                .toList();
    }

    /**
     * Returns the views of members that still receive gossip. A member that is cut off from its peers answers the operator but
     * learns nothing new, so nothing waits for it to agree. It is cut off if most owners hold it failed, or if its bus port was
     * never reached.
     *
     * @param failed node ids that most owners hold failed
     * @param hasBeenActive whether the cluster's creation is over. Before that, nodes know no others yet.
     */
    public static List<View> connected(List<View> views, Set<NodeId> failed, boolean hasBeenActive, Instant now) {
        return views.stream()
                .filter(view -> view.tellers().stream()
                        .anyMatch(member -> !failed.contains(member.id())
                                && !(hasBeenActive && view.reachesNobody() && isOld(member, now))))
                .toList();
    }

    private static boolean isOld(Member member, Instant now) {
        return !member.ownsSlots()
                && member.pod()
                        .filter(pod -> pod.createdAt().plus(JOINING).isBefore(now))
                        .isPresent();
    }

    /** True if this is the view of a single node that has no link to any other. */
    private boolean reachesNobody() {
        return tellers.size() == 1
                && beliefs.all().stream()
                                .filter(line -> !line.handshake() && line.linkUp())
                                .count()
                        <= 1;
    }

    /**
     * Returns every node id to which some view gives slots, with all slots that any view gives it. Leaves out ownerless slots.
     */
    public static SortedMap<NodeId, SlotSet> owners(List<View> views, SlotSet ownerless) {
        SortedMap<NodeId, SlotSet> owners = new TreeMap<>();
        for (View view : views) {
            for (MemberBelief line : view.beliefs().all()) {
                SlotSet slots = line.slots().minus(ownerless);
                if (!slots.isEmpty()) {
                    owners.merge(line.id(), slots, SlotSet::plus);
                }
            }
        }
        return owners;
    }

    /** Returns the node ids that most owners of slots flag as failed. */
    public static Set<NodeId> failedForMost(List<View> views) {
        long serving = 0;
        SortedMap<NodeId, Long> convinced = new TreeMap<>();
        for (View view : views) {
            long owners = view.tellers().stream().filter(Member::ownsSlots).count();
            serving += owners;
            for (MemberBelief line : view.beliefs().all()) {
                if (line.health() == MemberBelief.Health.FAILED) {
                    convinced.merge(line.id(), owners, Long::sum);
                }
            }
        }
        long all = serving;
        convinced.values().removeIf(owners -> 2 * owners <= all);
        return Collections.unmodifiableSet(convinced.keySet());
    }
}
