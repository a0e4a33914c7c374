package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NamespaceShares;
import com.gomomento.valkey.operator.valkey.wire.NamespaceShares.Resource;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Observes servers, and keeps no more of their replies than a cluster of this size needs. A server whose replies are larger is reported as
 * {@code COMPLAINS}, with the cause. That does not affect the other servers.
 */
public final class ServerObserver {

    /** Stands for the value of a directive that is too long to keep. It differs from the spec's value, so the core sets that again. */
    private static final String TOO_LONG = "(too long to read)";

    private static final int LONGEST_DIRECTIVE = 16 << 10;

    /** Rules look at the running migrations of a server and at its latest ones. It may list a thousand. */
    private static final int LATEST_MIGRATIONS = 64;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LAST_PAUSE = Duration.ofSeconds(30);

    private final Connections connections;
    private final FanOut fanOut;
    private final Limits limits;
    private final Map<Address, Pause> pauses = new ConcurrentHashMap<>();

    private record Address(NodeName name, String ip) {}

    /** The pause after an oversized reply. It grows, because the server has to build that reply each time that it is asked. */
    private record Pause(Unreachable report, Duration length, long endNanos) {}

    public ServerObserver(Connections connections, FanOut fanOut, Limits limits) {
        this.connections = connections;
        this.fanOut = fanOut;
        this.limits = limits;
    }

    /** Returns one report for each target, in the same order. */
    public List<NodeReport> observe(List<Target> targets) {
        ReportBudget budget = new ReportBudget(targets.size());
        return fanOut.all(
                targets,
                limits.longestObservation(),
                target -> observe(target, targets.size(), budget),
                (_, failure) -> NoAnswer.withoutResult(failure));
    }

    /** Forgets the pauses of servers that have not been observed for a while. */
    public void forget() {
        pauses.values().removeIf(pause -> System.nanoTime() - pause.endNanos() > LAST_PAUSE.toNanos());
    }

    private NodeReport observe(Target target, int members, ReportBudget budget) {
        Address address = new Address(target.name(), target.ip());
        Pause last = pauses.get(address);
        if (last != null && System.nanoTime() - last.endNanos() < 0) {
            return last.report();
        }
        try (NamespaceShares.Loan _ = lines(target, members)) {
            NodeReport report = ReportReader.read(ask(target), budget.known());
            pauses.remove(address);
            return report instanceof Reachable server
                    ? budget.admit(trimmed(server, ForeignKeys.discount(server, connections, target)))
                    : report;
        } catch (NoAnswer e) {
            if (e.oversized().isPresent()) {
                Duration length = last == null
                        ? FIRST_PAUSE
                        : Collections.min(List.of(last.length().multipliedBy(2), LAST_PAUSE));
                pauses.put(address, new Pause(e.report(), length, System.nanoTime() + length.toNanos()));
            }
            return e.report();
        }
    }

    private NamespaceShares.Loan lines(Target target, int members) throws NoAnswer {
        NamespaceShares.Share share = connections.share(target);
        Optional<NamespaceShares.Loan> free = share.take(Resource.LINES, members, Duration.ZERO);
        if (free.isPresent()) {
            return free.get();
        }
        // First find out whether the server answers. A silent server must not hold a share that others wait for.
        connections.ask(target, List.of(ReportReader.QUESTIONS.getFirst()));
        return share.take(Resource.LINES, members, limits.longestObservation())
                .orElseThrow(() -> NoAnswer.outOfTime(Unreachable.Reason.OTHER, "no result in time"));
    }

    private List<Reply> ask(Target target) throws NoAnswer {
        try {
            return ask(target, target.directives());
        } catch (NoAnswer e) {
            if (!e.oversized().equals(Optional.of("CONFIG GET"))) {
                throw e;
            }
            List<Reply> values = new ArrayList<>();
            for (String directive : target.directives()) {
                values.addAll(directive(target, directive));
            }
            List<Reply> replies = new ArrayList<>(ask(target, Set.of()));
            replies.add(new Reply.Items(values));
            return replies;
        }
    }

    private List<Reply> ask(Target target, Set<String> directives) throws NoAnswer {
        return connections.ask(target, connection -> ReportReader.ask(connection, directives, limits.observe()));
    }

    /** Returns the name and the value of one directive. */
    private List<Reply> directive(Target target, String name) throws NoAnswer {
        try {
            Reply reply = connections
                    .ask(target, List.of(ReportReader.configGet(Set.of(name))))
                    .getFirst();
            return reply instanceof Reply.Items(List<Reply> pair)
                            && pair.size() == 2
                            && pair.getLast() instanceof Reply.Text(String value)
                    ? List.of(new Reply.Text(name), new Reply.Text(kept(value)))
                    : List.of();
        } catch (NoAnswer e) {
            if (e.oversized().isEmpty()) {
                throw e;
            }
            return List.of(new Reply.Text(name), new Reply.Text(TOO_LONG));
        }
    }

    static String kept(String value) {
        return value.length() > LONGEST_DIRECTIVE ? TOO_LONG : value;
    }

    private static Reachable trimmed(Reachable server, Optional<NodeReport.ReplicaLink> link) {
        SortedMap<String, String> directives = new TreeMap<>(server.directives());
        directives.replaceAll((_, value) -> kept(value));
        List<SlotMigration> all = server.migrations();
        return new Reachable(
                server.id(),
                server.version(),
                server.role(),
                link,
                server.offset(),
                server.clusterOk(),
                server.currentEpoch(),
                server.view(),
                IntStream.range(0, all.size())
                        .filter(i -> i < LATEST_MIGRATIONS || all.get(i).active())
                        .mapToObj(all::get)
                        .toList(),
                server.memory(),
                directives,
                server.load());
    }
}
