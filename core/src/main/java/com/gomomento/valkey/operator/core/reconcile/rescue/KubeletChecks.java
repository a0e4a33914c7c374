package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds out on a calm day whether the API server can fetch the logs of servers. If it can't, no {@link Inquiry} gets its evidence, and users
 * would learn that only from a long outage. Thread-safe.
 *
 * <p>A firewall or a certificate breaks the requests for one Kubernetes node, and a missing right those for one namespace. So each Kubernetes
 * node and each namespace needs one recent success, and not each cluster.
 */
final class KubeletChecks {

    private static final String REASON = "FastFailoverUnavailable";

    private static final Duration INTERVAL = Duration.ofMinutes(5);

    /** One request may fail by chance, so only a second failure after this time is reported. */
    private static final Duration SECOND_TRY = Duration.ofSeconds(20);

    /** Kubernetes deletes an Event after an hour. */
    private static final Duration REMINDER = Duration.ofMinutes(30);

    /** An operator that starts must not send a request for each of a thousand Kubernetes nodes at once. */
    private static final int MOST_AT_ONCE = 8;

    private final KubeletPort kubelets;
    private final Map<String, Instant> goodMachines = new HashMap<>();
    private final Map<String, Instant> goodNamespaces = new HashMap<>();
    private final Map<Route, Failure> failures = new HashMap<>();
    private final Set<Route> pending = new HashSet<>();
    private final Map<ClusterKey, Instant> warnedAt = new HashMap<>();

    private record Route(String namespace, String machine) {}

    private record Failure(String error, Instant at, boolean repeated) {}

    KubeletChecks(KubeletPort kubelets) {
        this.kubelets = kubelets;
    }

    /** Sends the requests that are due for a cluster, and tells what the earlier ones have shown. Returns the Event, if there is news. */
    synchronized Optional<ClusterEvent> run(ClusterKey cluster, Observation seen, Journal journal, Instant now) {
        SortedMap<String, String> errors = new TreeMap<>();
        SortedMap<String, NodeName> pods = healthyPods(seen);
        pods.forEach((machine, pod) -> {
            Route route = new Route(cluster.namespace(), machine);
            Failure failure = failures.get(route);
            if (failure != null && failure.repeated()) {
                errors.put(machine, failure.error());
            }
            if (isDue(route, now) && pending.size() < MOST_AT_ONCE && pending.add(route)) {
                kubelets.check(cluster, pod, error -> heard(route, error, now));
            }
        });
        if (!errors.isEmpty()) {
            return warn(cluster, errors, journal, now);
        }
        boolean allGood = !pods.isEmpty()
                && pods.keySet().stream().allMatch(machine -> isGood(new Route(cluster.namespace(), machine), now));
        if (allGood && warnedAt.remove(cluster) != null) {
            String message = "the API server fetches the logs of servers again";
            journal.record(ActionJournal.of(Journal.Level.INFO, cluster, ActionJournal.FAILOVER, message));
            return Optional.of(new ClusterEvent(false, "FastFailoverAvailable", message));
        }
        return Optional.empty();
    }

    /**
     * Returns a pod for each Kubernetes node that an inquiry may ask about, because its shard has a pod elsewhere. Only a Ready pod whose
     * server answers counts. The kubelet of any other pod may be down, which is no fault of the setup.
     */
    private static SortedMap<String, NodeName> healthyPods(Observation seen) {
        List<PodView> healthy = seen.kubernetes().pods().values().stream()
                .filter(pod ->
                        pod.ready() && !pod.terminating() && pod.machine().isPresent())
                .filter(pod -> seen.report(pod.name()) instanceof NodeReport.Reachable)
                .toList();
        Map<ShardId, Set<String>> machines = healthy.stream()
                .collect(Collectors.groupingBy(
                        PodView::shard, Collectors.mapping(pod -> pod.machine().orElseThrow(), Collectors.toSet())));
        SortedMap<String, NodeName> pods = new TreeMap<>();
        healthy.stream()
                .filter(pod -> machines.getOrDefault(pod.shard(), Set.of()).size() > 1)
                .forEach(pod -> pods.putIfAbsent(pod.machine().orElseThrow(), pod.name()));
        return pods;
    }

    private boolean isDue(Route route, Instant now) {
        Failure failure = failures.get(route);
        if (failure == null) {
            return !isGood(route, now);
        }
        return !isWithin(failure.repeated() ? INTERVAL : SECOND_TRY, failure.at(), now);
    }

    private boolean isGood(Route route, Instant now) {
        return !failures.containsKey(route)
                && isWithin(INTERVAL, goodMachines.getOrDefault(route.machine(), Instant.EPOCH), now)
                && isWithin(INTERVAL, goodNamespaces.getOrDefault(route.namespace(), Instant.EPOCH), now);
    }

    private static boolean isWithin(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) < 0;
    }

    private synchronized void heard(Route route, Optional<String> error, Instant sentAt) {
        pending.remove(route);
        // Kubernetes nodes and namespaces come and go.
        goodMachines.values().removeIf(at -> !isWithin(INTERVAL, at, sentAt));
        goodNamespaces.values().removeIf(at -> !isWithin(INTERVAL, at, sentAt));
        failures.values().removeIf(failure -> !isWithin(INTERVAL.multipliedBy(2), failure.at(), sentAt));
        if (error.isPresent()) {
            failures.put(route, new Failure(error.get(), sentAt, failures.containsKey(route)));
        } else {
            failures.remove(route);
            goodMachines.put(route.machine(), sentAt);
            goodNamespaces.put(route.namespace(), sentAt);
        }
    }

    private Optional<ClusterEvent> warn(
            ClusterKey cluster, SortedMap<String, String> errors, Journal journal, Instant now) {
        if (isWithin(REMINDER, warnedAt.getOrDefault(cluster, Instant.EPOCH), now)) {
            return Optional.empty();
        }
        warnedAt.put(cluster, now);
        String machine = errors.firstKey();
        String error = errors.firstEntry().getValue();
        journal.record(ActionJournal.of(
                Journal.Level.WARN,
                cluster,
                ActionJournal.FAILOVER,
                "logs of servers can't be fetched, so a lost Kubernetes node gets no fast failover",
                "machines",
                String.join(",", errors.keySet()),
                "error",
                error));
        return Optional.of(new ClusterEvent(
                true,
                REASON,
                "the operator can't fetch logs from the kubelet of " + machine
                        + (errors.size() > 1 ? " and of " + (errors.size() - 1) + " more" : "")
                        + ", so the failover after the loss of a Kubernetes node waits for Valkey's election or for Kubernetes;"
                        + " check its right to get pods/log, that the API server reaches the kubelets' port, and their"
                        + " serving certificates; the error is: " + error));
    }

    synchronized void forget(ClusterKey cluster) {
        warnedAt.remove(cluster);
    }
}
