package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Map;
import java.util.TreeMap;

/** All servers sync each write as soon as the spec has a second shard. A server whose disk is full exits at its next write. */
final class FsyncOnAFullDisk implements Rule.Repair {
    @Override
    public void apply(Situation situation, Draft draft) {
        for (LiveMember member : situation.live()) {
            if (situation.spec().shards() > 1 && !member.syncsEachWrite()) {
                draft.act(new ValkeyAction.SetDirectives(
                        member.name(),
                        member.id(),
                        new TreeMap<>(Map.of(VolumeDirectives.FSYNC, Storage.Fsync.ALWAYS.directive()))));
            }
        }
    }
}
