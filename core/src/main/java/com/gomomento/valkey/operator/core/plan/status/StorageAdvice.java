package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Advises users of storage that will cost a replica or money, because each new pod gets a new claim and the old claim is deleted. */
final class StorageAdvice {

    private static final String SUPPLY = "add one, or empty a Released one and remove its claimRef";

    private StorageAdvice() {}

    static void tell(Situation situation, Draft draft) {
        if (with(VolumeView.Drawback.MADE_BY_HAND, situation).findAny().isPresent()) {
            draft.advise(
                    "no provisioner makes the PersistentVolumes of this cluster, and each replaced pod uses one up; use a StorageClass with a provisioner, or keep an empty PersistentVolume Available for each new pod");
        }
        with(VolumeView.Drawback.RETAINED, situation)
                .flatMap(volume -> volume.className().stream())
                .findFirst()
                .ifPresent(
                        name -> draft.advise(
                                "StorageClass " + name
                                        + " has reclaimPolicy Retain, so each replaced pod leaves a disk behind; use a StorageClass with reclaimPolicy Delete, or delete the Released PersistentVolumes and their disks"));
    }

    /** Returns what a Pending claim needs if no provisioner has made the other volumes of its StorageClass. */
    static Optional<String> forPending(Volume pending, Situation situation) {
        return with(VolumeView.Drawback.MADE_BY_HAND, situation)
                .filter(other -> other.className().equals(pending.className()))
                .findFirst()
                .map(_ -> "it needs an Available PersistentVolume, and no provisioner makes one; " + SUPPLY);
    }

    /** Returns the volumes with this drawback. Those of another StorageClass than the spec's are left out, because they are about to be replaced. */
    private static Stream<Volume> with(VolumeView.Drawback drawback, Situation situation) {
        Map<String, VolumeView.Drawback> all =
                situation.cluster().kubernetes().volumes().drawbacks();
        return situation.spec().storage().stream()
                .flatMap(storage -> situation.volumes().own().stream()
                        .filter(volume -> all.get(volume.name()) == drawback)
                        .filter(volume -> storage.className().isEmpty()
                                || storage.className().equals(volume.className())));
    }
}
