package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.MovedKeys;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Gap: a member's server hangs, is cut off or never starts, and Kubernetes does not say so.
 *
 * <p>Action: delete its pod, so that a new member replaces it.
 *
 * <p>Evidence: the server has been silent for 5 s. Most primaries hold it failed, or no node has met it. No view gives it slots,
 * and another member serves its shard. A pod that never started or answered gets longer. {@link BlockedPrimaries} reports what a
 * former primary may answer before it ends.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S3, S4, S9, S12.
 */
public final class UnreachableMemberRule implements Rule.Repair {

    /** A short outage of the operator's network, or a pause of a busy server, is over after this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /**
     * A kubelet that has not noticed a pod within this time is gone. Kubernetes knows that by then, so it places the next pod
     * elsewhere.
     */
    private static final Duration CLAIMING = Duration.ofSeconds(50);

    private static final Duration MOST_CLAIMING = Duration.ofMinutes(2);

    /** Most Kubernetes nodes have loaded the image long before this time is over. */
    private static final Duration REACHING = Duration.ofMinutes(5);

    private static final Duration MOST_REACHING = Duration.ofMinutes(30);

    /** Enough for the kubelet to report that the process has ended. A process that hangs does not use the time. */
    private static final int GRACE_SECONDS = 1;

    @Override
    public void apply(Situation situation, Draft draft) {
        BlockedPrimaries.tell(situation, draft);
        for (Member member : situation.members().values()) {
            if (member.vitality() == Member.Vitality.STARTING) {
                giveUpUnclaimed(member, situation, draft);
                giveUpNeverAnswered(member, situation, draft);
            }
            if (!member.silent() || member.nodeId().isEmpty()) {
                continue;
            }
            giveUpBlank(member, situation, draft);
            Instant since = situation.missing().silentSince(member);
            if (since.plus(PATIENCE).isAfter(situation.now())) {
                draft.waitUntil(member.name() + " has not answered for " + PATIENCE.toSeconds() + " s");
                draft.wakeBy(since.plus(PATIENCE));
                continue;
            }
            NodeId id = member.nodeId().get();
            if ((situation.failedForMost().contains(id) || isUnknown(id, situation))
                    && holdsNothing(id, member, situation)) {
                PodView pod = member.pod().orElseThrow();
                draft.because(
                        Reason.Kind.REPLACING,
                        "replacing pod " + member.name() + ", which neither the operator nor the other pods can reach");
                draft.act(new KubernetesAction.DeletePod(pod, GRACE_SECONDS));
            } else if (situation.members().size() == 1) {
                draft.waitUntil(member.name() + " answers again, or Kubernetes reports that it has stopped");
            } else if (situation.spec().isStandalone()) {
                draft.waitUntil("the other pods miss " + member.name()
                        + " and have all its data, or Kubernetes reports that it has stopped");
            } else {
                draft.waitUntil("most primaries call " + member.name()
                        + " failed and other pods have all its data, or Kubernetes reports that it has stopped");
            }
        }
    }

    /** Replaces a silent server before the cluster has slots. It holds nothing, and all others would wait for it. */
    private static void giveUpBlank(Member member, Situation situation, Draft draft) {
        if (situation.formed() || situation.live().isEmpty()) {
            return;
        }
        Instant due = situation.missing().silentSince(member).plus(patience(situation, CLAIMING, MOST_CLAIMING));
        if (due.isAfter(situation.now())) {
            draft.wakeBy(due);
        } else {
            draft.because(Reason.Kind.REPLACING, "replacing pod " + member.name() + ", which has stopped answering");
            draft.act(new KubernetesAction.DeletePod(member.pod().orElseThrow(), GRACE_SECONDS));
        }
    }

    /** True if a server fell silent before any other node had met it. */
    private static boolean isUnknown(NodeId id, Situation situation) {
        return situation.hasQuorum()
                && situation.views().stream().noneMatch(view -> view.beliefs().lists(id));
    }

    private static void giveUpUnclaimed(Member member, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        if (!(pod.trouble().orElse(null) instanceof PodView.Unclaimed(String message))) {
            return;
        }
        // Uses only the operator's own clock. If it were compared with the API server's and ran ahead, every pod
        // would be given up at once.
        Instant due = situation.missing().silentSince(member).plus(patience(situation, CLAIMING, MOST_CLAIMING));
        if (due.isAfter(situation.now())) {
            draft.wakeBy(due);
        } else if (Removal.isUnknownAndUnneeded(member, situation)) {
            draft.because(Reason.Kind.REPLACING, "replacing pod " + pod.name() + ": " + message);
            draft.act(new KubernetesAction.DeletePod(pod, 0));
        }
    }

    /**
     * Replaces a pod that has never answered, long after its creation. No network reaches the pods of its Kubernetes node, or it never
     * gets an address.
     */
    private static void giveUpNeverAnswered(Member member, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        boolean replaced = situation.shardOf(member).replaced().stream().anyMatch(member::is);
        if (!member.neverAnswered() || replaced || situation.live().isEmpty()) {
            return;
        }
        // Does not use the API server's clock alone. If the operator's ran ahead of it, every pod would be given up
        // at once.
        Instant noticed = situation.missing().unreachedSince(member);
        Instant since = pod.createdAt().isAfter(noticed) ? pod.createdAt() : noticed;
        Instant due = since.plus(patience(situation, REACHING, MOST_REACHING));
        if (due.isAfter(situation.now())) {
            draft.wakeBy(due);
        } else if (Removal.isUnknownAndUnneeded(member, situation) && !isMet(member, situation)) {
            draft.because(Reason.Kind.REPLACING, "replacing pod " + pod.name() + ", which has never answered");
            draft.act(new KubernetesAction.DeletePod(pod, 0));
        }
    }

    /** True if some view lists a member whose node id is unknown. */
    private static boolean isMet(Member member, Situation situation) {
        Optional<String> ip = member.pod().flatMap(PodView::ip);
        return situation.views().stream()
                .flatMap(view -> view.beliefs().all().stream())
                .anyMatch(line -> situation.missing().isNamedBy(member, line)
                        || (ip.isPresent() && line.ip().equals(ip)));
    }

    /**
     * Returns half of the time for which the cluster has been unsettled. So a server that is only slow gets enough time in the
     * end.
     */
    private static Duration patience(Situation situation, Duration least, Duration most) {
        Duration half = situation
                .ledger()
                .unsettledSince()
                .map(since -> Duration.between(since, situation.now()).dividedBy(2))
                .orElse(Duration.ZERO);
        return half.compareTo(least) < 0 ? least : half.compareTo(most) > 0 ? most : half;
    }

    /**
     * True if the cluster loses nothing without this member. No view gives it slots. Its shard has a live owner and no replica
     * follows this member, or other shards serve all slots and no {@link MovedKeys} of its shard are out of reach. What no other node has is
     * never deleted for its silence.
     */
    private static boolean holdsNothing(NodeId id, Member member, Situation situation) {
        Shard shard = situation.shardOf(member);
        boolean empty = shard.owner().isEmpty()
                && situation.cluster().servedSlots().equals(SlotSet.ALL)
                && shard.members().stream().noneMatch(mate -> MovedKeys.areOutOfReach(mate, situation));
        boolean replaced = shard.owner().filter(Member::serves).isPresent()
                && !situation.followed().contains(id);
        return (empty || replaced) && situation.believedSlots(id).equals(SlotSet.EMPTY);
    }
}
