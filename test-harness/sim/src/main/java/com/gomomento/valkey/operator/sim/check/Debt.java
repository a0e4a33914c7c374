package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What is owed of one key. {@link SyncedWrites} has the rules. */
final class Debt {
    final String cluster;
    final long name;
    long version;

    /** A newer version that the user has skipped, or that a primary took before its first file was complete. Its loss must be told. */
    long atRisk;

    /** The volume that has that version. */
    Optional<Disk> disk = Optional.empty();

    /** The process that took the slot last, and those before it. */
    final List<Roster.Instance> owners = new ArrayList<>();

    Debt(String cluster, long name) {
        this.cluster = cluster;
        this.name = name;
    }

    int slot() {
        return (int) (name >>> 32);
    }

    Optional<Roster.Instance> owner() {
        return owners.isEmpty() ? Optional.empty() : Optional.of(owners.getLast());
    }

    /** If the last owner ended without a volume, its shard has older data now. That hides a key which had moved to an open slot's target. */
    void passTo(Roster.Instance next) {
        if (owner().filter(last -> !last.exists() && last.disk().isEmpty()).isPresent()) {
            atRisk = Math.max(atRisk, version);
            cancel();
        }
        owners.add(next);
    }

    void cancel() {
        version = 0;
        disk = Optional.empty();
    }

    boolean concerns(Roster.Instance successor) {
        return successor.server().ownSlots().contains(slot())
                || successor.server().importing().contains(slot())
                || owner().filter(owner -> owner.shard().equals(successor.shard()))
                        .isPresent();
    }

    void succeed(Roster.Instance successor) {
        atRisk = 0;
        Optional<Disk> files = successor.disk();
        if (files.isEmpty()) {
            cancel();
        } else if (files.get().isUpToDate()) {
            version = Math.min(version, files.get().syncedVersion(name));
            disk = files;
        } else {
            version = Math.min(version, successor.server().keys().getOrDefault(name, 0L));
        }
        if (successor.server().ownSlots().contains(slot())) {
            owners.add(successor);
        }
    }

    /** Such a replica ran beside its primary, with no higher epoch, and so has none of the keys that came later. */
    boolean wasPromotedByHand(Roster.Instance primary) {
        return primary.server().successions() > 0
                && owner().filter(last -> last.sharesShardWith(primary)
                                && last.server().configEpoch()
                                        >= primary.server().configEpoch())
                        .isPresent();
    }

    /**
     * A promoted replica's files are not a second newer than the old primary's, and nothing else tells of the promotion. A power cut has
     * emptied its {@code nodes.conf}, or it was standalone and has ended before the Service led to it.
     */
    void forgiveTracelessPromotion(Predicate<Roster.Instance> wasNeverRouted) {
        if (owners.size() < 2 || owners.getLast().exists()) {
            return;
        }
        Optional<Disk> heirs = owners.getLast().disk().filter(disk -> !disk.isMounted());
        Optional<Disk> olds = owners.get(owners.size() - 2).disk().filter(disk -> !disk.isMounted());
        if (heirs.isPresent() && olds.isPresent() && owners.getLast().server().successions() > 0) {
            Reading heir = heirs.get().read();
            Reading old = olds.get().read();
            if (heir.nodes().isEmpty()
                    && (old.nodes().isPresent() || wasNeverRouted.test(owners.getLast()))
                    && heir.writtenAt().getEpochSecond() == old.writtenAt().getEpochSecond()) {
                version = Math.min(version, olds.get().syncedVersion(name));
            }
        }
    }
}
