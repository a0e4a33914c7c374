package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other controllers deliver objects some time after the cluster. If Stalled were true meanwhile, Helm would uninstall the release. */
class LateInputsTest {

    private static final String OURS = "apiVersion: valkey.gomomento.com/v1alpha1, ";

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password: {secretRef: {name: late}} | apiVersion: v1, kind: Secret, stringData: {password: swordfish}
            acl: [{username: app, noPassword: true, permissions: [{roleRef: late}]}] | OURS kind: ValkeyRole, spec: {categories: [{name: read, access: allow}]}
            """)
    void whatComesWithinMinutesCausesNoFailure(String fields, String late) {
        apply(fields);
        kubernetes.pass(Duration.ofMinutes(3));

        assertThat(kubernetes.status("shop").state()).isEqualTo(ClusterState.INVALID);
        assertThat(kubernetes.status("shop").message()).contains("late");
        assertThat(stalled()).contains(false);

        kubernetes.apply("{metadata: {name: late}, " + late.replace("OURS ", OURS) + "}");
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
        assertThat(stalled()).isEmpty();
    }

    @Test
    void aRestartOfTheOperatorNeitherEndsNorProlongsTheWait() {
        apply("configRef: late");
        kubernetes.pass(Duration.ofMinutes(2));
        kubernetes.world().operators().getFirst().crash(1_000);
        kubernetes.pass(Duration.ofSeconds(110));
        assertThat(stalled()).contains(false);

        kubernetes.pass(Duration.ofSeconds(20));
        assertThat(stalled()).contains(true);

        kubernetes.world().operators().getFirst().crash(1_000);
        kubernetes.pass(Duration.ofMinutes(1));
        assertThat(stalled()).contains(true);
    }

    @Test
    void eachSpecOfARunningClusterGetsItsOwnWait() {
        apply("password: {}");
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
        apply("password: {secretRef: {name: never}}");
        kubernetes.pass(Duration.ofMinutes(5));
        assertThat(stalled()).contains(true);

        apply("password: {secretRef: {name: late}}");
        kubernetes.pass(Duration.ofMinutes(3));

        assertThat(stalled()).contains(false);
    }

    @Test
    void anObjectThatExistsMayBeUpdatedLate() {
        String config = "{" + OURS + "kind: ValkeyConfig, metadata: {name: small}, spec: {imageRef: valkey, MORE}}";
        kubernetes.apply("{" + OURS + "kind: ValkeyImage, metadata: {name: valkey},"
                + " spec: {repository: valkey/valkey, tag: 9.1.2, version: 9.1.2}}");
        kubernetes.apply(config.replace("MORE", "maxReplicasPerShard: 1"));
        apply("configRef: small, replicasPerShard: 2");
        kubernetes.awaitState("shop", ClusterState.INVALID);
        assertThat(stalled()).contains(false);

        kubernetes.apply(config.replace("MORE", "maxReplicasPerShard: 2"));

        kubernetes.awaitState("shop", ClusterState.ACTIVE);
    }

    private void apply(String fields) {
        kubernetes.apply(
                "{" + OURS + "kind: ValkeyCluster, metadata: {name: shop}, spec: {mode: Standalone, " + fields + "}}");
    }

    private Optional<Boolean> stalled() {
        return kubernetes.status("shop").condition(ClusterStatus.STALLED).map(ClusterStatus.Condition::holds);
    }
}
