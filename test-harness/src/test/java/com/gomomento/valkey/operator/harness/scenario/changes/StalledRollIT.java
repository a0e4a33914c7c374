package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The successor of a member can't start. All servers that serve are left alone, and correcting the spec is enough. */
@ScenarioTest
@LeavesOperatorAlone
class StalledRollIT {

    private static final Duration TELLING = Duration.ofSeconds(60);
    private static final Duration HEALING = Duration.ofMinutes(2);

    @Test
    void aSuccessorThatCannotStart(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        Set<String> before = cluster.podNames();
        try (Writer writer = cluster.startWriter()) {
            anImageThatIsNotThere(scenario, cluster, before);
            checks.settled(HEALING);
            assertThat(cluster.podNames()).isEqualTo(before);
            assertThat(writer.failures()).isEmpty();

            morePerPodThanAnyNodeHas(scenario, cluster);
            checks.settled(HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        // A resize that the kubelet had refused may be taken back just after the cluster has turned Active.
        checks.calmWithin(Duration.ofSeconds(15), Duration.ofSeconds(5));
    }

    /** The user even deletes the pod that hangs, before the old value is back. */
    private static void anImageThatIsNotThere(Scenario scenario, ValkeyClusterHandle cluster, Set<String> before) {
        String there = scenario.image(Scenario.SERVER_VERSION);
        String absent = scenario.make(
                ValkeyKind.IMAGE,
                scenario.namespace() + "-absent",
                Map.of("repository", "docker.io/valkey/valkey", "tag", "9.1.2-absent", "version", "9.1.2"));
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("imageRef", absent));
        assertThat(cluster.awaitMessage("cannot start: ", TELLING).state()).isEqualTo("Updating");
        Patience.throughout(
                Duration.ofSeconds(3),
                "more than one successor waits, or an old pod went",
                () -> cluster.podNames().containsAll(before) && cluster.pods().size() == before.size() + 1
                        ? List.of()
                        : List.of(cluster.podNames().toString()));
        scenario.faults().deleteAtOnce(successor(cluster, before));
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("imageRef", there));
    }

    /** A replica is lost meanwhile, and what takes its place does not wait for the same room. */
    private static void morePerPodThanAnyNodeHas(Scenario scenario, ValkeyClusterHandle cluster) {
        wishMemory(scenario, "900Gi");
        cluster.awaitMessage("Insufficient memory", TELLING);
        Pod lost = cluster.member(2, false);
        scenario.faults().kill(lost);
        Patience.until(
                TELLING,
                "its successor to be made as the others are",
                () -> scenario.history().statuses(cluster.name()).stream()
                        .anyMatch(view -> view.message().contains("lost pods are replaced with the previous spec")));
        wishMemory(scenario, "96Mi");
    }

    /** The worst is told first, and nothing of what was true before the loss is still shown. */
    @Test
    void aShardIsLostWhileARollHangs(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        wishMemory(scenario, "900Gi");
        cluster.awaitMessage("Insufficient memory", TELLING);
        int before = scenario.history().statuses(cluster.name()).size();
        scenario.faults().killTogether(List.of(cluster.member(2, true), cluster.member(2, false)));
        // The four others are ready, also the one that is to be replaced. The slots may be served again within the
        // second. A step that is under way at the kill has views of the peers from before it.
        ClusterView told = Patience.untilFound(
                TELLING,
                "the lost members to be gone from the status",
                () -> scenario.history().statuses(cluster.name()).stream()
                        .skip(before)
                        .filter(view -> view.readyNodes() == 4 && view.slotsAssigned() < 16_384)
                        .findFirst());
        assertThat(told.message())
                .matches("(every copy of shard 2 was lost|no primary serves 546\\d slots of shard 2).*");
        assertThat(told.state()).isEqualTo("Updating");
        assertThat(told.slotsAssigned()).isBetween(10_922, 10_923);
        assertThat(told.servingShards()).isEqualTo(2);

        wishMemory(scenario, "96Mi");
        scenario.check(cluster).settled(HEALING);
        assertThat(cluster.view().conditions()).contains("DataLost=True");
    }

    private static Pod successor(ValkeyClusterHandle cluster, Set<String> before) {
        Set<String> names = new TreeSet<>(cluster.podNames());
        names.removeAll(before);
        return cluster.pod(names.iterator().next());
    }

    private static void wishMemory(Scenario scenario, String memory) {
        scenario.change(
                ValkeyKind.CONFIG,
                scenario.plainConfig(),
                Map.of("resources", Map.of("cpu", "100m", "memory", memory)));
    }
}
