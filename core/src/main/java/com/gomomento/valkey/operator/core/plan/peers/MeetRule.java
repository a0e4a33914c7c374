package com.gomomento.valkey.operator.core.plan.peers;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gap: a live member is missing from another member's view, or has another address there.
 *
 * <p>Action: introduce it. In a new cluster, one node introduces all others. Later up to 16 nodes introduce a newcomer, so that
 * all know it sooner.
 *
 * <p>Evidence: both are pods that this cluster's UID owns, and both have answered with their node ids.
 *
 * <p>Guard: each peer is asked for its node id at its address once more.
 *
 * <p>Invariants: S10.
 */
public final class MeetRule implements Rule.Repair {

    /** How many nodes introduce newcomers at the same time. Gossip from so many soon reaches any cluster. */
    private static final int MAX_HOSTS = 16;

    @Override
    public void apply(Situation situation, Draft draft) {
        List<LiveMember> live = situation.live().stream()
                .filter(member -> !lacksName(member, situation))
                .toList();
        // A new cluster claims its slots before any introduction; see docs/adr/0013-slots-before-introductions.md.
        boolean claimsFirst = !situation.hasBeenActive() && !situation.complete();
        if (live.size() < 2 || claimsFirst) {
            return;
        }
        // In a quiet cluster all members have the same view, and nobody needs an introduction.
        if (situation.views().size() == 1
                && strangers(situation.views().getFirst().beliefs(), live).isEmpty()) {
            return;
        }
        List<LiveMember> byStanding = live.stream()
                .sorted(Comparator.comparing(LiveMember::ownsSlots)
                        .thenComparingInt(member -> view(member).size())
                        .reversed()
                        .thenComparing(Member::name))
                .toList();
        // While a cluster is formed, one node introduces all, and gossip tells the rest: that is faster than a full
        // mesh. Later a newcomer is useful only when all know it, and gossip may take the whole node time-out to
        // reach the last node.
        List<LiveMember> hosts = live.stream().anyMatch(Member::ownsSlots) && situation.hasBeenActive()
                ? byStanding.stream()
                        .filter(member -> member.ownsSlots() || member.follows().isPresent())
                        .limit(MAX_HOSTS)
                        .toList()
                : byStanding.subList(
                        0, situation.busPorts().worst().isPresent() ? Math.min(MAX_HOSTS, live.size()) : 1);
        Set<NodeName> joining = new TreeSet<>();
        // Hosts with the same view lack the same members.
        IdentityHashMap<Beliefs, List<ValkeyAction.Peer>> byView = new IdentityHashMap<>();
        for (LiveMember host : hosts) {
            List<ValkeyAction.Peer> strangers = byView.computeIfAbsent(view(host), view -> strangers(view, live));
            if (!strangers.isEmpty()) {
                strangers.forEach(peer -> joining.add(peer.name()));
                draft.act(new ValkeyAction.Meet(host.name(), host.id(), strangers));
            }
        }
        if (!joining.isEmpty()) {
            draft.because(Reason.Kind.PROGRESS, "introducing " + Count.of(joining.size(), "pod") + " to the cluster");
        }
    }

    /**
     * True if peers would pass on a name of a new server that does not last, or that DNS does not know yet. Resolvers cache a failed lookup,
     * and a pod has its own name only once it is Ready.
     */
    private static boolean lacksName(Member member, Situation situation) {
        if (member.ownsSlots() || member.follows().isPresent()) {
            return false;
        }
        return StableAddresses.heldBy(member, situation)
                .map(address -> StableAddresses.stillLeadsElsewhere(address, member, situation)
                        .isPresent())
                .orElseGet(() -> (situation.spec().tls().isPresent() || StableAddresses.exist(situation))
                        && !member.neverReady()
                        && member.pod().filter(PodView::ready).isEmpty());
    }

    /** Returns the live members that a view does not know, or knows at another address. */
    private static List<ValkeyAction.Peer> strangers(Beliefs view, List<LiveMember> live) {
        List<ValkeyAction.Peer> strangers = new ArrayList<>();
        for (LiveMember member : live) {
            Optional<String> ip = member.pod().flatMap(pod -> pod.ip());
            if (ip.isPresent() && stranger(member, ip.get(), view)) {
                strangers.add(new ValkeyAction.Peer(member.name(), member.id(), ip.get()));
            }
        }
        return strangers;
    }

    private static boolean stranger(LiveMember member, String ip, Beliefs host) {
        Optional<MemberBelief> known = host.of(member.id());
        boolean moved = known.filter(line ->
                        !line.handshake() && !line.linkUp() && !line.ip().equals(Optional.of(ip)))
                .isPresent();
        return (known.isEmpty() || moved)
                && host.all().stream()
                        .noneMatch(line ->
                                line.handshake() && line.ip().filter(ip::equals).isPresent());
    }

    private static Beliefs view(LiveMember live) {
        return live.report().view();
    }
}
