package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import java.util.List;
import java.util.Optional;

/** Members that lead a shard for which they were not made, and the replicas that they lead. */
public final class MisplacedPrimaries {

    private MisplacedPrimaries() {}

    /** Returns the live members that lead a shard for which they were not made, by name. */
    static List<LiveMember> of(ObservedCluster cluster, int shards) {
        return cluster.live().stream()
                .filter(member -> member.ownsSlots()
                        && !led(member, cluster, shards).isEmpty()
                        && cluster.members().values().stream()
                                .anyMatch(other -> other.shard().equals(member.shard())
                                        && !other.is(member)
                                        && cluster.isBelievedOwner(other)))
                .toList();
    }

    /** Returns the members that follow {@code lead} but were made for another shard, which has no owner of its own. */
    public static List<LiveMember> led(LiveMember lead, ObservedCluster cluster, int shards) {
        return cluster.followersOf(lead).stream()
                .filter(member -> !member.shard().equals(lead.shard())
                        && member.shard().index() < shards
                        && cluster.members().values().stream()
                                .noneMatch(other ->
                                        other.shard().equals(member.shard()) && cluster.isBelievedOwner(other)))
                .toList();
    }

    /** Returns the member of another shard that has the slots of this one, if this one has no owner of its own. */
    public static Optional<LiveMember> leaderOf(Shard shard, Situation situation) {
        int shards = situation.spec().shards();
        return situation.misplacedPrimaries().stream()
                .filter(stray -> led(stray, situation.cluster(), shards).stream()
                        .anyMatch(member -> member.shard().equals(shard.id())))
                .findFirst();
    }

    /** True if a member of another shard leads this one. */
    public static boolean lead(Shard shard, Situation situation) {
        return situation.misplacedPrimaries().stream()
                .anyMatch(stray -> shard.live().stream()
                        .anyMatch(member -> member.follows().equals(stray.nodeId())));
    }
}
