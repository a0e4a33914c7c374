package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupSpec.OnShardLoss;
import com.gomomento.valkey.operator.core.backup.Backups;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each plan here is that of a new operator, which knows only the status that the last one has written. */
class SpecInForceTest {

    private final VolumeScene world = new VolumeScene(1, 1);
    private final Scene scene = world.scene;

    SpecInForceTest() {
        scene.directives.put("hz", "20");
        step();
    }

    private Plan step() {
        scene.ledger = Ledger.EMPTY;
        Plan plan = world.step();
        scene.told = Optional.of(plan.status());
        return plan;
    }

    private void editInvalidly() {
        scene.generation++;
        scene.unusable = Optional.of("ValkeyConfig 'gone' does not exist");
    }

    @Test
    void aLostPodComesBackWithAVolumeThatTheInvalidSpecDrops() {
        editInvalidly();
        world.storage = Optional.empty();
        scene.replicas = 0;
        scene.node(0, 1).vanished();

        Plan plan = step();

        assertThat(only(KubernetesAction.CreateMember.class, plan))
                .singleElement()
                .satisfies(member -> assertThat(member.volume().orElseThrow()).isInstanceOf(MemberVolume.Empty.class));
        assertThat(plan.status().observedGeneration()).isEqualTo(2);
        assertThat(plan.status().specInForce().orElseThrow().declaration().generation())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neitherFsyncNorWhenDeletedOfAnInvalidSpecTakesEffect(boolean stored) {
        if (!stored) {
            scene.told = scene.told.map(status -> status.withSpecInForce(Optional.empty()));
        }
        editInvalidly();
        world.storage = Optional.of(
                Storage.of("1Gi").withFsync(Storage.Fsync.ALWAYS).withWhenDeleted(Storage.WhenDeleted.DELETE));

        assertThat(step().actions()).isEmpty();
    }

    @Test
    void aShardStartsFromItsVolumeWhenNoPodIsLeftToTellTheSpec() {
        ServerSpec server = scene.spec().server();
        editInvalidly();
        world.kill(scene.nodes);

        Plan plan = step();

        assertThat(starts(plan)).hasSize(1);
        assertThat(only(KubernetesAction.CreateMember.class, plan)
                        .getFirst()
                        .spec()
                        .server())
                .isEqualTo(server);
        assertThat(only(KubernetesAction.ApplyAclFile.class, plan))
                .as("the stored spec has no users")
                .isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).startsWith("no primary serves").contains("'gone' does not exist");
    }

    @Test
    void aValidSpecGivesUpVolumesOnlyAfterItWasStored() {
        scene.generation++;
        world.storage = Optional.empty();

        Plan first = step();
        assertThat(first.actions()).isEmpty();
        assertThat(first.status().state()).isEqualTo(ClusterState.UPDATING);

        assertThat(only(KubernetesAction.CreateMember.class, step()))
                .singleElement()
                .satisfies(member -> assertThat(member.volume()).isEmpty());
    }

    @Test
    void aFaultThatOnlyARuleFindsGivesUpNoVolumeEither() {
        String template = PodRecipe.of(scene.spec()).template().hex();
        scene.nodes.forEach(node -> node.template = Optional.of(template));
        scene.generation++;
        scene.version = "8.1.1";
        world.storage = Optional.empty();

        step();
        Plan plan = step();

        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(only(KubernetesAction.CreateMember.class, plan)).isEmpty();
    }

    /** The status tells users to ask for a restore and then to skip a volume. The annotation must not overtake that edit. */
    @ParameterizedTest
    @CsvSource({
        "true, EMPTY, RESTORE, RESTORE",
        "false, EMPTY, RESTORE, RESTORE",
        "false, EMPTY, WAIT, WAIT",
        "false, WAIT, RESTORE, RESTORE",
        "false, RESTORE, DEFAULT, RESTORE",
        "true, DEFAULT, EMPTY, DEFAULT",
        "true, RESTORE, EMPTY, RESTORE",
        "false, RESTORE, EMPTY, RESTORE"
    })
    void onlyAnOnShardLossThatKeepsDataCountsBeforeItIsStored(
            boolean valid, OnShardLoss stored, OnShardLoss written, OnShardLoss inForce) {
        world.backup = backup(stored, BackupSpec.Retention.FOR_EVER);
        scene.generation++;
        step();
        world.backup = backup(written, new BackupSpec.Retention(Optional.of(1), Optional.empty()));
        scene.generation++;
        if (!valid) {
            editInvalidly();
        }

        SpecInForce chosen = SpecInForce.of(
                scene.declaration().withBackup(world.backup),
                scene.input().resolution(),
                scene.observation(),
                scene.told,
                Ledger.EMPTY);

        assertThat(chosen.declaration().backup()).isEqualTo(backup(inForce, BackupSpec.Retention.FOR_EVER));
    }

    private static Optional<BackupSpec> backup(OnShardLoss choice, BackupSpec.Retention retention) {
        return Optional.of(
                new BackupSpec(Backups.VOLUME, Optional.empty(), retention, choice, Optional.empty(), false));
    }

    @Test
    void aSpecThatIsTooLargeIsNotStored() {
        scene.generation++;
        scene.podAnnotations.put("large", "x".repeat(200_000));

        assertThat(step().status().specInForce()).isEmpty();
    }
}
