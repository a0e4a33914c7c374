package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.server.VolumeFit;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.time.Duration;
import java.util.List;

/**
 * Gap: a volume is smaller than {@code spec.storage.size}.
 *
 * <p>Action: expand it. If Kubernetes refuses that, or has not done it within 5 min, RollRule replaces the member.
 *
 * <p>Evidence: a member uses the volume, or its shard is to start from it.
 *
 * <p>Guard: the volume has not changed since it was seen.
 *
 * <p>Invariants: S14.
 */
public final class VolumeSizeRule implements Rule.Change {

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.volumes();
        VolumeFit fit = situation.inputs().volumes();
        List<Volume> small = volumes.own().stream()
                .filter(volume -> fit.isTooSmall(volume)
                        && !volume.terminating()
                        && (volumes.user(volume).filter(user -> !user.lost()).isPresent()
                                || draft.volumes().recovers(volume.shard())))
                .toList();
        if (small.isEmpty()) {
            return;
        }
        Storage storage = situation.spec().storage().orElseThrow();
        small.stream()
                .filter(volume -> volume.requestedBytes() < storage.bytes())
                .forEach(volume -> draft.actQuietly(new VolumeAction.Grow(volume, storage.size(), situation.now())));
        long growing = small.stream().filter(volume -> !fit.cannotGrow(volume)).count();
        if (growing > 0) {
            draft.progress(
                    Draft.Rank.OPERATION, "expanding " + Count.of((int) growing, "volume") + " to " + storage.size());
            draft.wakeWithin(Duration.ofSeconds(1));
        } else {
            draft.progress(Draft.Rank.ASIDE, "Kubernetes does not expand the volumes, so their pods are replaced");
        }
    }
}
