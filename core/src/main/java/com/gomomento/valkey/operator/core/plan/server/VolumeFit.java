package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.Optional;

/**
 * Compares the volumes of pods with {@code spec.storage}. They are in no fingerprint: a volume can grow while its pod runs, and outlives
 * that pod.
 */
public final class VolumeFit {

    /** A volume that grows while it is in use has done so by then. Others grow only while no pod uses them. */
    private static final Duration GROWING = Duration.ofMinutes(5);

    /** A single refusal may be an accident. */
    private static final int REFUSALS = 2;

    private final Optional<Storage> storage;
    private final ObservedCluster cluster;

    VolumeFit(Optional<Storage> storage, ObservedCluster cluster) {
        this.storage = storage;
        this.cluster = cluster;
    }

    /** True if only a new pod can have the volume that the spec asks for. */
    boolean needsSuccessor(PodView pod) {
        if (pod.terminating()) {
            return false;
        }
        return storage.isPresent() != pod.volume().isPresent()
                || volume(pod)
                        .filter(volume -> volume.terminating() || hasOtherClass(volume) || cannotGrow(volume))
                        .isPresent();
    }

    /** True if the spec has {@code storage}, and the rolling update has yet to replace a pod that has no volume. */
    public boolean awaitsFirstVolumes() {
        return storage.isPresent()
                && cluster.formed()
                && cluster.members().values().stream()
                        .anyMatch(member -> !member.lost() && member.pod().isPresent() && !member.hasVolume());
    }

    /**
     * True if a pod waits for a volume that is gone, or that has never existed and differs from the spec. The same holds if the empty volume
     * of an earlier try ties it to a Kubernetes node that does not take it.
     */
    boolean waitsInVain(PodView pod) {
        if (pod.volume().isEmpty() || pod.phase() != PodView.Phase.PENDING) {
            return false;
        }
        boolean unschedulable =
                pod.trouble().filter(PodView.Unschedulable.class::isInstance).isPresent();
        return volume(pod)
                .map(volume -> volume.terminating()
                        || (unschedulable && VolumeNotes.isTakenBy(volume, pod.name()))
                        || (!volume.bound()
                                && (hasOtherClass(volume)
                                        || !storage.map(Storage::bytes).equals(Optional.of(volume.requestedBytes())))))
                .orElse(unschedulable);
    }

    /** True if a member's volume is smaller than the spec asks for. */
    public boolean isTooSmall(Member member) {
        return member.pod().flatMap(this::volume).filter(this::isTooSmall).isPresent();
    }

    /** True if a volume is smaller than the spec asks for. */
    public boolean isTooSmall(Volume volume) {
        // A claim names its PersistentVolume a moment before it tells its capacity.
        return volume.capacityBytes() > 0
                && storage.filter(wanted -> volume.capacityBytes() < wanted.bytes())
                        .isPresent();
    }

    /** True if a volume is too small, and Kubernetes refuses to expand it or has not done it in time. */
    public boolean cannotGrow(Volume volume) {
        if (!isTooSmall(volume)) {
            return false;
        }
        Storage wanted = storage.orElseThrow();
        return volume.requestedBytes() < wanted.bytes()
                ? Optional.ofNullable(
                                cluster.ledger().refusals().get(VolumeAction.Grow.key(volume.name(), wanted.size())))
                        .filter(refusal -> refusal.definite() && refusal.times() >= REFUSALS)
                        .isPresent()
                : VolumeNotes.number(volume, VolumeNotes.RESIZED_AT)
                        .filter(at -> at + GROWING.toSeconds() < cluster.now().getEpochSecond())
                        .isPresent();
    }

    private boolean hasOtherClass(Volume volume) {
        // An admission policy may give each claim another class than it asks for. If only the claim's own class
        // counted, each new pod would be outdated at once and get a successor, without end.
        return storage.flatMap(Storage::className)
                .filter(name -> !volume.className().equals(Optional.of(name))
                        && !VolumeNotes.text(volume, VolumeNotes.ASKED_CLASS).equals(name))
                .isPresent();
    }

    private Optional<Volume> volume(PodView pod) {
        return pod.volume().flatMap(cluster.volumes()::named);
    }
}
