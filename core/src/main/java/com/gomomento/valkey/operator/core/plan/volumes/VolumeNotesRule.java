package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.UnwrittenVolumes;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeNotes.Standing;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: the annotations of a volume, or its owner, are out of date.
 *
 * <p>Action: write them. They say which role, epoch and slots its server had, in case the volume can't be read. With {@code whenDeleted: Retain},
 * the cluster owns a volume only until clients can have written to it.
 *
 * <p>Evidence: what its server says about itself, or else the {@link PrimaryEndpointSlice}.
 *
 * <p>Guard: the volume has not changed since it was seen.
 *
 * <p>Invariants: S29, S30.
 */
public final class VolumeNotesRule implements Rule.Repair {

    /** On a volume: has any value if it was read and had no data. A shard that comes back empty may have a lower epoch than it. */
    static final String BLANK = Markers.PREFIX + "blank";

    @Override
    public void apply(Situation situation, Draft draft) {
        if (situation.volumes().all().isEmpty()) {
            return;
        }
        Optional<Boolean> open = situation.inputs().accessFile().map(file -> Account.isOpen(file.users()));
        boolean stable = StableAddresses.areWanted(situation);
        for (Volume volume : situation.volumes().all()) {
            if (volume.terminating() || mustStayUnchanged(volume, draft)) {
                continue;
            }
            SortedMap<String, String> notes = seen(volume, situation, draft);
            notes.putAll(draft.volumes().notes(volume));
            if (notes.containsKey(VolumeNotes.POSITION) || VolumeNotes.has(volume, VolumeNotes.POSITION)) {
                open.ifPresent(is -> notes.put(VolumeNotes.OPEN, is ? "true" : ""));
                notes.put(Addresses.NOTE, stable ? "true" : "");
            }
            notes.entrySet().removeIf(note -> note.getValue().equals(VolumeNotes.text(volume, note.getKey())));
            boolean owned = situation
                    .spec()
                    .storage()
                    .map(storage -> storage.whenDeleted() == Storage.WhenDeleted.DELETE
                            || (volume.owner().isPresent() && Filling.isNew(situation)))
                    .orElse(volume.owner().isPresent());
            if (!notes.isEmpty() || owned != volume.owner().isPresent()) {
                draft.act(new VolumeAction.Mark(volume, notes, owned));
            }
        }
    }

    /** True if this plan deletes a volume, or gives it to a new member. Both need the version that was seen. */
    static boolean mustStayUnchanged(Volume volume, Draft draft) {
        return draft.actions().stream().anyMatch(action -> switch (action) {
            case VolumeAction.Delete delete -> delete.volume().equals(volume);
            case KubernetesAction.CreateMember member ->
                member.volume().orElse(null) instanceof MemberVolume.Empty empty
                        && empty.unwritten().equals(Optional.of(volume));
            default -> false;
        });
    }

    private static SortedMap<String, String> seen(Volume volume, Situation situation, Draft draft) {
        SortedMap<String, String> notes = new TreeMap<>(LastPod.resealed(volume, situation));
        Optional<Member> user = situation.volumes().user(volume).filter(member -> !member.lost());
        user.ifPresent(member -> {
            notes.put(VolumeNotes.MEMBER, member.name().value());
            notes.putAll(LastPod.notes(member, situation));
            if (!member.silent()) {
                LostWrites.NOTES.forEach(name -> notes.put(name, ""));
            }
        });
        // The notes describe the earlier server until a server that has started on the volume serves. Suppose that they
        // named a new standalone server before the EndpointSlice does. After another power cut, the volume of the last
        // primary would rank as a replica's, and the shard could start from older data.
        if (user.orElse(null) instanceof LiveMember live && !Outage.isStarting(live, situation)) {
            describe(live, volume, notes, situation, draft);
            LastServer.noteLive(live, volume, notes, situation, draft);
            return notes;
        }
        if (UnwrittenVolumes.isUnwritten(volume, situation)) {
            notes.put(VolumeNotes.UNWRITTEN, VolumeNotes.FREE);
        }
        PrimaryEndpointSlice.correction(volume, situation).ifPresent(position -> {
            notes.put(VolumeNotes.POSITION, VolumeNotes.text(position));
            if (CandidateVolume.of(volume, situation).outgrewItsNote()) {
                notes.put(VolumeNotes.STANDING, Standing.CURRENT.name());
            }
        });
        LastServer.noteAbsent(volume, notes, situation, draft);
        // Peers forget the dead server once its volume has started again.
        PartialFailover.remainder(volume, situation).ifPresent(position -> {
            notes.put(VolumeNotes.POSITION, VolumeNotes.text(position));
            notes.put(VolumeNotes.STANDING, Standing.CURRENT.name());
        });
        if (user.isEmpty()
                && !SkippedVolumes.isNoted(volume)
                && isOutranked(volume, situation)
                && !mayBePromoted(volume, situation)) {
            notes.put(VolumeNotes.STANDING, Standing.SUPERSEDED.name());
        }
        return notes;
    }

    /** True if the volume's server may have outlived its pod, and may still become the primary. */
    private static boolean mayBePromoted(Volume volume, Situation situation) {
        // Somebody may have deleted its primary's pod, too, and the watch has not shown that yet.
        if (situation.volumes().user(volume).isPresent() && LastServer.isBeingDeleted(volume, situation)) {
            return true;
        }
        // Either most primaries are out of sight and may vote for it, or its own primary is about to end.
        return (!situation.hasQuorum()
                        || owner(volume, situation).filter(Member::outlivesPod).isPresent())
                && VolumeNotes.position(volume)
                        .map(Position::id)
                        .flatMap(situation::lost)
                        .isPresent();
    }

    private static void describe(
            LiveMember member, Volume volume, SortedMap<String, String> notes, Situation situation, Draft draft) {
        boolean leads = member.ownsSlots()
                || situation.shardOf(member).lead().filter(member::is).isPresent();
        notes.put(VolumeNotes.POSITION, VolumeNotes.text(position(member, leads)));
        NotedMoves.note(member, situation, draft).ifPresent(text -> notes.put(VolumeNotes.LEAVING, text));
        notes.put(StartSpec.FAILED, "");
        notes.put(RoomForRecovery.MADE, "");
        notes.put(BLANK, "");
        notes.put(VolumeNotes.UNWRITTEN, "");
        notes.put(VolumeNotes.OUTLIVED_SKIP, SkippedVolumes.request(volume, situation));
        notes.put(
                VolumeNotes.STANDING,
                (mayTakeOver(member, situation, draft) ? Standing.HEIR : Standing.CURRENT).name());
        if (member.isOnDisk() && (member.ownsSlots() || member.inSync())) {
            notes.put(VolumeNotes.COMPLETE, "true");
        }
    }

    /** Returns the role, epoch and slots of a live member. A member that is neither lead nor replica counts as a replica without a primary. */
    static Position position(LiveMember member, boolean leads) {
        Optional<MemberBelief> primary = Optional.empty();
        if (member.follows().isPresent()) {
            primary = member.report().view().of(member.follows().get());
        } else if (leads) {
            primary = Optional.of(member.self());
        }
        return new Position(
                member.id(),
                leads && member.follows().isEmpty() ? Role.PRIMARY : Role.REPLICA,
                primary.map(line -> line.epoch().value()).orElse(0L),
                primary.map(MemberBelief::slots).orElse(SlotSet.EMPTY));
    }

    private static boolean mayTakeOver(Member member, Situation situation, Draft draft) {
        return member.follows()
                .filter(primary -> !Succession.isLive(primary, situation)
                        || Succession.takesOver(member, situation)
                        || draft.promoted().contains(member.name()))
                .isPresent();
    }

    /** True if a volume's shard has a live primary whose epoch is no lower than that of the volume's data, and no slots have stayed with the volume. */
    static boolean isOutranked(Volume volume, Situation situation) {
        return owner(volume, situation)
                        .filter(owner -> !hasHigherEpoch(volume, owner))
                        .isPresent()
                && !StrayVolumes.isDisplaced(volume, situation)
                && !PartialFailover.isPossible(volume, situation);
    }

    /** False for the volume of a replica that was never seen with a complete file. */
    static boolean hadData(Volume volume) {
        return VolumeNotes.has(volume, VolumeNotes.COMPLETE)
                || VolumeNotes.position(volume)
                        .filter(noted -> noted.role() == Role.PRIMARY)
                        .isPresent();
    }

    static boolean hasHigherEpoch(Volume volume, LiveMember owner) {
        long noted = VolumeNotes.position(volume)
                .filter(position -> !position.slots().isEmpty() && !VolumeNotes.has(volume, BLANK))
                .map(Position::epoch)
                .orElse(0L);
        return noted > owner.self().epoch().value();
    }

    /** Returns the live primary of a volume's shard. */
    static Optional<LiveMember> owner(Volume volume, Situation situation) {
        return situation.shard(volume.shard()).owner();
    }
}
