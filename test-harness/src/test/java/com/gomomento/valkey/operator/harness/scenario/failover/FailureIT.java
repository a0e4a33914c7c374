package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.MainScenario;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More dies at once than the engine can mend by itself. */
@ScenarioTest
@LeavesOperatorAlone
class FailureIT {

    private static final Duration HEALING = Duration.ofSeconds(90);

    /** Too few primaries are left to elect anybody, so the operator promotes the best replica of each shard. */
    @Test
    void mostPrimariesAtOnce(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();

        List<Pod> primaries = List.of(cluster.member(0, true), cluster.member(1, true));
        try (Writer writer = cluster.startWriter()) {
            primaries.forEach(writer::excuse);
            scenario.faults().killTogether(primaries);
            for (Pod primary : primaries) {
                checks.replaced(primary, HEALING);
            }
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertThat(scenario.operatorLines()).anyMatch(line -> line.says("no quorum — issued TAKEOVER on replica"));
        checks.calm(Duration.ofSeconds(10));
    }

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void theOnlyPrimary(String version, Scenario scenario) throws IOException {
        String config = scenario.config("own", scenario.image(version), Map.of());
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 1, 1));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(HEALING);
        Canaries canaries = cluster.writeCanaries();

        Pod primary = cluster.member(0, true);
        try (Writer writer = cluster.startWriter()) {
            writer.excuse(primary);
            scenario.faults().kill(primary);
            checks.replaced(primary, HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    /** Its kubelet ends it; a primary that lives to wake up is in the next scenario. */
    @ParameterizedTest(name = "cluster-replica-no-failover {0}")
    @ValueSource(strings = {"no", "yes"})
    void aPrimaryThatHangsForGood(String noFailover, Scenario scenario) throws IOException {
        String config = scenario.config(
                "own", scenario.image(Scenario.SERVER_VERSION), Map.of("cluster-replica-no-failover", noFailover));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 3, 1));
        CommonChecks checks = scenario.check(cluster);
        checks.settled(HEALING);
        Canaries canaries = cluster.writeCanaries();

        Pod hanging = cluster.member(1, true);
        try (Writer writer = cluster.startWriter()) {
            writer.excuse(hanging);
            scenario.faults().freeze(hanging);
            checks.replaced(hanging, HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        checks.calm(Duration.ofSeconds(10));
    }

    /** Nobody is left to vote, and its kernel takes connections for it. So the operator has to make its kubelet notice. */
    @Test
    void theOnlyPrimaryHangsForGood(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();

        Pod hanging = cluster.member(0, true);
        try (RespConnection heir =
                RespConnection.open(cluster.member(0, false).getStatus().getPodIP(), Duration.ofSeconds(10))) {
            // An operator that ends while it shortens the rejoin delay leaves this value.
            heir.call("CONFIG", "SET", "cluster-node-timeout", "499").text();
            scenario.faults().freeze(hanging);
            checks.replaced(hanging, HEALING);
            assertThat(heir.call("CONFIG", "GET", "cluster-node-timeout")
                            .items()
                            .getLast()
                            .text())
                    .isEqualTo("5000");
        }
        canaries.assertAll();
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("primary seems to hang, filling its backlog so that its kubelet can tell"));
    }

    /** Its servers accept connections and never answer. The status names them, and other clusters are repaired meanwhile. */
    @Test
    void aClusterOfWhichNobodyAnswers(Scenario scenario) {
        ValkeyClusterHandle hung = scenario.formed("hung", 1, 1);
        List<Pod> members = hung.livePods();
        members.forEach(scenario.faults()::freeze);
        ClusterView told = hung.awaitMessage("has not answered the operator since", HEALING);
        assertThat(members).extracting(pod -> pod.getMetadata().getName()).allMatch(told.message()::contains);

        ValkeyClusterHandle brisk = scenario.formed("brisk", 1, 1);
        Pod lost = brisk.member(0, true);
        scenario.faults().kill(lost);
        scenario.check(brisk).replaced(lost, HEALING);
        assertThat(hung.podNames())
                .as("the only copies are waited for")
                .hasSize(2)
                .containsAll(
                        members.stream().map(pod -> pod.getMetadata().getName()).toList());

        members.forEach(scenario.faults()::thaw);
        scenario.check(hung).settled(HEALING);
    }

    /** It wakes up in the moment in which its replica was elected, and believes that it is the primary. */
    @Test
    void aPrimaryThatComesBackToItsSuccessor(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        Canaries canaries = cluster.writeCanaries();
        Pod hanging = cluster.member(1, true);
        Pod replica = cluster.member(1, false);
        try (Writer writer = cluster.startWriter()) {
            writer.excuse(hanging);
            scenario.faults().freeze(hanging);
            Patience.until(
                    HEALING,
                    "the replica to be elected",
                    () -> cluster.view(replica).self().slotCount() > 0);
            scenario.faults().thaw(hanging);
            checks.settled(HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        checks.calmWithin(HEALING, Duration.ofSeconds(5));
    }

    @Test
    @MainScenario
    void everyCopyOfAShard(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);

        List<Pod> members = List.of(cluster.member(1, true), cluster.member(1, false));
        scenario.faults().killTogether(members);
        for (Pod member : members) {
            checks.replaced(member, HEALING);
        }
        assertThat(cluster.view().conditions()).contains("DataLost=True");
        assertThat(scenario.operatorLines())
                .anyMatch(line -> line.says("every copy of a shard was lost, its slots come back empty"));
    }

    /** An empty cluster is formed under the same name, and the status says that the data is gone. */
    @Test
    void everyMember(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);

        List<Pod> all = cluster.livePods();
        all.forEach(scenario.faults()::kill);
        for (Pod member : all) {
            checks.replaced(member, HEALING);
        }
        assertThat(cluster.view().conditions()).contains("DataLost=True");
    }
}
