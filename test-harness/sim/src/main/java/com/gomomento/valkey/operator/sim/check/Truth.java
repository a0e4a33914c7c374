package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.SimKubernetesPort;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The models of one world, for everything that checks them.
 *
 * @param timeline virtual time
 * @param api the objects in Kubernetes
 * @param machines the containers that really run
 * @param network the servers
 * @param roster pod, cluster and shard of each server
 * @param faults the faults so far
 */
public record Truth(
        Timeline timeline, ApiServer api, Machines machines, ValkeyNetwork network, Roster roster, FaultCount faults) {

    private static final Duration CONFIRMING = Duration.ofSeconds(10);

    /** Creates the truth of a world that has had no fault yet. */
    public Truth(Timeline timeline, ApiServer api, Machines machines, ValkeyNetwork network, Roster roster) {
        this(timeline, api, machines, network, roster, new FaultCount(timeline));
    }

    /** Returns the highest tier that the world has reached so far. It never falls. */
    public Tier tier() {
        return faults.tier();
    }

    /** Returns the ValkeyClusters that exist. */
    public List<Stored> clusters() {
        return api.list(Kind.CLUSTER);
    }

    /** Returns the ValkeyCluster with this UID, if it exists. */
    public Optional<Stored> cluster(String uid) {
        return clusters().stream().filter(cluster -> cluster.uid().equals(uid)).findFirst();
    }

    /** Returns the objects of one kind that a ValkeyCluster owns. */
    public List<Stored> owned(Kind kind, String clusterUid) {
        return api.list(kind).stream()
                .filter(object -> object.ownedBy(clusterUid))
                .toList();
    }

    /** Returns the objects by which clients find a cluster. */
    public ClientObjects clientObjects(String clusterUid) {
        return SimKubernetesPort.clientObjects(
                Stream.of(Kind.SERVICE, Kind.CONFIG_MAP).flatMap(kind -> owned(kind, clusterUid).stream()));
    }

    /**
     * True if a pod should have ended more than 10 s ago, but nobody can confirm it: its Kubernetes node is dead or cut off. A
     * cluster can be complete without such a pod, and without one that only the garbage collector calls Failed.
     */
    public boolean remnant(Stored pod) {
        return (pod.pod().state().finished() && machines.leftBehind(pod.uid()))
                || pod.deadline()
                        .filter(deadline -> deadline.plus(CONFIRMING).isBefore(timeline.now()))
                        .isPresent();
    }

    /** True if the user skips the volume of a pod whose Kubernetes node is cut off from everything, or has deleted its cluster. */
    boolean isGivenUp(Stored pod) {
        return machines.isIsolated(pod.uid())
                && pod.owner()
                        .flatMap(this::cluster)
                        .map(cluster -> pod.pod()
                                .claim()
                                .filter(cluster.cluster().spec().data().skipped()::contains)
                                .isPresent())
                        .orElse(true);
    }

    /** True if the pod of a process still exists, whether the process runs or not. */
    public boolean podExists(Roster.Instance process) {
        return api.get(process.pod())
                .filter(pod -> pod.uid().equals(process.podUid()))
                .isPresent();
    }

    /**
     * True if an operator can know of a process. It can if the pod exists. It also can if the ValkeyNode exists and the
     * Kubernetes node could be reached when the pod was deleted.
     */
    public boolean isKnown(Roster.Instance process) {
        boolean recorded = api.get(new ObjectKey(
                        Kind.NODE, process.pod().namespace(), process.pod().name()))
                .isPresent();
        return podExists(process) || (recorded && !machines.deletedUnseen(process.podUid()));
    }

    /** True if an operator chooses to disturb a primary. One whose pod is being deleted, or whose Kubernetes node shuts down, ends whatever the operator does. */
    public boolean isVoluntary(ValkeyAction.Failover failover) {
        return failover.mode() != ValkeyAction.Failover.Mode.TAKEOVER
                && roster.find(failover.primary())
                        .filter(primary -> machines.shutsDown(primary.podUid()))
                        .isEmpty()
                && roster.find(failover.primary())
                        .flatMap(primary -> api.get(primary.pod()))
                        .flatMap(Stored::deadline)
                        .filter(deadline -> deadline.plusSeconds(2).isAfter(timeline.now()))
                        .isEmpty();
    }

    /** True if the pod of a process exists and is not Terminating. */
    public boolean podStays(Roster.Instance process) {
        return api.get(process.pod())
                .filter(pod -> pod.uid().equals(process.podUid())
                        && !pod.terminating()
                        && !pod.pod().state().finished())
                .isPresent();
    }

    /**
     * True if a process reaches at most half of the slot owners in its cluster. It counts itself if it owns slots. A process
     * with only some of the slots that another has is no owner: it was elected before it knew its primary's slots.
     */
    public boolean cutOff(Roster.Instance process) {
        List<Roster.Instance> claimants = roster.existing(process.clusterUid()).stream()
                .filter(other -> !ownSlots(other.server()).isEmpty())
                .toList();
        List<Roster.Instance> owners = claimants.stream()
                .filter(one -> claimants.stream().noneMatch(other -> hasMore(other, one)))
                .toList();
        // A primary that was replaced behind a cut has no vote beside its successor's.
        long reached = votes(owners.stream()
                .filter(owner -> owner.equals(process) || network.reaches(process.server(), owner.server())));
        return !owners.isEmpty() && 2 * reached <= votes(owners.stream());
    }

    private static long votes(Stream<Roster.Instance> owners) {
        return owners.map(owner -> ownSlots(owner.server())).distinct().count();
    }

    private static boolean hasMore(Roster.Instance process, Roster.Instance than) {
        SlotSet slots = ownSlots(process.server());
        SlotSet part = ownSlots(than.server());
        return slots.containsAll(part) && !slots.equals(part);
    }

    /** True if the Kubernetes node of a process is cut off from everything. */
    public boolean isIsolated(Roster.Instance process) {
        return machines.isIsolated(process.podUid());
    }

    /** Returns the slots that a process considers its own, even if it does not serve them now. */
    public static SlotSet ownSlots(Server server) {
        return server.ownSlots();
    }

    /** Returns the slots that clients of a cluster can use now. */
    public SlotSet served(String clusterUid) {
        return SlotSet.union(roster.existing(clusterUid).stream()
                .map(instance -> instance.server().serves())
                .toList());
    }

    /** True if an operator may take a cluster for one that is to hibernate. Its watch may be late, and an Invalid cluster keeps its last spec. */
    boolean hibernates(String clusterUid) {
        return cluster(clusterUid)
                .map(Stored::cluster)
                .filter(cluster -> cluster.status()
                                .flatMap(ClusterStatus::specInForce)
                                .filter(stored -> stored.declaration().hibernate())
                                .isPresent()
                        || cluster.spec()
                                .data()
                                .own()
                                .sleep()
                                .filter(sleep ->
                                        sleep.hibernate() || timeline.nowMillis() - sleep.sinceMillis() < 30_000)
                                .isPresent())
                .isPresent();
    }
}
