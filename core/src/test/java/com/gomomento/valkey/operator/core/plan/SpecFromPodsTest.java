package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.server.SpecFromPods;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An operator that starts while the wish is unusable, and finds the wish before it in the pods. */
class SpecFromPodsTest {

    private final Scene scene = Scene.active(3, 1);

    SpecFromPodsTest() {
        scene.directives.put("hz", "20");
        scene.podAnnotations.put("team", "shop");
    }

    /** Everything is remembered by nobody from here on. */
    private ClusterSpec wishIsGone() {
        ClusterSpec before = scene.spec();
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
        return before;
    }

    @Test
    void aLostMemberIsReplacedAsTheOthersWereMade() {
        ClusterSpec before = wishIsGone();
        assertThat(scene.plan().actions()).isEmpty();
        SceneNode lost = scene.node(1, 1).vanished();

        Plan plan = scene.planAndRemember();
        KubernetesAction.CreateMember create = only(plan, KubernetesAction.CreateMember.class);
        assertThat(create.replaces()).hasValue(lost.name);
        assertThat(create.spec().server()).isEqualTo(before.server());
        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).startsWith("ValkeyConfig 'gone' does not exist; ");
        assertThat(scene.ledger.lastGood())
                .as("its users are not known, so it is no wish to act on")
                .isEmpty();
    }

    /** Deleted and made again within one step: nothing of the first is the second's. */
    @Test
    void theWishOfADeletedNamesakeIsForgotten() {
        scene.planAndRemember();
        scene.unusable = Optional.of("tls is not served by this version");
        scene.nodes.clear();
        scene.formed = false;
        scene.published = Optional.empty();
        scene.uid = "uid-2";

        assertThat(scene.planAndRemember().actions()).isEmpty();
        assertThat(scene.ledger.lastGood()).isEmpty();
    }

    /** The user has asked for client certificates, which is refused, and the operator has started anew since. */
    @Test
    void aNewServerAsksForNoCertificateThatItsPeersLack() {
        ClusterDeclaration asking = ClusterDeclaration.builder(Scene.KEY, scene.uid, "config", 1, 1)
                .formedAt(Optional.of(Scene.NOW))
                .tlsSecret(Optional.of("tls"))
                .tls(new Tls(Tls.ClientAuth.REQUIRED, false))
                .build();
        Observation seen = scene.observation();
        for (boolean serverOnly : List.of(true, false)) {
            AccessReport.Certificates files = new AccessReport.Certificates(
                    Optional.of("a fault"), true, Optional.empty(), Optional.empty(), serverOnly);
            AccessReport access =
                    new AccessReport(Optional.empty(), Optional.of(files), List.of(), List.of(), List.of(), List.of());
            assertThat(SpecFromPods.of(asking, new Observation(seen.kubernetes(), seen.reports(), access))
                            .orElseThrow()
                            .endpoint()
                            .tls())
                    .contains(serverOnly ? Tls.DEFAULT : asking.tls());
        }
    }

    @Test
    void theFilesThatLetUsersInStayAsTheyAre() {
        scene.users = List.of(new AclUser("app", List.of("a".repeat(64)), List.of("+@read ~*")));
        wishIsGone();
        assertThat(actions(scene.plan(), KubernetesAction.ApplyAclFile.class)).isEmpty();
    }

    @Test
    void nothingThatRunsIsChanged() {
        scene.node(0, 0).slots = scene.node(0, 0).slots.plus(scene.node(1, 0).slots);
        scene.node(1, 0).slots = SlotSet.EMPTY;
        assertThat(actions(scene.plan(), ValkeyAction.MoveSlots.class)).isNotEmpty();
        wishIsGone();
        assertThat(scene.plan().actions()).isEmpty();
    }

    @Test
    void aClusterThatWasNeverFormedWaitsForItsWish() {
        scene.formed = false;
        wishIsGone();
        scene.node(1, 1).vanished();
        assertThat(scene.plan().actions()).isEmpty();
    }

    @Test
    void aLostMemberIsReplacedWhereTheOthersRunThoughItsPlacementIsNewAsWell() {
        scene.placement = new Placement(List.of("eu-1a"), ZoneSpread.BEST_EFFORT, Map.of(), List.of());
        ClusterSpec before = wishIsGone();
        assertThat(scene.declaration().zones()).isEmpty();
        scene.node(1, 1).vanished();
        assertThat(only(scene.plan(), KubernetesAction.CreateMember.class)
                        .spec()
                        .placement())
                .isEqualTo(before.placement());
    }

    @Test
    void podsOfAnOlderOperatorAreToldWhereTheyMayRun() {
        scene.placement = new Placement(List.of("eu-1a"), ZoneSpread.BEST_EFFORT, Map.of(), List.of());
        scene.nodes.forEach(node -> node.ofOldRelease = true);
        assertThat(actions(scene.plan(), KubernetesAction.MarkPod.class))
                .filteredOn(mark -> "zone eu-1a\n".equals(mark.annotations().get(Markers.PLACEMENT)))
                .hasSize(6);
    }

    @Test
    void ofPodsThatDontTellWhereTheyMayRunNothingIsConcluded() {
        scene.nodes.forEach(node -> node.template = Optional.of("00112233445566aa"));
        wishIsGone();
        scene.node(1, 1).vanished();
        assertThat(scene.plan().actions()).isEmpty();
    }

    /** The highest seat number does not tell how many replicas there should be. */
    @Test
    void aGapInTheNumbersOfSeatsIsNoMissingReplica() {
        scene.nodes.remove(scene.node(0, 1));
        scene.add(0, 2).joinedUnder(scene.node(0, 0));
        wishIsGone();
        assertThat(scene.plan().actions()).isEmpty();
    }

    @Test
    void replicasWhoseValkeyNodesAreGoneAreNotSurplus() {
        for (int shard = 0; shard < 3; shard++) {
            scene.node(shard, 1).recorded = false;
        }
        wishIsGone();
        assertThat(actions(scene.plan(), KubernetesAction.DeletePod.class)).isEmpty();
    }
}
