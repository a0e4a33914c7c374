package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Persistence;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Fills the disk of a server for a while. A primary then refuses writes. A replica ends, and so does any server that syncs each write.
 * Clients are taken to write all the time, so that happens within a moment.
 */
final class FullDisks {
    private static final long LOOK_EVERY_MILLIS = 100;

    private final World world;
    private final List<Disk> filled = new ArrayList<>();

    FullDisks(World world) {
        this.world = world;
    }

    /** In half of the cases, the user then asks for another number of shards. */
    void strike(Dice dice, Users users) {
        List<Machines.Container> candidates = (dice.chance(700)
                        ? PowerCuts.primaries(world)
                        : world.machines().containers())
                .stream().filter(container -> diskOf(container).isPresent()).toList();
        if (candidates.isEmpty()) {
            return;
        }
        Machines.Container victim = dice.pick(candidates);
        Disk disk = diskOf(victim).orElseThrow();
        world.trace().tell("fault", "FULL_DISK " + victim.pod().name());
        disk.fill(true);
        world.truth().faults().strike();
        world.truth().faults().lastsWhile(disk::isFull);
        filled.add(disk);
        world.timeline().after(dice.between(5_000, 40_000), () -> disk.fill(false));
        watch(disk);
        if (dice.chance(500)) {
            users.change(Happening.Kind.WISH_SHARDS, dice);
        }
    }

    void heal() {
        filled.forEach(disk -> disk.fill(false));
    }

    private void watch(Disk disk) {
        if (!disk.isFull()) {
            return;
        }
        for (Machines.Container container : world.machines().containers()) {
            if (diskOf(container).equals(Optional.of(disk))
                    && files(container).filter(Persistence::endsAtAFailedWrite).isPresent()) {
                world.invariants().faultAhead();
                world.trace().tell("fault", container.pod().name() + " ends, because its disk is full");
                world.count("ended by a full disk");
                world.machines().killContainer(container, "Error", 1);
            }
        }
        world.timeline().after(LOOK_EVERY_MILLIS, () -> watch(disk));
    }

    private Optional<Persistence> files(Machines.Container container) {
        return world.network().at(container.ip()).flatMap(Server::persistence);
    }

    private Optional<Disk> diskOf(Machines.Container container) {
        return files(container).map(Persistence::disk);
    }
}
