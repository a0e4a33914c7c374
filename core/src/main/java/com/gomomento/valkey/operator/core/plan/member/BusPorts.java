package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds members that answer the operator, and that their peers don't reach on the cluster bus. */
public final class BusPorts {

    /** An introduction takes a fraction of this time. */
    private static final Duration INTRODUCING = Duration.ofSeconds(6);

    private final ObservedCluster cluster;
    private final Duration nodeTimeout;
    private final SortedMap<NodeName, Missed> missed = new TreeMap<>();

    /**
     * A member without a link from some peers.
     *
     * @param by those peers; not empty
     * @param known whether any peer has met it
     */
    public record Missed(LiveMember member, List<LiveMember> by, boolean known) {}

    /** Compares all views. A new cluster claims its slots before its nodes meet, so nobody is missed until then. */
    public BusPorts(ObservedCluster cluster, Duration nodeTimeout) {
        this.cluster = cluster;
        this.nodeTimeout = nodeTimeout;
        if (cluster.views().size() > 1 && (cluster.hasBeenActive() || cluster.complete())) {
            cluster.live().stream()
                    .filter(member -> member.record().status().nodeId().isPresent()
                            && member.pod().filter(PodView::ready).isPresent())
                    .forEach(this::look);
        }
    }

    private void look(LiveMember member) {
        boolean known = cluster.views().stream()
                .anyMatch(view -> view.beliefs().knows(member.id())
                        && !view.tellers().stream().allMatch(member::is));
        List<LiveMember> by = cluster.views().stream()
                .filter(view -> !known
                        || view.beliefs()
                                .of(member.id())
                                .filter(line -> !line.linkUp() || line.health() != MemberBelief.Health.OK)
                                .isPresent())
                .flatMap(view -> view.tellers().stream())
                .filter(teller -> !teller.is(member))
                .toList();
        if (!by.isEmpty()) {
            missed.put(member.name(), new Missed(member, by, known));
        }
    }

    /** True if some peer has no link to this member at the moment. */
    public boolean lacksLink(Member member) {
        return missed.containsKey(member.name());
    }

    /** True if peers have lacked a link for longer than a CLUSTER MEET takes, or than an old failure flag lasts (two node timeouts). */
    public boolean isClosed(Member member) {
        Missed found = missed.get(member.name());
        return found != null
                && cluster.ledger()
                        .unreachedSince()
                        .getOrDefault(member.name(), cluster.now())
                        .plus(found.known() ? nodeTimeout.multipliedBy(3) : INTRODUCING)
                        .isBefore(cluster.now());
    }

    /** Returns the member with a closed bus port that the most peers can't reach. */
    public Optional<Missed> worst() {
        return missed.values().stream()
                .filter(found -> isClosed(found.member()))
                .max(Comparator.comparingInt(found -> found.by().size()));
    }
}
