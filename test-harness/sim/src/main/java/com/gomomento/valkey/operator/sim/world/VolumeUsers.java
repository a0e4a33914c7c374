package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.VolumeClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Users who change {@code spec.storage}, and who give up volumes. They go on with the latter until all is as wished. */
final class VolumeUsers {

    private static final Pattern SKIP_COMMAND = Pattern.compile("kubectl annotate [^=]*/skip-volumes=([a-z0-9,-]+)");

    private final World world;
    private final PersistentVolumes volumes;
    private final Dice dice;
    private final List<Runnable> creations = new ArrayList<>();
    private boolean resting;

    VolumeUsers(World world, PersistentVolumes volumes, Dice dice) {
        this.world = world;
        this.volumes = volumes;
        this.dice = dice;
    }

    void begin() {
        world.timeline().after(dice.between(5_000, 15_000), this::look);
    }

    void settle() {
        creations.forEach(Runnable::run);
    }

    void rest() {
        resting = true;
    }

    /** Skips the volumes of dead Kubernetes nodes if the status names them, and deletes those that the operator leaves to the user. */
    private void look() {
        if (resting) {
            return;
        }
        for (Stored cluster : world.truth().clusters()) {
            String status = status(cluster);
            skip(
                    cluster,
                    claim -> status.contains(claim.key().name())
                            && !isOfferedForDeletion(claim, status)
                            && volumes.home(claim)
                                    .filter(world.machines()::isDead)
                                    .isPresent());
            deleteLockedPods(cluster, status);
        }
        for (Stored claim : world.api().list(Kind.CLAIM)) {
            if (!claim.terminating() && (isToBeDeleted(claim) || isInTheWay(claim.claim()) || isUnreadable(claim))) {
                world.trace().tell("user", "deletes " + claim.key());
                world.api().delete(claim.key(), 0);
            }
        }
        begin();
    }

    /** True for a claim whose room a new pod needs, if its disk never comes back. */
    private boolean isUnreadable(Stored claim) {
        return volumes.home(claim).filter(world.machines()::isDead).isPresent()
                && world.truth().clusters().stream().anyMatch(cluster -> isOfferedForDeletion(claim, status(cluster)));
    }

    private static boolean isOfferedForDeletion(Stored claim, String status) {
        return status.contains("kubectl delete pvc -n " + claim.key().namespace() + " "
                + claim.key().name());
    }

    /** The status asks the user to choose between the claims of several deleted clusters. The cluster that ran last wins. */
    private boolean isInTheWay(VolumeClaim claim) {
        boolean asked = world.truth().clusters().stream()
                .anyMatch(cluster -> cluster.key().name().equals(claim.cluster())
                        && status(cluster).contains("deleted clusters of this name have left"));
        return asked && !(isWritten(claim) && isOfTheLastCluster(claim));
    }

    private boolean isOfTheLastCluster(VolumeClaim claim) {
        return world.api().list(Kind.CLAIM).stream()
                .filter(other -> other.claim().cluster().equals(claim.cluster()) && isWritten(other.claim()))
                .max(Comparator.comparing(Stored::createdAt))
                .map(last -> last.claim().annotations().get(VolumeNotes.CLUSTER))
                .filter(uid -> uid.equals(claim.annotations().get(VolumeNotes.CLUSTER)))
                .isPresent();
    }

    private static boolean isWritten(VolumeClaim claim) {
        return claim.annotations().containsKey(VolumeNotes.POSITION);
    }

    /** Returns what the status tells people to do. */
    private static String status(Stored cluster) {
        return cluster.cluster()
                .status()
                .map(told -> told.message() + " " + told.conditions())
                .orElse("");
    }

    /** Somebody has taken the operator's rights on a server that has started from a volume. The status asks for that pod to be deleted. */
    private void deleteLockedPods(Stored cluster, String status) {
        for (Stored pod : world.truth().owned(Kind.POD, cluster.uid())) {
            if (!pod.terminating()
                    && status.contains(
                            pod.key().name() + ": it can't load the ACL file, because it has started from a volume")) {
                world.invariants().faultAhead();
                world.trace().tell("user", "deletes " + pod.key());
                world.api().delete(pod.key(), 30);
            }
        }
    }

    /** An operator only advises to delete a skipped claim, or a bound one of an earlier cluster that it has not taken over. */
    private boolean isToBeDeleted(Stored stored) {
        VolumeClaim claim = stored.claim();
        return world.truth().clusters().stream()
                .filter(cluster -> cluster.key().name().equals(claim.cluster())
                        && world.truth().served(cluster.uid()).equals(SlotSet.ALL))
                .anyMatch(cluster -> VolumeNotes.Standing.SKIPPED
                                .name()
                                .equals(claim.annotations().get(VolumeNotes.STANDING))
                        || (cluster.cluster()
                                        .spec()
                                        .data()
                                        .skipped()
                                        .contains(stored.key().name())
                                && isUnused(stored))
                        || (claim.capacityBytes() > 0
                                && !cluster.uid().equals(claim.annotations().get(VolumeNotes.CLUSTER))
                                && !claim.annotations().containsKey(VolumeNotes.POSITION)));
    }

    private boolean isUnused(Stored claim) {
        return world.api().list(Kind.POD).stream()
                .noneMatch(
                        pod -> pod.pod().claim().equals(Optional.of(claim.key().name())));
    }

    /** Skips the volumes that the command in a status names, wherever they are. Returns false if that changes nothing. */
    boolean followStatus() {
        List<Stored> before = world.truth().clusters();
        for (Stored cluster : before) {
            Matcher command = SKIP_COMMAND.matcher(status(cluster));
            if (command.find()) {
                List<String> named = List.of(command.group(1).split(",", -1));
                skip(cluster, claim -> named.contains(claim.key().name()));
            }
        }
        return !before.equals(world.truth().clusters());
    }

    void skipVolumesOn(String machine) {
        world.truth()
                .clusters()
                .forEach(cluster -> skip(cluster, claim -> volumes.home(claim).equals(Optional.of(machine))));
    }

    private void skip(Stored cluster, Predicate<Stored> which) {
        DataSpec data = cluster.cluster().spec().data();
        List<String> claims = world.api().list(Kind.CLAIM).stream()
                .filter(claim -> claim.claim().cluster().equals(cluster.key().name()) && which.test(claim))
                .map(claim -> claim.key().name())
                .filter(name -> !data.skipped().contains(name))
                .toList();
        if (!claims.isEmpty()) {
            change(cluster, "to skip " + claims, data.skipping(claims));
        }
    }

    void changeStorage(Dice chance) {
        for (Stored cluster : world.truth().clusters()) {
            DataSpec data = cluster.cluster().spec().data();
            Optional<Storage> other = data.storage().isEmpty()
                    ? Optional.of(VolumeScenarios.storage(chance))
                    : changed(data.storage().get(), chance);
            change(cluster, "storage " + other, data.withStorage(other));
        }
    }

    private static Optional<Storage> changed(Storage now, Dice chance) {
        return switch (chance.below(4)) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(VolumeScenarios.storage(chance));
            default -> Optional.of(now.withSize((now.bytes() >> 30) + 1 + "Gi"));
        };
    }

    void createAgain(Dice chance) {
        for (Stored cluster : world.truth().clusters()) {
            Content.Spec old = cluster.cluster().spec();
            int drawn = old.reach().isStandalone() || chance.chance(500) ? old.shards() : 1 + chance.below(3);
            // The data of full servers would not fit into fewer shards.
            int shards = world.scenario().memory().isFull()
                    ? Math.max(drawn, cluster.cluster().shards())
                    : drawn;
            Content.Spec spec = new Content.Spec(
                    World.config(world.scenario().clusters().getFirst().version()),
                    shards,
                    old.replicasPerShard(),
                    old.podAnnotations(),
                    false,
                    old.reach(),
                    old.data(),
                    old.autoscaling());
            world.trace().tell("user", "deletes " + cluster.key());
            world.api().delete(cluster.key(), 0);
            boolean[] done = new boolean[1];
            Runnable creation = () -> {
                if (!done[0] && world.api().get(cluster.key()).isEmpty()) {
                    world.trace().tell("user", "asks again for " + cluster.key() + " with " + shards + " shards");
                    ClusterKey key = new ClusterKey(
                            cluster.key().namespace(), cluster.key().name());
                    Content.Spec latest = spec.with(world.owners().addTo(spec.data(), key));
                    world.api()
                            .create(cluster.key(), new Content.Cluster(latest, 1, Optional.empty(), Optional.empty()));
                }
                done[0] = true;
            };
            creations.add(creation);
            world.timeline().after(chance.between(0, 5_000), creation);
        }
    }

    private void change(Stored cluster, String what, DataSpec data) {
        world.trace().tell("user", "wishes for " + cluster.key().name() + ": " + what);
        world.api()
                .change(
                        cluster.key(),
                        cluster.uid(),
                        _ -> cluster.cluster().withSpec(cluster.cluster().spec().with(data)));
    }
}
