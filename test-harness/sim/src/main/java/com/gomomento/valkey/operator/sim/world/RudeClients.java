package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Optional;

/** Clients that harm their servers, in worlds with {@link Trait#RUDE_CLIENTS}. They have dice of their own. */
final class RudeClients {

    /** By then the operator has ended a script, unless its server has the only copy of its data. */
    static final long SCRIPT_MILLIS = 120_000;

    /** A leak takes all room that the operator makes for this long, and keeps its connections for ever. */
    private static final long GREEDY_MILLIS = 20_000;

    private static final long ASK_AGAIN_MILLIS = 500;

    private final World world;

    RudeClients(World world) {
        this.world = world;
    }

    void begin() {
        if (!world.scenario().has(Trait.RUDE_CLIENTS)) {
            return;
        }
        Dice dice = new Dice(world.scenario().seed() ^ 0x70de);
        long end = Math.max(1, world.scenario().healMillis() - 1);
        Dice ofLeak = dice.split();
        Dice ofScript = dice.split();
        if (dice.chance(600)) {
            world.timeline()
                    .after(
                            dice.between(0, end),
                            () -> victim(ofLeak)
                                    .ifPresent(server -> leak(server, ofLeak.chance(500) ? GREEDY_MILLIS : 0)));
        }
        if (dice.chance(600)) {
            world.timeline().after(dice.between(0, end), () -> strike(ofScript));
        }
    }

    private Optional<Server> victim(Dice dice) {
        List<Server> primaries = world.network().running().stream()
                .filter(server -> !server.serves().isEmpty())
                .toList();
        return primaries.isEmpty() ? Optional.empty() : Optional.of(dice.pick(primaries));
    }

    void leak(Server server, long greedyMillis) {
        world.trace().tell("fault", "a client leaks connections on " + server);
        world.count("leak of connections");
        server.rudeClient().leak();
        for (long millis = ASK_AGAIN_MILLIS; millis <= greedyMillis; millis += ASK_AGAIN_MILLIS) {
            world.timeline().after(millis, server.rudeClient()::leak);
        }
    }

    private void strike(Dice dice) {
        if (world.truth().faults().admits(1)) {
            victim(dice).ifPresent(server -> runScript(server, dice.chance(600)));
        } else if (world.timeline().nowMillis() + ASK_AGAIN_MILLIS
                < world.scenario().healMillis()) {
            world.timeline().after(ASK_AGAIN_MILLIS, () -> strike(dice));
        }
    }

    void runScript(Server server, boolean writes) {
        world.invariants().faultAhead();
        world.truth().faults().strike();
        world.trace().tell("fault", "a script that " + (writes ? "writes" : "reads") + " blocks " + server);
        world.count("endless script");
        server.rudeClient().runScript(writes);
        world.truth()
                .faults()
                .lastsWhile(() -> !server.hasEnded() && server.rudeClient().runsScript());
        world.timeline().after(SCRIPT_MILLIS, server.rudeClient()::endScript);
    }
}
