package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Containers;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.List;
import java.util.Optional;

/** Connects the containers that the kubelets run to the servers in them. */
record ServerContainers(World world) implements Containers {

    @Override
    public Optional<PodView.Exit> start(String ip, Stored pod, String serverConfig) {
        return new ServerStarter(world).start(ip, pod, serverConfig);
    }

    @Override
    public boolean resize(String ip, Limits limits) {
        return world.network().at(ip).filter(server -> server.limit(limits)).isPresent();
    }

    @Override
    public String log(String ip) {
        return world.network().at(ip).map(Server::log).orElse("");
    }

    @Override
    public boolean terminate(String ip) {
        world.network().at(ip).ifPresent(Server::terminate);
        return world.network().at(ip).filter(Server::isFrozen).isEmpty();
    }

    @Override
    public void stop(String ip) {
        world.network().at(ip).ifPresent(server -> {
            world.roster().find(server.id()).ifPresent(world.invariants()::ending);
            world.network().kill(server);
            closePorts(server);
            world.trace().tell("kubelet", "process at " + ip + " has ended");
        });
    }

    /** Ends the container of a server that has exited by itself. */
    void exit(Server server) {
        world.roster()
                .find(server.id())
                .flatMap(process -> world.machines().container(process.podUid()))
                .ifPresent(container -> world.machines().killContainer(container, "Completed", 0));
    }

    /** A dead Kubernetes node closes no connection. On others, some sandboxes are gone before anybody has tried their ports. */
    private void closePorts(Server server) {
        boolean machineLives = world.roster()
                .find(server.id())
                .flatMap(process -> world.api().get(process.pod()))
                .flatMap(pod -> pod.pod().state().machine())
                .map(world.machines().up()::contains)
                .orElse(true);
        if (machineLives) {
            long millis = new Dice(world.timeline().nowMillis()).pick(List.of(0L, 5L, 300L, 1_000L));
            world.network().ports().close(server.ip(), millis);
        }
    }
}
