package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gap: {@code spec.hibernate} is true, and the cluster has pods.
 *
 * <p>Action: delete the replicas of each shard, and its primary once they have ended, so that none takes over. A server writes its
 * append-only file to the disk as it ends. The volumes and ValkeyNodes stay, and RecoveryRule starts the shards from them later.
 *
 * <p>Evidence: each server with data answers, and has that data on its volume. No slots move, and no backup or restore is under way.
 *
 * <p>Guard: the pod's UID.
 *
 * <p>Invariants: S3, S44.
 */
public final class HibernationRule implements Rule.Repair {
    private static final int GRACE_SECONDS = 30;

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.spec().hibernate() || !situation.hasBeenActive() || Filling.isUnderWay(situation)) {
            return;
        }
        Optional<WaitsUntil> obstacle = Hibernation.obstacle(situation);
        if (obstacle.isPresent()) {
            draft.progress(Draft.Rank.OPERATION, "the cluster hibernates", obstacle);
            return;
        }
        VolumeReaders.keepFor(List.of(), Set.of(), situation, draft);
        situation.shards().values().forEach(shard -> end(shard, situation, draft));
        if (!Hibernation.isReached(situation)) {
            draft.progress(Draft.Rank.OPERATION, "ending all pods, because spec.hibernate is true");
            if (!situation.isStuck()) {
                draft.wakeWhenNoticed();
            }
        }
    }

    private static void end(Shard shard, Situation situation, Draft draft) {
        Optional<LiveMember> unwritten = shard.live().stream()
                .filter(member ->
                        (member.ownsSlots() || member.holdsCopy()) && !member.isOnDisk() && !member.outlivesPod())
                .findFirst();
        if (unwritten.isPresent()) {
            draft.because(Reason.Kind.PROGRESS, "pod " + unwritten.get().name() + " is rewriting its append-only file");
            return;
        }
        boolean hasReplicas = shard.members().stream()
                .anyMatch(member -> !member.ownsSlots() && Hibernation.mayRun(member, situation));
        shard.members().stream()
                .filter(member -> !(member.ownsSlots() && hasReplicas))
                .flatMap(member -> member.pod().stream())
                .filter(pod -> !pod.terminating())
                .forEach(pod -> draft.act(new KubernetesAction.DeletePod(pod, GRACE_SECONDS)));
    }
}
