package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells of each new primary whether it came from maintenance or from a failure, because only a failure can lose writes. */
public final class FailoverEvents {
    private static final String REASON = "FailedOver";
    private static final String BRIEF_OUTAGE = "BriefOutage";

    /** A server gives up a planned failover after 5 s. */
    private static final Duration SHOWS_WITHIN = Duration.ofSeconds(6);

    private FailoverEvents() {}

    /** Adds a planned failover that was ordered just now to the pending entries of a ledger. */
    public static void noteIfPlanned(Action action, Map<String, Instant> pending, Instant now) {
        if (action instanceof ValkeyAction.Failover failover
                && (failover.mode() == ValkeyAction.Failover.Mode.GRACEFUL
                        || failover.mode() == ValkeyAction.Failover.Mode.SPREAD)) {
            pending.put(key(failover.node()), now.plus(SHOWS_WITHIN));
        }
    }

    private static String key(NodeName heir) {
        return "planned-failover-to-" + heir;
    }

    static List<ClusterEvent> between(ClusterStatus before, ClusterStatus after, Set<String> pending) {
        return heirs(before, after)
                .map(heir -> {
                    String said = "pod " + heir.name() + " is now the primary of shard "
                            + heir.shard().index();
                    return wasPlanned(heir, before, after, pending)
                            ? new ClusterEvent(false, REASON, said + " after a planned failover")
                            : new ClusterEvent(
                                    true,
                                    REASON,
                                    said
                                            + " after the former primary failed or was deleted; the writes that had not reached this pod are lost");
                })
                .toList();
    }

    /** Tells of the outages that have begun and ended between two statuses in which the cluster is available. */
    static List<ClusterEvent> briefOutages(ClusterStatus before, ClusterStatus after, Ledger ledger) {
        if (!isAvailable(before) || !isAvailable(after)) {
            return List.of();
        }
        List<ClusterEvent> events = new ArrayList<>();
        // A server that does not answer has no slots in the status. It may be a primary that was replaced long ago.
        for (ClusterStatus.Node former : inRole(before, Role.PRIMARY)
                .filter(node -> owner(before, node).orElse(node.name()).equals(node.name()))
                .toList()) {
            long seconds = ledger.secondsOfDowntime(former.name()).orElse(0L);
            Optional<ClusterStatus.Node> heir = heirs(before, after)
                    .filter(node -> node.shard().equals(former.shard()))
                    .findFirst();
            String shard = "shard " + former.shard().index();
            if (seconds > 0
                    && heir.isPresent()
                    && !wasPlanned(heir.get(), before, after, ledger.pending().keySet())) {
                events.add(new ClusterEvent(
                        true,
                        BRIEF_OUTAGE,
                        shard + " had no primary for about " + seconds + " s, until pod "
                                + heir.get().name() + " took over"));
            } else if (seconds > 1 && owner(after, former).equals(Optional.of(former.name()))) {
                events.add(new ClusterEvent(
                        true,
                        BRIEF_OUTAGE,
                        "pod " + former.name() + ", the primary of " + shard
                                + ", did not answer the operator for about " + seconds + " s"));
            }
        }
        return List.copyOf(events);
    }

    /** Returns the server that has slots in the shard of {@code node}. */
    private static Optional<NodeName> owner(ClusterStatus status, ClusterStatus.Node node) {
        return status.nodes().stream()
                .filter(other ->
                        other.shard().equals(node.shard()) && !other.slots().isEmpty())
                .map(ClusterStatus.Node::name)
                .findFirst();
    }

    private static boolean isAvailable(ClusterStatus status) {
        return status.condition(ClusterStatus.AVAILABLE)
                .filter(ClusterStatus.Condition::holds)
                .isPresent();
    }

    private static Stream<ClusterStatus.Node> heirs(ClusterStatus before, ClusterStatus after) {
        Set<NodeName> replicas =
                inRole(before, Role.REPLICA).map(ClusterStatus.Node::name).collect(Collectors.toSet());
        return inRole(after, Role.PRIMARY).filter(node -> replicas.contains(node.name()));
    }

    private static boolean wasPlanned(
            ClusterStatus.Node heir, ClusterStatus before, ClusterStatus after, Set<String> pending) {
        return pending.contains(key(heir.name())) || hasHandedOver(heir, before, after);
    }

    /** Another operator may have ordered the failover. Then the former primary has answered before it, and is a replica afterwards. */
    private static boolean hasHandedOver(ClusterStatus.Node heir, ClusterStatus before, ClusterStatus after) {
        return before.state() != ClusterState.ACTIVE
                && inRole(before, Role.PRIMARY)
                        .filter(former -> former.shard().equals(heir.shard())
                                && !former.slots().isEmpty())
                        .anyMatch(former -> after.nodes().stream()
                                .anyMatch(node -> node.name().equals(former.name())
                                        && (node.role().equals(Optional.of(Role.REPLICA))
                                                || !node.slots().isEmpty())));
    }

    private static Stream<ClusterStatus.Node> inRole(ClusterStatus status, Role role) {
        return status.nodes().stream().filter(node -> node.role().equals(Optional.of(role)));
    }
}
