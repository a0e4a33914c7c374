package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * A machine loses its power with members of several clusters on it, and comes back later. Kubernetes notices after 45 s or so
 * and never says of its pods that they have ended; whatever has a copy elsewhere is whole again all the same while it is away.
 */
@ScenarioTest
@DisturbsKubernetes
class LostMachineIT {

    private static final Duration HEALING = Duration.ofSeconds(150);
    private static final Duration RETURN = Duration.ofSeconds(60);

    @Test
    void clustersAreWholeAgainWithoutIt(Scenario scenario) throws IOException {
        ValkeyClusterHandle shop = scenario.cluster("shop", 3, 1);
        ValkeyClusterHandle pair = scenario.cluster("pair", 1, 1);
        ValkeyClusterHandle bare = scenario.cluster("bare", 3, 0);
        List<ValkeyClusterHandle> copied = List.of(shop, pair);
        for (ValkeyClusterHandle cluster : List.of(shop, pair, bare)) {
            scenario.check(cluster).settled(HEALING);
        }
        Canaries canaries = shop.writeCanaries();
        // One primary is its own majority: nobody is left to elect its replica.
        String machine = pair.member(0, true).getSpec().getNodeName();
        boolean bereft = !on(machine, bare).isEmpty();
        Machines machines = scenario.bench().machines();
        try (Writer writer = shop.startWriter()) {
            on(machine, shop).forEach(writer::excuse);
            scenario.history().note(machine + " loses its power");
            machines.kill(machine);
            try {
                for (ValkeyClusterHandle cluster : copied) {
                    scenario.check(cluster).without(machine).settled(HEALING);
                    scenario.history().note(cluster.name() + " is whole without " + machine);
                }
            } finally {
                machines.start(machine);
                scenario.history().note(machine + " is back");
            }
            for (ValkeyClusterHandle cluster : List.of(shop, pair, bare)) {
                scenario.check(cluster).settled(RETURN);
            }
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(bare.view().conditions().contains("DataLost=True"))
                .as("data that had no copy elsewhere is told to be lost")
                .isEqualTo(bereft);
    }

    /**
     * The machine hangs with a primary on it, so that nobody can end that one. The cluster is Active without it; when the primary
     * wakes up before its kubelet does, it finds its successor, takes no slot from it, and brings no old value back.
     */
    @Test
    void aPrimaryWakesUpOnAMachineThatHangs(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        Pod hanging = cluster.member(1, true);
        String machine = hanging.getSpec().getNodeName();
        List<Pod> there = on(machine, cluster);
        Machines machines = scenario.bench().machines();
        CommonChecks checks = scenario.check(cluster);
        try (Writer writer = cluster.startWriter()) {
            machines.freezeKubelet(machine);
            try {
                there.forEach(scenario.faults()::freeze);
                checks.without(machine).settled(HEALING);
                Patience.until(
                        RETURN,
                        "DNS to name only those who serve",
                        () -> named(cluster).equals(Set.copyOf(cluster.addresses())));
                there.forEach(scenario.faults()::thaw);
                Patience.until(
                        RETURN,
                        "the late one to follow its successor",
                        () -> !cluster.view(hanging).self().isPrimary());
                checks.without(machine).settled(RETURN);
            } finally {
                machines.thawKubelet(machine);
            }
            checks.replaced(hanging, HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    /** Its successor has no link to it until the full sync is over, which must not count as a sign of its end. */
    @Test
    void aStandaloneServerOutlivesItsPod(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 0);
        Pod only = jobs.primary();
        jobs.call(only.getStatus().getPodIP(), "SET", "kept", "yes");
        Machines machines = scenario.bench().machines();

        machines.freezeKubelet(only.getSpec().getNodeName());
        try {
            scenario.faults().deleteAtOnce(only);
            jobs.cluster().awaitEvent("FailedOver", HEALING);
        } finally {
            machines.thawKubelet(only.getSpec().getNodeName());
        }

        jobs.settled();
        assertThat(jobs.call(jobs.primary().getStatus().getPodIP(), "GET", "kept")
                        .text())
                .isEqualTo("yes");
        assertThat(jobs.cluster().view().conditions()).doesNotContain("DataLost=True");
    }

    /**
     * Somebody takes a machine for lost whose kubelet alone hangs, and deletes its pods by force. Kubernetes has forgotten them, and
     * their servers have the only copy of their slots: successors copy them and take over, and nobody is told of a loss.
     */
    @Test
    void serversOutliveTheirPods(Scenario scenario) throws IOException {
        ValkeyClusterHandle single = scenario.formed("single", 1, 0);
        Canaries ofSingle = single.writeCanaries();
        Pod only = single.member(0, true);
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 0);
        Canaries canaries = cluster.writeCanaries();
        String machine = only.getSpec().getNodeName();
        Machines machines = scenario.bench().machines();
        try (Writer writer = cluster.startWriter()) {
            machines.freezeKubelet(machine);
            try {
                on(machine, cluster).forEach(scenario.faults()::deleteAtOnce);
                // This is what the garbage collector writes about the pods of a deleted Node.
                scenario.bench()
                        .kubectl()
                        .run(
                                "-n",
                                scenario.namespace(),
                                "patch",
                                "pod",
                                only.getMetadata().getName(),
                                "--subresource=status",
                                "-p",
                                "{\"status\":{\"phase\":\"Failed\"}}");
                cluster.awaitMessage("is being deleted, but its server still runs", HEALING);
                single.awaitEvent("FailedOver", HEALING);
                Patience.untilNone(
                        HEALING, "successors to take over", () -> cluster.view().notActive());
            } finally {
                machines.thawKubelet(machine);
            }
            scenario.check(cluster).settled(HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(cluster.view().conditions()).doesNotContain("DataLost=True");
        scenario.check(single).settled(HEALING);
        ofSingle.assertAll();
    }

    private static Set<String> named(ValkeyClusterHandle cluster) {
        return HostCommand.run(
                        10,
                        List.of(
                                "getent",
                                "ahostsv4",
                                cluster.name() + "." + cluster.namespace() + ".svc.cluster.local"),
                        "")
                .lines()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .collect(Collectors.toSet());
    }

    private static List<Pod> on(String machine, ValkeyClusterHandle cluster) {
        return cluster.livePods().stream()
                .filter(pod -> machine.equals(pod.getSpec().getNodeName()))
                .toList();
    }

    /** Nobody tells a standalone primary that it was replaced, and its kubelet can't end it. */
    @Test
    void aStandalonePrimaryWakesUpOnAMachineThatHangs(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 1);
        jobs.store("before");
        Pod hanging = jobs.primary();
        String machine = hanging.getSpec().getNodeName();
        Machines machines = scenario.bench().machines();

        machines.freezeKubelet(machine);
        try {
            scenario.faults().freeze(hanging);
            jobs.awaitHeirOf(hanging);
            scenario.faults().thaw(hanging);
            Patience.until(
                    HEALING,
                    "the old primary to be stopped",
                    () -> !jobs.door().opens(hanging.getStatus().getPodIP()));
            assertThat(jobs.behind("primary"))
                    .doesNotContain(hanging.getMetadata().getName());
        } finally {
            machines.thawKubelet(machine);
        }

        jobs.replaced(Set.of(hanging.getMetadata().getName()));
        jobs.awaitKey("replicas", "before");
        assertThat(jobs.call(jobs.host("replicas"), "GET", "heir")).isEqualTo(new Reply.Text("yes"));
    }
}
