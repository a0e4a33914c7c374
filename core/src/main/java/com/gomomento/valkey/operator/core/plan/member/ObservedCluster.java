package com.gomomento.valkey.operator.core.plan.member;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The cluster as it was just observed: its members, and what their servers believe of each other. Nothing here depends on the
 * spec.
 *
 * @param kubernetes the objects that belong to the cluster
 * @param published the status that stands in the ValkeyCluster, if there is one
 * @param ledger what is remembered of earlier steps
 * @param memories the part of the ledger that is no API
 * @param now the time of the observation
 * @param formed whether slots were ever about to be claimed. From then on, members may hold data.
 * @param members every member, by name
 * @param live members that answer, by name
 * @param answers what the live members said
 * @param views what the live members believe
 * @param standingById members that are not lost, as far as their node ids are known; in the order of ids
 * @param lostById lost members whose node ids are known, in the order of ids
 * @param disowned slots that some view gives to a live member, though that member says that it doesn't have them, and nobody else
 *     has them either
 * @param ownerless the disowned slots, if they have been so for 20 s: then they have no owner
 * @param believedOwners every node id to which some view gives slots, with all the slots that any view gives it
 * @param silentOwners nodes that don't answer and to which views give slots
 * @param followers the live members that follow each node id, in their own view
 * @param moving node ids of both ends of every active slot migration and of every open slot
 * @param servedSlots slots that live owners say they serve
 * @param free slots to which no view gives an owner
 * @param access how far users and certificates are in force
 * @param volumes the volumes, and which member uses each
 */
public record ObservedCluster(
        KubernetesView kubernetes,
        Optional<ClusterStatus> published,
        Ledger ledger,
        Memories memories,
        Instant now,
        boolean formed,
        SortedMap<NodeName, Member> members,
        List<LiveMember> live,
        List<Reachable> answers,
        List<View> views,
        Map<NodeId, Member> standingById,
        Map<NodeId, Member> lostById,
        SlotSet disowned,
        SlotSet ownerless,
        SortedMap<NodeId, SlotSet> believedOwners,
        SilentOwners silentOwners,
        SortedMap<NodeId, List<LiveMember>> followers,
        Set<NodeId> moving,
        SlotSet servedSlots,
        SlotSet free,
        AccessReport access,
        Volumes volumes) {

    /** Returns the cluster that was just seen, with what the ledger remembers of it. */
    public static ObservedCluster of(
            ClusterDeclaration declaration,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Memories memories,
            Instant now) {
        SortedMap<NodeName, Member> members = Members.of(UnwritablePods.withNotes(observation, memories));
        List<LiveMember> live = LiveMember.among(members.values());
        List<Reachable> answers = live.stream().map(LiveMember::report).toList();
        List<View> views = View.of(live);
        Map<NodeId, Member> standingById = Members.byId(members.values(), false);
        SlotSet disowned = OrphanedSlots.of(views, standingById, live);
        SlotSet ownerless = OrphanedSlots.settled(disowned, ledger.disowned(), now);
        SortedMap<NodeId, SlotSet> believedOwners = View.owners(views, ownerless);
        Volumes volumes = new Volumes(declaration.uid(), observation.kubernetes(), members);
        return new ObservedCluster(
                observation.kubernetes(),
                published,
                ledger,
                memories,
                now,
                declaration.formedAt().isPresent()
                        || tellsOfSlots(published)
                        || !believedOwners.isEmpty()
                        || volumes.areInherited(),
                members,
                live,
                answers,
                views,
                standingById,
                Members.byId(members.values(), true),
                disowned,
                ownerless,
                believedOwners,
                new SilentOwners(views, answers),
                followers(live),
                moving(live),
                SlotSet.union(live.stream()
                        .filter(Member::ownsSlots)
                        .map(Member::slots)
                        .toList()),
                SlotSet.ALL.minus(SlotSet.union(believedOwners.values())),
                observation.access(),
                volumes);
    }

    /**
     * True if the published status shows that the cluster has had slots. Older releases of the operator did not write {@code
     * status.formedAt}.
     */
    private static boolean tellsOfSlots(Optional<ClusterStatus> published) {
        return published
                .map(ClusterStatus::state)
                .filter(state -> state == ClusterState.ACTIVE || state == ClusterState.UPDATING)
                .isPresent();
    }

    private static SortedMap<NodeId, List<LiveMember>> followers(List<LiveMember> live) {
        SortedMap<NodeId, List<LiveMember>> followers = live.stream()
                .filter(member -> member.follows().isPresent())
                .collect(Collectors.groupingBy(
                        member -> member.follows().orElseThrow(), TreeMap::new, Collectors.toUnmodifiableList()));
        return Collections.unmodifiableSortedMap(followers);
    }

    /** Returns the node ids that some live member follows. */
    public Set<NodeId> followed() {
        return followers.keySet();
    }

    /** Returns the live members that follow this live one, by name. */
    public List<LiveMember> followersOf(LiveMember primary) {
        return followers.getOrDefault(primary.id(), List.of());
    }

    private static Set<NodeId> moving(List<LiveMember> live) {
        Set<NodeId> moving = new TreeSet<>();
        for (LiveMember member : live) {
            for (SlotMigration migration : member.report().migrations()) {
                if (migration.active()) {
                    moving.add(migration.source());
                    moving.add(migration.target());
                }
            }
            for (OpenSlot slot : member.self().openSlots()) {
                moving.add(member.id());
                moving.add(slot.peer());
            }
        }
        return Collections.unmodifiableSet(moving);
    }

    /** True if the cluster has been Active, so that its creation is over. It may have been so under an earlier UID. */
    public boolean hasBeenActive() {
        return formed && (published.filter(ClusterStatus::creating).isEmpty() || volumes.areInherited());
    }

    /** Returns what the published status says of backups. */
    public BackupSummary backupSummary() {
        return ClusterStatus.backupIn(published());
    }

    /** Returns the highest epoch that a live server has heard of, or that is noted on a volume. */
    public long highestEpoch() {
        return answers.stream().mapToLong(Reachable::currentEpoch).reduce(volumes.highestEpoch(), Math::max);
    }

    /** True if every slot has an owner in some view. */
    public boolean complete() {
        return free.isEmpty();
    }

    /** Returns all slots that any view gives to this node id. */
    public SlotSet believedSlots(NodeId id) {
        return believedOwners.getOrDefault(id, SlotSet.EMPTY);
    }

    /** True if some view gives slots to this member, live or not. */
    public boolean isBelievedOwner(Member member) {
        return member.nodeId().filter(id -> !believedSlots(id).isEmpty()).isPresent();
    }

    /** Returns the member that has this node id and is not lost, if there is one. */
    public Optional<Member> standing(NodeId id) {
        return Optional.ofNullable(standingById.get(id));
    }

    /** Returns the lost member that had this node id, if there is one. */
    public Optional<Member> lost(NodeId id) {
        return Optional.ofNullable(lostById.get(id));
    }
}
