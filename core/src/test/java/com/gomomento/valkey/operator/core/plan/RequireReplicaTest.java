package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a plan makes a primary require a replica, and when it takes that back. */
class RequireReplicaTest {

    private static VolumeScene heard(int shards, String value) {
        VolumeScene volumes = new VolumeScene(shards, 1);
        volumes.scene.node(0, 0).hearsReplica = true;
        volumes.scene.node(0, 0).tells.put(RequiredReplica.DIRECTIVE, value);
        return volumes;
    }

    private static List<ValkeyAction.SetDirectives> switches(Plan plan) {
        return VolumeScene.only(ValkeyAction.SetDirectives.class, plan).stream()
                .filter(set -> set.changes().containsKey(RequiredReplica.DIRECTIVE))
                .toList();
    }

    private static Action lift(SceneNode node) {
        return RequiredReplica.lift(node.name, node.id);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPrimaryThatHearsAReplicaInSyncRequiresIt(int shards) {
        VolumeScene volumes = heard(shards, "0");
        SceneNode primary = volumes.scene.node(0, 0);
        assertThat(switches(volumes.step()))
                .singleElement()
                .isEqualTo(RequiredReplica.require(primary.name, primary.id));
    }

    /** The primary would refuse writes at once. */
    @Test
    void theWordOfTheReplicaIsNotEnough() {
        VolumeScene volumes = heard(1, "0");
        volumes.scene.node(0, 0).hearsReplica = false;
        assertThat(switches(volumes.step())).isEmpty();
    }

    /** The primary may hear an import, whose end nobody watches. */
    @Test
    void theWordOfThePrimaryIsNotEnough() {
        VolumeScene volumes = heard(1, "0");
        volumes.scene.node(0, 1).linkUp = false;
        assertThat(switches(volumes.step())).isEmpty();
    }

    @Test
    void threeShardsHealWithoutAnOperator() {
        assertThat(switches(heard(3, "0").step())).isEmpty();
        VolumeScene grown = heard(3, "1");
        assertThat(grown.step().actions()).contains(lift(grown.scene.node(0, 0)));
    }

    /** It would refuse writes after its next promotion. */
    @Test
    void aFormerPrimaryLosesTheDirective() {
        VolumeScene volumes = heard(1, "1");
        SceneNode replica = volumes.scene.node(0, 1);
        replica.tells.put(RequiredReplica.DIRECTIVE, "1");
        assertThat(switches(volumes.step())).singleElement().isEqualTo(lift(replica));
    }

    /** The operator may be cut off together with the primary. */
    @Test
    void noPlanLiftsItForASilentReplica() {
        VolumeScene volumes = heard(1, "1");
        volumes.scene.node(0, 0).hearsReplica = false;
        volumes.scene.node(0, 1).answers = false;
        assertThat(switches(volumes.stepAfter(60))).isEmpty();
    }

    @Test
    void itIsLiftedBeforeTheLastReplicaIsDeleted() {
        VolumeScene volumes = heard(1, "1");
        volumes.scene.replicas = 0;
        List<Action> actions = volumes.step().actions();
        assertThat(actions.stream()
                        .filter(action ->
                                RequiredReplica.isLift(action) || action instanceof KubernetesAction.DeletePod))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo(lift(volumes.scene.node(0, 0))),
                        second -> assertThat(second).isInstanceOf(KubernetesAction.DeletePod.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void theUsersValueStays(String value) {
        VolumeScene volumes = heard(1, value);
        volumes.scene.directives.put(RequiredReplica.DIRECTIVE, value);
        volumes.scene.nodes.forEach(node -> {
            node.directives = Optional.of("min-replicas-to-write " + value + "\n");
            node.tells.put(RequiredReplica.DIRECTIVE, value);
        });
        assertThat(switches(volumes.step())).isEmpty();
    }

    @Test
    void theOperatorsValueIsNotBlamedOnAClient() {
        assertThat(VolumeScene.advice(heard(1, "1").step())).doesNotContain("CONFIG SET");
        assertThat(VolumeScene.advice(heard(1, "2").step())).contains("CONFIG SET");
    }
}
