package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The operator deletes a superseded claim without a receipt, although its server may have had writes that no replica got. */
final class DeleteUnread implements Planning {

    @Override
    public Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        VolumeView view = observation.kubernetes().volumes();
        SortedMap<String, Volume> volumes = new TreeMap<>(view.volumes());
        volumes.replaceAll((_, volume) -> VolumeNotes.standing(volume) == VolumeNotes.Standing.SUPERSEDED
                ? changed(volume, notes -> notes.put(Finding.ANNOTATION, Finding.RETIRED.name()))
                : volume);
        Observation seen = new Observation(
                observation.kubernetes().withVolumes(new VolumeView(volumes, view.readers())),
                observation.reports(),
                observation.access());
        return Planner.plan(declaration, resolution, seen, published, ledger, now);
    }

    static Volume changed(Volume volume, Consumer<SortedMap<String, String>> change) {
        SortedMap<String, String> notes = new TreeMap<>(volume.annotations());
        change.accept(notes);
        return new Volume(
                volume.name(),
                volume.uid(),
                volume.version(),
                volume.shard(),
                volume.owner(),
                volume.bound(),
                volume.terminating(),
                volume.className(),
                volume.requestedBytes(),
                volume.capacityBytes(),
                notes,
                volume.stranger());
    }
}
