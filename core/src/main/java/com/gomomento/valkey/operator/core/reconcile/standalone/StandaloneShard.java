package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.standalone.Lineage;
import com.gomomento.valkey.operator.core.standalone.OneShard;
import com.gomomento.valkey.operator.core.standalone.StandaloneServer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The servers of a standalone cluster, as the rest of one step sees them: a cluster of one shard. Not shared between threads. */
public final class StandaloneShard implements ValkeyPort {
    private final ValkeyPort valkey;
    private final StandalonePort port;
    private final Journal journal;
    private final ClusterDeclaration declaration;
    private final KnownServers known;
    private final StandaloneCommands commands;
    private final List<StandaloneReport.Answer> lastWords = new ArrayList<>();

    /** Creates the view for one step. {@code valkey} must have {@link ValkeyPort#standalone}. */
    public StandaloneShard(
            ValkeyPort valkey,
            KubernetesPort kubernetes,
            Journal journal,
            KubernetesPort.Present cluster,
            InstantSource clock) {
        this.valkey = valkey;
        this.port = valkey.standalone().orElseThrow();
        this.journal = journal;
        this.declaration = cluster.declaration();
        this.known = new KnownServers(cluster.view());
        this.commands = new StandaloneCommands(port, known, new PrimaryRoute(kubernetes, journal, declaration), clock);
    }

    /** Returns the cluster's objects, with the EndpointSlice that this step may have written. */
    public KubernetesView view() {
        return known.view();
    }

    /** Returns an observation in which each report takes all others into account, also those that were asked for after it. */
    public Observation whole(Observation seen) {
        known.keep(seen);
        return new Observation(seen.kubernetes(), OneShard.of(known.lineage()));
    }

    /**
     * Ends the primaries whose term is over. Clients that are still connected to one write into data that nobody will read. Its pod is
     * deleted, too, but its kubelet may be stuck.
     */
    public void endSuperseded() {
        superseded().forEach(old -> lastWords.add(old.answer()));
        if (!ChangeGate.isOpen(declaration)) {
            return;
        }
        for (StandaloneServer old : superseded()) {
            Target target = known.target(old.name());
            try (StandalonePort.Session session = port.open(target)) {
                known.heard(target, session.look());
                known.lineage().primary().ifPresent(primary -> observe(List.of(known.target(primary.name()))));
                Optional<StandaloneServer> still = superseded().stream()
                        .filter(server -> server.id().equals(old.id()))
                        .findFirst();
                if (still.isPresent()) {
                    // A primary that has just thawed may have answered the first look before the writes that waited.
                    lastWords.add(still.get().answer());
                    session.shutdownNow();
                    journal.record(ActionJournal.of(
                            Journal.Level.WARN,
                            declaration.key(),
                            ActionJournal.FAILOVER,
                            "stopping a former primary that still runs",
                            "node",
                            old.name()));
                }
            }
        }
    }

    /** Returns what the former primaries have said before {@link #endSuperseded} stopped them. */
    public List<StandaloneReport.Answer> lastWords() {
        return List.copyOf(lastWords);
    }

    /** Returns the former primaries to stop; none until the Service leads to a new one that answers, because they may have the last copy. */
    private List<StandaloneServer> superseded() {
        Lineage lineage = known.lineage();
        return lineage.isRouted() && lineage.primary().isPresent() ? lineage.superseded() : List.of();
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        List<Target> servers = targets.stream()
                .map(target -> target.in(ClusterMode.STANDALONE))
                .toList();
        SortedMap<NodeName, StandaloneReport> heard = port.observe(servers);
        servers.forEach(server -> known.heard(server, Objects.requireNonNull(heard.get(server.name()))));
        SortedMap<NodeName, NodeReport> reports = OneShard.of(known.lineage());
        reports.keySet().retainAll(heard.keySet());
        return reports;
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        return actions.stream()
                .map(action -> Optional.ofNullable(targets.get(action.node()))
                        .map(target -> commands.run(target.in(ClusterMode.STANDALONE), action))
                        .orElseGet(() -> new ActionResult.Rejected("no address of " + action.node() + " is known")))
                .toList();
    }

    @Override
    public Optional<FailoverPort> failovers() {
        return valkey.failovers().map(NoElections::new);
    }

    @Override
    public void keep(ClusterKey cluster, Set<String> addresses) {
        valkey.keep(cluster, addresses);
    }

    @Override
    public Optional<UsersPort> users() {
        return valkey.users();
    }

    @Override
    public Optional<TlsPort> tls() {
        return valkey.tls();
    }
}
