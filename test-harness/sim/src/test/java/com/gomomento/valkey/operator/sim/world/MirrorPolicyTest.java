package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.kubernetes.Admission;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy that renames images arrives while a cluster runs. Without these tests, a label could restart the only copy, or pods could be replaced without end. */
class MirrorPolicyTest {
    private static final String STANDALONE = "mode: Standalone, replicasPerShard: 1";
    private static final String VOLUMES = STANDALONE + ", storage: {size: 4Gi}";
    private static final String SHARDED = "shards: 3, replicasPerShard: 1";

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();
    private final Admission admission = kubernetes.world().api().admission();

    private void apply(String spec) {
        kubernetes.apply(
                "{apiVersion: valkey.gomomento.com/v1alpha1, kind: ValkeyCluster, metadata: {name: shop}, spec: {"
                        + spec + "}}");
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
    }

    private Stored primary() {
        String name = kubernetes.primary("shop", 0);
        return kubernetes.world().api().list(Kind.POD).stream()
                .filter(pod -> pod.key().name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Other shards may fail over, too, because the operator spreads the primaries again. */
    private long serversOfFirstShard() {
        return kubernetes.world().roster().all().stream()
                .filter(server -> server.shard().index() == 0)
                .count();
    }

    /** Returns how many servers of its shard start for a failover and in the minutes after it. */
    private long failOver() {
        long before = serversOfFirstShard();
        kubernetes.killPrimary("shop", 0);
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
        kubernetes.pass(Duration.ofSeconds(100));
        assertThat(kubernetes.status("shop").state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(kubernetes.status("shop").loss()).isEmpty();
        assertThat(kubernetes.lostWrites("shop")).isZero();
        return serversOfFirstShard() - before;
    }

    @ParameterizedTest
    @ValueSource(strings = {STANDALONE, VOLUMES, SHARDED})
    void theNewPrimaryIsReplacedOnce(String spec) {
        apply(spec);
        admission.mirrorImages();

        assertThat(failOver()).isEqualTo(2);

        assertThat(admission.image(primary())).startsWith("mirror/");
        assertThat(primary().pod().labels()).containsEntry(Markers.ROLE, "primary");
    }

    @Test
    void aClusterThatWasCreatedUnderThePolicyReplacesOnlyTheLostPod() {
        admission.mirrorImages();
        apply(STANDALONE);

        assertThat(failOver()).isEqualTo(1);
    }

    /** No old pod can try the directive, so the successors must start with it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewDirectiveArrivesWithNewPods(boolean changesNewPodsAgain) {
        apply(STANDALONE);
        admission.mirrorImages();
        if (changesNewPodsAgain) {
            admission.mutateImages(image -> image, image -> "mirror/" + image);
        }

        apply(STANDALONE + ", valkey: {maxmemory-policy: allkeys-lfu}");

        assertThat(primary().pod().annotations().get(Markers.DIRECTIVES)).contains("allkeys-lfu");
        assertThat(kubernetes.world().roster().all()).hasSizeBetween(4, 6);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    /** The primary can't note that it borrows memory. Without that memory it would never get a replica, or a successor. */
    @Test
    void aFullPrimaryStillGetsTheMemoryForAFullSync() {
        World world = new World(
                Scenarios.read(
                        "seed=1 heal=70000 full=2097152000,15000,1000,evicts,COMPLETE cluster=cache replicas=1 KILL_PRIMARY@40000/1"),
                false);
        world.timeline().after(30_000, world.api().admission()::mirrorImages);

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(world.api().list(Kind.POD))
                .hasSize(2)
                .allMatch(pod -> world.api().admission().image(pod).startsWith("mirror/"));
    }

    @Test
    void aSecondPolicyReplacesThePodsOfTheFirst() {
        apply("mode: Standalone, replicasPerShard: 0");
        admission.mirrorImages();
        apply("mode: Standalone, replicasPerShard: 0, podAnnotations: {team: one}");
        UnaryOperator<String> other = image -> "other/" + image.replaceFirst("^(mirror|other)/", "");
        admission.mutateImages(other, other);

        apply("mode: Standalone, replicasPerShard: 0, podAnnotations: {team: two}");

        assertThat(admission.image(primary())).startsWith("other/");
        assertThat(kubernetes.world().roster().all()).hasSize(3);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }

    @Test
    void aPolicyThatChangesEveryPodWithEachWriteIsReportedAndTheUpdateEnds() {
        apply(STANDALONE);
        admission.mutateImages(image -> "mirror/" + image, image -> "mirror/" + image);

        assertThat(failOver()).isEqualTo(3);

        assertThat(kubernetes
                        .status("shop")
                        .condition("NeedsAttention")
                        .orElseThrow()
                        .message())
                .contains("admission would change the spec of pod " + kubernetes.primary("shop", 0));
    }

    @Test
    void aServerThatSomebodyElseRestartsOnItsVolumeIsNotCalledEmpty() {
        apply("mode: Standalone, replicasPerShard: 0, storage: {size: 4Gi, fsync: Always}");
        Stored pod = primary();
        kubernetes.world().invariants().faultAhead();
        kubernetes.world().truth().faults().strike();
        admission.mirrorImages();

        admission.admitWrite(pod);
        kubernetes.awaitState("shop", ClusterState.ACTIVE);

        assertThat(kubernetes.world().roster().all())
                .hasSize(2)
                .allMatch(server -> server.podUid().equals(pod.uid()));
        assertThat(kubernetes.status("shop").loss()).isEmpty();
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }
}
