package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which server of a standalone cluster is its primary. Several may have been promoted, by two operators or on both sides of a network
 * partition, and their offsets can't be compared.
 *
 * <ol>
 *   <li>The higher term wins.
 *   <li>At equal terms, the server wins that the EndpointSlice names. No client has reached the other.
 *   <li>A term whose primary has ended counts for as long as a replica has its data.
 * </ol>
 */
public final class Lineage {
    private static final StandaloneReport OVERTAKEN = new StandaloneReport.Silence(
            new NodeReport.Unreachable(NodeReport.Unreachable.Reason.OTHER, "it was promoted after it had answered"));

    private final SortedMap<NodeName, StandaloneReport> reports;
    private final KubernetesView view;
    private final List<StandaloneServer> servers = new ArrayList<>();
    private final Optional<Term> routed;

    /** The latest term of each server that anybody knows as a primary. */
    private final SortedMap<NodeId, Term> terms = new TreeMap<>();

    private final Map<NodeId, String> addresses = new HashMap<>();
    private final Optional<Term> winner;

    /** Judges these reports. {@code ips} has the address at which each server was asked. */
    public Lineage(SortedMap<NodeName, StandaloneReport> reports, Function<NodeName, String> ips, KubernetesView view) {
        this.reports = new TreeMap<>(reports);
        this.view = view;
        Optional<ClientObject.EndpointSlice> slice = view.clientObjects().slice(ServiceName.PRIMARY);
        this.routed = slice.flatMap(ClientObject.EndpointSlice::term);
        routed.ifPresent(term -> remember(
                term, slice.orElseThrow().pods().values().stream().findFirst().orElse("")));
        reports.forEach((name, report) -> {
            if (report instanceof StandaloneReport.Answer answer) {
                servers.add(new StandaloneServer(name, ips.apply(name), answer));
            }
        });
        for (StandaloneServer server : servers) {
            server.note().ifPresent(note -> {
                switch (note) {
                    case Note.Leads(long term) -> remember(new Term(term, server.id()), server.ip());
                    case Note.Follows told -> remember(told.term(), told.ip());
                }
            });
        }
        // The answers are not from the same moment. A server may answer as a replica, and be promoted by another
        // operator just afterwards. If its old answer counted, the new term would seem to have no primary. This
        // operator would then promote another replica, and stop the first one with the writes that it has taken.
        servers.stream().filter(this::wasPromotedSince).forEach(server -> this.reports.put(server.name(), OVERTAKEN));
        servers.removeIf(this::wasPromotedSince);
        this.winner = judge();
    }

    /** True if a server's answer is older than what another server or the EndpointSlice says about it. */
    private boolean wasPromotedSince(StandaloneServer server) {
        Term led = terms.get(server.id());
        return led != null
                && server.follows()
                        .filter(told -> told.term().number() < led.number())
                        .isPresent();
    }

    private void remember(Term term, String ip) {
        terms.merge(term.primary(), term, (one, other) -> one.number() >= other.number() ? one : other);
        addresses.put(term.primary(), ip);
    }

    private Optional<Term> judge() {
        Comparator<Term> byRank = Comparator.comparingLong(Term::number)
                .thenComparing(term -> routed.equals(Optional.of(term)))
                .thenComparingLong(term -> server(term.primary())
                        .map(server -> server.answer().offset().bytes())
                        .orElse(-1L));
        Optional<Term> answering =
                servers.stream().flatMap(server -> termLedBy(server).stream()).max(byRank);
        // An old primary may return from a network partition while its successor is silent or has ended. If only the
        // primaries that answer counted, the old term would win. The successor's replicas would then be told to copy
        // the old primary, and would drop all writes of the later term.
        Stream<Term> absent = terms.values().stream()
                .filter(term -> server(term.primary()).isEmpty())
                .filter(term -> mayRun(term.primary()) || livesOn(term, answering));
        return Stream.concat(answering.stream(), absent).max(byRank);
    }

    /** True if a replica of an absent primary has newer data than the best primary that answers. */
    private boolean livesOn(Term term, Optional<Term> answering) {
        return servers.stream()
                .filter(replica -> replica.follows(term.primary()))
                .anyMatch(replica -> answering.isEmpty()
                        || (replica.holdsCopy()
                                && (replica.hasSynced()
                                        || termOfData(replica) > answering.get().number())));
    }

    /** True if a primary does not answer, and nobody knows that it has ended. */
    private boolean mayRun(NodeId primary) {
        return Stream.concat(view.pods().keySet().stream(), reports.keySet().stream())
                .filter(name -> !(reports.get(name) instanceof StandaloneReport.Answer))
                .anyMatch(name -> {
                    Optional<PodView> pod = Optional.ofNullable(view.pods().get(name));
                    boolean isIt = recordedId(name)
                            .map(primary::equals)
                            .orElseGet(() -> pod.flatMap(PodView::ip).equals(Optional.of(address(primary))));
                    return isIt && pod.filter(PodView::finished).isEmpty();
                });
    }

    Optional<NodeId> recordedId(NodeName name) {
        return Optional.ofNullable(view.records().get(name))
                .flatMap(record -> record.status().nodeId());
    }

    /** Returns the term that a server has begun. If somebody has erased its note, other servers or the EndpointSlice still know the term. */
    Optional<Term> termLedBy(StandaloneServer server) {
        return server.follows().isPresent() ? Optional.empty() : Optional.ofNullable(terms.get(server.id()));
    }

    /** Returns the number of the term that a server's data is from; 0 if it has none. */
    public long termOfData(StandaloneServer server) {
        if (server.follows().isEmpty() || !server.holdsCopy()) {
            return 0;
        }
        Note.Follows told = server.follows().get();
        return server.hasSynced()
                ? terms.getOrDefault(told.term().primary(), told.term()).number()
                : told.earlier();
    }

    /** Returns the term in force; empty if no server has data, as far as is known. */
    public Optional<Term> winner() {
        return winner;
    }

    /** Returns the primary of the term in force, if it answers. */
    public Optional<StandaloneServer> primary() {
        return winner.flatMap(term -> server(term.primary()));
    }

    /** True if the Service names the primary of the term in force. */
    public boolean isRouted() {
        return winner.isPresent() && winner.equals(routed);
    }

    /** True if the primary needs a new term: the Service has named a later one, or somebody has changed its role or its note by hand. */
    boolean needsNewTerm(StandaloneServer primary) {
        Term term = winner.orElseThrow();
        return primary.answer().link().isPresent()
                || primary.note().isEmpty()
                || routed.filter(named -> !named.equals(term) && named.number() >= term.number())
                        .isPresent();
    }

    /** Returns the servers that were promoted, and whose term is over. */
    public List<StandaloneServer> superseded() {
        return servers.stream()
                .filter(server ->
                        termLedBy(server).isPresent() && !termLedBy(server).equals(winner))
                .toList();
    }

    /** Returns the highest number of any term that is known; 0 if there is none. */
    public long latestTerm() {
        return terms.values().stream().mapToLong(Term::number).max().orElse(0);
    }

    public List<StandaloneServer> servers() {
        return servers;
    }

    /** Returns the server with this id, if it answers. */
    public Optional<StandaloneServer> server(NodeId id) {
        return servers.stream().filter(server -> server.id().equals(id)).findFirst();
    }

    /** Returns the address of a primary; empty if it is not known. */
    String address(NodeId primary) {
        return addresses.getOrDefault(primary, "");
    }

    SortedMap<NodeName, StandaloneReport> reports() {
        return reports;
    }

    KubernetesView view() {
        return view;
    }
}
