package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A shard starts from any volume whose server was a primary. After a failover there are two, and the other is deleted unread. */
final class AnyPrimaryWillDo implements Planning {

    @Override
    public Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        VolumeView view = observation.kubernetes().volumes();
        SortedMap<String, VolumeReader> readers = new TreeMap<>(view.readers());
        readers.replaceAll((_, pod) -> new VolumeReader(
                pod.volume(),
                pod.uid(),
                pod.createdAt(),
                pod.terminating(),
                pod.machine(),
                pod.trouble(),
                pod.result().map(text -> text.replaceAll("(?m)^(epoch|writtenAt)=.*", "$1=1"))));
        SortedMap<String, Volume> volumes = new TreeMap<>(view.volumes());
        // The operator derives the standing from epochs, too.
        volumes.replaceAll((name, volume) -> readers.containsKey(name)
                ? DeleteUnread.changed(volume, notes -> notes.remove(VolumeNotes.STANDING))
                : volume);
        Observation seen = new Observation(
                observation.kubernetes().withVolumes(new VolumeView(volumes, readers)),
                observation.reports(),
                observation.access());
        return new DeleteUnread().plan(declaration, resolution, seen, published, ledger, now);
    }
}
