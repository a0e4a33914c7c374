package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.BusyScripts;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Gap: a script blocks a server.
 *
 * <p>Action: report it. If the server is a primary and refuses to end the script, delete its pod, so that a replica takes over or the shard
 * starts from its volume. Neither has any write of that script. If somebody else has deleted the pod, cut its grace period short.
 *
 * <p>Evidence: the server has answered {@code BUSY} for {@code busySeconds}, and has refused {@code SCRIPT KILL} in this step. Its volume has its
 * data, or a replica was in sync until the script began.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S3, L1.
 */
public final class BusyScriptRule implements Rule.Repair {

    /** A server takes no notice of SIGTERM while it runs a script. Kubelets wait 2 s at least. */
    private static final int GRACE_SECONDS = 1;

    /** A server answers {@code BUSY} after 5 s, and a cluster at rest may be asked 30 s later. */
    private static final long UNNOTICED_SECONDS = 40;

    @Override
    public void apply(Situation situation, Draft draft) {
        for (Member member : situation.members().values()) {
            BusyScripts.since(member, situation).ifPresent(since -> deal(member, since, situation, draft));
        }
    }

    private static void deal(Member member, Instant since, Situation situation, Draft draft) {
        PodView pod = member.pod().orElseThrow();
        boolean primary = member.role().equals(Optional.of(Role.PRIMARY))
                && situation.shardOf(member).owner().isEmpty();
        Reason.Kind kind = primary ? Reason.Kind.UNSERVED : Reason.Kind.BLOCKED;
        String blocked = "a client's script has blocked pod " + member.name() + " since "
                + since.truncatedTo(ChronoUnit.SECONDS);
        Optional<Instant> end = situation.spec().failover().endOfScript(since);
        if (!pod.terminating() && !member.report().equals(NodeReport.Unreachable.UNKILLABLE)) {
            draft.because(
                    kind,
                    blocked
                            + end.map(time -> "; the operator ends it at " + time.truncatedTo(ChronoUnit.SECONDS))
                                    .orElse("; spec.failover.busySeconds is 0, so the operator does not end it"));
            end.filter(time -> time.isAfter(situation.now())).ifPresent(draft::wakeBy);
            return;
        }
        if (!hasCopy(member, since, situation)) {
            String outlook = pod.terminating()
                    ? "; the pod is being deleted, and its kubelet ends the server after the grace period"
                    : ", and can't be killed because it has written; no replica and no volume has its data, so the operator waits; deleting the pod ends the script and loses that data";
            draft.because(kind, blocked + outlook);
            return;
        }
        draft.because(kind, blocked + "; the operator ends that pod, because a replica or a volume has its data");
        if (pod.deadline()
                .filter(time -> time.isBefore(situation.now().plusSeconds(GRACE_SECONDS + 1)))
                .isEmpty()) {
            draft.tellOnce(
                    member.name().value(),
                    "busy",
                    Journal.Level.WARN,
                    "operator.controller.failover",
                    "a script blocks a server and can't be killed, deleting its pod",
                    "node",
                    member.name());
            draft.act(new KubernetesAction.DeletePod(pod, GRACE_SECONDS));
        }
    }

    private static boolean hasCopy(Member member, Instant since, Situation situation) {
        long quiet = Duration.between(since, situation.now()).toSeconds() + UNNOTICED_SECONDS;
        return situation
                        .volumes()
                        .of(member)
                        .filter(volume -> VolumeNotes.has(volume, VolumeNotes.COMPLETE))
                        .isPresent()
                || situation.shardOf(member).live().stream()
                        .anyMatch(replica -> replica.follows().equals(member.nodeId())
                                && replica.holdsCopy()
                                && !replica.outlivesPod()
                                && UnreachablePrimary.missedSeconds(replica.report()) <= quiet);
    }
}
