package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The annotation by which users let a shard go on without some volumes. It stays in Git long after the outage. So it names the volumes, and
 * does not count for a volume on which a server has run since.
 */
final class SkippedVolumes {

    private static final String ANNOTATION = Markers.PREFIX + "skip-volumes";

    private SkippedVolumes() {}

    private static String value(Situation situation) {
        return situation.metadata().annotation(ANNOTATION).orElse("");
    }

    /** Returns the volumes that the value of an annotation lists. */
    static SortedSet<String> names(String value) {
        SortedSet<String> names = new TreeSet<>();
        for (String name : value.split("[\\s,]+", -1)) {
            // kubectl get -o name puts the kind first.
            names.add(name.substring(name.indexOf('/') + 1));
        }
        return names;
    }

    static boolean has(Volume volume, Situation situation) {
        return isNamed(volume, situation) || isNoted(volume);
    }

    /** True if the volume's own note says that it is skipped. That note outlasts the cluster's annotation. */
    static boolean isNoted(Volume volume) {
        return VolumeNotes.standing(volume) == VolumeNotes.Standing.SKIPPED;
    }

    static void note(Volume volume, Draft draft) {
        draft.volumes().note(volume, VolumeNotes.STANDING, VolumeNotes.Standing.SKIPPED.name());
    }

    private static boolean isNamed(Volume volume, Situation situation) {
        String request = request(volume, situation);
        return !request.isEmpty() && !request.equals(VolumeNotes.text(volume, VolumeNotes.OUTLIVED_SKIP));
    }

    /** Returns the fingerprint of the annotation if it names a volume. A live server's volume notes it in {@link VolumeNotes#OUTLIVED_SKIP}. */
    static String request(Volume volume, Situation situation) {
        String value = value(situation);
        return value.contains(volume.name()) && names(value).contains(volume.name())
                ? Fingerprint.of(value).hex()
                : "";
    }

    /** Returns what the user gets by skipping a volume, and the command for it. That repeats the names which are skipped already. */
    static String offer(Volume volume, Outage outage, Situation situation) {
        List<CandidateVolume> rest = outage.candidates().stream()
                .filter(other -> !other.volume().equals(volume) && !other.skipped())
                .toList();
        String price = outage.members().stream()
                .filter(member -> member.live() && member.holdsCopy())
                .findFirst()
                .map(replica -> "with the older data of pod " + replica.name())
                .or(() -> rest.stream()
                        .filter(CandidateVolume::isUsable)
                        .max(CandidateVolume.BY_DATA)
                        .map(next -> "from volume " + next.volume().name() + " and lose the writes after "
                                + next.reading().orElseThrow().writtenAt()))
                .orElse(
                        rest.stream().anyMatch(CandidateVolume::isOutOfReach)
                                ? "from an older volume, if one can be read"
                                : withoutVolumes(situation));
        String next = situation.volumes().all().stream()
                .filter(other -> other.equals(volume) || isNamed(other, situation))
                .map(Volume::name)
                .collect(Collectors.joining(","));
        // Only a changed value counts as a new request to skip.
        return "as a last resort, "
                + offer(
                        price,
                        situation.metadata().key(),
                        ANNOTATION,
                        next + (next.equals(value(situation)) ? "," : ""));
    }

    /** A user who skips the last volume must hear of a backup first. */
    private static String withoutVolumes(Situation situation) {
        Optional<Backup> newest = DataHistory.goodBackups(situation).stream().findFirst();
        if (newest.isPresent() && Filling.onShardLoss(situation) == BackupSpec.OnShardLoss.RESTORE) {
            return "from backup " + newest.get().name() + " and lose the writes after "
                    + newest.get().takenOrCreatedAt();
        }
        return "WITHOUT the shard's data, which no other volume has"
                + newest.map(backup -> " (to get that of backup " + backup.name()
                                + ", first set spec.backup.onShardLoss to Restore)")
                        .orElse("");
    }

    /** Returns what it costs to go on, and the command that sets an annotation of the ValkeyCluster for that. */
    static String offer(String price, ClusterKey cluster, String annotation, String value) {
        return "to go on " + price + ": kubectl annotate --overwrite -n " + cluster.namespace() + " valkeycluster/"
                + cluster.name() + " " + annotation + "=" + value;
    }
}
