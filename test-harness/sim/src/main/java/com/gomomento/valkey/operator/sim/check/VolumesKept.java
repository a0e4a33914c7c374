package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import java.util.List;
import java.util.Optional;

/** S30: an operator deletes no volume that has the only copy of one of the {@link SyncedWrites}, and none that it has skipped. */
public final class VolumesKept extends Invariant {

    private final SyncedWrites synced;

    /** Checks the world that {@code truth} shows. */
    public VolumesKept(Truth truth, SyncedWrites synced) {
        super("S30 Volumes kept", truth);
        this.synced = synced;
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (verb != WriteListener.Verb.DELETE || before.key().kind() != Kind.CLAIM) {
            return;
        }
        check(
                !VolumeNotes.Standing.SKIPPED
                        .name()
                        .equals(before.claim().annotations().get(VolumeNotes.STANDING)),
                "an operator deletes " + before.key() + ", which it has skipped");
        Optional<Disk> deleted = synced.disk(before);
        synced.updateWith(before);
        List<Disk> others = synced.claims(before.claim().cluster()).stream()
                .flatMap(claim -> synced.disk(claim).stream())
                .toList();
        for (Debt debt : synced.all()) {
            if (debt.version > 0 && debt.disk.equals(deleted)) {
                debt.disk = others.stream()
                        .filter(other -> other.syncedVersion(debt.name) >= debt.version)
                        .findFirst();
                check(
                        debt.disk.isPresent(),
                        () -> "an operator deletes " + before.key() + ", the only volume with version " + debt.version
                                + " of a key in slot " + debt.slot());
            }
        }
    }
}
