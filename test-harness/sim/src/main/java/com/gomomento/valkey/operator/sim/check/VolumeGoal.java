package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that each member has a volume as its spec asks, that no reader is left, and that each other claim waits for its time in the status (invariant L1). */
public final class VolumeGoal {

    /** A world goes on until the claims have gone whose time is up within this. */
    private static final Duration SOON = Duration.ofHours(1);

    private VolumeGoal() {}

    /** Returns the first thing that is wrong or left over, as a sentence. */
    public static Optional<String> firstGap(Truth truth) {
        return truth.api().list(Kind.READER).stream()
                .findFirst()
                .map(reader -> reader.key() + " still exists")
                .or(() -> truth.clusters().stream()
                        .flatMap(cluster -> gap(truth, cluster).stream())
                        .findFirst());
    }

    private static Optional<String> gap(Truth truth, Stored cluster) {
        List<Stored> pods = truth.owned(Kind.POD, cluster.uid());
        Optional<Storage> storage = cluster.cluster().spec().data().storage();
        Set<String> used =
                pods.stream().flatMap(pod -> pod.pod().claim().stream()).collect(Collectors.toSet());
        if (used.size() != (storage.isPresent() ? pods.size() : 0)) {
            return Optional.of(pods.size() + " pods have the volumes " + new TreeSet<>(used));
        }
        return truth.api().list(Kind.CLAIM).stream()
                // A cluster without storage leaves alone what an earlier cluster of its name has retained.
                .filter(claim -> claim.claim().cluster().equals(cluster.key().name())
                        && (storage.isPresent()
                                || cluster.uid()
                                        .equals(claim.claim().annotations().get(VolumeNotes.CLUSTER))))
                // It does so, too, after it has got storage: those claims may have data that it never had.
                .filter(claim -> !isRetained(claim, cluster))
                .flatMap(claim -> (used.contains(claim.key().name())
                                ? gap(claim, storage.orElseThrow(), cluster)
                                : unused(claim, cluster, truth))
                        .map(words -> claim.key() + " " + words).stream())
                .findFirst()
                .or(() -> storage.flatMap(wanted -> fsync(truth, cluster, wanted)))
                .or(() -> storage.flatMap(_ -> untriedImage(truth, cluster)))
                .or(() -> truth.roster().existing(cluster.uid()).stream()
                        .filter(process ->
                                "panic".equals(process.server().directives().get(ServerConfig.ON_FAILED_COMMAND))
                                        || requiresReplicaInVain(process, truth))
                        .findFirst()
                        .map(process -> process + " still has the directives with which it loaded its volume"));
    }

    /** The status says when an unused claim goes. Only in a cluster without {@code spec.storage} does it stay for good. */
    private static Optional<String> unused(Stored claim, Stored cluster, Truth truth) {
        Optional<UnusedVolume> listed = cluster.cluster().status().stream()
                .flatMap(status -> status.unusedVolumes().stream())
                .filter(line -> line.name().equals(claim.key().name()))
                .findFirst();
        if (cluster.cluster().spec().data().storage().isEmpty()) {
            return listed.isPresent() ? Optional.empty() : Optional.of("is not in the status");
        }

        Instant soon = truth.timeline().now().plus(SOON);
        return listed.flatMap(UnusedVolume::expiresAt).filter(soon::isBefore).isPresent()
                ? Optional.empty()
                : Optional.of("is left over");
    }

    /** Only a primary with a replica in sync may have that directive. */
    private static boolean requiresReplicaInVain(Roster.Instance process, Truth truth) {
        return "1".equals(process.server().directives().get("min-replicas-to-write"))
                && (process.server().ownSlots().isEmpty()
                        || truth.roster().existing(process.clusterUid()).stream()
                                .noneMatch(other -> other.server().inSyncWith(process.server())));
    }

    private static Optional<String> untriedImage(Truth truth, Stored cluster) {
        List<String> notes = truth.api().list(Kind.CLAIM).stream()
                .map(claim -> claim.claim().annotations().getOrDefault("valkey.gomomento.com/image-trial", ""))
                .filter(note -> note.startsWith(cluster.uid() + " "))
                .toList();
        return truth.api()
                .readerImage()
                .name()
                .filter(image -> notes.stream().noneMatch(note -> isFinal(note, image)))
                .map(image -> "the trials of image " + image + " are " + notes);
    }

    /** A trial of an earlier image is followed by another one. An undecided one is repeated only after the end of a world. */
    private static boolean isFinal(String note, String image) {
        String ending = Fingerprint.of(image, "[]").hex().substring(0, 5);
        return note.contains("UNDECIDED") || (note.contains("PASSED") && note.contains("-trial-" + ending));
    }

    private static boolean isRetained(Stored claim, Stored cluster) {
        Map<String, String> notes = claim.claim().annotations();
        return notes.containsKey(VolumeNotes.POSITION) && !cluster.uid().equals(notes.get(VolumeNotes.CLUSTER));
    }

    private static Optional<String> gap(Stored claim, Storage storage, Stored cluster) {
        if (claim.terminating() || claim.claim().capacityBytes() < storage.bytes()) {
            return Optional.of("is being deleted or is too small");
        }
        Optional<String> owner =
                storage.whenDeleted() == Storage.WhenDeleted.DELETE ? Optional.of(cluster.uid()) : Optional.empty();
        return claim.owner().equals(owner)
                ? Optional.empty()
                : Optional.of("has the owner " + claim.owner() + " in place of " + owner);
    }

    private static Optional<String> fsync(Truth truth, Stored cluster, Storage storage) {
        return truth.roster().existing(cluster.uid()).stream()
                .filter(process -> !storage.fsync()
                        .directive()
                        .equals(process.server().directives().get(VolumeDirectives.FSYNC)))
                .findFirst()
                .map(process -> process + " does not run with appendfsync "
                        + storage.fsync().directive());
    }
}
