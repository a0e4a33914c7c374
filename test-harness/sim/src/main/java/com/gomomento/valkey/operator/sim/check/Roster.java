package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.valkey.Disk;
import com.gomomento.valkey.operator.sim.valkey.Persistence;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every server process that ever started, with its pod, its cluster and its shard. */
public final class Roster {

    private final Map<NodeId, Instance> byId = new LinkedHashMap<>();

    /**
     * One server process.
     *
     * @param pod the pod in which it ran
     * @param podUid UID of that pod
     * @param clusterUid UID of the cluster that owned the pod
     * @param shard the shard that the pod was created for
     * @param server the server
     */
    public record Instance(ObjectKey pod, String podUid, String clusterUid, ShardId shard, Server server) {

        /** True until the process ends, even while it is frozen. */
        public boolean exists() {
            return !server.hasEnded();
        }

        boolean sharesShardWith(Instance other) {
            return clusterUid().equals(other.clusterUid()) && shard().equals(other.shard());
        }

        Optional<Disk> disk() {
            return server().persistence().map(Persistence::disk);
        }

        @Override
        public String toString() {
            return pod.name() + " (" + server.id().value().substring(0, 8) + ")";
        }
    }

    /** Adds a process that has started. */
    public void started(Instance instance) {
        byId.put(instance.server().id(), instance);
    }

    /** Returns the process that has, or had, this id. */
    public Optional<Instance> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns all processes, running or not. */
    public Collection<Instance> all() {
        return byId.values();
    }

    /** Returns the processes of a cluster that have not ended. */
    public List<Instance> existing(String clusterUid) {
        return byId.values().stream()
                .filter(instance -> instance.clusterUid().equals(clusterUid) && instance.exists())
                .toList();
    }

    /** Returns the process in a pod, unless it has ended. */
    public Optional<Instance> inPod(String podUid) {
        return byId.values().stream()
                .filter(instance -> instance.podUid().equals(podUid) && instance.exists())
                .findFirst();
    }
}
