package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;

/** Kills every server that holds more memory than its container may, as the kernel of its Kubernetes node does. */
final class Kernel {

    private final World world;

    Kernel(World world) {
        this.world = world;
    }

    void look() {
        for (Server server : List.copyOf(world.network().running())) {
            if (server.exceedsItsMemory()) {
                world.roster().find(server.id()).ifPresent(process -> {
                    world.trace().tell("kernel", "kills " + process + ", which is out of memory");
                    world.count(Sometimes.KILLED_FOR_MEMORY);
                    world.invariants().outOfMemory(process);
                    world.truth().faults().strike();
                    world.machines()
                            .container(process.podUid())
                            .ifPresent(container -> world.machines().killContainer(container, "OOMKilled", 137));
                });
            }
        }
    }
}
