package com.gomomento.valkey.operator.core.plan.peers;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.View;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gap: a live view lists a node that is no member any more.
 *
 * <p>Action: forget it on every live node that lists it, also if it comes back.
 *
 * <p>Evidence: its pod has ended, or no pod can be this node. Its end was seen, or all views suspect it. No view gives it slots,
 * and no member may follow it. With volumes, no silent majority may have elected it.
 *
 * <p>Guard: the node that forgets gives it no slots, and knows no live replica of it.
 *
 * <p>Invariants: S6, S7, S8, S9.
 */
public final class ForgetRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        beliefsAboutOthers(situation).forEach((id, lines) -> {
            Optional<NodeName> was = situation.lost(id).map(Member::name);
            String node = was.map(NodeName::value).orElse(id.value());
            if (situation.followed().contains(id)) {
                draft.waitUntil("no pod replicates from " + node);
                return;
            }
            if (!situation.believedSlots(id).isEmpty()) {
                draft.waitUntil("another pod has the slots of " + node);
                return;
            }
            // A server that forgets the other end of a move closes its slots, and then misses the keys that a volume
            // has brought back.
            if (situation.cluster().moving().contains(id)
                    && !situation.volumes().own().isEmpty()) {
                draft.waitUntil("no slots are open towards " + node);
                return;
            }
            if (mayBeElectedUnseen(id, situation)) {
                draft.waitUntil(situation.quorum());
                return;
            }
            if (!mayBeForgotten(id, lines, situation)) {
                draft.waitUntil("it is certain that " + node + " has stopped");
                return;
            }
            draft.because(
                    Reason.Kind.PROGRESS,
                    was.map(name -> "running CLUSTER FORGET for the removed pod " + name)
                            .orElse("running CLUSTER FORGET for the node id " + id + ", which no pod has"));
            for (LiveMember teller : situation.live()) {
                Reachable answer = teller.report();
                if (!answer.view().lists(id)) {
                    continue;
                }
                if (Guards.follower(answer, id).isPresent()) {
                    // Its replicas must be forgotten first. If a whole shard is gone, the other nodes hold the
                    // replicas alive for a while.
                    draft.wakeWhenNoticed();
                } else {
                    draft.act(new ValkeyAction.Forget(teller.name(), teller.id(), id, was, false));
                }
            }
        });
    }

    /**
     * Returns what all views say about node ids that belong to no standing member. Handshakes are left out, because their ids are
     * made up.
     */
    private static Map<NodeId, List<MemberBelief>> beliefsAboutOthers(Situation situation) {
        Map<NodeId, List<MemberBelief>> beliefs = new TreeMap<>();
        for (View view : situation.views()) {
            for (MemberBelief line : view.beliefs().all()) {
                if (!line.handshake() && !situation.standingById().containsKey(line.id())) {
                    beliefs.computeIfAbsent(line.id(), id -> new ArrayList<>()).add(line);
                }
            }
        }
        return beliefs;
    }

    /**
     * True if silent primaries may have elected a replica before it ended. Servers pass a FORGET on, so those primaries would drop the only
     * sign that its volume has the newest data.
     */
    private static boolean mayBeElectedUnseen(NodeId id, Situation situation) {
        return !situation.hasQuorum()
                && !situation.volumes().own().isEmpty()
                && situation
                        .lost(id)
                        .flatMap(replica -> situation.shardOf(replica).owner())
                        .isPresent()
                && situation.members().values().stream().anyMatch(Member::silent);
    }

    private static boolean mayBeForgotten(NodeId id, List<MemberBelief> lines, Situation situation) {
        if (isComingBack(id, situation)) {
            return false;
        }
        Member member = situation.lostById().get(id);
        // A missing link proves nothing, because a node that was just introduced has none yet.
        boolean unreachable = lines.stream().allMatch(line -> line.health() != MemberBelief.Health.OK);
        if (member != null) {
            boolean maybeFollowed = situation.shardOf(member).members().stream().anyMatch(Member::unheard);
            boolean gone = member.pod().isEmpty() || situation.missing().isHeldByFinalizer(member);
            return gone && !maybeFollowed && (unreachable || situation.deaths().podWasSeenFinished(member));
        }
        return unreachable && lines.stream().noneMatch(line -> mayBeOurs(line, situation));
    }

    /** True if a pod starts from a volume with this node id, as the end of an unfinished move does. */
    private static boolean isComingBack(NodeId id, Situation situation) {
        return situation.members().values().stream()
                .filter(member -> !member.lost())
                .flatMap(member -> member.start().stream())
                .anyMatch(start -> start.position().id().equals(id));
    }

    /** True if a pod whose node id is unknown may be the node in this line. */
    private static boolean mayBeOurs(MemberBelief line, Situation situation) {
        return situation.members().values().stream()
                .filter(member -> !member.live() && member.pod().isPresent())
                .anyMatch(member ->
                        sameAddress(line, member) || situation.missing().isNamedBy(member, line));
    }

    private static boolean sameAddress(MemberBelief line, Member member) {
        return line.ip().isPresent() && line.ip().equals(member.pod().flatMap(pod -> pod.ip()));
    }
}
