package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.world.Happening.Kind;
import java.util.List;

/** Faults that hit a primary. Equally many end before any failover, about at its time, and long after it. */
final class PrimaryFaults {

    static final long LONGEST_MILLIS = 45_000;

    /** Faults behind which a primary lives on come twice, because they can cost writes that nobody has seen. */
    static final List<Kind> KINDS = List.of(
            Kind.KILL_PRIMARY,
            Kind.FREEZE_PRIMARY,
            Kind.FREEZE_PRIMARY,
            Kind.CUT_PRIMARY_OFF,
            Kind.CUT_PRIMARY_OFF,
            Kind.PARTITION_PRIMARY,
            Kind.PARTITION_PRIMARY,
            Kind.POWER_OFF_PRIMARY,
            Kind.KILL_PRIMARY_MACHINE);

    private final World world;
    private final Faults faults;
    private final MachineFaults machines;
    private final Partitions partitions;

    PrimaryFaults(World world, Faults faults, MachineFaults machines, Partitions partitions) {
        this.world = world;
        this.faults = faults;
        this.machines = machines;
        this.partitions = partitions;
    }

    /** Hits any server if there is no primary yet. Clients stay with a primary for as long as it takes their writes, also behind a cut. */
    void strike(Kind kind, Dice dice) {
        List<Machines.Container> primaries = PowerCuts.primaries(world);
        List<Machines.Container> victims = (primaries.isEmpty()
                        ? world.machines().containers()
                        : primaries)
                .stream()
                        .filter(container -> world.machines().up().contains(container.machine()))
                        .toList();
        if (victims.isEmpty()) {
            return;
        }
        Machines.Container victim = dice.pick(victims);
        String machine = victim.machine();
        long millis = dice.pick(
                List.of(dice.between(500, 5_000), dice.between(5_000, 18_000), dice.between(18_000, LONGEST_MILLIS)));
        boolean lasts = kind != Kind.KILL_PRIMARY && kind != Kind.KILL_PRIMARY_MACHINE;
        world.trace()
                .tell(
                        "fault",
                        kind + " " + victim.pod().name() + " on " + machine + (lasts ? " for " + millis + " ms" : ""));
        world.truth().faults().strike();
        switch (kind) {
            case KILL_PRIMARY -> kill(victim, dice);
            case FREEZE_PRIMARY ->
                world.network().at(victim.ip()).ifPresent(server -> {
                    world.network().freeze(server);
                    faults.lasting(millis, () -> world.network().thaw(server));
                });
            case CUT_PRIMARY_OFF -> faults.lasting(millis, partitions.cutOff(machine));
            case PARTITION_PRIMARY -> faults.lasting(millis, partitions.around(machine, dice));
            case POWER_OFF_PRIMARY -> {
                world.machines().cutPower(machine);
                faults.lasting(millis, () -> world.machines().reconnect(machine));
            }
            default -> machines.kill(machine, dice);
        }
    }

    private void kill(Machines.Container victim, Dice dice) {
        Runnable end = () -> {
            if (world.machines().containers().contains(victim)) {
                world.machines().killContainer(victim, "Error", 137);
            }
        };
        if (!world.scenario().has(Trait.REPLICAS_LAG)) {
            end.run();
            return;
        }
        long millis = dice.between(100, 1_500);
        world.network().at(victim.ip()).ifPresent(primary -> world.network().stallReplicas(primary, millis + 1));
        world.truth().faults().lastsFor(millis);
        world.timeline().after(millis, end);
    }
}
