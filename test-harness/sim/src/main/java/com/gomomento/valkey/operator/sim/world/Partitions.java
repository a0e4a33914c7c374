package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Partition.Effect;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Cuts the pods of one Kubernetes node off from all others, with each operator on either side. Kubernetes notices nothing. */
final class Partitions {

    private final World world;
    private final Set<String> inside = new HashSet<>();
    private String machine = "";

    Partitions(World world) {
        this.world = world;
        // Pods that start during a partition are on the side of their Kubernetes node, whoever had their address
        // before.
        world.api().listen(change -> {
            if (world.network().partition().isPresent() && change.object().key().kind() == Kind.POD) {
                place(change.object().pod().state());
            }
        });
    }

    private void place(Content.PodState pod) {
        if (pod.finished()) {
            return;
        }
        pod.ip().ifPresent(ip -> {
            if (pod.machine().equals(Optional.of(machine))) {
                inside.add(ip);
            } else {
                inside.remove(ip);
            }
        });
    }

    /** Begins a partition unless there is one, and returns what ends it. */
    Runnable begin(Dice dice) {
        if (world.network().partition().isPresent() || world.machines().up().isEmpty()) {
            return () -> {};
        }
        return around(dice.pick(world.machines().up()), dice);
    }

    /** Same, around this Kubernetes node. */
    Runnable around(String name, Dice dice) {
        return divide(
                name,
                dice.pick(List.of(Effect.RESET, Effect.RESET, Effect.DROP, Effect.STALL)),
                () -> dice.chance(600));
    }

    /**
     * Drops all packets of a Kubernetes node, also those of its kubelet, and returns what ends that. All operators are outside. Nobody
     * deletes the Node, so it comes back with its volumes.
     */
    Runnable cutOff(String name) {
        Runnable unite = divide(name, Effect.DROP, () -> false);
        world.machines().cutOff(name, false);
        return () -> {
            unite.run();
            world.machines().reconnect(name);
        };
    }

    private Runnable divide(String name, Effect effect, BooleanSupplier operatorIsInside) {
        if (world.network().partition().isPresent()) {
            return () -> {};
        }
        machine = name;
        inside.clear();
        world.machines().on(machine).forEach(container -> inside.add(container.ip()));
        Partition line = new Partition(inside, effect);
        world.trace().tell("fault", "PARTITION " + line.effect() + " around " + machine);
        world.network().divide(line);
        Set<Boolean> sides = new HashSet<>();
        for (OperatorHost operator : world.operators()) {
            boolean within = operatorIsInside.getAsBoolean();
            sides.add(within);
            world.trace().tell("fault", "an operator is " + (within ? "on " : "not on ") + machine);
            operator.commandWeather().divide(line, within);
        }
        world.machines().hide(other -> sides.contains(!other.equals(machine)));
        if (line.effect() == Effect.RESET) {
            world.network().running().forEach(server -> world.network().ports().hangUp(server.ip()));
        }
        return () -> end(line);
    }

    private void end(Partition line) {
        if (world.network().partition().filter(line::equals).isPresent()) {
            world.trace().tell("fault", "the partition is over");
            world.network().unite();
            world.machines().hide(_ -> false);
            world.operators().forEach(operator -> operator.commandWeather().unite());
        }
    }
}
