package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Shows standalone servers as a cluster of one shard, so that the planner needs no rules of its own for them.
 *
 * <ul>
 *   <li>The primary owns all slots, and its config epoch is its term. It keeps them while it may run or a replica follows it.
 *   <li>While the primary does not answer, the config epoch of a replica is the term that its data is from.
 *   <li>A server that follows nobody is a primary without slots.
 *   <li>A primary whose term is over counts as a server that does not answer.
 * </ul>
 */
public final class OneShard {
    private static final NodeReport SUPERSEDED = new NodeReport.Unreachable(
            NodeReport.Unreachable.Reason.COMPLAINS, "it is a former primary, and another pod has taken its place");

    private final Lineage lineage;

    /** The term in force, if its primary does not answer. */
    private final Optional<Term> absent;

    private OneShard(Lineage lineage) {
        this.lineage = lineage;
        this.absent = lineage.primary().isEmpty() ? lineage.winner() : Optional.empty();
    }

    /** Returns a report for each server that was asked. */
    public static SortedMap<NodeName, NodeReport> of(Lineage lineage) {
        return new OneShard(lineage).reports();
    }

    private SortedMap<NodeName, NodeReport> reports() {
        List<StandaloneServer> current = new ArrayList<>(lineage.servers());
        current.removeAll(lineage.superseded());
        SortedMap<NodeId, MemberBelief> lines = new TreeMap<>();
        lineage.winner().ifPresent(term -> addSilentReplicas(lines, term));
        absent.ifPresent(term -> lines.put(
                term.primary(),
                owner(
                        term,
                        lineage.address(term.primary()),
                        current.stream().anyMatch(replica -> replica.follows(term.primary()) && replica.isLinked()))));
        current.forEach(server -> lines.put(server.id(), line(server)));
        Beliefs view = new Beliefs(lines);
        long newestData = current.stream().mapToLong(lineage::termOfData).max().orElse(0);

        SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
        lineage.reports()
                .forEach((name, report) ->
                        reports.put(name, report instanceof StandaloneReport.Silence(var why) ? why : SUPERSEDED));
        current.forEach(server -> reports.put(server.name(), report(server, view, newestData)));
        return reports;
    }

    /** Without gossip, only the primary can tell whether a member that does not answer the operator is alive. */
    private void addSilentReplicas(SortedMap<NodeId, MemberBelief> lines, Term term) {
        Set<String> inTouch =
                lineage.primary().map(primary -> primary.answer().replicas()).orElse(Set.of());
        for (PodView pod : lineage.view().pods().values()) {
            if (!pod.terminating() && lineage.reports().get(pod.name()) instanceof StandaloneReport.Silence) {
                String ip = pod.ip().orElse("");
                boolean alive = pod.ip().filter(inTouch::contains).isPresent();
                lineage.recordedId(pod.name())
                        .ifPresent(id ->
                                lines.put(id, belief(id, ip, Optional.of(term.primary()), alive, 0, SlotSet.EMPTY)));
            }
        }
    }

    private MemberBelief line(StandaloneServer server) {
        return lineage.termLedBy(server)
                .map(term -> owner(term, server.ip(), true))
                .orElseGet(() -> belief(
                        server.id(),
                        server.ip(),
                        followed(server),
                        true,
                        absent.isPresent() ? lineage.termOfData(server) : 0,
                        SlotSet.EMPTY));
    }

    /** While the primary is absent, every replica counts as a candidate to replace it, also a replica that follows an earlier primary. */
    private Optional<NodeId> followed(StandaloneServer server) {
        if (server.follows().isEmpty()) {
            return Optional.empty();
        }
        if (absent.isPresent()) {
            return absent.map(Term::primary);
        }
        return server.obeys() ? server.follows().map(told -> told.term().primary()) : Optional.empty();
    }

    private NodeReport report(StandaloneServer server, Beliefs view, long newestData) {
        StandaloneReport.Answer answer = server.answer();
        Optional<NodeReport.ReplicaLink> link = followed(server).map(primary -> link(server, primary));
        // The new primary is chosen by its offset. A replica with data of an earlier term may have the higher one,
        // and lacks all later writes.
        boolean outdated = absent.isPresent() && lineage.termOfData(server) < newestData;
        return new NodeReport.Reachable(
                server.id(),
                answer.version(),
                link.isPresent() ? Role.REPLICA : Role.PRIMARY,
                link,
                outdated ? new ReplicationOffset(0) : answer.offset(),
                lineage.termLedBy(server).isEmpty() || !lineage.needsNewTerm(server),
                lineage.latestTerm(),
                view,
                List.of(),
                answer.memory(),
                answer.directives(),
                answer.load());
    }

    private NodeReport.ReplicaLink link(StandaloneServer server, NodeId primary) {
        Optional<NodeReport.ReplicaLink> own = server.answer().link();
        boolean asItIs = server.follows(primary) && server.obeys();
        // Nobody knows since when a replica that was promoted by hand has missed writes.
        OptionalLong down = own.isEmpty() ? OptionalLong.empty() : OptionalLong.of(0);
        return own.filter(link -> asItIs || !link.up())
                .orElseGet(() -> new NodeReport.ReplicaLink(false, false, down, lineage.address(primary)));
    }

    private static MemberBelief owner(Term term, String ip, boolean alive) {
        return belief(term.primary(), ip, Optional.empty(), alive, term.number(), SlotSet.ALL);
    }

    private static MemberBelief belief(
            NodeId id, String ip, Optional<NodeId> primary, boolean alive, long epoch, SlotSet slots) {
        return new MemberBelief(
                id,
                Optional.of(ip).filter(known -> !known.isEmpty()),
                Optional.empty(),
                primary.isPresent() ? Role.REPLICA : Role.PRIMARY,
                primary,
                alive ? MemberBelief.Health.OK : MemberBelief.Health.FAILED,
                false,
                alive,
                new ConfigEpoch(epoch),
                slots,
                List.of());
    }
}
