package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Locale;

/**
 * Something that happens to the world from outside: a fault, or a user who changes a spec.
 *
 * @param atMillis when it happens
 * @param kind what happens
 * @param salt source of all random details; if another happening is left out, nothing changes in this one
 */
public record Happening(long atMillis, Kind kind, long salt) {

    /** Refuses a negative time. */
    public Happening {
        Check.atLeast("time in ms", 0, atMillis);
    }

    /** Kinds of happenings. */
    public enum Kind {
        /** A server process is killed. */
        KILL_SERVER,
        /** A server process is frozen for a while. */
        FREEZE_SERVER,
        /** Somebody deletes a pod, with or without a grace period. */
        DELETE_POD,
        /** The kubelet evicts a pod. */
        EVICT_POD,
        /** A Kubernetes node dies with everything on it. */
        KILL_MACHINE,
        /** A Kubernetes node, or only its kubelet, is cut off from everything for a while. Its containers go on running. */
        CUT_MACHINE,
        /** Two servers can't talk to each other for a while. */
        CUT_LINK,
        /** All pods of a cluster end at once. */
        KILL_ALL_SERVERS,
        /** More than half of a cluster's primaries end at once. */
        KILL_MAJORITY,
        /** A primary and all its replicas end at once. */
        KILL_SHARD,
        /** An operator ends and starts again. */
        CRASH_OPERATOR,
        /** An operator ends just after one of its next writes took effect. */
        CRASH_IN_WRITE,
        /** Calls of an operator to the API server get lost, before or after they took effect. */
        API_LOSSES,
        /** The API server refuses writes of an operator. */
        API_REFUSALS,
        /** The API server and its watches are slow for an operator. */
        API_SLOW,
        /** One of an operator's watches hears nothing for a while. */
        WATCH_DEAF,
        /** One of an operator's watches breaks and lists again. */
        WATCH_ANEW,
        /** Commands of an operator to servers get lost, before or after they took effect. */
        COMMAND_LOSSES,
        /** A quota prevents new pods for a while. */
        POD_QUOTA,
        /** No Kubernetes node has room for more pods for a while. */
        NO_ROOM,
        /** Images can't be pulled for a while. */
        NO_IMAGES,
        /** Somebody deletes a Service, ConfigMap, Secret or budget of a cluster. */
        DELETE_SUPPORT,
        /** Somebody deletes a ValkeyNode. */
        DELETE_RECORD,
        /** The user asks for other annotations on pods. */
        WISH_ANNOTATION,
        /** The user pauses a cluster for a while. */
        WISH_PAUSE,
        /** The user refers to a ValkeyConfig that does not exist, and corrects that later. */
        WISH_INVALID,
        /** The user deletes a cluster, and may create it again. */
        WISH_DELETE,
        /** The user asks for another number of replicas. */
        WISH_REPLICAS,
        /** The user asks for another number of shards. */
        WISH_SHARDS,
        /** The user asks for another configuration of the servers. */
        WISH_TEMPLATE,
        /** The user asks for a configuration with which no server starts, and corrects it later. */
        WISH_POISON,
        /** The user changes a directive that servers accept at run time, or asks for a value that they refuse. */
        WISH_DIRECTIVE,
        /** Somebody uses a client to make a replica take over, from its own primary or from that of another shard. */
        BY_HAND,
        /** Kubernetes nodes have little memory to spare for a while. Kubelets defer resizes that need more. */
        NO_MEMORY,
        /** Kubelets take long to resize pods for a while. */
        RESIZES_LATE,
        /** Kubernetes nodes can't give pods more memory for a while. */
        RESIZES_REFUSED,
        /** The user asks for servers with another size. */
        WISH_MEMORY,
        /** A primary lives but shows signs of death: its connections end, a firewall refuses for it, or its replicas lose it. */
        FALSE_ALARM,
        /** The user asks for other ACL users, perhaps with a rule that servers refuse, and corrects that later. */
        WISH_USERS,
        /** Somebody changes ACL users by hand, on a server or in the Secret. */
        TAMPER_WITH_USERS,
        /** A Kubernetes node is cordoned or tainted for removal, its pods are evicted as fast as their budgets allow, and it comes back when it is empty. */
        DRAIN_MACHINE,
        /** A Node is deleted while its servers run on. The garbage collector calls its pods Failed, and then deletes them. */
        DELETE_NODE,
        /**
         * The pods of a Kubernetes node can't reach the others for a while. Each operator is on either side, and all kubelets go on reporting. */
        PARTITION,
        /** The user opens a cluster to clients outside of Kubernetes, or closes it again. */
        WISH_OUTSIDE,
        /** The user creates a ValkeyBackup. */
        WISH_BACKUP,
        /** The user changes the retention or {@code onShardLoss}, or annotates or deletes a ValkeyBackup. */
        WISH_RETENTION,
        /** The next mover is killed or refuses its task, or somebody deletes its pod. */
        END_MOVER,
        /** The kubelet of the next mover is cut off for a while. Its process may be frozen, and its pod may be deleted. */
        ZOMBIE_MOVER,
        /** A primary or a whole shard ends while the next mover works on it, or just when that is done. */
        KILL_UNDER_MOVER,
        /** The store does not answer for a while. */
        STORE_DOWN,
        /** The upload of the next backup crawls. After all faults have ended, it still does until the cluster is repaired. */
        STORE_SLOW,
        /** Somebody deletes all pods of a cluster. */
        DELETE_ALL_PODS,
        /** All or some Kubernetes nodes lose their power for some seconds, perhaps once more during the recovery. */
        POWER_CUT,
        /** The user asks for another number of shards, and the power is cut while slots move. */
        CUT_IN_RESHARDING,
        /** The user asks for another configuration, and the power is cut when a replica joins or takes over. */
        CUT_IN_ROLL,
        /** A server is killed, and the power is cut during the failover or some seconds after it. */
        CUT_IN_FAILOVER,
        /** All Kubernetes nodes lose their power, and one stays away for long. The user may skip its volumes. */
        MACHINE_AWAY,
        /** The user adds or removes {@code spec.storage}, or changes one of its fields. */
        WISH_STORAGE,
        /** The user deletes a cluster and creates it again, perhaps with another number of shards. */
        WISH_AGAIN,
        /** New claims stay Pending for a while, or a quota prevents them. */
        NO_VOLUMES,
        /** All servers rewrite their append-only files. */
        REWRITE_FILES,
        /** All Kubernetes nodes have a taint that keeps new pods away for a while, as when a network agent starts. */
        TAINT_MACHINES,
        /** A kubelet announces that its Kubernetes node shuts down, and ends all servers without deleting their pods. */
        SHUT_DOWN_MACHINE,
        /** An operator is short of processor time for a while, and reads some or all answers of servers too late. */
        STARVE_OPERATOR,
        /** For the whole world: operators roll shared changes out to one cluster after the other. */
        ROLLOUTS_IN_TURN,
        /** For the whole world: Kubernetes nodes and volumes are in zones, and the pods of a shard must be spread over them. */
        ZONES_REQUIRED,
        /** For the whole world: a quota has room for the clusters and for one more pod. */
        TIGHT_QUOTA,
        /** The disk of a server is full for a while. The user may ask for another number of shards just then. */
        FULL_DISK,
        /** The user asks for a newer version of Valkey, or for an older one and corrects that later. */
        WISH_VERSION,
        /** The user adds a module to all ValkeyImages, perhaps under a wrong name at first. */
        WISH_MODULE,
        /** The user asks a running cluster to go back to a backup. */
        WISH_RESTORE,
        /** The process of a primary is killed. */
        KILL_PRIMARY,
        /** The process of a primary is frozen for a while. */
        FREEZE_PRIMARY,
        /** The Kubernetes node of a primary is cut off from everything but its clients for a while. */
        CUT_PRIMARY_OFF,
        /** As {@link #PARTITION}, around the Kubernetes node of a primary. */
        PARTITION_PRIMARY,
        /** The Kubernetes node of a primary has no power for a while. */
        POWER_OFF_PRIMARY,
        /** The Kubernetes node of a primary dies for good. */
        KILL_PRIMARY_MACHINE,
        /** As {@link #KILL_PRIMARY_MACHINE}, and the operator that leads dies with that Kubernetes node. */
        KILL_LEAD_WITH_PRIMARY,
        /** The operator that leads stands still for a while, usually after one of its next writes. The rest of that step comes late. */
        PAUSE_LEAD,
        /** The operator that leads reaches no server for a while. */
        CUT_LEAD_OFF,
        /** The operator that leads cannot reach the API server for a while. */
        LEAD_LOSES_API,
        /** The operator that leads gets SIGTERM, and a new pod takes its place. */
        REPLACE_LEAD;

        /** True for a fault that counts at the time of its happening. Other faults look for a victim or wait for their moment first. */
        boolean strikesAtOnce() {
            return switch (this) {
                case KILL_SERVER,
                        FREEZE_SERVER,
                        DELETE_POD,
                        EVICT_POD,
                        KILL_MACHINE,
                        CUT_MACHINE,
                        CUT_LINK,
                        KILL_ALL_SERVERS,
                        KILL_MAJORITY,
                        KILL_SHARD,
                        CRASH_OPERATOR,
                        API_LOSSES,
                        API_REFUSALS,
                        API_SLOW,
                        WATCH_DEAF,
                        WATCH_ANEW,
                        COMMAND_LOSSES,
                        POD_QUOTA,
                        NO_ROOM,
                        NO_IMAGES,
                        DELETE_SUPPORT,
                        DELETE_RECORD,
                        NO_MEMORY,
                        RESIZES_LATE,
                        RESIZES_REFUSED,
                        FALSE_ALARM,
                        DRAIN_MACHINE,
                        DELETE_NODE,
                        PARTITION,
                        DELETE_ALL_PODS,
                        NO_VOLUMES,
                        TAINT_MACHINES,
                        SHUT_DOWN_MACHINE,
                        STARVE_OPERATOR -> true;
                default -> false;
            };
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.3f s %s", atMillis / 1000.0, kind);
    }
}
