package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.rescue.Evidence;
import com.gomomento.valkey.operator.core.rescue.Judge;
import com.gomomento.valkey.operator.core.rescue.Suspect;
import com.gomomento.valkey.operator.core.rescue.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Gathers the evidence of one primary's end, and promotes the replica that {@link Judge} names. It may run beside the steps of the
 * loop, because a step may wait for Kubernetes or for a silent server. That is as safe as a second operator: each order is checked
 * again at the replica.
 */
final class CrashFailover implements FailoverPort.HangUp {
    /** The first checks follow each other this fast. The kernel closes the sockets of a dead process within some milliseconds. */
    private static final Duration SOON = Duration.ofMillis(2);

    /** After an order, the replica needs a moment to be elected. */
    private static final Duration ELECTION = Duration.ofMillis(20);

    /** An order that shows no effect for this long is given again, if everything still speaks for it. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    /** After this time, Kubernetes knows more, and the loop goes on alone. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final Context context;
    private final FailoverPort port;
    private final NodeName name;
    private final Supplier<Suspect> suspect;
    private final Instant begunAt;

    private Optional<Suspect> known = Optional.empty();
    private Instant orderedAt = Instant.EPOCH;

    /** {@code suspect} may have to wait for silent servers, so it is called once, and only if the primary's ports alone do not decide. */
    CrashFailover(Context context, FailoverPort port, NodeName name, Supplier<Suspect> suspect) {
        this.context = context;
        this.port = port;
        this.name = name;
        this.suspect = suspect;
        this.begunAt = context.now();
    }

    @Override
    public Optional<Duration> step() {
        Instant triedAt = context.now();
        Listening ports = port.listening(context.targets(Set.of(name))).getOrDefault(name, Listening.SILENT);
        Evidence.Sign sign = new Evidence.HungUp(begunAt, triedAt, ports);
        return switch (Judge.ofSign(sign).orElseGet(() -> judge(sign))) {
            case Verdict.Leave(String why) -> leave(why);
            case Verdict.LookAgain(String why) -> again(SOON).or(() -> leave(why));
            case Verdict.Promote promote -> {
                if (!orderedAt.plus(PATIENCE).isAfter(context.now())) {
                    order(promote.failover());
                }
                yield again(ELECTION).or(() -> leave(promote.failover().node() + " has not been elected"));
            }
        };
    }

    private Optional<Duration> leave(String why) {
        context.tell(
                Journal.Level.DEBUG,
                ActionJournal.FAILOVER,
                "connection to primary ended, nothing more to do",
                "node",
                name,
                "reason",
                why);
        return Optional.empty();
    }

    /**
     * Acts once on the kubelet's report that the primary has ended. If no vote is possible, the planner lets a replica take over.
     *
     * @return true if an election may have begun
     */
    boolean afterTermination(Instant at) {
        if (judge(new Evidence.Terminated(at)) instanceof Verdict.Promote promote) {
            order(promote.failover());
            return true;
        }
        return false;
    }

    /** Returns the pause before the next check. It grows with the time that has passed, so that a false alarm costs little. */
    private Optional<Duration> again(Duration least) {
        Duration passed = Duration.between(begunAt, context.now());
        Duration pause = passed.dividedBy(4);
        return passed.abs().compareTo(LIMIT) < 0
                ? Optional.of(pause.compareTo(least) > 0 ? pause : least)
                : Optional.empty();
    }

    private Verdict judge(Evidence.Sign sign) {
        Suspect primary = known.orElseGet(suspect);
        known = Optional.of(primary);
        Instant askedAt = context.now();
        // Querying a server that has just ended can take a second. Its closed ports show the end at once.
        SortedMap<NodeName, Listening> ports = new TreeMap<>(
                port.listening(context.targets(primary.siblings().size() > 1 ? primary.siblings() : Set.of())));
        ports.values().removeIf(listening -> !listening.refused());
        SortedMap<NodeName, NodeReport> siblings = context.valkey()
                .observe(context.targets(primary.siblings()).stream()
                        .filter(sibling -> !ports.containsKey(sibling.name()))
                        .toList());
        ports.putAll(port.listening(context.targets(Judge.absent(primary, siblings))));
        SortedMap<NodeName, Set<NodeId>> callers = port.callers(context.targets(Judge.witnesses(primary, siblings)));
        return Judge.of(primary, new Evidence(sign, askedAt, siblings, callers, ports), context.now());
    }

    private void order(ValkeyAction.Failover failover) {
        orderedAt = context.now();
        // Any other result shows at the next check.
        if (port.elect(context.target(failover.node()), failover).perhapsApplied()) {
            context.journal()
                    .record(ActionJournal.ofFailover(
                            context.key(), failover, "primary has ended, issued FAILOVER FORCE on replica"));
        }
    }
}
