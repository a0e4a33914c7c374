package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ReaderPod;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Cuts the power of Kubernetes nodes, at once or at the worst moment of a change. */
final class PowerCuts {

    private final World world;
    private final VolumeUsers users;
    private final Set<String> dark = new TreeSet<>();
    private final List<Predicate<ValkeyAction>> atCommand = new ArrayList<>();
    private Optional<Dice> inRecovery = Optional.empty();
    private Optional<Partition> isolated = Optional.empty();
    private int absent;
    private boolean healed;

    PowerCuts(World world, VolumeUsers users) {
        this.world = world;
        this.users = users;
        world.api().listen(this::heard);
    }

    void heal() {
        healed = true;
        keepOperatorsOutside();
        List.copyOf(dark).forEach(this::restore);
    }

    void strike(Happening.Kind kind, Dice dice, Users others) {
        switch (kind) {
            case CUT_IN_RESHARDING -> {
                others.change(Happening.Kind.WISH_SHARDS, dice);
                // A call that moves keys takes some milliseconds, and an atomic migration a few hundred.
                cutAfter(ValkeyAction.MoveSlots.class, dice.chance(500) ? 150 : 1_500, dice);
            }
            case CUT_IN_ROLL -> {
                others.change(Happening.Kind.WISH_TEMPLATE, dice);
                cutAfter(dice.chance(500) ? ValkeyAction.Replicate.class : ValkeyAction.Failover.class, 2_000, dice);
            }
            case CUT_IN_FAILOVER -> {
                killPrimary(dice);
                cutWithin(dice.chance(500) ? 500 : 6_000, dice);
            }
            case MACHINE_AWAY -> keepAway(dice);
            default -> cut(dice);
        }
    }

    void commanded(ValkeyAction action) {
        atCommand.removeIf(cut -> cut.test(action));
    }

    private void cutAfter(Class<? extends ValkeyAction> command, int mostMillis, Dice dice) {
        atCommand.add(action -> {
            if (command.isInstance(action)) {
                cutWithin(mostMillis, dice);
            }
            return command.isInstance(action);
        });
    }

    private void cutWithin(int mostMillis, Dice dice) {
        world.timeline().after(dice.below(mostMillis), () -> {
            if (!healed && world.truth().faults().admits(1)) {
                world.invariants().faultAhead();
                cut(dice);
            }
        });
    }

    private void heard(ApiServer.Change change) {
        if (inRecovery.isPresent()
                && change.object().content() instanceof ReaderPod reader
                && !VolumeReader.isTrial(reader.claim())
                && reader.result().isPresent()) {
            cutWithin(8_000, inRecovery.get());
            inRecovery = Optional.empty();
        }
    }

    /** Returns the containers whose servers own slots. */
    static List<Machines.Container> primaries(World world) {
        return world.machines().containers().stream()
                .filter(container -> world.network()
                        .at(container.ip())
                        .filter(server -> !server.ownSlots().isEmpty())
                        .isPresent())
                .toList();
    }

    private void killPrimary(Dice dice) {
        List<Machines.Container> primaries = primaries(world);
        if (!primaries.isEmpty()) {
            Machines.Container victim = dice.pick(primaries);
            world.trace().tell("fault", "KILL_SERVER " + victim.pod().name());
            world.truth().faults().strike();
            world.machines().killContainer(victim, "Error", 137);
        }
    }

    private void cut(Dice dice) {
        boolean all = dice.chance(700);
        List<String> machines = new ArrayList<>();
        for (String machine : world.machines().up()) {
            if (all || dice.chance(500)) {
                machines.add(machine);
            }
        }
        if (!machines.isEmpty()) {
            world.truth().faults().strike();
        }
        machines.forEach(machine -> darken(machine, dice.between(1_000, 6_000)));
        if (all) {
            world.operators().forEach(operator -> operator.crash(dice.between(1_000, 6_000)));
        }
        if (dice.chance(400)) {
            inRecovery = Optional.of(dice);
        }
    }

    private void keepAway(Dice dice) {
        List<String> machines = world.machines().up();
        if (machines.isEmpty()) {
            return;
        }
        String away = dice.pick(machines);
        Runnable back = dice.chance(350) && world.network().partition().isEmpty() ? isolate(away) : leaveDark(away);
        machines.stream()
                .filter(machine -> !machine.equals(away))
                .forEach(machine -> darken(machine, dice.between(1_000, 6_000)));
        // It may outlast the other faults, so that the operator has to wait, or to go on without it.
        absent++;
        // The power cut is one fault, and the Kubernetes node that does not come back is another.
        world.truth().faults().strike();
        world.truth().faults().strike();
        world.truth().faults().lastsWhile(this::keepsAway);
        world.timeline().after(dice.between(30_000, 100_000), () -> {
            absent--;
            back.run();
        });
        if (dice.chance(500)) {
            world.timeline().after(dice.between(8_000, 25_000), () -> users.skipVolumesOn(away));
        }
    }

    /** True while a Kubernetes node is away for long. */
    boolean keepsAway() {
        return absent > 0;
    }

    private Runnable leaveDark(String machine) {
        world.trace().tell("fault", "POWER_CUT for long " + machine);
        world.machines().cutPower(machine);
        return () -> restore(machine);
    }

    /** To Kubernetes and to operators this looks like a power cut, but the servers run on. */
    private Runnable isolate(String machine) {
        world.trace().tell("fault", "CUT_MACHINE for long " + machine);
        Partition line = new Partition(
                world.machines().on(machine).stream()
                        .map(Machines.Container::ip)
                        .collect(Collectors.toSet()),
                Partition.Effect.DROP);
        world.network().divide(line);
        isolated = Optional.of(line);
        keepOperatorsOutside();
        world.machines().cutOff(machine, false);
        return () -> {
            isolated = Optional.empty();
            world.network().unite();
            world.operators().forEach(operator -> operator.commandWeather().unite());
            restore(machine);
        };
    }

    private void keepOperatorsOutside() {
        isolated.ifPresent(line ->
                world.operators().forEach(operator -> operator.commandWeather().divide(line, false)));
    }

    private void darken(String machine, long millis) {
        world.trace().tell("fault", "POWER_CUT " + machine);
        dark.add(machine);
        world.truth().faults().lastsFor(millis);
        world.machines().cutPower(machine);
        world.timeline().after(millis, () -> {
            if (dark.contains(machine)) {
                restore(machine);
            }
        });
    }

    private void restore(String machine) {
        dark.remove(machine);
        world.trace().tell("fault", machine + " has power again");
        world.machines().reconnect(machine);
    }
}
