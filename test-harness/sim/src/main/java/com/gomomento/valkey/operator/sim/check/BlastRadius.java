package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * S12: an operator starts no planned failover and deletes no healthy pod while its last disruption lasts. It lasts
 * until the old process has ended and the others are in sync with one primary. A majority of the primaries must keep
 * serving.
 *
 * <p>These cases are exempt, because nothing can be lost:
 *
 * <ol>
 *   <li>shards that are being removed
 *   <li>surplus members, and members without a copy
 *   <li>clusters that own no slots yet
 *   <li>members that most primaries can't reach
 *   <li>primaries that are lost with their Kubernetes node, although their pods are still Ready
 * </ol>
 *
 * <p>A partition ends no disruption. It excuses only a replica that had got in sync with its primary before it was cut off from it.
 */
public final class BlastRadius extends Invariant {

    private static final long RECENT_MILLIS = 20_000;

    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    /** An operator notices a server that hangs only when a question times out. */
    private static final long IN_FLIGHT_MILLIS = 1_000;

    /** The last disruption, by UID of the cluster and then by operator. */
    private final Map<String, Map<String, Disruption>> last = new TreeMap<>();

    private final NodeLosses nodeLosses;

    private String operator = "";

    /** When each primary ended that served until then. */
    private final Map<Roster.Instance, Long> servedUntil = new HashMap<>();

    /** UIDs of the pods that an operator deleted. */
    private final Set<String> deletedByOperator = new HashSet<>();

    /** The primary with which each replica of a disturbed shard was in sync when a fault last came. Both are UIDs of pods. */
    private final Map<String, String> syncedWith = new HashMap<>();

    /** The engine gives up a planned failover after this time. */
    private static final long HANDOVER_MILLIS = 5_000;

    /**
     * A disruption by an operator.
     *
     * @param shard the disturbed shard
     * @param atMillis when it happened
     * @param handover the planned failover, if it was one
     * @param successions how often the disturbed process had become a primary before
     * @param members the members of the shard at that time: UIDs of the pods whose servers owned slots or followed a
     *     primary
     */
    private record Disruption(
            int shard, long atMillis, Optional<ValkeyAction.Failover> handover, int successions, Set<String> members) {}

    /** Checks the world that {@code truth} shows. */
    public BlastRadius(Truth truth) {
        super("S12 Blast radius", truth, Tier.ONE);
        this.nodeLosses = new NodeLosses(truth);
    }

    @Override
    public void acting(String name) {
        operator = name;
    }

    /**
     * Forgets disruptions of shards that are no longer in the spec. A shard that is added again later starts afresh.
     */
    @Override
    public void moment() {
        nodeLosses.look();
        last.forEach((clusterUid, disruptions) -> disruptions
                .values()
                .removeIf(disruption -> truth().cluster(clusterUid)
                        .filter(cluster ->
                                disruption.shard() < cluster.cluster().shards())
                        .isEmpty()));
    }

    @Override
    public void faultAhead() {
        last.forEach((clusterUid, disruptions) -> disruptions.values().stream()
                .filter(disruption -> truth().timeline().nowMillis() - disruption.atMillis() < RECENT_MILLIS)
                .forEach(disruption -> noteSyncs(shard(clusterUid, disruption.shard()))));
    }

    private void noteSyncs(List<Roster.Instance> shard) {
        for (Roster.Instance replica : shard) {
            shard.stream()
                    .filter(primary -> replica.server().inSyncWith(primary.server()))
                    .forEach(primary -> syncedWith.put(replica.podUid(), primary.podUid()));
        }
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        deleted(verb, before).ifPresent(process -> deletedByOperator.add(process.podUid()));
        deleted(verb, before)
                .filter(process -> truth().api().vouchesFor(before)
                        && process.server().awakeFor(UNSEEN_MILLIS)
                        && !truth().cutOff(process)
                        && !nodeLosses.isLost(process, before)
                        && !makesRoom(process))
                .ifPresent(process -> disrupt(
                        process, Optional.empty(), "deletes pod " + before.key().name()));
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Failover failover && truth().isVoluntary(failover)) {
            truth().roster()
                    .find(server.id())
                    .ifPresent(process -> disrupt(process, Optional.of(failover), "lets " + process + " take over"));
        }
    }

    @Override
    public void ending(Roster.Instance instance) {
        if (!instance.server().serves().isEmpty() && !deletedByOperator.contains(instance.podUid())) {
            servedUntil.put(instance, truth().timeline().nowMillis());
        }
        // The operator need not wait for the effects of a fault, or of a user who deletes a pod.
        boolean byFault = !deletedByOperator.contains(instance.podUid());
        if (byFault) {
            last.remove(instance.clusterUid());
        }
    }

    private void disrupt(Roster.Instance process, Optional<ValkeyAction.Failover> handover, String deed) {
        Optional<Stored> cluster = truth().cluster(process.clusterUid());
        if (cluster.isEmpty()
                || cluster.get().cluster().formedAt().isEmpty()
                || idle(process)
                || process.shard().index() >= cluster.get().cluster().shards()
                || (handover.isEmpty() && surplus(cluster.get(), process))) {
            return;
        }
        long now = truth().timeline().nowMillis();
        Map<String, Disruption> disruptions = last.computeIfAbsent(process.clusterUid(), unknown -> new TreeMap<>());
        Optional<Disruption> disturbed = disruptions.entrySet().stream()
                // Ignore what another operator did less than 3 s ago, because this operator can't know it yet.
                .filter(entry -> entry.getKey().equals(operator)
                        || now - entry.getValue().atMillis() >= UNSEEN_MILLIS)
                .map(Map.Entry::getValue)
                .filter(earlier -> now - earlier.atMillis() < RECENT_MILLIS)
                .filter(earlier -> earlier.shard() != process.shard().index()
                        && earlier.shard() < cluster.get().cluster().shards())
                .filter(earlier -> handsOver(earlier) || !settled(process.clusterUid(), earlier))
                .findFirst();
        check(
                disturbed.isEmpty(),
                "an operator " + deed + " while shard "
                        + disturbed.map(Disruption::shard).orElse(0) + " has not recovered from the last disruption");
        Set<String> members = shard(process.clusterUid(), process.shard().index()).stream()
                .filter(member -> owns(member)
                        || member.server().report().self().primary().isPresent())
                .map(Roster.Instance::podUid)
                .collect(Collectors.toSet());
        disruptions.put(
                operator,
                new Disruption(
                        process.shard().index(), now, handover, process.server().successions(), members));
        checkMajority(process, deed);
    }

    /**
     * True while a requested failover may still happen. Until then its shard looks untouched. False once the replica
     * has taken over, or follows another primary, for instance after two requests at once.
     */
    private boolean handsOver(Disruption earlier) {
        return truth().timeline().nowMillis() - earlier.atMillis() < HANDOVER_MILLIS
                && earlier.handover()
                        .filter(handover -> truth().roster()
                                .find(handover.nodeId())
                                .filter(heir -> heir.server().answers() && truth().podStays(heir))
                                .filter(heir -> heir.server().successions() == earlier.successions())
                                .flatMap(heir -> heir.server().report().self().primary())
                                .equals(Optional.of(handover.primary())))
                        .isPresent();
    }

    /** True if a replica goes so that a shard without a live copy can start from its volume. That may be what the quorum lacks. */
    private boolean makesRoom(Roster.Instance process) {
        return !owns(process)
                && truth().api().list(Kind.CLAIM).stream()
                        .filter(claim -> shard(
                                        process.clusterUid(),
                                        claim.claim().shard().index())
                                .stream()
                                .noneMatch(BlastRadius::owns))
                        .anyMatch(claim -> claim.claim()
                                .annotations()
                                .getOrDefault(Markers.PREFIX + "room-made", "")
                                .startsWith(process.podUid() + " "));
    }

    private boolean surplus(Stored cluster, Roster.Instance process) {
        var spec = cluster.cluster().spec();
        long members = truth().owned(Kind.POD, process.clusterUid()).stream()
                .filter(pod -> pod.pod().shard().equals(process.shard()) && !pod.terminating())
                .filter(pod -> !pod.pod().state().finished())
                .count();
        return members >= 1 + spec.replicasPerShard() && !owns(process);
    }

    /**
     * True if the shard loses nothing with this process: no member owns slots, or this one owns none and has no copy in
     * sync. The shard may be one that is being removed and is still in an invalid spec.
     */
    private boolean idle(Roster.Instance process) {
        List<Roster.Instance> owners = shard(
                        process.clusterUid(), process.shard().index())
                .stream()
                .filter(BlastRadius::owns)
                .toList();
        return owners.isEmpty()
                || (!owns(process)
                        && (process.server().keys().isEmpty()
                                || owners.stream()
                                        .noneMatch(owner -> process.server().inSyncWith(owner.server()))));
    }

    private static boolean owns(Roster.Instance process) {
        return !Truth.ownSlots(process.server()).isEmpty();
    }

    private List<Roster.Instance> shard(String clusterUid, int index) {
        return truth().roster().existing(clusterUid).stream()
                .filter(process -> process.shard().index() == index)
                .toList();
    }

    /**
     * True if all members that the shard had when it was disturbed are in sync with its primary. Also true if a process
     * is frozen or a user has deleted a pod. The operator need not wait for the effects of faults.
     */
    private boolean settled(String clusterUid, Disruption earlier) {
        List<Roster.Instance> all = shard(clusterUid, earlier.shard());
        boolean deletedByUser = all.stream()
                .anyMatch(process -> !truth().podStays(process) && !deletedByOperator.contains(process.podUid()));
        List<Roster.Instance> processes = all.stream().filter(truth()::podStays).toList();
        if (deletedByUser
                || processes.stream().anyMatch(process -> !process.server().answers())) {
            return true;
        }
        List<Roster.Instance> owners =
                processes.stream().filter(BlastRadius::owns).toList();
        long primaries = owners.stream()
                .filter(heir -> owners.stream().noneMatch(old -> wasCutOffInSync(heir, old)))
                .count();
        return primaries == 1
                && processes.stream()
                        .filter(process -> !owns(process) && earlier.members().contains(process.podUid()))
                        .allMatch(process -> owners.stream()
                                .anyMatch(primary -> process.server().inSyncWith(primary.server())
                                        || wasCutOffInSync(process, primary)));
    }

    /** True if a replica had recovered from the disruption, and only a later fault of the network keeps it from its primary. */
    private boolean wasCutOffInSync(Roster.Instance replica, Roster.Instance primary) {
        return primary.podUid().equals(syncedWith.get(replica.podUid()))
                && !truth().network().reaches(replica.server(), primary.server());
    }

    /** True if a server has stopped answering after the operator may last have asked it. */
    private static boolean hasJustHung(Server server) {
        return !server.answers() && !server.hasEnded() && server.answeredWithin(IN_FLIGHT_MILLIS);
    }

    /** True if a hung server only believes that it is a primary, because another one serves its slots. */
    private boolean isReplaced(Roster.Instance old) {
        SlotSet slots = Truth.ownSlots(old.server());
        return !old.server().answers()
                && shard(old.clusterUid(), old.shard().index()).stream()
                        .anyMatch(next -> slots.minus(next.server().serves()).isEmpty());
    }

    private void checkMajority(Roster.Instance process, String deed) {
        servedUntil.values().removeIf(ended -> truth().timeline().nowMillis() - ended > IN_FLIGHT_MILLIS);
        long serving = servedUntil.keySet().stream()
                .filter(ended -> ended.clusterUid().equals(process.clusterUid()))
                .filter(ended -> truth().roster().existing(ended.clusterUid()).stream()
                        .noneMatch(next -> next.shard().equals(ended.shard()) && owns(next)))
                .count();
        long owners = serving;
        for (Roster.Instance other : truth().roster().existing(process.clusterUid())) {
            boolean serves = !other.server().serves().equals(SlotSet.EMPTY);
            // A server may go on serving after its pod was deleted by force.
            boolean there = truth().podExists(other)
                    || (other.server().answers() && truth().isKnown(other))
                    || (serves && truth().network().reaches(other.server(), process.server()));
            if (owns(other) && there && !isReplaced(other)) {
                owners++;
                serving += serves || hasJustHung(other.server()) ? 1 : 0;
            }
        }
        check(
                owners == 0 || 2 * serving > owners,
                "an operator " + deed + " while " + serving + " of " + owners + " primaries serve");
    }
}
