package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import java.util.List;
import java.util.Optional;

/** S30: an operator deletes no volume that it has skipped, and none with a key that a primary serves and no other volume has. */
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
        if (deleted.isEmpty() || !synced.wantsVolumes(before.claim().cluster())) {
            return;
        }
        List<Disk> others = synced.claims(before.claim().cluster()).stream()
                .flatMap(claim -> synced.disk(claim).stream())
                .filter(disk -> !disk.equals(deleted.get()))
                .toList();
        String uid = before.claim().annotations().getOrDefault(VolumeNotes.CLUSTER, "");
        for (Roster.Instance primary : truth().roster().existing(uid)) {
            if (primary.disk().isEmpty() || !truth().podStays(primary)) {
                continue;
            }
            primary.server().keys().forEach((key, served) -> {
                long version = Math.min(served, deleted.get().syncedVersion(key));
                check(
                        version == 0
                                || !primary.server().serves().contains((int) (key >>> 32))
                                || others.stream().anyMatch(other -> other.writtenVersion(key) >= version),
                        () -> "an operator deletes " + before.key() + ", the only volume with version " + version
                                + " of a key in slot " + (key >>> 32));
            });
        }
    }
}
