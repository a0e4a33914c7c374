package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Leftovers;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Clusters and namespaces go when they are told to, whatever state they are in, and disturb no others. */
@ScenarioTest
@LeavesOperatorAlone
class DeletionIT {

    private static final Duration FORMING = Duration.ofSeconds(90);
    /** A frozen server's pod gets its whole grace of 30 s. */
    private static final Duration GOING = Duration.ofSeconds(90);

    @Test
    void clusterOfFrozenServers(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        scenario.check(cluster).settled(FORMING);
        cluster.livePods().forEach(scenario.faults()::freeze);
        cluster.delete();
        Patience.untilNone(GOING, "all of the cluster to be gone", () -> Leftovers.of(scenario));
    }

    @Test
    void namespaceOfClustersInEveryState(Scenario scenario) {
        ValkeyClusterHandle active = scenario.cluster("active", 3, 1);
        ValkeyClusterHandle creating = scenario.handle("creating").create(stalled(scenario));
        scenario.check(active).settled(FORMING);
        creating.awaitMessage("cannot be scheduled", FORMING);
        // One server is lost and about to be replaced, all others are frozen.
        Pod lost = active.member(1, false);
        String lostName = lost.getMetadata().getName();
        active.livePods().stream()
                .filter(pod -> !pod.getMetadata().getName().equals(lostName))
                .forEach(scenario.faults()::freeze);
        scenario.faults().kill(lost);
        Instant begin = Instant.now();
        try (Scenario elsewhere = scenario.bench().begin("elsewhere")) {
            scenario.history().note("begin to delete the namespace");
            scenario.bench()
                    .client()
                    .namespaces()
                    .withName(scenario.namespace())
                    .delete();
            ValkeyClusterHandle other = elsewhere.cluster("other", 1, 1);
            elsewhere.check(other).settled(FORMING);
            assertThat(elsewhere.unexpected()).isEmpty();
        }
        scenario.deleteNamespace(GOING);
        // The first tries come sooner, and a busy Kubernetes takes longer to delete a namespace.
        long most = 6 + Duration.between(begin, Instant.now()).toSeconds() / 10;
        assertThat(scenario.requests().stream()
                        .filter(request -> request.isWrite() && request.code() == 403)
                        .collect(Collectors.groupingBy(
                                request -> request.resource() + "/" + request.name(), Collectors.counting())))
                .as("tries to make an object in a namespace that goes, about one in 10 s")
                .allSatisfy((name, tries) -> assertThat(tries).isLessThanOrEqualTo(most));

        scenario.makeNamespace();
        ValkeyClusterHandle again = scenario.cluster("active", 3, 1);
        scenario.check(again).settled(FORMING);
    }

    @Test
    void heldByAFinalizerItIsLookedAfter(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Canaries canaries = cluster.writeCanaries();
        Consumer<String> finalizers = list -> scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "patch",
                        "valkeycluster/shop",
                        "--type=merge",
                        "-p",
                        "{\"metadata\":{\"finalizers\":" + list + "}}");
        finalizers.accept("[\"example.com/backup\"]");
        try {
            cluster.delete();
            cluster.awaitMessage("the cluster is being deleted", FORMING);
            Pod primary = cluster.member(0, true);
            scenario.faults().kill(primary);
            scenario.check(cluster).replacedThough(primary, "Updating", FORMING);
            canaries.assertAll();
            Backups backups = new Backups(scenario);
            cluster.patch(Map.of("backup", Map.of("store", backups.volume())));
            backups.take("last", cluster);

            scenario.bench()
                    .kubectl()
                    .run(
                            "-n",
                            scenario.namespace(),
                            "delete",
                            "valkeycluster/shop",
                            "--cascade=foreground",
                            "--wait=false");
            Patience.until(
                    GOING,
                    "only the ValkeyCluster to be left",
                    () -> Leftovers.of(scenario).size() == 1);
            scenario.check(cluster).calmWithin(GOING, Duration.ofSeconds(3));
            assertThat(scenario.history().podNames()).contains("shop-backup").hasSize(4);
        } finally {
            finalizers.accept("[]");
        }
    }

    @Test
    void deletedAndMadeAgainAtOnce(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        scenario.check(cluster).settled(FORMING);
        Set<String> before = scenario.history().podNames();
        cluster.delete();
        Patience.until(GOING, "the cluster to be gone", () -> cluster.find().isEmpty());
        cluster.create(Manifests.cluster(scenario.plainConfig(), 3, 1));
        Patience.until(
                GOING,
                "the old pods to be gone",
                () -> cluster.pods().stream()
                        .noneMatch(pod -> before.contains(pod.getMetadata().getName())));
        scenario.check(cluster).settled(FORMING);
        Expectations.podsMade(scenario, 12, "the pods of both clusters");
    }

    private static Map<String, Object> stalled(Scenario scenario) {
        return Map.of(
                "configRef",
                scenario.plainConfig(),
                "placement",
                Map.of("nodeSelector", Map.of("example.com/nowhere", "nothing")));
    }
}
