package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.standalone.Lineage;
import com.gomomento.valkey.operator.core.standalone.Note;
import com.gomomento.valkey.operator.core.standalone.OneShard;
import com.gomomento.valkey.operator.core.standalone.StandaloneServer;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Turns an action for one shard into commands for standalone servers. Each is sent on the connection on which its guard was checked. */
record StandaloneCommands(StandalonePort port, KnownServers known, PrimaryRoute route, InstantSource clock) {

    ActionResult run(ValkeyPort.Target target, ValkeyAction action) {
        try (StandalonePort.Session session = port.open(target)) {
            known.heard(target, session.look());
            return switch (Objects.requireNonNull(OneShard.of(known.lineage()).get(target.name()))) {
                case NodeReport.Reachable now ->
                    switch (Guards.check(action, now)) {
                        case Guards.Go _ -> perform(session, target, action);
                        case Guards.Done _ -> new ActionResult.AlreadyDone();
                        case Guards.No(String reason) -> new ActionResult.Rejected(reason);
                    };
                case NodeReport.Unreachable silent -> new ActionResult.Rejected(target.name() + ": " + silent.detail());
                case NodeReport.NotAsked _ -> throw new IllegalStateException("it was asked");
            };
        }
    }

    private ActionResult perform(StandalonePort.Session session, ValkeyPort.Target target, ValkeyAction action) {
        return switch (action) {
            case ValkeyAction.SetDirectives set -> session.set(set.changes());
            case ValkeyAction.Replicate replicate -> follow(session, replicate);
            case ValkeyAction.Failover failover
            when failover.mode() != ValkeyAction.Failover.Mode.TAKEOVER -> handOver(session, target, failover);
            case ValkeyAction.BumpEpoch _ when !isPrimary(action.nodeId()) -> new ActionResult.AlreadyDone();
            case ValkeyAction.Failover _, ValkeyAction.ClaimSlots _, ValkeyAction.BumpEpoch _ ->
                unknownPrimary(target).orElseGet(() -> promote(session, target, action));
            // All servers have the same view, and it lists no server that is gone.
            case ValkeyAction.Meet _, ValkeyAction.Forget _ -> new ActionResult.AlreadyDone();
            case ValkeyAction.MoveSlots _, ValkeyAction.CloseSlots _ ->
                new ActionResult.Rejected("standalone servers have no slots");
        };
    }

    private boolean isPrimary(NodeId id) {
        return known.lineage()
                .primary()
                .filter(primary -> primary.id().equals(id))
                .isPresent();
    }

    /** Makes a server replicate, but only from the primary that the Service names. */
    private ActionResult follow(StandalonePort.Session session, ValkeyAction.Replicate action) {
        Lineage lineage = known.lineage();
        if (!isPrimary(action.primary()) || !lineage.isRouted()) {
            // Two operators can promote two servers in the same term, and clients reach only the one that gets into the
            // EndpointSlice. A replica that followed the other server would miss all their writes.
            return new ActionResult.AlreadyDone();
        }
        StandaloneServer replica = lineage.server(action.nodeId()).orElseThrow();
        ValkeyPort.Target primary = known.target(lineage.primary().orElseThrow().name());
        Term term = lineage.winner().orElseThrow();
        if (replica.follows()
                .filter(told -> told.term().number() > term.number())
                .isPresent()) {
            return new ActionResult.Rejected(
                    action.node() + " has been told of a later primary than " + primary.name());
        }
        Note note = new Note.Follows(term, primary.ip(), replica.answer().stream(), lineage.termOfData(replica));
        return session.follow(primary.ip(), primary.port(), note.text());
    }

    private ActionResult handOver(StandalonePort.Session heir, ValkeyPort.Target target, ValkeyAction.Failover action) {
        if (!isPrimary(action.primary())) {
            return new ActionResult.AlreadyDone();
        }
        ValkeyPort.Target old =
                known.target(known.lineage().primary().orElseThrow().name());
        try (StandalonePort.Session primary = port.open(old)) {
            known.heard(old, primary.look());
            if (!isPrimary(action.primary())) {
                return new ActionResult.AlreadyDone();
            }
            Lineage lineage = known.lineage();
            Optional<StandaloneServer> replica = lineage.server(action.nodeId());
            if (replica.isEmpty()) {
                return new ActionResult.AlreadyDone();
            }
            ActionResult ended = new PrimaryShutdown(primary, heir, clock)
                    .run(lineage.primary().orElseThrow().answer(), replica.get().answer());
            return ended instanceof ActionResult.Applied ? promote(heir, target, action) : ended;
        }
    }

    /** Refuses if the Service leads to a living server whose pod this operator has not heard of yet. Another operator has promoted it. */
    private Optional<ActionResult> unknownPrimary(ValkeyPort.Target like) {
        Optional<ClientObject.EndpointSlice> slice =
                known.view().clientObjects().slice(ServiceName.PRIMARY);
        Optional<NodeId> id = slice.flatMap(ClientObject.EndpointSlice::term).map(Term::primary);
        boolean recorded = known.view().records().values().stream()
                .anyMatch(record -> record.status().nodeId().equals(id));
        if (id.isEmpty() || recorded || known.lineage().server(id.get()).isPresent()) {
            return Optional.empty();
        }
        List<ValkeyPort.Target> routed = slice.orElseThrow().pods().entrySet().stream()
                .map(pod -> like.at(pod.getKey(), pod.getValue()).onlyIf(id.get()))
                .toList();
        return port.observe(routed).entrySet().stream()
                .filter(report -> report.getValue() instanceof StandaloneReport.Answer there
                        && there.id().equals(id.get()))
                .findFirst()
                .map(report -> new ActionResult.Rejected(report.getKey() + " is the primary already"));
    }

    private ActionResult promote(StandalonePort.Session session, ValkeyPort.Target target, ValkeyAction action) {
        // Volumes know of terms that a new cluster's EndpointSlice does not.
        long least =
                action instanceof ValkeyAction.ClaimSlots claim ? claim.epoch().value() : 0;
        Term term = new Term(Math.max(known.lineage().latestTerm() + 1, least), action.nodeId());
        ActionResult result = session.lead(new Note.Leads(term.number()).text());
        if (result instanceof ActionResult.Applied) {
            known.saw(route.leadTo(
                    ClientObject.EndpointSlice.ofPrimary(target.name(), target.ip(), term),
                    known.view().clientObjects()));
        }
        return result;
    }
}
