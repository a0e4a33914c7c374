package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.RequiredReplica;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import java.util.List;
import java.util.Optional;

/**
 * Gap: a primary with a volume would take writes for as long as a network partition lasts, and a failover would lose them all. That is so
 * in a standalone cluster, and with one or two shards.
 *
 * <p>Action: set {@code min-replicas-to-write 1} on that primary. Set it back before a planned failover, before the last replica is deleted,
 * on a server that has lost its slots, and once there are three primaries. {@code ReplicaWatch} sets it back when the replica fails.
 *
 * <p>Evidence: the primary hears from a replica, and a replica that stays is in sync. A value that the user has set is left alone.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S39.
 */
public final class RequireReplicaRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.spec().paused()) {
            return;
        }
        for (LiveMember member : situation.live()) {
            if (member.pod().filter(pod -> isLeftToOperator(pod, situation)).isEmpty()) {
                continue;
            }
            Reachable server = member.report();
            if (isInTheWay(member, situation, draft)) {
                if (RequiredReplica.isOn(server)) {
                    draft.act(RequiredReplica.lift(member.name(), server.id()));
                }
            } else if (RequiredReplica.isOff(server) && canRequire(member, situation, draft)) {
                draft.act(RequiredReplica.require(member.name(), server.id()));
            }
        }
    }

    private static boolean isLeftToOperator(PodView pod, Situation situation) {
        return RequiredReplica.isLeftToOperator(
                pod, Optional.of(situation.spec().resolved()));
    }

    /** A replica that does not answer is no reason. The operator may be cut off together with the primary. */
    private static boolean isInTheWay(LiveMember member, Situation situation, Draft draft) {
        if (!member.ownsSlots() || !RequiredReplica.suits(member.report())) {
            return true;
        }
        List<LiveMember> replicas = replicasInSync(member, situation);
        boolean losesLast = replicas.stream().anyMatch(replica -> isDeleted(replica, draft))
                && replicas.stream().noneMatch(replica -> stays(replica, situation, draft));
        return losesLast || handsOver(replicas, situation, draft);
    }

    /**
     * The promoted replica closes its link before the old primary hears of the promotion. In between, the old primary would refuse the writes
     * that it otherwise holds back and redirects. A standalone primary ends before its replica is promoted.
     */
    private static boolean handsOver(List<LiveMember> replicas, Situation situation, Draft draft) {
        return !situation.spec().isStandalone()
                && replicas.stream()
                        .anyMatch(replica ->
                                draft.promoted().contains(replica.name()) || Succession.takesOver(replica, situation));
    }

    private static boolean canRequire(LiveMember primary, Situation situation, Draft draft) {
        Reachable server = primary.report();
        // A primary of a larger cluster knows few others while they start.
        boolean knowsAllShards = server.view().voters().stream()
                        .mapToInt(line -> line.slots().size())
                        .sum()
                == SlotSet.COUNT;
        return knowsAllShards
                && server.load().details().hearsReplica()
                && stays(primary, situation, draft)
                && !situation.metadata().deleting()
                && !situation.usersDirectives(primary.pod().orElseThrow()).contains(RequiredReplica.DIRECTIVE)
                && replicasInSync(primary, situation).stream().anyMatch(replica -> stays(replica, situation, draft));
    }

    private static List<LiveMember> replicasInSync(Member primary, Situation situation) {
        return situation.live().stream()
                .filter(member -> member.inSyncWith(primary))
                .toList();
    }

    private static boolean stays(Member member, Situation situation, Draft draft) {
        boolean shutsDown = member.pod()
                .flatMap(situation.inputs().surroundings()::machineOf)
                .filter(Machine::isShuttingDown)
                .isPresent();
        return member.pod().filter(pod -> !pod.terminating()).isPresent() && !shutsDown && !isDeleted(member, draft);
    }

    private static boolean isDeleted(Member member, Draft draft) {
        return draft.actions().stream()
                .anyMatch(action -> action instanceof KubernetesAction.DeletePod deletion
                        && deletion.name().equals(member.name()));
    }
}
