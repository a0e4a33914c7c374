package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.BoundedLoss;
import com.gomomento.valkey.operator.sim.check.NoOlderCopy;
import com.gomomento.valkey.operator.sim.check.NoSilentLoss;
import com.gomomento.valkey.operator.sim.check.RoomOnDisks;
import com.gomomento.valkey.operator.sim.check.SyncedWrites;
import com.gomomento.valkey.operator.sim.check.VolumeGoal;
import com.gomomento.valkey.operator.sim.check.VolumesKept;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.PersistentVolumes;
import com.gomomento.valkey.operator.sim.kubernetes.ReaderImage;
import com.gomomento.valkey.operator.sim.kubernetes.ReaderPod;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.VolumeClaim;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Persistence;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts that only a world with volumes has, connected. */
final class Volumes {

    private final World world;
    private final PersistentVolumes volumes;
    private final VolumeUsers users;
    private final PowerCuts cuts;
    private final FullDisks disks;
    private final NoSilentLoss noSilentLoss;

    Volumes(World world, Dice dice) {
        this.world = world;
        this.volumes = world.machines().installVolumes(dice.split());
        this.users = new VolumeUsers(world, volumes, dice.split());
        this.cuts = new PowerCuts(world, users);
        this.disks = new FullDisks(world);
        SyncedWrites synced = new SyncedWrites(world.truth(), volumes);
        world.invariants().allowFor(synced);
        world.invariants().add(new NoOlderCopy(world.truth(), synced));
        world.invariants().add(new VolumesKept(world.truth(), synced));
        world.invariants().add(new RoomOnDisks(world.truth()));
        world.invariants().add(new BoundedLoss(world.truth()));
        this.noSilentLoss = new NoSilentLoss(world.truth(), volumes);
        world.invariants().add(noSilentLoss);
        world.api().listen(this::tell);
        users.begin();
        if (world.scenario().has(Trait.TRIALS)) {
            world.api().readerImage().set("operator:1", !world.scenario().has(Trait.TRIALS_FAIL));
        }
    }

    /** True if a scenario needs these parts. */
    static boolean arePartOf(Scenario scenario) {
        return scenario.clusters().stream()
                        .anyMatch(plan -> plan.data().storage().isPresent())
                || scenario.happenings().stream().map(Happening::kind).anyMatch(Scenarios.OF_VOLUMES::contains)
                || scenario.has(Happening.Kind.FULL_DISK);
    }

    NoSilentLoss noSilentLoss() {
        return noSilentLoss;
    }

    /** Returns the files that a pod mounts. */
    Optional<Disk> diskOf(Stored pod) {
        return pod.pod().claim().map(pod.key()::claim).flatMap(world.api()::get).flatMap(volumes::disk);
    }

    void strike(Happening.Kind kind, Dice dice, Users others) {
        switch (kind) {
            case WISH_STORAGE -> users.changeStorage(dice);
            case FULL_DISK -> disks.strike(dice, others);
            case WISH_AGAIN -> users.createAgain(dice);
            case DELETE_ALL_PODS -> {
                world.trace().tell("fault", "somebody deletes all pods");
                int grace = dice.chance(500) ? 30 : 0;
                world.api().list(Kind.POD).forEach(pod -> world.api().delete(pod.key(), grace));
            }
            case NO_VOLUMES -> {
                world.trace().tell("fault", "no new volumes");
                if (dice.chance(500)) {
                    volumes.provision(false);
                } else {
                    volumes.limitClaims(world.api().list(Kind.CLAIM).size() + dice.below(2));
                }
                long millis = dice.between(5_000, 30_000);
                world.truth().faults().lastsFor(millis);
                world.timeline().after(millis, this::provideVolumes);
            }
            case REWRITE_FILES ->
                world.network().running().forEach(server -> server.persistence().ifPresent(Persistence::rewrite));
            default -> cuts.strike(kind, dice, others);
        }
    }

    private void provideVolumes() {
        volumes.provision(true);
        volumes.limitClaims(Long.MAX_VALUE);
    }

    /** A command of an operator is about to take effect. */
    void commanded(ValkeyAction action) {
        cuts.commanded(action);
    }

    void heal() {
        ReaderImage image = world.api().readerImage();
        if (!image.isPullable()) {
            image.name().ifPresent(name -> image.set("mirror/" + name, true));
        }
        provideVolumes();
        cuts.heal();
        disks.heal();
        users.settle();
    }

    /** Users run the commands that a status names. Returns false if it names none. */
    boolean followStatus() {
        return users.followStatus();
    }

    /** Users change nothing from now on, so that each further write is the operator's own doing. */
    void rest() {
        users.rest();
    }

    Optional<String> firstGap() {
        return cuts.keepsAway()
                ? Optional.of("a Kubernetes node is away")
                : VolumeGoal.firstGap(world.truth()).or(this::unread);
    }

    /** The operator repeats a reading that a fault has spoiled, so each volume that can be reached gets its finding in the end. */
    private Optional<String> unread() {
        return world.truth().api().list(Kind.CLAIM).stream()
                .filter(claim -> isUnjudged(claim.claim(), "failed-reading")
                        && volumes.home(claim).filter(world.machines()::isDead).isEmpty())
                .findFirst()
                .map(claim -> claim.key() + " has not been read");
    }

    /** True if the server of a claim has run out of sight, and no operator has judged its files yet. */
    static boolean awaitsReading(VolumeClaim claim) {
        return isUnjudged(claim, "out-of-sight");
    }

    /** True if a claim has this note, and neither a finding nor a user's decision. */
    private static boolean isUnjudged(VolumeClaim claim, String name) {
        return !note(claim, name).isEmpty()
                && note(claim, "finding").isEmpty()
                && !note(claim, "standing").equals(VolumeNotes.Standing.SKIPPED.name());
    }

    private static String note(VolumeClaim claim, String name) {
        return claim.annotations().getOrDefault(Markers.PREFIX + name, "");
    }

    private static String end(VolumeClaim claim) {
        return Stream.of("planned-end", "out-of-sight", "finding", "unused", "sync-point")
                .filter(name -> !note(claim, name).isEmpty())
                .map(name -> " " + name + "=" + note(claim, name).replace('\n', ' '))
                .collect(Collectors.joining());
    }

    private void tell(ApiServer.Change change) {
        Stored object = change.object();
        if (object.content() instanceof VolumeClaim claim) {
            world.trace()
                    .tell(
                            "api",
                            object.key()
                                    + (change.deleted()
                                            ? " is gone"
                                            : (object.terminating() ? " is terminating" : " is") + " on "
                                                    + volumes.home(object).orElse("any machine") + " "
                                                    + claim.annotations().getOrDefault(VolumeNotes.STANDING, "") + " "
                                                    + claim.annotations()
                                                            .getOrDefault(VolumeNotes.POSITION, "")
                                                            .replace('\n', ' ')
                                                    + end(claim)));
        } else if (object.content() instanceof ReaderPod reader && !change.deleted()) {
            reader.result().ifPresent(text -> {
                world.trace().tell("reader", reader.claim() + " " + text.replace('\n', ' '));
                Reading reading = Reading.parse(text).orElseThrow();
                world.count("read " + reading.state());
                if (reading.tornBytes() > 0) {
                    world.count("read a torn end");
                }
            });
        }
    }
}
