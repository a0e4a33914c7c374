package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.member.Member.Vitality;
import com.gomomento.valkey.operator.core.volume.Start;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Joins ValkeyNodes, pods and reports of the same name into members. */
public final class Members {

    /** A resource version that no object has. */
    private static final String NO_VERSION = "0";

    private Members() {}

    public static SortedMap<NodeName, Member> of(Observation observation) {
        KubernetesView view = observation.kubernetes();
        SortedMap<NodeName, Member> members = new TreeMap<>();
        view.records().forEach((name, record) -> members.put(name, member(record, observation)));
        for (PodView pod : view.pods().values()) {
            if (!members.containsKey(pod.name())) {
                NodeRecord stand = new NodeRecord(
                        pod.name(),
                        Member.UNRECORDED,
                        false,
                        pod.shard(),
                        freeOrdinal(members, pod.shard()),
                        Optional.empty(),
                        NodeRecord.Status.NEW);
                members.put(pod.name(), member(stand, observation));
            }
        }
        members.replaceAll((name, member) -> withoutForeignId(member, members.values()));
        if (members.values().stream().noneMatch(Member::outlivesPod)) {
            return members;
        }
        Set<NodeId> alive =
                LiveMember.among(members.values()).stream().map(LiveMember::id).collect(Collectors.toSet());
        List<LiveMember> staying = LiveMember.among(members.values()).stream()
                .filter(member -> !member.outlivesPod())
                .toList();
        members.replaceAll((name, member) -> member instanceof LiveMember live
                        && live.outlivesPod()
                        && (!needed(live, alive) || isOfEarlierCluster(live, staying))
                ? member.asLost()
                : member);
        return members;
    }

    /**
     * True if the cluster was formed anew while this server was away, so that strangers own its slots. Their config epochs have begun
     * again, so it could win the slots at an introduction. The owners would then delete their keys, and its kubelet would end the last copy.
     */
    private static boolean isOfEarlierCluster(LiveMember member, List<LiveMember> staying) {
        Beliefs view = member.report().view();
        return member.ownsSlots()
                && staying.stream().allMatch(other -> view.of(other.id()).isEmpty())
                && staying.stream()
                        .map(Member::slots)
                        .reduce(member.slots(), SlotSet::minus)
                        .isEmpty();
    }

    /**
     * Removes the node id of a lost member if a live server has the same. While the news of a pod's end is on its way, another
     * pod may have its IP address already. Then the id of the server there was written down for the dead pod.
     */
    private static Member withoutForeignId(Member member, Collection<Member> all) {
        Optional<NodeId> id = member.record().status().nodeId();
        boolean foreign = member.lost()
                && id.isPresent()
                && all.stream().anyMatch(other -> other.live() && other.nodeId().equals(id));
        if (!foreign) {
            return member;
        }
        NodeRecord.Status noted = member.record().status();
        NodeRecord record = member.record()
                .withStatus(new NodeRecord.Status(
                        noted.lifecycle(), noted.role(), noted.podUid(), noted.podIp(), Optional.empty()));
        return member(record, member.pod(), member.report());
    }

    /**
     * True if a server that outlives its pod has what no other member may have: slots, or the copy of a primary that is gone.
     * Otherwise the server counts as lost, like its pod, and the cluster is whole without it.
     */
    private static boolean needed(Member member, Set<NodeId> alive) {
        return member.ownsSlots()
                || member.follows().filter(id -> !alive.contains(id)).isPresent();
    }

    /**
     * Returns the members that are lost, or those that are not, in the order of their node ids. Leaves out members whose id is
     * unknown.
     */
    static Map<NodeId, Member> byId(Collection<Member> members, boolean lost) {
        SortedMap<NodeId, Member> byId = new TreeMap<>();
        members.stream()
                .filter(member -> member.lost() == lost)
                .forEach(member -> member.nodeId().ifPresent(id -> byId.put(id, member)));
        // Rules look up ids thousands of times, and a tree is slower.
        return new LinkedHashMap<>(byId);
    }

    private static Member member(NodeRecord record, Observation observation) {
        NodeReport report = observation.report(record.name());
        Optional<PodView> pod = Optional.ofNullable(
                        observation.kubernetes().pods().get(record.name()))
                .map(seen -> report instanceof Reachable ? seen : withoutStaleStatus(seen, observation))
                .or(() -> report instanceof NodeReport.NotAsked ? Optional.empty() : standIn(record));
        return member(record, pod, report);
    }

    /** Returns the member that these sources show. */
    private static Member member(NodeRecord record, Optional<PodView> pod, NodeReport report) {
        Vitality vitality = vitality(record, pod, report);
        return vitality == Vitality.LIVE && report instanceof Reachable answer
                ? new LiveMember(record, pod, answer)
                : new Member(record, pod, report, vitality);
    }

    /** Returns how much of a member exists. Only Kubernetes can prove that a member is dead, silence never does. */
    private static Vitality vitality(NodeRecord record, Optional<PodView> pod, NodeReport report) {
        if (record.terminating()) {
            return Vitality.LOST;
        }
        if (pod.isEmpty()) {
            return record.status().podUid().isPresent() ? Vitality.LOST : Vitality.PLANNED;
        }
        PodView podView = pod.get();
        boolean anotherPod = record.status()
                .podUid()
                .filter(uid -> !uid.equals(podView.uid()))
                .isPresent();
        if (anotherPod || podView.finished()) {
            return Vitality.LOST;
        }
        if (report instanceof Reachable answer && !isHeldBack(record, podView, answer)) {
            return Vitality.LIVE;
        }
        if (podView.terminating()) {
            return Vitality.LOST;
        }
        return record.status().nodeId().isPresent() ? Vitality.SILENT : Vitality.STARTING;
    }

    /**
     * True if a server with a volume answers, but must not take part yet:
     *
     * <ol>
     *   <li>It has started on an old volume, and the operator has yet to check that no other server has its slots.
     *   <li>Its ValkeyNode does not name its pod yet. If that pod were lost now, another of the same name would start on its files.
     * </ol>
     */
    private static boolean isHeldBack(NodeRecord record, PodView pod, Reachable answer) {
        if (pod.volume().isEmpty()) {
            return false;
        }
        boolean unbound = !record.uid().equals(Member.UNRECORDED)
                && record.status().podUid().isEmpty()
                && answer.self().slots().isEmpty()
                && answer.self().primary().isEmpty();
        return unbound || Start.isHeldBack(record, answer);
    }

    /**
     * Returns a stand-in for a pod that is gone while its server may still run. It looks like a pod that is stuck in {@code
     * Terminating}. In both cases the kubelet is stuck, so the same rules apply.
     */
    private static Optional<PodView> standIn(NodeRecord record) {
        return record.status()
                .podUid()
                .map(uid -> PodView.builder(
                                record.name(), uid, NO_VERSION, record.shard(), PodView.Phase.RUNNING, Instant.EPOCH)
                        .deadline(Optional.of(Instant.EPOCH))
                        .ip(record.status().podIp())
                        .build());
    }

    /**
     * Drops what would vouch for a dead server. The exit of a sidecar explains why a pod is not Ready only while its Kubernetes node is ready.
     * And Kubernetes leaves a pod Ready if its node was not ready before it became unreachable (kubernetes/kubernetes#112733).
     */
    private static PodView withoutStaleStatus(PodView pod, Observation observation) {
        Optional<Machine> unready =
                observation.kubernetes().surroundings().machineOf(pod).filter(Machine::isUnready);
        if (pod.finished() || unready.isEmpty()) {
            return pod;
        }
        boolean unreachable =
                unready.get().taints().stream().anyMatch(taint -> taint.key().equals("node.kubernetes.io/unreachable"));
        return pod.with()
                .ready(pod.ready() && !unreachable)
                .exit(Optional.empty())
                .build();
    }

    private static int freeOrdinal(SortedMap<NodeName, Member> members, ShardId shard) {
        int ordinal = 0;
        while (taken(members, shard, ordinal)) {
            ordinal++;
        }
        return ordinal;
    }

    private static boolean taken(SortedMap<NodeName, Member> members, ShardId shard, int ordinal) {
        return members.values().stream()
                .anyMatch(member -> member.shard().equals(shard) && member.ordinal() == ordinal);
    }
}
