package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets the kubelet see that a server hangs (docs/adr/0010-a-lost-machine.md).
 *
 * <p>The kernel takes connections for a process that hangs, so its pod stays Ready. To the operator, a network that passes no data looks
 * the same. So the operator opens and closes connections until the kernel takes no more. That happens only if the process accepts none.
 * Then the kubelet's probe fails, too, and that evidence has not passed through the operator's network.
 */
record AcceptQueues(Context context, FailoverPort port, FailoverPolicy policy) {

    /** The kubelet needs about 5 s more, and with {@code WaitForKubernetes} the primary is given up after 30 s. */
    private static final Duration HUNG = Duration.ofSeconds(25);

    /** The kubelet's probes take at least this long to fail. */
    private static final Duration PROBING = Duration.ofSeconds(4);

    /** Linux allows no longer backlog by default. Valkey's default is 511. */
    private static final int MOST_CONNECTIONS = 4200;

    /** A step does not wait longer. Connections stay in a backlog, so the next step adds to them. */
    private static final Duration LONGEST_TRY = Duration.ofSeconds(1);

    private static final Duration LAST_PAUSE = Duration.ofMinutes(5);

    /** Fills the backlogs of the hung primaries that a shard waits for. Returns when each may be tried again, by a key for the ledger. */
    SortedMap<String, Instant> fill(Ledger ledger, Observation observation) {
        Instant now = context.now();
        SortedMap<String, Instant> next = new TreeMap<>();
        List<NodeName> due = new ArrayList<>();
        ledger.hungSince().forEach((name, since) -> {
            String key = "fill the backlog of " + name;
            Duration overdue = Duration.between(since.plus(patience()), now);
            if (!overdue.isNegative()
                    && observation.report(name).hung()
                    && !ledger.pending().getOrDefault(key, now).isAfter(now)) {
                due.add(name);
                next.put(key, now.plus(Collections.min(List.of(overdue.dividedBy(2), LAST_PAUSE))));
                context.tell(
                        Journal.Level.INFO,
                        ActionJournal.FAILOVER,
                        "primary seems to hang, filling its backlog so that its kubelet can tell",
                        "node",
                        name);
            }
        });
        Instant end = now.plus(LONGEST_TRY);
        for (int i = 0; i < MOST_CONNECTIONS && !due.isEmpty() && context.now().isBefore(end); i++) {
            SortedMap<NodeName, Listening> ports = port.listening(context.targets(due));
            due.removeIf(name -> ports.getOrDefault(name, Listening.SILENT).clients() != Listening.Port.OPEN);
        }
        return next;
    }

    private Duration patience() {
        return policy.isFast()
                ? Collections.max(List.of(Duration.ZERO, policy.beforeTakeover().minus(PROBING)))
                : HUNG;
    }
}
