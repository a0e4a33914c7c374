package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A ValkeyCluster with {@code mode: Standalone}, as its clients and its user see it. */
public record Standalone(Scenario scenario, ValkeyClusterHandle cluster, Door door) {

    /** How long a failover or a rolling update may take. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** Creates one without users, and waits until it has settled. */
    public static Standalone formed(Scenario scenario, String config, int replicas) {
        Standalone made = create(scenario, Door.USUAL, Manifests.cluster(config, 1, replicas));
        made.settled();
        return made;
    }

    /** Creates one named {@code jobs} with this spec, and does not wait for it. */
    public static Standalone create(Scenario scenario, Door door, Map<String, Object> spec) {
        Map<String, Object> whole = new HashMap<>(spec);
        whole.put("mode", "Standalone");
        return new Standalone(scenario, scenario.handle("jobs").create(whole), door);
    }

    /** Returns the name of the Service {@code primary} or {@code replicas}. */
    public String host(String service) {
        return cluster.name() + "-" + service + "." + cluster.namespace() + ".svc.cluster.local";
    }

    /** Opens a connection, which the caller closes. */
    public RespConnection connect(String host) throws IOException {
        return RespConnection.open(host, door, ANSWER);
    }

    /** Runs a command on a new connection. */
    public Reply call(String host, String... command) {
        try (RespConnection connection = connect(host)) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(host, e);
        }
    }

    /** Writes a key that every replica has when this returns. */
    public void store(String key) throws IOException {
        try (RespConnection primary = RespConnection.open(host("primary"), door, LIMIT)) {
            int replicas = cluster.view().replicasPerShard();
            primary.call("SET", key, key);
            assertThat(primary.call("WAIT", Integer.toString(replicas), "0")).isEqualTo(new Reply.Amount(replicas));
        }
    }

    /** Waits until a key of {@link #store} can be read through the Service {@code primary} or {@code replicas}. */
    public void awaitKey(String service, String key) {
        Patience.until(
                LIMIT,
                key + " at " + service,
                () -> call(host(service), "GET", key).equals(new Reply.Text(key)));
    }

    /** Returns the pods to which a Service leads. */
    public List<String> behind(String service) {
        // An EndpointSlice belongs to a Service by this label, and not by its name.
        return scenario
                .bench()
                .client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(cluster.namespace())
                .withLabel("kubernetes.io/service-name", cluster.name() + "-" + service)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
                .flatMap(List::stream)
                .map(endpoint -> endpoint.getTargetRef().getName())
                .distinct()
                .toList();
    }

    /** Returns the pod to which the Service {@code primary} leads. */
    public Pod primary() {
        return cluster.pod(behind("primary").getFirst());
    }

    /** Waits until the Service leads to another pod, which takes writes. */
    public void awaitHeirOf(Pod old) {
        Patience.until(
                LIMIT,
                "a new primary",
                () -> behind("primary").stream()
                                .anyMatch(name -> !name.equals(old.getMetadata().getName()))
                        && call(host("primary"), "SET", "heir", "yes").equals(new Reply.Text("OK")));
    }

    /** Waits until none of these pods is left, and the cluster has settled. */
    public void replaced(Set<String> pods) {
        Patience.until(LIMIT, pods + " to be gone", () -> Collections.disjoint(cluster.podNames(), pods));
        settled();
    }

    /** Waits until it is Active, the servers have the roles that the Services claim, and kube-proxy has caught up. */
    public void settled() {
        Patience.untilNone(LIMIT, cluster.name() + " to settle", () -> {
            List<String> problems = new ArrayList<>(scenario.check(cluster).state());
            problems.addAll(scenario.check(cluster).count());
            return problems.isEmpty() ? wrongRoles() : problems;
        });
    }

    private List<String> wrongRoles() {
        Pod primary = primary();
        List<String> problems = new ArrayList<>();
        for (Pod pod : cluster.livePods()) {
            String name = pod.getMetadata().getName();
            String info =
                    call(pod.getStatus().getPodIP(), "INFO", "replication").text();
            boolean right = name.equals(primary.getMetadata().getName())
                    ? info.contains("role:master") && !behind("replicas").contains(name)
                    : info.contains("master_host:" + primary.getStatus().getPodIP() + "\r")
                            && info.contains("master_link_status:up")
                            && behind("replicas").contains(name);
            if (!right) {
                problems.add(name + " says " + info);
            }
        }
        if (!call(host("primary"), "INFO", "replication").text().contains("role:master")) {
            problems.add("the Service leads to a replica");
        }
        return problems;
    }
}
