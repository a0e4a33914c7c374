package com.gomomento.valkey.operator.core.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Reason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which cluster gets a shared change, and when. */
class RolloutsTest extends RolloutFixture {

    @Test
    void aNewImageHasOneQueueAcrossAllItsConfigs() {
        IntStream.range(10, 31).forEach(i -> add("c" + i, i % 2 == 0 ? "blue" : "green", ""));
        newImage();

        assertThat(mayBegin()).containsExactly("c10", "c11", "c12");
        step("c11", ClusterState.UPDATING);
        assertThat(mayBegin()).containsExactly("c10", "c12");
        step("c11", ClusterState.ACTIVE);
        assertThat(mayBegin()).containsExactly("c10", "c12", "c13");
        assertThat(report("base").updated()).containsExactly(key("c11"));
        assertThat(report("blue").waiting()).hasSize(11);
    }

    @Test
    void aLowerOrderIsDoneBeforeAHigherOneBegins() {
        limit("base", "100%", 0);
        add("a", "blue", "");
        add("b", "blue", "typo");
        add("y", "green", "007");
        add("z", "green", "7");
        newImage();

        assertThat(mayBegin()).containsExactly("y", "z");
        step("y", ClusterState.ACTIVE);
        step("z", ClusterState.UPDATING);
        assertThat(reason("a")).isEqualTo("EarlierClusters");
        step("z", ClusterState.ACTIVE);
        assertThat(mayBegin()).containsExactly("a");
        assertThat(RolloutOrder.fault(cluster("b").declaration()).orElseThrow())
                .contains("is 'typo', allowed is 0 to 999999");
    }

    @Test
    void aFailureStopsTheOthersUntilTheClusterIsActiveOrTolerated() {
        Stream.of("a", "b", "c").forEach(name -> add(name, "blue", ""));
        add("urgent", "green", "");
        limit("base", "2", 0);
        newImage();
        step("a", ClusterState.UPDATING, Reason.Kind.BLOCKED);
        step("a", ClusterState.UPDATING);

        edit("urgent", "green", "Immediate", false);

        assertThat(mayBegin()).containsExactly("urgent");
        assertThat(reason("b")).isEqualTo(Turn.STOPPED);
        assertThat(report("blue").message()).startsWith("shop/a failed with the change");
        step("urgent", ClusterState.ACTIVE);
        limit("blue", "1", 1);
        assertThat(mayBegin()).containsExactly("b");
    }

    @Test
    void aFailedClusterGetsTheRevertAtOnceAndTheOthersNeedNothing() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        Catalog.Image old = image;
        newImage();
        step("a", ClusterState.INVALID, Reason.Kind.INPUT);
        image = old;

        assertThat(planned("a").image()).isEqualTo(old.reference());
        assertThat(rollouts().turns()).isEmpty();
        step("a", ClusterState.ACTIVE);
        assertThat(report("blue").isComplete()).isTrue();
    }

    @Test
    void aPausedClusterAndOneThatWasInvalidBeforeHoldNobodyUp() {
        Stream.of("a", "b", "c").forEach(name -> add(name, "blue", ""));
        edit("a", "blue", "", true);
        step("b", ClusterState.INVALID, Reason.Kind.INPUT);
        newImage();

        assertThat(mayBegin()).containsExactly("c");
        publish("b", status("b").withRollout(status("b").config(), Queue.pending("NotNow", "")));
        assertThat(mayBegin()).containsExactly("b");
        step("b", ClusterState.INVALID, Reason.Kind.INPUT);
        assertThat(mayBegin()).containsExactly("c");
        assertThat(report("blue").failed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "maxclients, 2000, false",
        "hz, 20, false",
        "io-threads, 4, true",
        "tcp-backlog, 600, true",
        "json.max-size, 1, true",
        "maxclients, , true"
    })
    void onlyADirectiveThatMayNeedANewPodWaits(String directive, String value, boolean waits) {
        add("a", "blue", "");
        Map<String, String> directives = new TreeMap<>(Map.of("maxclients", "1000"));
        directives.compute(directive, (_, _) -> value);
        configs.put("base", config(Optional.empty(), directives));

        assertThat(planned("a").directives()).isEqualTo(waits ? Map.of("maxclients", "1000") : directives);
    }

    @Test
    void anImportHoldsNobodyUpUnlessTheChangeBreaksIt() {
        Optional<Fill> importing = Optional.of(Fill.begin(MoverUser.IMPORT, Optional.empty(), 0));
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        newImage();

        step("a", ClusterState.UPDATING, List.of(), importing, Reason.Kind.PROGRESS);
        assertThat(mayBegin()).containsExactly("b");
        assertThat(report("blue").waiting()).contains(key("a"));

        step("a", ClusterState.UPDATING, List.of(), importing, Reason.Kind.CRASHING);
        assertThat(reason("b")).isEqualTo(Turn.STOPPED);
    }

    @Test
    void aClusterThatWasDownBeforeItsTurnHoldsNobodyUpUntilItIsBack() {
        List<ClusterStatus.Condition> down =
                List.of(new ClusterStatus.Condition(ClusterStatus.AVAILABLE, false, "NotServing", ""));
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        step("a", ClusterState.UPDATING, down, Optional.empty(), Reason.Kind.BLOCKED);
        newImage();

        step("a", ClusterState.UPDATING, down, Optional.empty(), Reason.Kind.BLOCKED);
        assertThat(mayBegin()).containsExactly("b");

        step("a", ClusterState.UPDATING, Reason.Kind.PROGRESS);
        step("a", ClusterState.UPDATING, down, Optional.empty());
        step("a", ClusterState.UPDATING, down, Optional.empty());
        assertThat(reason("b")).as("this outage may come from the change").isEqualTo("MaxClusters");
    }

    @Test
    void aClusterThatWaitsGetsNewUsersAndItsTeamsOwnEdits() {
        add("a", "blue", "");
        newImage();
        Catalog.Config base = config(Optional.empty(), Map.of("maxclients", "1000"));
        configs.put(
                "base",
                new Catalog.Config(base.baseRef(), base.imageRef(), base.cpu(), base.memory(), base.directives())
                        .withAcl(Optional.of(List.of(new UserDeclaration("app", List.of("a".repeat(64)), List.of())))));

        assertThat(spec("a").acl()).hasSize(1);
        assertThat(planned("a").image()).isEqualTo("valkey:8.1.1");
        edit("a", "green", "", false);
        assertThat(planned("a").image()).isEqualTo("valkey:9.1.2");
    }

    @Test
    void aMistypedReferenceDoesNotLetItsCorrectionPassTheQueue() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        Catalog.Config blue = configs.put("blue", config(Optional.of("typo"), Map.of()));
        Stream.of("a", "b").forEach(name -> step(name, ClusterState.INVALID, Reason.Kind.INPUT));
        assertThat(report("blue").failed()).hasSize(2);

        configs.put("blue", Objects.requireNonNull(blue));
        newImage();

        assertThat(planned("b").image()).isEqualTo("valkey:8.1.1");
    }

    @Test
    void aClusterKeepsItsPlaceWhileItsConfigRefIsMistyped() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        newImage();
        step("a", ClusterState.UPDATING, Reason.Kind.PROGRESS);

        edit("a", "bleu", "", false);
        step("a", ClusterState.INVALID, Reason.Kind.INPUT);

        assertThat(mayBegin()).isEmpty();
        assertThat(report("blue").failed()).containsExactly(key("a"));
        assertThat(report("base").failed()).containsExactly(key("a"));
        edit("a", "green", "", false);
        step("a", ClusterState.UPDATING, Reason.Kind.PROGRESS);
        assertThat(mayBegin()).containsExactly("b");
    }

    @Test
    void aClusterLearnsNothingOfAConfigThatItMayNotUse() {
        add("a", "blue", "");
        configs.put(
                "blue",
                config(Optional.of("base"), Map.of())
                        .withRestrictions(new Restrictions(Optional.empty(), Optional.of(1), Optional.empty())));
        newImage();
        step("a", ClusterState.INVALID, Reason.Kind.INPUT);

        assertThat(status("a").config()).isEmpty();
    }

    @Test
    void aClusterThatIsBeingDeletedGivesUpItsPlace() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        newImage();
        step("a", ClusterState.UPDATING);
        assertThat(reason("b")).isEqualTo("MaxClusters");

        delete("a");

        assertThat(mayBegin()).containsExactly("b");
        assertThat(report("blue").clusters()).isEqualTo(1);
    }

    @Test
    void aClusterThatCannotBeginSaysWhetherItIsPausedOrInvalid() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        edit("a", "blue", "", true);
        step("b", ClusterState.INVALID, Reason.Kind.INPUT);
        newImage();

        assertThat(List.of(reason("a"), reason("b"))).containsOnly("NotNow");
        assertThat(turn("a").obstacle().orElseThrow().message()).endsWith("while the cluster is paused");
        assertThat(turn("b").obstacle().orElseThrow().message()).endsWith("while the cluster is Invalid");
    }

    @Test
    void aClusterThatIsStillBeingCreatedGetsAChangeAtOnce() {
        limit("base", "0", 0);
        add("a", "blue", "", ClusterState.CREATING);
        newImage();

        assertThat(planned("a").image()).isEqualTo(image.reference());
        assertThat(rollouts().turns()).isEmpty();
    }

    @Test
    void aClusterThatGetsAFurtherChangeDuringItsUpdateTakesAPlaceInThatRolloutToo() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        add("c", "green", "");
        newBacklog("green");
        step("c", ClusterState.UPDATING);
        newImage();

        assertThat(planned("c").image()).isEqualTo(image.reference());
        assertThat(mayBegin()).isEmpty();
        step("c", ClusterState.UPDATING);
        assertThat(status("c").config().orElseThrow().changes())
                .containsExactly("ValkeyConfig/green", "ValkeyImage/valkey");
        assertThat(mayBegin()).isEmpty();
        step("c", ClusterState.ACTIVE);
        assertThat(mayBegin()).containsExactly("a");
    }

    @Test
    void aDirectiveThatServersTakeAtOnceGivesAClusterNoPlaceInARollout() {
        add("a", "blue", "");
        configs.put("blue", config(Optional.of("base"), Map.of("hz", "20")));
        step("a", ClusterState.UPDATING);
        newImage();

        assertThat(planned("a").image()).isEqualTo("valkey:8.1.1");
        assertThat(planned("a").directives()).containsEntry("hz", "20");
    }

    @Test
    void aCorrectionThatLeavesAFailedClusterInvalidKeepsTheRolloutStopped() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        newImage();
        step("a", ClusterState.INVALID, Reason.Kind.INPUT);
        image = new Catalog.Image("valkey:9.1.3", "9.1.3");
        step("a", ClusterState.INVALID, Reason.Kind.INPUT);

        assertThat(reason("b")).isEqualTo(Turn.STOPPED);
    }

    @Test
    void aClusterNoLongerCountsAsFailedWhileACorrectionMakesProgress() {
        Stream.of("a", "b").forEach(name -> add(name, "blue", ""));
        newImage();
        step("a", ClusterState.UPDATING, Reason.Kind.CRASHING);
        image = new Catalog.Image("valkey:9.1.3", "9.1.3");
        step("a", ClusterState.UPDATING, Reason.Kind.PROGRESS);

        assertThat(report("blue").updating()).containsExactly(key("a"));
        assertThat(reason("b")).isEqualTo("MaxClusters");
    }
}
