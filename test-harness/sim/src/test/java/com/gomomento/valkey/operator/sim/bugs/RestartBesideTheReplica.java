package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A primary that has ended starts again from its volume, as in a StatefulSet, though its replica lives and may have more. */
final class RestartBesideTheReplica implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.cluster().volumes();
        for (Volume volume : volumes.own()) {
            boolean led = VolumeNotes.position(volume)
                    .filter(noted -> noted.role() == Role.PRIMARY)
                    .isPresent();
            if (led && volumes.user(volume).isEmpty()) {
                draft.volumes().recover(volume.shard());
                Optional.ofNullable(volumes.readers().get(volume.name()))
                        .ifPresentOrElse(
                                reader -> reader.result()
                                        .flatMap(Reading::parse)
                                        .ifPresent(reading -> restart(volume, reading, situation, draft)),
                                () -> draft.act(new VolumeAction.Read(
                                        volume, situation.spec().placement())));
            }
        }
    }

    private static void restart(Volume volume, Reading reading, Situation situation, Draft draft) {
        Reading.Nodes nodes = reading.nodes().orElseThrow();
        Start start = new Start(
                volume.name(),
                reading.stamp(),
                reading.writtenAt(),
                reading.tornBytes(),
                nodes.position(),
                nodes.currentEpoch(),
                List.of(),
                SlotSet.EMPTY);
        Shard shard = Objects.requireNonNull(situation.shards().get(volume.shard()));
        draft.act(NewMembers.seat(shard, shard.seats().size(), Optional.empty(), situation, new HashSet<>())
                .on(new MemberVolume.Old(start, Storage.Fsync.EVERY_SECOND)));
    }
}
