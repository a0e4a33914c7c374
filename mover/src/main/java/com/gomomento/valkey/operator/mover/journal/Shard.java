package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A primary and its replicas that are in sync.
 *
 * @param slots those of which the primary holds all keys, and which no later primary claims
 */
record Shard(Server primary, List<Server> replicas, SlotSet slots) {

    /** Returns the shards that have other slots than the {@code closed} ones. */
    static List<Shard> among(List<Server> servers, SlotSet closed) {
        List<Server> primaries = servers.stream()
                .filter(server -> !server.slots().isEmpty())
                .sorted(Comparator.comparingLong(Server::epoch).reversed())
                .toList();
        Map<String, List<Server>> replicas = servers.stream()
                .filter(server -> Server.isReplicaInSync(server.replication()))
                .collect(Collectors.groupingBy(server -> server.position().id()));
        List<Shard> shards = new ArrayList<>();
        SlotSet taken = closed;
        for (Server primary : primaries) {
            String id = primary.position().id();
            SlotSet slots = primary.slots().minus(taken);
            if (!slots.isEmpty() && primaries.stream().noneMatch(other -> other.succeeds(id))) {
                shards.add(new Shard(primary, replicas.getOrDefault(id, List.of()), slots));
                taken = taken.plus(slots);
            }
        }
        return shards;
    }
}
