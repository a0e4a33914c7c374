package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.withConditions;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What users and their alerts read. */
class StatusTest {

    private static Condition condition(ClusterStatus status, String type) {
        return status.conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void anActiveClusterIsReadyAndNotProgressing() {
        ClusterStatus status = Scene.active(3, 1).plan().status();
        assertThat(status.state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(condition(status, "Ready")).isEqualTo(new Condition("Ready", true, "Active", ""));
        assertThat(condition(status, "Progressing")).isEqualTo(new Condition("Progressing", false, "Active", ""));
        assertThat(status.shards()).isEqualTo(3);
    }

    @Test
    void aClusterUnderWaySaysWhatItWaitsForInBothConditions() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 1).died("Error", 137, "");
        ClusterStatus updating = scene.plan().status();
        assertThat(condition(updating, "Ready"))
                .isEqualTo(new Condition("Ready", false, "Updating", updating.message()));
        assertThat(condition(updating, "Progressing"))
                .isEqualTo(new Condition("Progressing", true, "Updating", updating.message()));

        ClusterStatus creating = Scene.of(3, 1).plan().status();
        assertThat(creating.message()).isNotEmpty();
        assertThat(condition(creating, "Progressing"))
                .isEqualTo(new Condition("Progressing", true, "Creating", creating.message()));
    }

    @Test
    void anUnusableWishIsNeitherReadyNorProgressing() {
        Scene scene = Scene.of(3, 1);
        scene.unusable = Optional.of("ValkeyConfig config does not exist");
        ClusterStatus status = scene.plan().status();

        assertThat(status.state()).isEqualTo(ClusterState.INVALID);
        assertThat(status.desiredNodes()).isEqualTo(6);
        assertThat(condition(status, "Ready").holds()).isFalse();
        assertThat(condition(status, "Progressing")).isEqualTo(new Condition("Progressing", false, "Invalid", ""));
    }

    /** What clients suffer from comes before what the user has to mend, and neither hides the other. */
    @Test
    void slotsWithoutAnOwnerAreToldBeforeAnInputThatCannotBeUsed() {
        Scene scene = Scene.active(4, 0);
        scene.planAndRemember();
        scene.unusable = Optional.of("ValkeyConfig config does not exist");
        scene.nodes.forEach(node -> node.died("Error", 137, ""));
        ClusterStatus status = scene.plan().status();

        assertThat(status.state()).isEqualTo(ClusterState.INVALID);
        assertThat(status.message())
                .startsWith("no primary serves 16384 slots")
                .contains("ValkeyConfig config does not exist");
    }

    @Test
    void aPausedClusterSaysSoHoweverMuchIsWrong() {
        Scene scene = Scene.active(4, 1);
        scene.paused = true;
        for (int shard = 0; shard < 4; shard++) {
            scene.node(shard, 0).died("Error", 137, "");
        }
        assertThat(scene.plan().status().message())
                .startsWith("no primary serves 16384 slots")
                .contains("nothing is changed while spec.paused is true");
    }

    /** An operator that has just started knows no earlier wish, and neither the status nor the pods of an older release tell any. */
    @Test
    void withoutAnyUsableWishTheStatusTellsWhichNodesStayLost() {
        Scene scene = Scene.active(3, 1);
        ClusterStatus before = scene.plan().status().withSpecInForce(Optional.empty());
        scene.unusable = Optional.of("ValkeyConfig config does not exist");
        scene.nodes.forEach(node -> node.ofOldRelease = true);
        assertThat(scene.plan(before).status().message()).isEqualTo("ValkeyConfig config does not exist");

        SceneNode lost = scene.node(1, 1).vanished();
        ClusterStatus status = scene.plan(before).status();
        assertThat(status.message())
                .isEqualTo("ValkeyConfig config does not exist; until then these lost pods are not replaced: "
                        + lost.name);
        assertThat(status.readyNodes()).isEqualTo(5);
    }

    @Test
    void onlyShardsWithALivingOwnerAreCounted() {
        Scene scene = Scene.active(3, 1);
        scene.node(1, 0).died("Error", 137, "");
        assertThat(scene.plan().status().shards()).isEqualTo(2);
    }

    @Test
    void threeProblemsAreShownAndTheRestIsCounted() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> node.ready = false);
        scene.node(0, 1).died("Error", 137, "");
        List.of(scene.node(1, 0), scene.node(1, 1), scene.node(2, 1)).forEach(node -> node.answers = false);
        Plan plan = scene.plan();
        long reasons = plan.reasons().stream()
                .filter(reason -> reason.kind() != Reason.Kind.PROGRESS)
                .count();
        assertThat(reasons).isGreaterThan(3);
        assertThat(plan.status().message()).endsWith("; and " + (reasons - 3) + " more");
        assertThat(plan.status().message())
                .startsWith(plan.reasons().get(0).text() + "; "
                        + plan.reasons().get(1).text() + "; ");
    }

    @Test
    void aMessageIsCutToWhatKubernetesTakes() {
        Scene scene = Scene.active(1, 1);
        SceneNode blocked = scene.node(0, 1);
        blocked.phase = PodView.Phase.PENDING;
        blocked.noted = false;
        blocked.trouble = Optional.of(new PodView.Unschedulable("x".repeat(2000)));
        String message = scene.plan().status().message();

        assertThat(message).hasSize(1024).contains("x...");
    }

    private static ClusterStatus withLoss(ClusterStatus status, String sentence) {
        return withConditions(
                status,
                List.of(
                        new Condition("Ready", false, "Updating", "not this one"),
                        new Condition("DataLost", true, "NoCopyLeft", sentence)));
    }

    @Test
    void whatWasLostBeforeIsToldBesideWhatIsLostNow() {
        Scene scene = Scene.active(3, 0);
        scene.node(0, 0).vanished();
        ClusterStatus first = scene.plan().status();
        String now = condition(first, "DataLost").message();
        assertThat(now).contains("every copy of shard 0 was lost");

        assertThat(condition(scene.plan(withLoss(first, "earlier")).status(), "DataLost")
                        .message())
                .isEqualTo("earlier; " + now);
        assertThat(condition(scene.plan(withLoss(first, now)).status(), "DataLost")
                        .message())
                .isEqualTo(now);
        assertThat(condition(scene.plan(withLoss(first, "x".repeat(32_760))).status(), "DataLost")
                        .message())
                .isEqualTo(now);
        int room = 32_400 - now.indexOf("; to acknowledge") - 2;
        assertThat(condition(scene.plan(withLoss(first, "x".repeat(room))).status(), "DataLost")
                        .message())
                .isEqualTo("x".repeat(room) + "; " + now);
    }

    /** So it is where nobody has allowed the operator into a namespace that denies all by default. */
    @Test
    void aNewNodeThatCannotBeReachedIsToldWithItsAddress() {
        Scene scene = Scene.of(1, 0).withFreshNodes();
        SceneNode node = scene.node(0, 0);
        node.noted = false;
        node.answers = false;
        node.createdAt = scene.now.minusSeconds(10);
        assertThat(scene.plan().status().message()).endsWith("pod " + node.name + " is starting");

        node.createdAt = scene.now.minusSeconds(31);
        assertThat(scene.plan().status().message())
                .startsWith("pod " + node.name + " runs and does not answer the operator: no connection to " + node.ip
                        + ":6379, which a NetworkPolicy or a firewall may block");
    }

    /** Nothing would be retried for as long as the clock went back. */
    @Test
    void aClockThatWasSetBackHoldsNothingUp() {
        Scene scene = Scene.active(1, 0);
        scene.planAndRemember();
        scene.now = Scene.NOW.minusSeconds(3600);
        assertThat(scene.plan().events()).extracting(Journal.Entry::message).contains("active tick");
    }

    @Test
    void aClusterLooksWellBesideAReplacedPodButNotWhileAReadyPodLeaves() {
        Scene scene = Scene.active(1, 2);
        ClusterStatus ofTwoPods = Scene.active(1, 1).plan().status();
        ClusterStatus ofThreePods = scene.plan().status();
        scene.node(0, 2).terminating = true;
        assertThat(ofThreePods.looksWellWith(
                        scene.observation().kubernetes().pods().values()))
                .isFalse();

        scene.node(0, 2).ready = false;
        var pods = scene.observation().kubernetes().pods().values();
        assertThat(ofThreePods.looksWellWith(pods)).isFalse();
        assertThat(ofTwoPods.looksWellWith(pods)).isTrue();
    }

    /** A NetworkPolicy that shuts the operator out is no outage, and whoever is woken must not look for one. */
    @Test
    void whereNoServerAnswersNobodySaysThatClientsAreNotServed() {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> node.answers = false);
        assertThat(scene.plan().status().message())
                .startsWith("no server answers the operator at port 6379, but Kubernetes calls 6 pods Ready")
                .doesNotContain("no primary serves");
    }

    /** Gigabytes take a while, and the pod is Ready meanwhile. */
    @Test
    void aServerThatLoadsItsDataIsNotTakenForAFaultOfTheNetwork() {
        Scene scene = Scene.active(1, 0);
        scene.node(0, 0).loads = true;
        assertThat(scene.plan().status().message())
                .contains("is loading its data")
                .doesNotContain("no server answers");
    }

    /** Autoscalers and pipelines edit the spec, too, and none of them reads what was lost. */
    @Test
    void whatWasLostStaysToldUntilTheUserRemovesTheConditions() {
        Scene scene = Scene.active(3, 1);
        scene.node(0, 0).vanished();
        scene.node(0, 1).vanished();
        ClusterStatus told = scene.plan().status();

        Scene healed = Scene.active(3, 1);
        assertThat(healed.plan(told).status().conditions())
                .anyMatch(condition -> condition.type().equals("DataLost"));
        healed.generation = 2;
        ClusterStatus edited = healed.plan(told).status();
        assertThat(edited.conditions().get(2))
                .as("its place, on which users' commands may rely")
                .isEqualTo(condition(told, "DataLost"));
        healed.unusable = Optional.of("ValkeyConfig config does not exist");
        healed.generation = 3;
        assertThat(condition(healed.plan(edited).status(), "DataLost")).isEqualTo(condition(told, "DataLost"));

        healed.unusable = Optional.empty();
        assertThat(healed.plan(withConditions(edited, List.of())).status().conditions())
                .extracting(Condition::type)
                .containsExactly("Ready", "Progressing", "Available");
    }

    /** Two sentences about the same slots read like two losses. */
    @Test
    void aLostShardIsToldOnceThoughItsSlotsHaveNoOwnerForAWhile() {
        Scene scene = Scene.active(3, 0);
        SceneNode dead = scene.node(0, 0).vanished();
        ClusterStatus told = scene.planAndRemember().status();
        scene.told = Optional.of(told);
        scene.nodes.remove(dead);
        scene.add(0, 0).met = true;
        Plan plan = scene.planAndRemember();
        assertThat(actions(plan, ValkeyAction.ClaimSlots.class)).isNotEmpty();
        assertThat(condition(plan.status(), "DataLost")).isEqualTo(condition(told, "DataLost"));
    }

    /** Whoever is paged for the second one must not read the first. */
    @Test
    void aSecondLossOfTheSameShardIsToldToo() {
        Scene scene = Scene.active(3, 0);
        scene.node(0, 0).vanished();
        ClusterStatus told = scene.plan().status();

        Scene again = Scene.active(3, 0);
        SceneNode first = again.node(0, 0);
        SceneNode second = again.add(0, 0);
        second.met = true;
        second.joined = true;
        second.slots = first.slots;
        again.nodes.remove(first);
        second.vanished();
        assertThat(again.plan(told).status().conditions())
                .anySatisfy(
                        condition -> assertThat(condition.message()).contains(first.name.value(), second.name.value()));
    }

    @Test
    void wordsAloneAreWrittenTwiceASecondAndAllElseAtOnce() {
        Scene scene = Scene.active(2, 1);
        scene.node(1, 0).clusterOk = false;
        ClusterStatus first = scene.planAndRemember().status();
        assertThat(first.message()).contains(scene.node(1, 0).name + " does not serve yet");
        ClusterStatus stale = first.withMessage("another operator's words");
        Plan now = scene.plan(stale);
        assertThat(now.status()).isEqualTo(first);

        scene.ledger = now.ledger();
        scene.now = Scene.NOW.plusMillis(100);
        Plan waiting = scene.plan(stale);
        assertThat(waiting.status()).isEqualTo(stale);
        assertThat(waiting.requeueAfter()).isLessThanOrEqualTo(Duration.ofMillis(400));
        scene.node(0, 1).ready = false;
        assertThat(scene.plan(stale).status().readyNodes()).isEqualTo(3);
    }

    @Test
    void aClusterIsNotActiveUntilItsPodsHaveTheirAnnotations() {
        Scene scene = Scene.active(3, 1);
        scene.podAnnotations.put("team", "orders");
        Plan plan = scene.plan();
        assertThat(actions(plan, KubernetesAction.MarkPod.class)).hasSize(6);
        assertThat(plan.status().state()).isEqualTo(ClusterState.UPDATING);
    }
}
