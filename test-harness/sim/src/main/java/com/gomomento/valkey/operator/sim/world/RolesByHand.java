package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.Standalone;
import java.util.List;
import java.util.function.BooleanSupplier;

/** People who change the roles of servers with a client. */
final class RolesByHand {

    private final World world;
    private final BooleanSupplier healed;

    RolesByHand(World world, BooleanSupplier healed) {
        this.world = world;
        this.healed = healed;
    }

    /**
     * Somebody uses a client by hand while all seems well. It does no harm at once, but may move a replica to a shard
     * where it does not belong.
     */
    void strike(Dice dice) {
        List<Stored> clusters = world.truth().clusters();
        if (clusters.isEmpty()) {
            return;
        }
        List<Roster.Instance> processes =
                world.roster().existing(dice.pick(clusters).uid());
        List<Roster.Instance> replicas =
                processes.stream().filter(process -> !owns(process)).toList();
        if (replicas.isEmpty() || !replicas.stream().allMatch(process -> followsAServer(process, processes))) {
            return;
        }
        Roster.Instance replica = dice.pick(replicas);
        world.truth().faults().byHand();
        if (replica.server().standalone().isPresent()) {
            onStandalone(dice.pick(processes), dice);
            return;
        }
        List<Roster.Instance> others = processes.stream()
                .filter(process -> !process.shard().equals(replica.shard()) && owns(process))
                .toList();
        if (others.isEmpty() || dice.chance(400)) {
            takeOver(replica);
            return;
        }
        Roster.Instance other = dice.pick(others);
        world.invariants().touched(replica);
        tell("somebody has " + replica + " follow " + other + ": "
                + replica.server().replicate(other.server().id()).text());
        world.timeline().after(dice.between(500, 8_000), () -> {
            if (!healed.getAsBoolean()) {
                takeOver(replica);
            }
        });
    }

    /** Somebody promotes a standalone replica, makes a server follow an address at which nothing listens, or erases the note of the primary. */
    private void onStandalone(Roster.Instance process, Dice dice) {
        Standalone server = process.server().standalone().orElseThrow();
        world.invariants().touched(process);
        if (dice.chance(400)) {
            tell("somebody has " + process + " follow nobody's address");
            server.replicaOf("192.0.2.1");
        } else if (owns(process)) {
            tell("somebody erases the note of " + process);
            server.note("");
        } else {
            tell("somebody promotes " + process);
            server.lead();
        }
    }

    private void takeOver(Roster.Instance replica) {
        Reply answer = replica.server().failover(Server.Failover.GRACEFUL);
        world.invariants().touched(replica);
        tell("somebody has " + replica + " take over: " + answer.text());
    }

    private static boolean owns(Roster.Instance process) {
        return !Truth.ownSlots(process.server()).isEmpty();
    }

    /**
     * True if this process is in sync with a primary that answers. Otherwise the change by hand could remove the last
     * copy of a shard.
     */
    private static boolean followsAServer(Roster.Instance process, List<Roster.Instance> processes) {
        return process.server().answers()
                && processes.stream()
                        .filter(primary -> primary.server().answers())
                        .anyMatch(primary -> process.server().inSyncWith(primary.server()));
    }

    private void tell(String what) {
        world.trace().tell("fault", what);
    }
}
