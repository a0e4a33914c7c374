package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UnwrittenVolumes;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: no member uses a volume any more.
 *
 * <p>Action: delete it. The newest such volume of a shard stays until a replica has the shard's data on its disk again. If its server has
 * run out of sight, the volume stays until it has been read. If it then has writes that the cluster lacks, skip it and report them.
 * It also stays while slots are not served. If they come back empty, skip each unused volume that may have their keys.
 *
 * <p>Evidence: the shard's primary serves, has a higher epoch, and has its data on its disk. If the shard has no slots, other shards serve
 * them all. A volume that the user has skipped is never deleted. One of the {@link UnwrittenVolumes} stays for the next try.
 *
 * <p>Guard: the volume has not changed, and these primaries still own slots.
 *
 * <p>Invariants: S30, S36.
 */
public final class RetireVolumesRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.cluster().volumes();
        situation.cluster().kubernetes().volumes().volumes().values().stream()
                .filter(volume -> wasLeftUnused(volume, situation))
                .forEach(volume -> draft.actIfAllowed(new VolumeAction.Delete(volume, List.of())));
        if (volumes.own().isEmpty() || draft.volumes().recovers()) {
            return;
        }
        SkippedVolumes skipped = new SkippedVolumes(situation);
        SortedMap<ShardId, List<Volume>> unused = new TreeMap<>();
        for (Volume volume : volumes.own()) {
            if (volume.terminating()
                    || volume.stranger().isPresent()
                    || UnwrittenVolumes.awaitsNextTry(volume, situation)
                    || volumes.user(volume)
                            .filter(user -> mayWrite(user, situation))
                            .isPresent()) {
                continue;
            }
            if (skipped.has(volume)) {
                draft.advise(
                        "the skipped volume " + volume.name()
                                + " may have data that the cluster lacks; delete that PersistentVolumeClaim when you no longer need it");
            } else if (mayHaveKeysOf(draft.fill().lost(), volume, situation)) {
                // It may have the last copies of keys whose slots come back empty.
                SkippedVolumes.note(volume, draft);
            } else {
                unused.computeIfAbsent(volume.shard(), _ -> new ArrayList<>()).add(volume);
            }
        }
        unused.forEach((id, ofShard) ->
                retire(situation.shards().getOrDefault(id, Shard.empty(id)), ofShard, situation, draft));
    }

    /** A volume's own slots don't rule other keys out, because the target of a move has the keys before it owns their slots. */
    private static boolean mayHaveKeysOf(SlotSet slots, Volume volume, Situation situation) {
        if (slots.isEmpty()) {
            return false;
        }
        CandidateVolume candidate = CandidateVolume.of(volume, situation);
        return candidate.mayHaveKeys()
                && (candidate.slots().intersects(slots) || NotedMoves.mayHaveReached(volume.shard(), slots, situation));
    }

    /** A replaced server that outlives its pod still takes over if its successor fails, and then its volume gets the newest writes. */
    private static boolean mayWrite(Member user, Situation situation) {
        return user.report() instanceof NodeReport.Reachable
                || !situation.missing().remnant(user);
    }

    /** True for a claim that was still Pending when an earlier cluster of this name was deleted. No server has written to it. */
    private static boolean wasLeftUnused(Volume volume, Situation situation) {
        // Without a live member, this cluster may be the deleted one, and the claim its successor's.
        return !situation.live().isEmpty()
                && !volume.bound()
                && !volume.terminating()
                && volume.owner().isEmpty()
                && volume.stranger().isEmpty()
                && VolumeNotes.has(volume, VolumeNotes.CLUSTER)
                && !VolumeNotes.has(volume, VolumeNotes.POSITION)
                && !VolumeNotes.text(volume, VolumeNotes.CLUSTER)
                        .equals(situation.metadata().uid());
    }

    private static void retire(Shard shard, List<Volume> unused, Situation situation, Draft draft) {
        List<Member> witnesses = shard.owner()
                .map(List::of)
                .orElseGet(() ->
                        situation.live().stream().filter(Member::ownsSlots).toList());
        List<NodeName> names = witnesses.stream().map(Member::name).toList();
        // After a failover, the new primary's volume may be the only other one with the shard's data. If all unused
        // volumes were deleted now and that disk failed, too, no volume would be left to start from.
        Optional<Volume> spare = unused.stream()
                .filter(volume -> VolumeNotes.has(volume, VolumeNotes.COMPLETE) && needsSpare(shard, situation))
                .max(Comparator.comparing((Volume volume) ->
                        VolumeNotes.position(volume).map(Position::epoch).orElse(0L)));
        for (Volume volume : unused) {
            Optional<String> obstacle =
                    situation.formed() ? obstacle(volume, shard, witnesses, situation) : Optional.empty();
            if (shard.owner().filter(Member::serves).isPresent()
                    && VolumeNotesRule.hasHigherEpoch(volume, shard.owner().get())
                    && !StrayVolumes.isDisplaced(volume, situation)) {
                draft.advise(
                        "the unused volume " + volume.name()
                                + " has a higher epoch than its shard's primary, and may have other data; delete that PersistentVolumeClaim when you no longer need it");
            }
            if (Doubt.isOpen(volume, situation)) {
                // The notes on a claim say what the operator last saw. Its server may have gone on taking writes behind
                // a network partition, or may have been elected there. By its notes the volume looks superseded all the
                // same. If it were deleted unread, the only copy of those writes would be gone, and nothing would
                // report it.
                keep(volume, obstacle, situation, draft);
            } else if (obstacle.isPresent() || spare.equals(Optional.of(volume))) {
                draft.waitUntil(obstacle.orElse(
                        "a replica of shard " + shard.id().index() + " has written its append-only file"));
            } else {
                draft.actIfAllowed(new VolumeAction.Delete(volume, names));
            }
        }
    }

    /** A skipped volume never starts. So a volume with lost writes is skipped only once the shard has no more need of it. */
    private static void keep(Volume volume, Optional<String> obstacle, Situation situation, Draft draft) {
        if (obstacle.isPresent()) {
            draft.waitUntil(obstacle.get());
        } else if (!DoubtfulVolumes.hasLostWrites(volume, situation)) {
            draft.waitUntil("volume " + volume.name() + " has been read");
            DoubtfulVolumes.trouble(volume, situation)
                    .ifPresent(why -> draft.advise("the unused volume " + volume.name()
                            + " may have writes that the cluster lacks, and stays until it can be read (" + why
                            + "); to give it up: kubectl delete pvc -n "
                            + situation.metadata().key().namespace() + " " + volume.name()));
        } else if (Filling.replacesAllKeys(situation)) {
            // The status takes no new loss meanwhile, and a volume is reported only in the step that skips it.
            draft.waitUntil("the cluster is open to clients");
        } else if (!situation.spec().paused()) {
            // A paused cluster gets no note, so each plan would report the loss anew.
            SkippedVolumes.note(volume, draft);
            draft.losses()
                    .noteWrites("shard " + volume.shard().index() + " may lack writes that pod "
                            + VolumeNotes.text(volume, VolumeNotes.MEMBER) + " acknowledged until "
                            + CandidateVolume.of(volume, situation)
                                    .reading()
                                    .orElseThrow()
                                    .writtenAt()
                            + ", so volume " + volume.name() + " is kept");
        }
    }

    /** True if the shard lacks its second copy on a disk. False while a pod can't start, because it may need the storage of the old volume. */
    private static boolean needsSpare(Shard shard, Situation situation) {
        return shard.wanted()
                && shard.owner().isPresent()
                && situation.spec().replicasPerShard() > 0
                && situation.spec().storage().isPresent()
                && shard.live().stream()
                        .noneMatch(member -> member.inSyncWith(shard.owner().orElseThrow())
                                && member.hasVolume()
                                && !member.awaitsDisk())
                && shard.standing().stream().noneMatch(situation::blocked);
    }

    private static Optional<String> obstacle(Volume volume, Shard shard, List<Member> witnesses, Situation situation) {
        if (!situation.hasQuorum() || !witnesses.stream().allMatch(Member::serves)) {
            return Optional.of(situation.quorum());
        }
        if (shard.owner().isEmpty()) {
            boolean drained = situation.cluster().servedSlots().equals(SlotSet.ALL)
                    && !situation.slotsMove()
                    && witnesses.stream().allMatch(owner -> isOnDisk(owner, volume, situation));
            return drained ? Optional.empty() : Optional.of("other shards serve all slots");
        }
        if (!situation.cluster().servedSlots().equals(SlotSet.ALL)
                && situation.members().values().stream().noneMatch(situation::blocked)) {
            // Those slots may yet come back empty. But a pod that can't start may need the storage of this volume.
            return Optional.of("all slots are served");
        }
        Member owner = shard.owner().get();
        if (owner.outlivesPod() && situation.cluster().volumes().user(volume).isPresent()) {
            // The pods of the primary and of this volume's server are both deleted, and both servers may still run. If
            // the primary ends first, the other server takes over, and its volume gets the newest writes. If the claim
            // had been deleted, Kubernetes would remove that volume as soon as its pod is gone.
            return Optional.of(owner.name() + " has a successor");
        }
        if (!VolumeNotesRule.isOutranked(volume, situation) || !ViewAgreement.slotsAgreed(owner, situation)) {
            return Optional.of(owner.name() + " is known to have newer data than volume " + volume.name());
        }
        return isOnDisk(owner, volume, situation)
                ? Optional.empty()
                : Optional.of(owner.name() + " has written its append-only file");
    }

    /**
     * True if a primary's data no longer needs an unused volume to outlast a power cut. The primary may have that data only in memory,
     * because its append-only file is not complete, or because it has no volume yet.
     */
    private static boolean isOnDisk(Member owner, Volume unused, Situation situation) {
        if (owner.isOnDisk()) {
            return true;
        }
        if (owner.hasVolume()) {
            return false;
        }
        return !VolumeNotesRule.hadData(unused)
                || situation.spec().storage().isEmpty()
                || situation.shardOf(owner).live().stream()
                        .anyMatch(member -> member.inSyncWith(owner) && member.isOnDisk());
    }
}
