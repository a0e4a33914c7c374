package com.gomomento.valkey.operator.harness.scenario.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Json;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A shard ends in the middle of a change or in a full quota, and comes back from its volume or a backup without a person. */
@ScenarioTest
class RecoveryFirstIT {

    private static final Duration LIMIT = Claims.LIMIT;

    @Test
    @LeavesOperatorAlone
    void theEmptySuccessorOfThePrimaryDoesNotKeepItsZone(Scenario scenario) {
        Claims claims = Claims.create(
                scenario,
                scenario.plainConfig(),
                1,
                1,
                Map.of("placement", Map.of("zones", List.of("zone-a", "zone-b"), "zoneSpread", "required")));
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod primary = shop.member(0, true);

        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
        String successor = Patience.untilFound(
                LIMIT,
                "the primary's successor",
                () -> shop.records().stream()
                        .filter(node -> Json.tree(node)
                                .at("/spec/replaces")
                                .asString()
                                .equals(primary.getMetadata().getName()))
                        .map(node -> node.getMetadata().getName())
                        .filter(shop.podNames()::contains)
                        .findFirst());
        List<Pod> copies = shop.livePods().stream()
                .filter(pod -> !pod.getMetadata().getName().equals(successor))
                .toList();
        scenario.faults().killTogether(copies);

        claims.awaitGone(Set.of(primary.getMetadata().getName()));
        claims.settled();
        canaries.assertAll();
        assertThat(scenario.history().statuses("shop"))
                .anyMatch(view -> view.conditions().contains("StartedFromVolume=True"))
                .noneMatch(view -> view.conditions().contains("DataLost=True"));
        assertThat(shop.livePods())
                .extracting(pod -> pod.getSpec().getNodeName())
                .doesNotHaveDuplicates();
    }

    @Test
    @LeavesOperatorAlone
    void aStalledUpdateToAnotherZoneAndAMissingImageGivesUpItsQuota(Scenario scenario) {
        Claims claims = Claims.create(
                scenario, scenario.plainConfig(), 1, 0, Map.of("placement", Map.of("zones", List.of("zone-a"))));
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod only = shop.member(0, true);
        shop.patch(Map.of(
                "configRef",
                scenario.config("mistyped", scenario.image("9.1.99"), Map.of()),
                "placement",
                Map.of("zones", List.of("zone-z"))));
        shop.awaitMessage("cannot be scheduled", LIMIT);
        scenario.faults().limitPods(1);

        scenario.faults().kill(only);

        claims.awaitGone(Set.of(only.getMetadata().getName()));
        awaitStart(claims);
        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    @LeavesOperatorAlone
    void aReplicaOfAnotherShardGivesUpItsQuota(Scenario scenario) {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 2, 1, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        String otherPrimary = shop.member(1, true).getMetadata().getName();
        String otherReplica = shop.member(1, false).getMetadata().getName();

        scenario.faults().limitPods(2);
        scenario.faults().killTogether(List.of(shop.member(0, true), shop.member(0, false)));
        claims.awaitGone(Set.of(otherReplica));
        awaitStart(claims);

        canaries.assertAll();
        scenario.faults().limitPods(5);
        claims.settled();
        canaries.assertAll();
        assertThat(shop.podNames()).contains(otherPrimary);
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    @LeavesOperatorAlone
    void aRefillGetsTheQuotaOfAStalledUpdate(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> backup = Map.of("store", backups.volume(), "onShardLoss", "Restore");
        ValkeyClusterHandle shop =
                scenario.handle("shop").create(Backups.spec(scenario.plainConfig(), 2, 0, Map.of("backup", backup)));
        scenario.check(shop).settled(LIMIT);
        Canaries canaries = shop.writeCanaries();
        backups.take("before", shop);
        Set<String> pods = shop.podNames();

        shop.patch(Map.of("placement", Map.of("zones", List.of("zone-z"))));
        shop.awaitMessage("cannot be scheduled", LIMIT);
        Pod stalled = shop.pods().stream()
                .filter(pod -> !pods.contains(pod.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
        scenario.faults().limitPods(3);
        scenario.faults().kill(shop.member(1 - ValkeyClusterHandle.shardOf(stalled), true));
        Patience.until(
                LIMIT, "the refill", () -> backups.status(shop, "restore.state").equals("Completed"));

        Patience.untilNone(LIMIT, "the lost slots to be open", () -> canaries.problems(_ -> true));
        assertThat(backups.condition(shop, "DataLost")).contains("backup before");
    }

    @Test
    @LeavesOperatorAlone
    void anUpdateThatStallsAfterTheLossGivesItsQuotaToTheMover(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> backup = Map.of("store", backups.volume(), "onShardLoss", "Wait");
        ValkeyClusterHandle shop =
                scenario.handle("shop").create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("backup", backup)));
        scenario.check(shop).settled(LIMIT);
        Canaries canaries = shop.writeCanaries();
        backups.take("before", shop);
        scenario.faults().kill(shop.member(0, true));
        Patience.until(
                LIMIT,
                "the slots to have an owner",
                () -> shop.view().slotsAssigned() == 16_384
                        && shop.view().message().contains("onShardLoss is Wait"));
        shop.patch(Map.of("placement", Map.of("zones", List.of("zone-z"))));
        shop.awaitMessage("cannot be scheduled", Duration.ofSeconds(40));
        scenario.faults().limitPods(2);

        shop.patch(Map.of("backup", Map.of("onShardLoss", "Restore")));

        Patience.until(
                LIMIT, "the refill", () -> backups.status(shop, "restore.state").equals("Completed"));
        Patience.untilNone(LIMIT, "the lost slots to be open", () -> canaries.problems(_ -> true));
        assertThat(scenario.requests())
                .as("the quota has refused the mover")
                .anyMatch(request -> request.name().equals("shop-restore") && request.code() == 403);
    }

    @Test
    @LeavesOperatorAlone
    void thePasswordsAreRotatedWhileAShardNeedsItsLastServer(Scenario scenario) {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod only = shop.member(0, true);
        ServerView.Login before = shop.operatorLogin();
        // The quota keeps the shard down until the rotation is over.
        scenario.faults().limitPods(0);
        shop.patch(Map.of("configRef", scenario.config("mistyped", scenario.image("9.1.99"), Map.of())));
        shop.awaitMessage("exceeded quota", LIMIT);
        scenario.faults().kill(only);
        claims.awaitGone(Set.of(only.getMetadata().getName()));

        shop.annotate("valkey.gomomento.com/rotate-credentials", "1");
        Patience.until(
                LIMIT,
                "the rotation to end",
                () -> scenario.requests().stream()
                        .anyMatch(request -> request.verb().equals("delete")
                                && request.name().equals("shop-internal-rotation")));
        scenario.faults().limitPods(2);

        awaitStart(claims);
        canaries.assertAll();
        assertThat(shop.operatorLogin()).isNotEqualTo(before);
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    @Test
    @DisturbsKubernetes
    void aVolumeOnACordonedKubernetesNodeIsStartedAndItsShardThenLeaves(Scenario scenario) {
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
        ValkeyClusterHandle shop = claims.cluster();
        claims.settled();
        Canaries canaries = shop.writeCanaries();
        Pod only = shop.member(0, true);
        String node = only.getSpec().getNodeName();

        scenario.faults().freeze(only);
        scenario.faults().cordon(node, true);
        try {
            scenario.faults().kill(only);
            scenario.check(shop).replaced(only, LIMIT);
            assertThat(shop.member(0, true).getSpec().getNodeName()).isNotEqualTo(node);
        } finally {
            scenario.faults().cordon(node, false);
        }

        canaries.assertAll();
        assertThat(claims.condition("DataLost")).isEmpty();
    }

    private static void awaitStart(Claims claims) {
        Patience.until(
                LIMIT,
                "the shard to serve from its volume",
                () -> !claims.condition("StartedFromVolume").isEmpty()
                        && claims.cluster().view().slotsAssigned() == 16_384);
    }
}
