package com.gomomento.valkey.operator.core.plan.peers;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.RestartedServer;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.rule.SmallerSide;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.util.List;
import java.util.Optional;

/**
 * Gap: views give slots to a dead node, and no copy of its data is left.
 *
 * <p>Action: report the loss, and make all nodes forget the dead one, so that its slots come back empty.
 *
 * <p>Evidence: its pod has ended or is gone, or no pod can be this node. Every member that may have a copy has answered, and has
 * none. No volume can bring it back. No live primary may have been outvoted behind a network partition.
 *
 * <p>Guard: the node that forgets has no link to it, and keeps a majority.
 *
 * <p>Invariants: S3, S6, S8, S9.
 */
public final class LostShardRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.formed() || draft.volumes().recovers()) {
            return;
        }
        situation.believedOwners().forEach((id, slots) -> {
            Optional<Member> dead = situation.lost(id);
            boolean candidate = !situation.cluster().servedSlots().containsAll(slots)
                    && !situation.standingById().containsKey(id);
            boolean ended = dead.map(Member::ended).orElseGet(() -> isDeadInAllViews(id, situation));
            if (candidate
                    && ended
                    && noCopyLeft(id, dead, situation, draft)
                    && !SmallerSide.mustWait(situation, draft)) {
                giveUp(id, slots.minus(situation.cluster().servedSlots()), dead, situation, draft);
            }
        });
    }

    /** True if every node that lists this one holds it dead, or has no link to it. */
    private static boolean isDeadInAllViews(NodeId id, Situation situation) {
        return situation.answers().stream().allMatch(answer -> !answer.view().lists(id) || Guards.dead(answer, id));
    }

    private static boolean noCopyLeft(NodeId id, Optional<Member> dead, Situation situation, Draft draft) {
        boolean copied = situation.live().stream()
                .anyMatch(member -> member.follows().filter(id::equals).isPresent() && member.holdsCopy());
        if (copied) {
            return false;
        }
        // If the node has no ValkeyNode any more, its shard is unknown. Then any pod that has not told its node id
        // may have a copy.
        Optional<Member> unheard = situation.members().values().stream()
                .filter(member ->
                        dead.map(known -> known.shard().equals(member.shard())).orElse(true)
                                || isCopyOf(id, member, situation))
                .filter(member -> situation.missing().mayHoldUnseen(member)
                        || (member.vitality() == Member.Vitality.STARTING && isNamed(id, member, situation)))
                .findFirst();
        unheard.ifPresent(member -> draft.because(
                Reason.Kind.UNSERVED,
                place(id, dead) + " has no primary; waiting to hear from " + member.name()
                        + ", which may hold its data"));
        return unheard.isEmpty();
    }

    /** True if peers know a member as a replica of this node, even if somebody attached it by hand. */
    private static boolean isCopyOf(NodeId id, Member member, Situation situation) {
        return member.nodeId().stream()
                .flatMap(own -> situation.views().stream().flatMap(view -> view.beliefs().of(own).stream()))
                .anyMatch(line -> line.primary().filter(id::equals).isPresent());
    }

    /** True if peers know the node by the name of this pod. Then the pod runs, however old the news of it is. */
    private static boolean isNamed(NodeId id, Member member, Situation situation) {
        return situation.views().stream()
                .flatMap(view -> view.beliefs().of(id).stream())
                .anyMatch(line -> situation.missing().isNamedBy(member, line));
    }

    private static String place(NodeId id, Optional<Member> dead) {
        return dead.map(member -> "shard " + member.shard().index())
                .orElse("the shard of the node id " + id + ", which no longer exists,");
    }

    private static void giveUp(NodeId id, SlotSet slots, Optional<Member> dead, Situation situation, Draft draft) {
        if (!isDeadInAllViews(id, situation)) {
            // Its pod may have been deleted by force while the server runs on.
            draft.because(
                    Reason.Kind.UNSERVED,
                    place(id, dead) + " has no primary; waiting until the other pods report the failure, too");
            draft.wakeWhenNoticed();
            return;
        }
        // ClaimRule gives the slots to such a server, and reports that.
        if (RestartedServer.find(situation).isEmpty()) {
            tellLoss(id, slots, dead, situation, draft);
        }
        List<LiveMember> empty = situation.live().stream()
                .filter(member -> member.follows().filter(id::equals).isPresent())
                .toList();
        // These replicas never received the data. They go first, because a node can't forget its primary.
        for (Member member : empty) {
            PodView pod = member.pod().orElseThrow();
            draft.act(new KubernetesAction.DeletePod(pod, 0));
        }
        if (!empty.isEmpty()) {
            draft.wakeWhenNoticed();
            return;
        }
        for (LiveMember teller : situation.live()) {
            Reachable answer = teller.report();
            if (!answer.view().lists(id)) {
                continue;
            }
            if (Guards.dead(answer, id) && Guards.keepsMajority(answer, id) && !draft.forgetsOwnerOn(teller.name())) {
                draft.act(new ValkeyAction.Forget(teller.name(), teller.id(), id, dead.map(Member::name), true));
            } else {
                // The node has not noticed the death yet, or must forget others first. Both are settled after the
                // node time-out.
                draft.wakeWhenNoticed();
            }
        }
    }

    private static void tellLoss(NodeId id, SlotSet slots, Optional<Member> dead, Situation situation, Draft draft) {
        String last = dead.map(member -> " with pod " + member.name()).orElse("");
        String sentence = "every copy of " + place(id, dead) + " was lost" + last
                + (situation.spec().isStandalone()
                        ? ": all data is gone" + Filling.ifEmpty("; the cluster comes back empty", situation)
                        : ": the data of " + slots.size() + " slots is gone"
                                + Filling.ifEmpty(", and they come back empty", situation));
        draft.because(Reason.Kind.UNSERVED, sentence);
        draft.losses().giveUp(slots);
        String ofMemory = situation.deaths().memoryKills().causeAt(dead.map(Member::name));
        String ofPod = dead.flatMap(Member::pod)
                .flatMap(PodView::exit)
                .map(exit -> " (its container ended as " + exit.reason() + ")")
                .orElse("");
        draft.losses().noteData(sentence + (ofMemory.isEmpty() ? ofPod : ofMemory));
        draft.tellOnce(
                id.value(),
                "lost",
                Journal.Level.WARN,
                "operator.controller.failover",
                "every copy of a shard was lost, its slots come back empty",
                "slots",
                slots.size(),
                "node",
                dead.map(member -> member.name().value()).orElse(id.value()));
    }
}
