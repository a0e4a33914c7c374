package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.situation.BackupSources;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shards that a mover works on.
 *
 * @param shards each has a primary that serves clients
 */
record MoverShards(List<Shard> shards) {
    /** Returns the shards that own these slots; empty while one of the slots is not served, or may be on its way to another shard. */
    static Optional<MoverShards> of(SlotSet slots, Situation situation) {
        List<Shard> owning = situation.shards().values().stream()
                .filter(shard -> shard.slots().intersects(slots))
                .toList();
        MoverShards found = new MoverShards(owning);
        boolean steady = found.primaries().stream()
                .allMatch(
                        owner -> owner.serves() && !situation.cluster().moving().contains(owner.id()));
        boolean whole =
                SlotSet.union(owning.stream().map(Shard::slots).toList()).containsAll(slots);
        return steady && whole ? Optional.of(found) : Optional.empty();
    }

    List<LiveMember> primaries() {
        return shards.stream().map(shard -> shard.owner().orElseThrow()).toList();
    }

    List<LiveMember> sources() {
        return shards.stream()
                .map(shard -> BackupSources.source(shard).orElseThrow())
                .toList();
    }

    /** Returns a member that lacks the mover's user. */
    Optional<LiveMember> withoutUser(Situation situation) {
        return Stream.concat(
                        primaries().stream(), shards.stream().flatMap(shard -> BackupSources.replicas(shard).stream()))
                .filter(member -> !Filling.hasUsers(member, situation))
                .findFirst();
    }

    /** Returns the task for a mover on these shards. */
    MoverTask task(String token, MoverTask.Job job, int attempt, Situation situation) {
        List<MoverTask.Shard> parts = shards.stream()
                .map(shard -> new MoverTask.Shard(
                        shard.id(),
                        node(shard.owner().orElseThrow()),
                        BackupSources.replicas(shard).stream()
                                .map(MoverShards::node)
                                .toList(),
                        BackupSources.source(shard).orElseThrow().name()))
                .toList();
        SecretText operator =
                situation.cluster().kubernetes().credentials().orElseThrow().operator();
        return new MoverTask(
                token,
                job,
                Optional.of(new MoverTask.Servers(parts, job.user().password(operator, attempt))),
                Optional.of(situation.spec().server().resources()));
    }

    private static MoverTask.Node node(LiveMember member) {
        return new MoverTask.Node(
                member.name(),
                member.asPeer().ip(),
                member.id(),
                FullSyncMemory.limit(member).orElse(0),
                member.hasVolume());
    }
}
