package com.gomomento.valkey.operator.core.plan.volumes;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.UnwrittenVolumes;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.EarlierDoubt;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.UnusedTime;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gap: no member uses a volume any more.
 *
 * <p>Action: delete it at once if it has a receipt, and otherwise keep it for three days. {@link RoomForClaims} may need its room sooner.
 * If it likely has writes that the cluster lacks, skip it and report them. If slots come back empty, skip each volume that may have their keys.
 *
 * <p>Evidence: all slots are served. The shard's primary has a higher epoch, and it and a replica have its data on their disks. If the shard
 * has no slots, all other primaries have. A skipped volume is never deleted. One of the {@link UnwrittenVolumes} stays for the next try.
 *
 * <p>Guard: the volume has not changed, and these primaries still own slots.
 *
 * <p>Invariants: S30, S36.
 */
public final class RetireVolumesRule implements Rule.Repair {

    /** A cluster at rest gets a plan at least this often. Shorter steps of an {@link UnusedTime} need a poll. */
    private static final Duration LONGEST_REST = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofSeconds(2);

    private static final String WITHOUT_STORAGE =
            "the cluster has no spec.storage any more, and keeps the volumes in status.unusedVolumes; delete those PersistentVolumeClaims when you no longer need them";

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.volumes();
        situation.cluster().kubernetes().volumes().volumes().values().stream()
                .filter(volume -> wasLeftUnused(volume, situation))
                .forEach(volume -> draft.actIfAllowed(new VolumeAction.Delete(volume, List.of())));
        List<Volume> unused = volumes.all().stream()
                .filter(volume -> !volume.terminating()
                        && volume.stranger().isEmpty()
                        && !UnwrittenVolumes.awaitsNextTry(volume, situation)
                        && volumes.user(volume)
                                .filter(user -> mayWrite(user, situation))
                                .isEmpty())
                .toList();
        if (unused.isEmpty()) {
            return;
        }
        List<Volume> unneeded = new ArrayList<>();
        List<Volume> blocking = new ArrayList<>();
        for (Volume volume : unused) {
            Optional<Instant> end = Optional.empty();
            CandidateVolume read = CandidateVolume.of(volume, situation);
            if (draft.volumes().recovers()) {
                draft.waitUntil("all slots are served");
            } else if (read.skipped()) {
                blocking.add(volume);
                if (isSkippedUnread(read, situation, draft)) {
                    report(volume, "", situation, draft);
                }
                draft.advise(
                        "the skipped volume " + volume.name()
                                + " may have data that the cluster lacks; delete that PersistentVolumeClaim when you no longer need it");
            } else if (mayHaveKeysOf(draft.fill().lost(), read)) {
                // It may have the last copies of keys whose slots come back empty.
                SkippedVolumes.note(volume, draft);
            } else if (!isReplaced(read, situation, draft)) {
                blocking.add(volume);
            } else if (hasNoLoss(read, situation, draft) && !isLastResort(volume, unused, situation, draft)) {
                unneeded.add(volume);
                end = retire(read, situation, draft);
                if (!Finding.rulesOutLoss(volume)) {
                    blocking.addFirst(volume);
                }
            } else if (LostWrites.isOutOfReach(volume, situation)) {
                blocking.add(volume);
            }
            if (!VolumeNotesRule.mustStayUnchanged(volume, draft)) {
                draft.volumes().keep(UnusedVolume.of(volume, read.skipped(), end));
            }
        }
        RoomForClaims.surplus(unneeded, situation, draft).forEach(volume -> delete(volume, situation, draft));
        RoomForClaims.offer(blocking, situation, draft);
    }

    /** True if a user has skipped a former primary's volume while its shard was served, so that no start has reported it. */
    private static boolean isSkippedUnread(CandidateVolume read, Situation situation, Draft draft) {
        Volume volume = read.volume();
        return !SkippedVolumes.isNoted(volume)
                && !draft.volumes().notes(volume).containsKey(VolumeNotes.STANDING)
                && VolumeNotesRule.isOutranked(volume, situation)
                && LostWrites.of(read, situation).isEmpty();
    }

    /** The target of a move has keys before it owns their slots. So only a volume that its own shard has replaced is ruled out by its slots. */
    private static boolean mayHaveKeysOf(SlotSet slots, CandidateVolume read) {
        return !slots.isEmpty()
                && read.mayHaveKeys()
                && (read.slots().intersects(slots) || !VolumeNotes.has(read.volume(), UnusedTime.ANNOTATION));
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

    /** True if other servers have taken a volume's place. */
    private static boolean isReplaced(CandidateVolume read, Situation situation, Draft draft) {
        Volume volume = read.volume();
        Shard shard = situation.shard(volume.shard());
        if (shard.owner().filter(Member::serves).isPresent()
                && VolumeNotesRule.hasHigherEpoch(volume, shard.owner().get())
                && !StrayVolumes.isDisplaced(volume, situation)) {
            draft.advise(
                    "the unused volume " + volume.name()
                            + " has a higher epoch than its shard's primary, and may have other data; delete that PersistentVolumeClaim when you no longer need it");
        }
        Optional<WaitsUntil> obstacle = situation.formed() ? obstacle(volume, shard, situation) : Optional.empty();
        obstacle.ifPresent(draft::waitUntil);
        // These don't wait: a reader needs room, and the evidence for a receipt goes with the ValkeyNode.
        if (obstacle.isEmpty()
                || LastServer.wasRetired(volume, situation)
                || VolumeNotes.position(volume).isEmpty()
                || read.reading().isPresent()) {
            LostWrites.of(read, situation)
                    .ifPresent(found -> draft.volumes().note(volume, Finding.ANNOTATION, found.name()));
        }
        return obstacle.isEmpty();
    }

    /** True if nothing shows lost writes on a volume, and no reading is about to. It reports the loss if there is one. */
    private static boolean hasNoLoss(CandidateVolume read, Situation situation, Draft draft) {
        Volume volume = read.volume();
        if (LostWrites.of(read, situation).isPresent()) {
            return true;
        }
        Optional<Reading> files = read.reading();
        files.ifPresentOrElse(
                its -> report(volume, " until " + its.writtenAt(), situation, draft),
                () -> draft.waitUntil("volume " + volume.name() + " has been read"));
        return files.isEmpty() && LostWrites.isOutOfReach(volume, situation) && !EarlierDoubt.isOpen(volume);
    }

    /** True if the shard would have to start from this volume after one more fault. */
    private static boolean isLastResort(Volume volume, List<Volume> unused, Situation situation, Draft draft) {
        if (situation.spec().storage().isEmpty() && VolumeNotesRule.hadData(volume)) {
            if (!draft.advice().contains(WITHOUT_STORAGE)) {
                draft.advise(WITHOUT_STORAGE);
            }
            return true;
        }
        // After a failover, the new primary's volume may be the only other one with the shard's data.
        Shard shard = situation.shard(volume.shard());
        boolean isSpare = needsSpare(shard, situation)
                && unused.stream()
                        .filter(other ->
                                other.shard().equals(shard.id()) && VolumeNotes.has(other, VolumeNotes.COMPLETE))
                        .filter(situation.volumes().own()::contains)
                        .max(VolumeNotes.BY_EPOCH)
                        .equals(Optional.of(volume));
        if (isSpare) {
            draft.waitUntil("a replica of shard " + shard.id().index() + " has written its append-only file");
        }
        return isSpare;
    }

    /** Deletes a volume that has a receipt, or whose time is up. Returns when that is, while the time runs. */
    private static Optional<Instant> retire(CandidateVolume read, Situation situation, Draft draft) {
        Volume volume = read.volume();
        Finding finding = LostWrites.of(read, situation).orElse(Finding.INCONCLUSIVE);
        Duration keep = situation.spec().storage().map(Storage::keepUnused).orElse(Storage.KEEP_UNUSED);
        // A server behind a network partition goes on writing while its volume counts as unused. Those writes get the
        // whole time.
        Optional<Instant> written = read.reading().map(Reading::writtenAt);
        UnusedTime time = UnusedTime.of(volume)
                .filter(noted -> written.filter(noted::hasCountedBefore).isEmpty())
                .map(noted -> noted.next(situation.now(), keep))
                .orElseGet(() -> UnusedTime.begin(situation.now()));
        if (finding == Finding.RETIRED || !time.end(keep).isAfter(situation.now())) {
            delete(volume, situation, draft);
            return Optional.empty();
        }
        draft.volumes().note(volume, UnusedTime.ANNOTATION, time.text());
        if (UnusedTime.step(keep).compareTo(LONGEST_REST) < 0) {
            draft.wakeWithin(POLL);
        }
        return situation.spec().paused() ? Optional.empty() : Optional.of(time.end(keep));
    }

    private static void report(Volume volume, String until, Situation situation, Draft draft) {
        if (Filling.replacesAllKeys(situation)) {
            // The status takes no new loss meanwhile, and a volume is reported only in the step that skips it.
            draft.waitUntil("the cluster is open to clients");
        } else if (!situation.spec().paused()) {
            // A paused cluster gets no note, so each plan would report the loss anew.
            SkippedVolumes.note(volume, draft);
            draft.losses()
                    .noteWrites("shard " + volume.shard().index() + " may lack writes that pod "
                            + VolumeNotes.text(volume, VolumeNotes.MEMBER) + " acknowledged" + until
                            + ", so volume " + volume.name() + " is kept");
        }
    }

    private static void delete(Volume volume, Situation situation, Draft draft) {
        if (!VolumeNotesRule.mustStayUnchanged(volume, draft)) {
            List<LiveMember> witnesses = witnesses(situation.shard(volume.shard()), situation);
            draft.actIfAllowed(new VolumeAction.Delete(
                    volume, witnesses.stream().map(Member::name).toList()));
        }
    }

    /** Returns the primaries that serve the slots of a shard's volumes now. */
    private static List<LiveMember> witnesses(Shard shard, Situation situation) {
        return shard.owner()
                .map(List::of)
                .orElseGet(() ->
                        situation.live().stream().filter(Member::ownsSlots).toList());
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

    private static Optional<WaitsUntil> obstacle(Volume volume, Shard shard, Situation situation) {
        List<LiveMember> witnesses = witnesses(shard, situation);
        if (!situation.hasQuorum() || !witnesses.stream().allMatch(Member::serves)) {
            return waitsUntil(situation.quorum());
        }
        if (!situation.cluster().servedSlots().equals(SlotSet.ALL)) {
            // Those slots may yet come back empty.
            return waitsUntil("all slots are served");
        }
        if (shard.owner().isEmpty()) {
            boolean drained =
                    !situation.slotsMove() && witnesses.stream().allMatch(owner -> isOnDisk(owner, volume, situation));
            return drained ? Optional.empty() : waitsUntil("other shards serve all slots");
        }
        LiveMember owner = shard.owner().get();
        if (owner.outlivesPod() && situation.volumes().user(volume).isPresent()) {
            // The pods of the primary and of this volume's server are both deleted, and both servers may still run. If
            // the primary ends first, the other server takes over, and its volume gets the newest writes. If the claim
            // had been deleted, Kubernetes would remove that volume as soon as its pod is gone.
            return waitsUntil(owner.name() + " has a successor");
        }
        if (!VolumeNotesRule.isOutranked(volume, situation) || !ViewAgreement.slotsAgreed(owner, situation)) {
            return waitsUntil(owner.name() + " is known to have newer data than volume " + volume.name());
        }
        return isOnDisk(owner, volume, situation)
                ? Optional.empty()
                : waitsUntil(owner.name() + " has written its append-only file");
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
