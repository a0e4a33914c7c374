package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that the servers of a sharded cluster form the shards of its spec, and that all of them agree on that. */
final class ShardedGoal {

    private ShardedGoal() {}

    /** Returns the first difference from the spec. Servers may still know the {@code remnants}. */
    static Optional<String> ofServers(
            Stored cluster, List<Roster.Instance> processes, Set<NodeId> remnants, Goal.Witness witness) {
        TreeSet<NodeId> ids =
                processes.stream().map(process -> process.server().id()).collect(Collectors.toCollection(TreeSet::new));
        TreeMap<Integer, Roster.Instance> primaries = new TreeMap<>();
        Optional<String> firstGap = Optional.empty();
        for (Roster.Instance process : processes) {
            if (!process.server().answers()) {
                return Optional.of(process + " does not answer");
            }
            NodeReport.Reachable report = process.server().report();
            Optional<String> gap = witness.judge(process, view(process, report, ids, remnants));
            firstGap = firstGap.or(() -> gap);
            if (report.role() == Role.PRIMARY && primaries.put(process.shard().index(), process) != null) {
                return Optional.of("shard " + process.shard().index() + " has two primaries");
            }
        }
        return firstGap.or(() -> shards(cluster, processes, primaries));
    }

    private static Optional<String> view(
            Roster.Instance process, NodeReport.Reachable report, Set<NodeId> ids, Set<NodeId> remnants) {
        Set<NodeId> known = report.view().byId().keySet();
        if (!remnants.isEmpty()) {
            known = new TreeSet<>(known);
            known.removeAll(remnants);
        }
        if (!known.equals(ids)) {
            return Optional.of(process + " knows " + known + ", but the members are " + ids);
        }
        for (MemberBelief belief : report.view().all()) {
            boolean well = remnants.contains(belief.id())
                    || (belief.health() == MemberBelief.Health.OK && belief.linkUp() && !belief.handshake());
            if (!well) {
                return Optional.of(process + " has no good link to " + belief.id());
            }
        }
        return report.clusterOk() ? Optional.empty() : Optional.of(process + " reports cluster_state:fail");
    }

    private static Optional<String> shards(
            Stored cluster, List<Roster.Instance> processes, Map<Integer, Roster.Instance> primaries) {
        int shards = cluster.cluster().shards();
        if (primaries.size() != shards) {
            return Optional.of("shards with a primary are " + primaries.keySet());
        }
        SlotSet all = SlotSet.EMPTY;
        Set<Long> epochs = new TreeSet<>();
        List<Integer> sizes = new ArrayList<>();
        for (Roster.Instance primary : primaries.values()) {
            SlotSet own = Truth.ownSlots(primary.server());
            sizes.add(own.size());
            all = all.plus(own);
            epochs.add(primary.server().configEpoch());
        }
        if (!all.equals(SlotSet.ALL)) {
            return Optional.of("only " + all.size() + " slots have an owner");
        }
        if (!Balance.isEven(primaries.values())
                || sizes.stream().mapToInt(size -> size).sum() != SlotSet.COUNT) {
            return Optional.of("the numbers of slots per shard are " + sizes);
        }
        if (epochs.size() != shards) {
            return Optional.of("its primaries do not have distinct config epochs: " + epochs);
        }
        return replicas(processes, primaries).or(() -> agreement(processes, primaries));
    }

    private static Optional<String> replicas(List<Roster.Instance> processes, Map<Integer, Roster.Instance> primaries) {
        for (Roster.Instance process : processes) {
            Optional<Roster.Instance> primary =
                    Optional.ofNullable(primaries.get(process.shard().index()));
            if (primary.isEmpty()) {
                return Optional.of("shard " + process.shard().index() + " has no primary");
            }
            boolean isPrimary = primary.get().equals(process);
            if (!isPrimary && !process.server().inSyncWith(primary.get().server())) {
                return Optional.of(process + " is not in sync with " + primary.get());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> agreement(
            List<Roster.Instance> processes, Map<Integer, Roster.Instance> primaries) {
        for (Roster.Instance process : processes) {
            Beliefs view = process.server().view();
            for (Roster.Instance primary : primaries.values()) {
                SlotSet believed =
                        view.of(primary.server().id()).map(MemberBelief::slots).orElse(SlotSet.EMPTY);
                if (!believed.equals(Truth.ownSlots(primary.server()))) {
                    return Optional.of(process + " has a wrong view of the slots of " + primary);
                }
            }
        }
        return Optional.empty();
    }
}
