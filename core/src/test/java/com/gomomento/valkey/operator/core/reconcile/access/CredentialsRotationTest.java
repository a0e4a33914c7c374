package com.gomomento.valkey.operator.core.reconcile.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a rotation of the internal passwords waits for. */
class CredentialsRotationTest extends UsersFixture {
    @BeforeEach
    void aRotationIsAsked() {
        inForce("get", FIRST);
        cluster.rotation = "1";
    }

    @Test
    void itWaitsForAPodThatHasCopiedItsUsersAndNotStartedYet() {
        SceneNode node = cluster.scene.node(0, 2);
        node.keepPresentSpec();
        node.annotations.orElseThrow().put(Start.ANNOTATION, "");
        node.blocked(new PodView.Waiting("ImagePullBackOff", "rate limit"));

        assertWaitsUntil(() -> node.annotations.orElseThrow().remove(Start.ANNOTATION));
    }

    @Test
    void itWaitsForARestore() {
        Fill fill = Fill.begin(MoverUser.RESTORE, Optional.empty(), 0)
                .in(Fill.State.RUNNING, "copying")
                .with(new Fill.Attempt(1, "inputs", 0, Optional.empty()));
        cluster.published = Optional.of(cluster.scene.statusWith(fill));

        assertWaitsUntil(() -> cluster.published = Optional.empty());
        assertThat(cluster.logged())
                .containsOnlyOnce("rotation of internal passwords waits for a restore or an import");
    }

    private void assertWaitsUntil(Runnable event) {
        settle();
        assertThat(cluster.writes).isEmpty();

        event.run();
        settle();
        assertThat(cluster.writes).hasAtLeastOneElementOfType(SecretWrite.BeginRotation.class);
    }
}
