package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.CrowdedNode;
import com.gomomento.valkey.operator.core.plan.situation.MoverWaits;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gap: one Kubernetes node has all copies of a shard, or most primaries, and no planned failover mends that.
 *
 * <p>Action: create a successor that must run elsewhere. If it finds no room, it leaves again, and the next try waits.
 *
 * <p>Evidence: nothing else differs from the spec, and enough Kubernetes nodes fit the placement.
 *
 * <p>Guard: the name derives from the old member, so deciding twice creates one.
 *
 * <p>Invariants: S4, S12.
 */
public final class MoveApartRule implements Rule.Change {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed()
                || !draft.reasons().isEmpty()
                || MoverWaits.obstacleToChange(situation).isPresent()) {
            return;
        }
        Optional<CrowdedNode.Move> move = new CrowdedNode(situation).move();
        if (move.isEmpty()) {
            return;
        }
        Member old = move.get().member();
        if (!draft.actions().isEmpty()) {
            // SpreadRule has not had its turn.
            draft.because(Reason.Kind.PROGRESS, move.get().why());
            return;
        }
        draft.because(
                Reason.Kind.PROGRESS, move.get().why() + "; moving pod " + old.name() + " to another Kubernetes node");
        draft.act(NewMembers.seat(
                        situation.shardOf(old), old.ordinal(), Optional.of(old.name()), situation, new HashSet<>())
                .avoiding(move.get().avoids()));
        draft.act(new KubernetesAction.MarkPod(
                old.name(),
                old.pod().orElseThrow().uid(),
                new TreeMap<>(),
                new TreeMap<>(Map.of(Markers.MOVE_TRIED, move.get().note()))));
    }
}
