package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.List;
import java.util.Optional;

/** A volume goes as soon as another server leads its shard, though that server may not have written its first file yet. */
final class DeleteWithTheMember implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.cluster().volumes();
        for (Volume volume : volumes.own()) {
            boolean led = Optional.ofNullable(situation.shards().get(volume.shard()))
                    .flatMap(Shard::owner)
                    .isPresent();
            if (led && !volume.terminating() && volumes.user(volume).isEmpty()) {
                draft.act(new VolumeAction.Delete(volume, List.of()));
            }
        }
    }
}
