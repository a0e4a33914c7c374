package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Faults;
import com.gomomento.valkey.operator.harness.scenario.HostProcesses;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RudeClient;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Does the faults that hit one cluster, and notes in its {@link Cost} whom they hit. Each returns when the fault is over. */
record Strikes(Tenant tenant, Day day, Cost cost) {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Some end before the node time-out of 5 s, and some after the 30 s for which the operator waits. */
    private static final List<Integer> SECONDS = List.of(3, 8, 12, 20, 36);

    private static final List<String> KINDS =
            List.of("pods", "services", "configmaps", "secrets", "poddisruptionbudgets", "valkeynodes");

    void strike() {
        Faults faults = tenant.scenario().faults();
        switch (day.fault().orElseThrow()) {
            case CRASH -> kill(List.of(victim(_ -> true)));
            case SHARD_CRASH -> {
                int shard = ValkeyClusterHandle.shardOf(victim(_ -> true));
                kill(running().stream()
                        .filter(pod -> ValkeyClusterHandle.shardOf(pod) == shard)
                        .toList());
            }
            case HANG -> {
                List<Long> processes = processes(disturbed("hangs"));
                HostProcesses.signal(HostProcesses.Signal.STOP, processes);
                last();
                HostProcesses.signal(HostProcesses.Signal.CONT, processes);
            }
            case CUT -> {
                NetworkCut.Way way = day.choose("way", List.of(NetworkCut.Way.values()));
                try (NetworkCut _ = faults.cut(disturbed("is cut off"), way, NetworkCut.Traffic.ofAllPods())) {
                    last();
                }
            }
            case FULL_DISK -> {
                Runnable free = fillDisk();
                last();
                free.run();
            }
            case DELETED_OBJECT -> deleteObject();
            case RUDE_CLIENT -> misbehave();
            case STORE_DOWN, CONTROL_DOWN, SILENT_NODE, POWER_CUT ->
                throw new IllegalArgumentException(day + " is for WeekRun");
        }
        cost.isOver();
    }

    /** Waits for as long as the fault lasts. */
    void last() {
        Patience.pause(Duration.ofSeconds(day.choose("duration", SECONDS)));
    }

    private void kill(List<Pod> victims) {
        cost.ends(victims, tenant.cluster());
        // Faults.killTogether would refuse a server that the operation has just ended.
        List<Long> processes =
                victims.stream().flatMap(pod -> processes(pod).stream()).toList();
        tell("kill " + victims.stream().map(Strikes::name).toList());
        // Otherwise a replica would be promoted between two signals.
        HostProcesses.signal(HostProcesses.Signal.STOP, processes);
        HostProcesses.signal(HostProcesses.Signal.KILL, processes);
    }

    private Pod disturbed(String how) {
        Pod pod = victim(_ -> true);
        cost.disturbs(List.of(pod));
        tell(name(pod) + " " + how);
        return pod;
    }

    /** Fills the volume of a primary with a file of somebody else's. Returns what removes that file. */
    Runnable fillDisk() {
        Pod pod = victim(one -> Claims.of(one).isPresent() && (isPrimary(one) || !day.beginsWithFullDisk()));
        cost.disturbs(List.of(pod));
        // A server that syncs each write exits on a full disk, and one does so while slots move.
        if (day.before().has(Feature.FSYNC_ALWAYS) || !day.beginsWithFullDisk()) {
            cost.mayEnd(pod);
        }
        tell("the volume of " + name(pod) + " is full");
        Path file = new Claims(tenant.scenario(), tenant.cluster()).folder(pod).resolveSibling("intruder");
        tenant.scenario().bench().machines().fill(pod.getSpec().getNodeName(), file);
        return () -> {
            tell("the volume of " + name(pod) + " has room again");
            tenant.scenario().bench().machines().remove(pod.getSpec().getNodeName(), file);
            cost.isOver();
        };
    }

    private void misbehave() {
        Pod pod = victim(one -> isPrimary(one) && one.getStatus().getPodIP() != null);
        // The operator rightly waits for a human if a script that has written blocks the only copy.
        boolean copied = day.before().replicas() > 0 && day.after().replicas() > 0;
        RudeClient.Habit habit = day.choose(
                "habit",
                Stream.of(RudeClient.Habit.values())
                        .filter(one -> one != RudeClient.Habit.FLOODS)
                        .filter(one -> copied || one != RudeClient.Habit.WRITES_FOR_EVER)
                        .toList());
        if (habit.isScript() || habit == RudeClient.Habit.LEAKS_CONNECTIONS) {
            cost.disturbs(List.of(pod));
        }
        if (habit == RudeClient.Habit.WRITES_FOR_EVER) {
            cost.mayEnd(pod);
        }
        tell("a client of " + name(pod) + " " + habit);
        String host = pod.getStatus().getPodIP();
        try (RudeClient _ = new RudeClient(habit, host, tenant.door())) {
            last();
            if (habit.isScript()) {
                Patience.until(
                        LIMIT,
                        "the script to end",
                        () -> processes(pod).isEmpty() || tenant.door().opens(host));
            }
        }
    }

    private void deleteObject() {
        Kubectl kubectl = tenant.scenario().bench().kubectl();
        String namespace = "--namespace=" + tenant.scenario().namespace();
        String kind = day.choose("kind", KINDS);
        String selector =
                "--selector=app.kubernetes.io/instance=" + tenant.cluster().name();
        String object = Patience.untilFound(LIMIT, "one of the cluster's " + kind, () -> {
            List<String> all = kubectl.run("get", kind, namespace, selector, "-o=name")
                    .lines()
                    .toList();
            return all.isEmpty() ? Optional.empty() : Optional.of(day.choose("object", all));
        });
        if (kind.equals("pods")) {
            List<Pod> pods = tenant.cluster().pods().stream()
                    .filter(pod -> object.equals("pod/" + name(pod)))
                    .toList();
            cost.ends(pods, tenant.cluster());
            if (day.choose("eviction", List.of(true, false))) {
                tell("evict " + object);
                pods.forEach(tenant.scenario().faults()::evict);
                return;
            }
        }
        tell("delete " + object);
        kubectl.run("delete", object, namespace, "--wait=false", "--ignore-not-found");
    }

    /** Waits for a pod in which a server runs, because a new cluster has none at first. */
    private Pod victim(Predicate<Pod> fit) {
        return Patience.untilFound(LIMIT, "a server to strike", () -> {
            List<Pod> pods = running().stream().filter(fit).toList();
            return pods.isEmpty() ? Optional.empty() : Optional.of(day.choose("victim", pods));
        });
    }

    /** Returns the pods by shard and age, so that a seed picks the same one again. */
    private List<Pod> running() {
        return tenant.cluster().livePods().stream()
                .filter(pod -> !processes(pod).isEmpty())
                .sorted(Comparator.comparingInt(ValkeyClusterHandle::shardOf)
                        .thenComparing(pod -> pod.getMetadata().getCreationTimestamp())
                        .thenComparing(Strikes::isPrimary))
                .toList();
    }

    static boolean isPrimary(Pod pod) {
        return "primary".equals(pod.getMetadata().getLabels().get("valkey.gomomento.com/role"));
    }

    private List<Long> processes(Pod pod) {
        return tenant.scenario().bench().processes().of(pod);
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    private void tell(String what) {
        tenant.scenario().history().note("FAULT: " + what);
    }
}
