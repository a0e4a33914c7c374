package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import java.util.List;

/** What happens to one Kubernetes node. */
final class MachineFaults {

    private final World world;
    private final Faults faults;

    MachineFaults(World world, Faults faults) {
        this.world = world;
        this.faults = faults;
    }

    void strike(Happening.Kind kind, Dice dice) {
        if (world.machines().up().isEmpty()) {
            return;
        }
        String machine = dice.pick(world.machines().up());
        tell(kind + " " + machine);
        if (kind == Happening.Kind.KILL_MACHINE) {
            kill(machine, dice);
            return;
        }
        if (kind == Happening.Kind.DRAIN_MACHINE) {
            faults.atHeal(world.machines().drain(machine, dice));
            world.truth()
                    .faults()
                    .lastsWhile(() -> !world.machines().on(machine).isEmpty());
            return;
        }
        if (kind == Happening.Kind.SHUT_DOWN_MACHINE) {
            faults.lasting(dice, 5_000, 20_000, world.machines().shutDown(machine, dice));
            return;
        }
        if (kind == Happening.Kind.DELETE_NODE) {
            faults.lasting(dice, 60_000, 90_000, () -> world.machines().reconnect(machine));
            world.machines().deleteNode(machine);
            return;
        }
        long millis = dice.between(1_000, 45_000);
        if (dice.chance(300)) {
            faults.lasting(dice, 10_000, 90_000, () -> world.machines().reconnect(machine));
            boolean forced = dice.chance(400);
            tell("only the kubelet of " + machine + " is cut off" + (forced ? ", and its Node is deleted" : ""));
            world.machines().cutKubeletOff(machine, forced);
            return;
        }
        List<String> inside = world.machines().on(machine).stream()
                .map(Machines.Container::ip)
                .toList();
        List<String> outside = world.machines().containers().stream()
                .map(Machines.Container::ip)
                .filter(ip -> !inside.contains(ip))
                .toList();
        inside.forEach(in -> {
            outside.forEach(out -> world.network().cut(in, out));
            world.operators().forEach(operator -> operator.commandWeather().cutOff(in));
        });
        Runnable back = () -> {
            inside.forEach(in -> {
                outside.forEach(out -> world.network().mend(in, out));
                world.operators().forEach(operator -> operator.commandWeather().mend(in));
            });
            world.machines().reconnect(machine);
        };
        world.machines().cutOff(machine);
        faults.lasting(millis, back);
    }

    void kill(String machine, Dice dice) {
        if (dice.chance(500)) {
            tell("no connection is closed");
            world.machines().on(machine).forEach(container -> world.network().silence(container.ip()));
        }
        world.machines().killMachine(machine);
    }

    private void tell(String what) {
        world.trace().tell("fault", what);
    }
}
