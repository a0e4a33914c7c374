package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates and deletes the pods that read volumes. A pod stays while its reading is needed, so that any operator finds it. */
final class VolumeReaders {

    /** A pod that has failed, or has found the volume full, is made again at this age. */
    private static final Duration RETRY = Duration.ofSeconds(20);

    /** A pod that does not start is made again at this age, because the placement or the image may have been corrected. */
    private static final Duration RETRY_START = Duration.ofMinutes(5);

    private static final Duration LONGEST_READING = Duration.ofMinutes(10);

    private VolumeReaders() {}

    /** Returns the pod that reads a volume, unless a server may have run on the volume since that pod was created. */
    static Optional<VolumeReader> current(Volume volume, Situation situation) {
        Volumes volumes = situation.volumes();
        return Optional.ofNullable(volumes.readers().get(volume.name()))
                .filter(reader -> !reader.terminating()
                        && isFree(volume, situation)
                        && situation.members().values().stream()
                                .filter(member -> member.shard().equals(volume.shard())
                                        && volumes.of(member).equals(Optional.of(volume)))
                                .flatMap(member -> member.pod().stream())
                                .allMatch(pod -> pod.createdAt().isBefore(reader.createdAt())));
    }

    /** True if no server runs on a volume, or is about to. */
    static boolean isFree(Volume volume, Situation situation) {
        return volume.stranger().isEmpty() && userWithPod(volume, situation).isEmpty();
    }

    private static Optional<Member> userWithPod(Volume volume, Situation situation) {
        return situation.volumes().user(volume).filter(user -> user.pod().isPresent());
    }

    /** True if nothing is known that keeps a volume from being read. */
    static boolean isOnItsWay(Volume volume, Situation situation) {
        return isFree(volume, situation)
                && current(volume, situation).flatMap(VolumeReader::trouble).isEmpty();
    }

    /** True if all readings are this young, or one that has no result yet. An unused volume may have been read long before an outage. */
    static boolean haveBegunWithin(Duration time, Situation situation, Draft draft) {
        Collection<VolumeReader> readers = situation.volumes().readers().values();
        List<VolumeReader> young = readers.stream()
                .filter(reader -> situation.isRecent(reader.createdAt(), time))
                .toList();
        return young.stream().anyMatch(reader -> reader.result().isEmpty() || young.size() == readers.size())
                || draft.actions().stream()
                        .anyMatch(action -> action instanceof VolumeAction.Read
                                && !situation.ledger().refusals().containsKey(action.key()));
    }

    /** True if the pod for a volume is taking longer than usual, and Kubernetes names no reason. */
    static boolean isSlow(Volume volume, Situation situation) {
        return current(volume, situation)
                .filter(reader -> reader.result().isEmpty() && reader.trouble().isEmpty())
                .filter(reader -> reader.createdAt().plus(RETRY).isBefore(situation.now()))
                .isPresent();
    }

    /** Keeps a current pod for each of these volumes on which no server runs, and deletes all other pods but those of {@code unused}. */
    static void keepFor(List<CandidateVolume> candidates, Set<String> unused, Situation situation, Draft draft) {
        SortedMap<String, VolumeReader> unneeded =
                new TreeMap<>(situation.volumes().readers());
        unneeded.keySet().removeAll(unused);
        for (CandidateVolume candidate : candidates) {
            Volume volume = candidate.volume();
            if (!unneeded.containsKey(volume.name()) && isFree(volume, situation)) {
                draft.act(read(volume, situation));
            } else if (current(volume, situation)
                    .filter(reader -> !isToBeRepeated(reader, candidate, situation))
                    .isPresent()) {
                unneeded.remove(volume.name());
            }
        }
        unneeded.values().stream()
                .filter(reader -> !reader.terminating())
                .forEach(reader -> draft.act(new VolumeAction.DeleteReader(reader)));
    }

    static VolumeAction.Read read(Volume volume, Situation situation) {
        return new VolumeAction.Read(
                volume,
                StartPlacement.despiteDrain(StartPlacement.of(volume, situation), volume, situation),
                Optional.of(situation.spec().server().resources()),
                SyncPoint.of(volume).or(() -> FileEnds.since(volume, situation)));
    }

    private static boolean isToBeRepeated(VolumeReader reader, CandidateVolume candidate, Situation situation) {
        Duration age = Duration.between(reader.createdAt(), situation.now());
        if (reader.result().isEmpty()) {
            return reader.trouble().isPresent() && age.compareTo(RETRY_START) > 0;
        }
        return candidate.reading().map(VolumeReaders::isFull).orElse(true) && age.compareTo(RETRY) > 0;
    }

    /** True if a server could not even write {@code nodes.conf}. */
    static boolean isFull(Reading reading) {
        return reading.freeBytes() < 256 << 10;
    }

    /** Returns why a volume is out of reach, as a clause; empty while that is only a matter of moments. */
    static Optional<String> trouble(CandidateVolume candidate, Situation situation) {
        Volume volume = candidate.volume();
        if (candidate.reading().isPresent()) {
            return Optional.of("it is damaged: " + candidate.reading().get().detail() + "; after a repair, delete pod "
                    + VolumeReader.nameOf(volume.name()));
        }
        // The message offers to give up data, so it does not come while things are merely under way.
        Optional<String> inUse = volume.stranger()
                .map(pod -> "pod " + pod + " still uses it")
                .or(() -> userWithPod(volume, situation)
                        .map(member -> "pod " + member.name() + " is not known to have stopped"
                                + member.machine()
                                        .map(name -> "; bring Kubernetes node " + name + " back if you can")
                                        .orElse("")));
        if (inUse.isPresent() && situation.isStuck()) {
            return inUse;
        }
        return current(volume, situation)
                .filter(reader -> !isToBeRepeated(reader, candidate, situation))
                .flatMap(reader -> trouble(reader, situation))
                .map(words -> "pod " + VolumeReader.nameOf(volume.name()) + " " + words);
    }

    /** Returns what is wrong with a pod that has no reading, as the rest of a sentence about it. */
    static Optional<String> trouble(VolumeReader reader, Situation situation) {
        if (reader.result().isPresent()) {
            return Optional.of(
                    "failed: " + ServerExit.ofLog(reader.result().get()).words());
        }
        String where =
                reader.machine().map(name -> " on Kubernetes node " + name).orElse("");
        // A cloud takes six minutes to detach a disk from a dead Kubernetes node, and large files take minutes to read.
        Duration patience = reader.trouble().isPresent() ? RETRY : LONGEST_READING;
        return reader.createdAt().plus(patience).isBefore(situation.now())
                ? Optional.of(
                        reader.trouble().map(words -> "cannot start: " + words).orElse("has not finished" + where))
                : Optional.empty();
    }
}
