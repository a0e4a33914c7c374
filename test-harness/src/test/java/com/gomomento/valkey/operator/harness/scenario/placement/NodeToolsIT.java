package com.gomomento.valkey.operator.harness.scenario.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Plays what each program that manages Kubernetes nodes checks and does, in its order, against a cluster with a replica and one without.
 * The programs themselves need a cloud, and do not run here. The pods may use two Kubernetes nodes, so each program moves nearly all.
 */
@ScenarioTest
@DisturbsKubernetes
class NodeToolsIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("node2", "node3");
    private static final String POOL = "karpenter.sh/nodepool";

    private Scenario scenario;
    private ValkeyClusterHandle bare;
    private ValkeyClusterHandle copied;

    @BeforeEach
    void createClusters(Scenario given) {
        scenario = given;
        bare = create("bare", 0);
        copied = create("copied", 1);
    }

    @Test
    void eachProgramEmptiesItsNodeOrTheClusterSaysWhatToSet() throws IOException {
        settle();
        List<Canaries> canaries = List.of(bare.writeCanaries(), copied.writeCanaries());

        try (Writer first = bare.startWriter();
                Writer second = copied.startWriter()) {
            descheduler(nodeOf(bare));
            clusterAutoscaler(nodeOf(bare));
            karpenter(nodeOf(bare));
            kured(nodeOf(bare));
            gkeBlueGreen(nodeOf(bare));
            eks(nodeOf(bare));
            aks(nodeOf(bare));
            gracefulShutdown();

            for (Writer writer : List.of(first, second)) {
                writer.stop();
                writer.assertNothingLost();
            }
        } finally {
            scenario.faults().unlabelNodes(POOL);
            NODES.forEach(this::release);
        }
        canaries.forEach(Canaries::assertAll);
    }

    /** It announces nothing, and asks once in each run. This is its plugin for taints, with the eviction of local storage turned on. */
    private void descheduler(String node) {
        Pod only = bare.member(0, true);
        kubectl("taint", "node", node, "example.com/for=batch:NoSchedule");

        assertThat(bare.awaitEvent("DrainBlocked", LIMIT)).contains("example.com/for", "cordon that node");
        assertThat(scenario.faults().evict(only)).isFalse();
        assertThat(bare.podNames()).containsExactly(only.getMetadata().getName());
        Pod primary = copied.member(0, true);
        Patience.until(
                LIMIT, "the eviction of a primary", () -> scenario.faults().evict(primary));
        release(node);
    }

    /** It skips pods of an unknown controller and pods with an emptyDir, unless they have its annotation. It never cordons by default. */
    private void clusterAutoscaler(String node) {
        assertThat(podsOn(node))
                .isNotEmpty()
                .allSatisfy(pod -> assertThat(pod.getMetadata().getAnnotations())
                        .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "true"));
        kubectl("taint", "node", node, "DeletionCandidateOfClusterAutoscaler=1700000000:PreferNoSchedule");
        kubectl("taint", "node", node, "ToBeDeletedByClusterAutoscaler=1700000600:NoSchedule");
        evictAll(node);
        release(node);
    }

    /** It taints only a node whose pods may all be evicted, unless the node has drifted and its NodePool has a terminationGracePeriod. */
    private void karpenter(String node) {
        scenario.faults().labelNodes(POOL, "default");
        Patience.until(
                LIMIT,
                "the budget of the cluster with a replica to open",
                () -> budget(copied, "status.disruptionsAllowed").equals("1"));
        assertThat(budget(bare, "status.disruptionsAllowed")).isEqualTo("0");
        awaitDrainBlocked(bare, "set spec.replicasPerShard to 1, or terminationGracePeriod");

        kubectl("taint", "node", node, "karpenter.sh/disrupted:NoSchedule");
        evictAll(node);
        scenario.faults().unlabelNodes(POOL);
        release(node);
    }

    /** After the reboot, the network's agent keeps new pods away for a while. Here it does so on all nodes. */
    private void kured(String node) {
        kubectl("taint", "node", node, "weave.works/kured-node-reboot:PreferNoSchedule");
        scenario.faults().cordon(node, true);
        evictAll(node);
        NODES.forEach(each -> kubectl("taint", "node", each, "node.cilium.io/agent-not-ready:NoSchedule"));
        scenario.faults().cordon(node, false);

        // The operator has seen the taints once it has acted on a later change.
        Set<String> before = bare.podNames();
        bare.patch(Map.of("podAnnotations", Map.of("example.com/rebooted", node)));
        scenario.check(bare).settled(LIMIT);
        assertThat(bare.podNames()).isEqualTo(before);
        assertThat(bare.view().conditions()).doesNotContain("DrainBlocked=True");
        NODES.forEach(this::release);
    }

    /** It cordons the whole old pool before it drains a node. Here the new pool has no room at first. */
    private void gkeBlueGreen(String node) {
        NODES.forEach(each -> scenario.faults().cordon(each, true));
        awaitDrainBlocked(bare, "can't move off Kubernetes node " + node);
        assertThat(scenario.faults().evict(bare.member(0, true))).isFalse();

        NODES.stream().filter(other -> !other.equals(node)).forEach(this::release);
        evictAll(node);
        release(node);
    }

    /** It keeps new pods off the old nodes, and then drains them in turn. Like the next, it cordons without waiting for any budget. */
    private void eks(String node) {
        kubectl("taint", "node", node, "eks.amazonaws.com/nodegroup=unschedulable:NoSchedule");
        scenario.faults().cordon(node, true);
        evictAll(node);
        release(node);
    }

    /** It refuses to begin if a budget has {@code maxUnavailable: 0}. */
    private void aks(String node) {
        assertThat(List.of(budget(bare, "spec.maxUnavailable"), budget(copied, "spec.maxUnavailable")))
                .containsOnly("");
        scenario.faults().cordon(node, true);
        evictAll(node);
        release(node);
    }

    /** The real kubelet takes the announcement back within seconds, so it is repeated. No server gets a signal. */
    private void gracefulShutdown() {
        Patience.until(
                LIMIT,
                "the copies to run apart",
                () -> !copied.member(0, true)
                        .getSpec()
                        .getNodeName()
                        .equals(copied.member(0, false).getSpec().getNodeName()));
        settle();
        String node = nodeOf(copied);
        Patience.until(LIMIT, "the primary to hand over", () -> {
            reportReady(node, "False", "node is shutting down");
            return scenario.operatorLines().stream()
                    .anyMatch(line -> line.says("Kubernetes node of primary shuts down, failover to replica"));
        });
        reportReady(node, "True", "kubelet is posting ready status");
        settle();
    }

    private ValkeyClusterHandle create(String name, int replicas) {
        return scenario.handle(name)
                .create(Map.of(
                        "configRef", scenario.plainConfig(),
                        "replicasPerShard", replicas,
                        "placement", Map.of("zones", List.of("zone-b", "zone-c"))));
    }

    private void settle() {
        scenario.check(bare).settled(LIMIT);
        scenario.check(copied).settled(LIMIT);
    }

    private static String nodeOf(ValkeyClusterHandle cluster) {
        return cluster.member(0, true).getSpec().getNodeName();
    }

    private List<Pod> podsOn(String node) {
        return Stream.concat(bare.pods().stream(), copied.pods().stream())
                .filter(pod -> node.equals(pod.getSpec().getNodeName()))
                .toList();
    }

    /** Unlike {@code kubectl drain}, this does not cordon. */
    private void evictAll(String node) {
        Patience.until(LIMIT, node + " to be empty", () -> {
            List<Pod> left = podsOn(node);
            left.forEach(this::evictIfThere);
            return left.isEmpty();
        });
        scenario.check(bare).settled(LIMIT);
    }

    private void evictIfThere(Pod pod) {
        try {
            scenario.faults().evict(pod);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void awaitDrainBlocked(ValkeyClusterHandle cluster, String part) {
        Patience.until(
                LIMIT,
                "DrainBlocked to say " + part,
                () -> kubectl(
                                "-n",
                                scenario.namespace(),
                                "get",
                                "valkeycluster",
                                cluster.name(),
                                "-o",
                                "jsonpath={.status.conditions[?(@.type=='DrainBlocked')].message}")
                        .contains(part));
    }

    private String budget(ValkeyClusterHandle cluster, String field) {
        return kubectl("-n", scenario.namespace(), "get", "pdb", cluster.name(), "-o", "jsonpath={." + field + "}")
                .strip();
    }

    private void reportReady(String node, String status, String message) {
        Map<String, String> ready = Map.of("type", "Ready", "status", status, "message", message);
        kubectl(
                "patch",
                "node",
                node,
                "--subresource=status",
                "-p",
                Serialization.asJson(Map.of("status", Map.of("conditions", List.of(ready)))));
    }

    private void release(String node) {
        kubectl("patch", "node", node, "--type=merge", "-p", "{\"spec\":{\"unschedulable\":false,\"taints\":null}}");
    }

    private String kubectl(String... arguments) {
        return scenario.bench().kubectl().run(arguments);
    }
}
