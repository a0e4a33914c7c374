package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.server.PodInputs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the shards. Decides which members share a seat, which one owns the slots, and which one gets the first slots. */
final class Shards {

    private static final Comparator<LiveMember> BY_EPOCH =
            Comparator.comparingLong(member -> member.self().epoch().value());

    private final ObservedCluster cluster;
    private final PodInputs inputs;

    /** Members that lead a shard for which they were not made. */
    private final List<LiveMember> misplaced;

    /**
     * How many shards are led from each Kubernetes node so far. The next shard without slots is led from another Kubernetes node if
     * possible.
     */
    private final SortedMap<String, Integer> leads = new TreeMap<>();

    private Shards(ObservedCluster cluster, PodInputs inputs, List<LiveMember> misplaced) {
        this.cluster = cluster;
        this.inputs = inputs;
        this.misplaced = misplaced;
    }

    /** Returns every shard that is in the spec or has members, in the order of their ids. */
    static Map<ShardId, Shard> of(ObservedCluster cluster, PodInputs inputs, List<LiveMember> misplaced) {
        SortedMap<ShardId, List<Member>> lists = new TreeMap<>();
        for (int index = 0; index < inputs.spec().shards(); index++) {
            lists.put(new ShardId(index), new ArrayList<>());
        }
        for (Member member : cluster.members().values()) {
            lists.computeIfAbsent(member.shard(), _ -> new ArrayList<>()).add(member);
        }
        Shards shards = new Shards(cluster, inputs, misplaced);
        Map<ShardId, Shard> built = new LinkedHashMap<>();
        // A shard's lead depends only on earlier shards. So two operators choose the same leads, however far the
        // first claims have gone.
        lists.forEach((id, list) -> {
            list.sort(Comparator.comparingInt(Member::ordinal));
            built.put(id, shards.shard(id, list));
        });
        return built;
    }

    private Shard shard(ShardId id, List<Member> members) {
        SortedMap<Integer, List<Member>> byOrdinal = new TreeMap<>();
        members.forEach(member -> byOrdinal
                .computeIfAbsent(member.ordinal(), ordinal -> new ArrayList<>(2))
                .add(member));
        List<Seat> seats = new ArrayList<>(byOrdinal.size());
        byOrdinal.forEach((ordinal, sitters) -> seats.add(Seat.of(ordinal, sitters, inputs)));
        List<LiveMember> live = LiveMember.among(members);
        Optional<LiveMember> owner = live.stream()
                .filter(member ->
                        member.ownsSlots() && !cluster.silentOwners().succeeded(member) && !misplaced.contains(member))
                .max(BY_EPOCH);
        Optional<LiveMember> lead = owner.or(() -> designated(members));
        lead.flatMap(Member::machine).ifPresent(machine -> leads.merge(machine, 1, Integer::sum));
        // No slots move before all pods have volumes. If the rolling update left out a shard that leaves, that time
        // would never come.
        boolean staysForVolumes = owner.isPresent()
                && id.index() >= inputs.spec().shards()
                && inputs.volumes().awaitsFirstVolumes();
        return new Shard(
                id,
                id.index() < inputs.spec().shards() || staysForVolumes,
                List.copyOf(members),
                live,
                members.stream().filter(member -> !member.lost()).toList(),
                List.copyOf(seats),
                seats.stream().filter(Seat::filled).toList(),
                seats.stream().flatMap(seat -> seat.replaced().stream()).toList(),
                owner,
                lead);
    }

    /**
     * Returns the member that is to get the shard's first slots. Empty if the shard may have had slots before, because their data
     * may still be somewhere. A member to which slots are moving comes first, then one with followers, then the one that has received most data, then an up-to-date
     * one, then one on a Kubernetes node from which few other shards are led.
     */
    private Optional<LiveMember> designated(List<Member> members) {
        List<NodeId> followed = members.stream()
                .flatMap(member -> member.follows().stream())
                .filter(id -> !astray(id, members.getFirst().shard()))
                .toList();
        // Includes nodes whose ValkeyNode is gone, because a replica of such a node may hold all of its data.
        boolean believedOwned = Stream.concat(
                        members.stream().flatMap(member -> member.nodeId().stream()), followed.stream())
                .anyMatch(id -> !cluster.believedSlots(id).isEmpty());
        // The primary may have died before any other node knew of its slots. Then only its replica has the data.
        boolean orphaned = members.stream()
                .anyMatch(member -> member.holdsCopy()
                        && member.follows()
                                .filter(id -> cluster.standing(id).isEmpty())
                                .isPresent());
        if (believedOwned || orphaned) {
            return Optional.empty();
        }
        return LiveMember.among(members).stream()
                .filter(member -> !inputs.disposable(member))
                .filter(member -> member.report().role() == Role.PRIMARY)
                .min(Comparator.comparing(
                                (LiveMember member) -> !cluster.moving().contains(member.id()))
                        .thenComparing(member -> !followed.contains(member.id()))
                        .thenComparing(member -> member.report().offset(), Comparator.reverseOrder())
                        .thenComparing(member -> !inputs.isUpToDate(member))
                        .thenComparingInt(member -> member.machine()
                                .map(machine -> leads.getOrDefault(machine, 0))
                                .orElse(0))
                        .thenComparingInt(Member::ordinal)
                        .thenComparing(Member::name));
    }

    /** True if this node rightly leads another shard. Then a member of {@code own} that follows it is in the wrong place. */
    private boolean astray(NodeId followed, ShardId own) {
        return cluster.standing(followed)
                .filter(lead -> !lead.shard().equals(own) && !misplaced.contains(lead))
                .isPresent();
    }
}
