package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;

/**
 * Gap: nobody reaches a primary, its replica can't or must not be elected, and Kubernetes does not say that it is gone.
 *
 * <p>Action: delete its pod. From then on the primary is dead for good, and a replica can take over.
 *
 * <p>Evidence: for 4 s, or 15 s with volumes, the operator and the replicas have not reached it, and the API server does not reach its kubelet or does not
 * call its pod Ready. With {@code WaitForKubernetes}, the pod must not be Ready, and the time is 30 s. A replica had nearly all data
 * when the silence began.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S3, S5.
 */
public final class FenceRule implements Rule.Repair {

    /** Enough for a kubelet to report that the process has ended. */
    private static final int GRACE_SECONDS = 1;

    /**
     * Steps do not wait for a server during its grace period, whose end Kubernetes rounds down to a second. The takeover must fit into it,
     * unless an inquiry spares the steps that wait.
     */
    private static final int GRACE_WITHOUT_INQUIRY_SECONDS = 2;

    private static final Duration NOTICING = Duration.ofMinutes(1);

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Member member : situation.members().values()) {
            // BusyScriptRule deals with a server that answers BUSY. Its replicas miss it, but it is within reach.
            if (!member.silent() || member.report().runsScript()) {
                continue;
            }
            if (UnreachablePrimary.isOnLostNodeAndMissed(member, situation)) {
                draft.tellOnce(
                        member.name().value(),
                        "lost",
                        Journal.Level.WARN,
                        "operator.controller.failover",
                        "Kubernetes node of primary is lost, deleting its pod",
                        "node",
                        member.name(),
                        "machine",
                        member.machine().orElseThrow());
                giveUp(member, draft);
                continue;
            }
            if (situation.spec().failover().isFast()
                    && isNew(member, situation)
                    && situation.shardOf(member).owner().isEmpty()) {
                // No watch reports that the replicas miss it.
                draft.wakeWhenNoticed();
            }
            if (!UnreachablePrimary.isAbandonedWithoutVote(member, situation)
                    && !UnreachablePrimary.isUnreadyAndMissed(member, situation)) {
                continue;
            }
            // The operator and the replicas may be the ones that are cut off, while the primary serves clients on the
            // other side of a network partition. To them, that can even look like a process that hangs. If the pod were
            // deleted now, its kubelet would end a working primary, and a replica would take over without the writes
            // since the partition began. Only the kubelet's probe does not pass through the operator's network.
            if (member.vouchedFor()) {
                draft.waitUntil(
                        "Kubernetes no longer calls " + member.name() + " Ready, because it may still serve clients");
                tellIfStuck(member, situation, draft);
                continue;
            }
            Duration patience = UnreachablePrimary.patience(member, situation);
            Instant due = situation.missing().silentSince(member).plus(patience);
            if (due.isAfter(situation.now())) {
                draft.waitUntil(member.name() + " has not answered for " + patience.toSeconds() + " s");
                draft.wakeBy(due);
                continue;
            }
            giveUp(member, draft);
        }
    }

    private static boolean isNew(Member silent, Situation situation) {
        return situation
                .missing()
                .silentSince(silent)
                .plus(situation.spec().failover().beforeTakeover())
                .isAfter(situation.now());
    }

    private static void giveUp(Member member, Draft draft) {
        draft.because(
                Reason.Kind.UNSERVED,
                "giving up primary " + member.name()
                        + ", which neither the operator nor its replicas nor Kubernetes can reach; a replica takes over");
        // If its Kubernetes node comes back, the kubelet ends the server.
        draft.act(new KubernetesAction.DeletePod(
                member.pod().orElseThrow(), member.isOnLostNode() ? GRACE_SECONDS : GRACE_WITHOUT_INQUIRY_SECONDS));
    }

    /** Asks the user to act after a minute. By then Kubernetes would have noticed a lost Kubernetes node or a process that hangs. */
    private static void tellIfStuck(Member primary, Situation situation, Draft draft) {
        if (situation.missing().silentSince(primary).plus(NOTICING).isBefore(situation.now())) {
            draft.because(
                    Reason.Kind.UNSERVED,
                    "neither the operator nor its replicas reach primary " + primary.name()
                            + ", but its kubelet does, and it may serve clients; repair the network, or delete the pod to let a replica take over without its latest writes");
        }
    }
}
