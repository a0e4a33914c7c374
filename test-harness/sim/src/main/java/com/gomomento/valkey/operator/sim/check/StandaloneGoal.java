package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that the servers and the Services of a standalone cluster are as they should be. */
final class StandaloneGoal {
    private StandaloneGoal() {}

    /** Returns what is wrong with these servers. */
    static Optional<String> ofServers(List<Roster.Instance> processes) {
        List<Roster.Instance> primaries = processes.stream()
                .filter(process -> !process.server().serves().isEmpty())
                .toList();
        if (primaries.size() != 1) {
            return Optional.of("its primaries are " + primaries);
        }
        Roster.Instance primary = primaries.getFirst();
        return processes.stream()
                .filter(process -> !process.equals(primary) && !process.server().inSyncWith(primary.server()))
                .findFirst()
                .map(process -> process + " is not in sync with " + primary);
    }

    /** Returns the first Service that is missing, or leads to other pods than it should. */
    static Optional<String> ofServices(Truth truth, Stored cluster) {
        ClientObjects objects = truth.clientObjects(cluster.uid());
        for (ServiceName name : List.of(ServiceName.PRIMARY, ServiceName.REPLICAS)) {
            Set<String> wanted = truth.roster().existing(cluster.uid()).stream()
                    .filter(process -> process.server().serves().isEmpty() == (name == ServiceName.REPLICAS))
                    .map(process -> process.server().ip())
                    .collect(Collectors.toSet());
            Set<String> named = objects.slice(name)
                    .map(slice -> Set.copyOf(slice.pods().values()))
                    .orElse(Set.of());
            if (!named.equals(wanted)
                    || !objects.service(name)
                            .map(ClientObject.Service::options)
                            .equals(Optional.of(cluster.cluster().spec().reach().service()))) {
                return Optional.of("its Service " + name + " is " + objects.service(name) + " and leads to " + named
                        + " in place of " + wanted);
            }
        }
        return Optional.empty();
    }
}
