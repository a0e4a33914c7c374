package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks servers once more just before an action that depends on who owns slots. An observation takes as long as its slowest node,
 * and a step writes to Kubernetes before it sends commands to servers.
 *
 * <ul>
 *   <li>A pod is deleted only if its server owns no slot. A replica may have been elected meanwhile, and Kubernetes can't check
 *       slots. A hibernation also ends primaries, if their volumes have their data.
 *   <li>A volume is deleted only if the primaries that have newer data are still there.
 *   <li>Slots are claimed only if no node has them. Another operator may have let another node claim them meanwhile. The claimant
 *       is new, so it has not heard of that. A watch that lags may still show the other node's pod as pending.
 *   <li>No primary hands over if that was decided a while ago. Too few of the other primaries may serve by now.
 *   <li>No node begins to copy another if that was decided a while ago. It may have the last copy of other data by now.
 *   <li>No server begins to sync each write if that was decided a while ago. Its disk may be full by now, which would end it.
 * </ul>
 */
public record FinalCheck(Observation observation, SortedMap<NodeName, Target> targets, ValkeyPort valkey) {

    /** Writes to Kubernetes take some milliseconds. Commands come later than this only if Kubernetes does not answer. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    /** What a server has said about its disk counts for this long. */
    private static final Duration DISK_NEWS = Duration.ofSeconds(5);

    /**
     * Returns the reason not to delete the pod, or empty if it may be deleted. If its server could not be reached, the servers
     * that have its data are asked instead. A primary or a server that hung is asked once more, because its silence was the evidence.
     */
    public Optional<ActionResult> refusal(KubernetesAction.DeletePod delete) {
        Target target = targets.get(delete.name());
        NodeReport last = observation.report(delete.name());
        if (target == null) {
            return Optional.empty();
        }
        if (!(last instanceof NodeReport.Reachable)) {
            if (!othersHaveData(delete.name())) {
                return Optional.of(new ActionResult.AlreadyDone());
            }
            if (!last.hung() && !leads(delete.name())) {
                return Optional.empty();
            }
        }
        NodeReport now = valkey.recheck(List.of(target)).getOrDefault(delete.name(), new NodeReport.NotAsked());
        if (!(last instanceof NodeReport.Reachable before)) {
            boolean silent = last.hung() ? now.hung() : !(now instanceof NodeReport.Reachable);
            // Waiting for a silent server takes seconds, in which the others may have ended.
            return silent && othersHaveData(delete.name())
                    ? Optional.empty()
                    : Optional.of(new ActionResult.AlreadyDone());
        }
        if (!(now instanceof NodeReport.Reachable there)) {
            return Optional.of(new ActionResult.Rejected("its server answered a moment ago and does not any more"));
        }
        if (Observations.isHeldBack(observation.kubernetes(), delete.name(), there)) {
            // No other server knows of its slots, and its volume stays.
            return Optional.empty();
        }
        SlotSet slots = there.self().slots();
        if (!slots.isEmpty()) {
            return Optional.of(new ActionResult.Rejected("its server owns slots " + slots + " by now"));
        }
        // A server that has lost its primary may be about to be elected. One that has found a primary may have just
        // received the only copy that is left. Mostly it is neither, so nothing is reported: the next observation
        // decides.
        return hasPrimary(before) == hasPrimary(there) ? Optional.empty() : Optional.of(new ActionResult.AlreadyDone());
    }

    /**
     * Like {@link #refusal}, for a cluster that is to hibernate. A server that the plan has known as a primary may end with its slots, if its
     * volume still has all its data.
     */
    Optional<ActionResult> refusalToHibernate(KubernetesAction.DeletePod delete) {
        Target target = targets.get(delete.name());
        if (target == null
                || !(observation.report(delete.name()) instanceof NodeReport.Reachable before)
                || before.self().slots().isEmpty()) {
            return refusal(delete);
        }
        boolean isOnDisk = valkey.recheck(List.of(target)).get(delete.name()) instanceof NodeReport.Reachable there
                && there.load()
                        .details()
                        .appendOnlyFile()
                        .filter(AppendOnlyFile::isComplete)
                        .isPresent();
        return isOnDisk ? Optional.empty() : Optional.of(new ActionResult.AlreadyDone());
    }

    /** True if a server that answers believes that this member owns slots. */
    private boolean leads(NodeName name) {
        Optional<NodeId> id = Observations.recordedId(observation.kubernetes(), name);
        return observation.reports().values().stream()
                .anyMatch(report -> report instanceof NodeReport.Reachable server
                        && id.flatMap(server.view()::of)
                                .filter(line -> !line.slots().isEmpty())
                                .isPresent());
    }

    /**
     * True if the other servers of a silent server's shard still answer, and still own slots if they did. The silent one may go
     * because these have its data. Otherwise it may have the last copy.
     */
    private boolean othersHaveData(NodeName name) {
        List<NodeName> witnesses = targets.keySet().stream()
                .filter(other -> observation.report(other) instanceof NodeReport.Reachable)
                .filter(other -> Observations.shareShard(observation.kubernetes(), name, other))
                .toList();
        return areUnchanged(witnesses);
    }

    /** True if these servers still answer, and still own slots if they did. */
    boolean areUnchanged(List<NodeName> witnesses) {
        SortedMap<NodeName, NodeReport> now = witnesses.isEmpty()
                ? new TreeMap<>()
                : valkey.recheck(witnesses.stream()
                        .flatMap(witness -> Stream.ofNullable(targets.get(witness)))
                        .toList());
        return witnesses.stream()
                .allMatch(witness ->
                        isUnchanged(observation.report(witness), now.getOrDefault(witness, new NodeReport.NotAsked())));
    }

    private static boolean isUnchanged(NodeReport before, NodeReport now) {
        return before instanceof NodeReport.Reachable then
                && now instanceof NodeReport.Reachable there
                && (then.self().slots().isEmpty() || !there.self().slots().isEmpty());
    }

    /**
     * Returns the commands that claim slots which another node has by now, or may have. These are all claims, if a server has
     * fallen silent since the step was planned, or if a pod that was pending may have started.
     *
     * @param areStillPending asks the API server about pods
     */
    List<ValkeyAction> lateClaims(List<ValkeyAction> commands, Predicate<List<PodView>> areStillPending) {
        List<ValkeyAction> claims = commands.stream()
                .filter(ValkeyAction.ClaimSlots.class::isInstance)
                .toList();
        if (claims.isEmpty()) {
            return claims;
        }
        List<PodView> pending = observation.kubernetes().pods().values().stream()
                .filter(pod -> pod.phase() == PodView.Phase.PENDING)
                .toList();
        if (!pending.isEmpty() && !areStillPending.test(pending)) {
            return claims;
        }
        List<Target> heard = targets.values().stream()
                .filter(target -> observation.report(target.name()) instanceof NodeReport.Reachable)
                .toList();
        SlotSet owned = SlotSet.EMPTY;
        for (NodeReport report : valkey.recheck(heard).values()) {
            if (!(report instanceof NodeReport.Reachable there)) {
                return claims;
            }
            owned = owned.plus(there.self().slots());
        }
        SlotSet taken = owned;
        return claims.stream()
                .filter(claim -> ((ValkeyAction.ClaimSlots) claim).slots().intersects(taken))
                .toList();
    }

    /** Returns the commands whose evidence is too old after this time. */
    static List<ValkeyAction> outdated(List<ValkeyAction> commands, Duration age) {
        return commands.stream()
                .filter(command -> longestDelay(command)
                        .filter(limit -> age.compareTo(limit) > 0)
                        .isPresent())
                .toList();
    }

    private static Optional<Duration> longestDelay(ValkeyAction command) {
        return switch (command) {
            case ValkeyAction.Replicate _ -> Optional.of(FRESH);
            case ValkeyAction.Failover failover
            when failover.mode() != ValkeyAction.Failover.Mode.TAKEOVER -> Optional.of(FRESH);
            case ValkeyAction.SetDirectives set
            when Storage.Fsync.ALWAYS.directive().equals(set.changes().get(VolumeDirectives.FSYNC)) ->
                Optional.of(DISK_NEWS);
            default -> Optional.empty();
        };
    }

    private static boolean hasPrimary(NodeReport.Reachable node) {
        return node.replication().filter(NodeReport.ReplicaLink::up).isPresent();
    }
}
