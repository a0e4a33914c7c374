package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.scene.Scene;
import org.junit.jupiter.api.Test;

/** With what servers are started that follows from the size of their pods or from their release. */
class ServerDefaultsTest {

    private final Scene scene = Scene.of(1, 1);

    /** With the engine's own 256 MB, a large shard that is written to would never get a replica in sync. */
    @Test
    void whatReplicasHaveYetToReceiveMayTakeUpHalfOfWhatDataLeaves() {
        scene.resources = new Resources("1", "32Gi", 32_000_000_000L);
        assertThat(ServerConfig.arguments(scene.spec()))
                .containsSequence("--client-output-buffer-limit", "replica", "4800000000", "0", "0");
    }

    /** The kernel would end a primary whose buffers grow beyond what its data leaves. */
    @Test
    void andNoMoreThanTheUsersMaxmemoryLeaves() {
        scene.resources = new Resources("1", "32Gi", 32L << 30);
        scene.directives.put("maxmemory", "30gb");
        assertThat(ServerConfig.arguments(scene.spec())).containsSequence("replica", Long.toString(1L << 30), "0", "0");
        scene.directives.put("maxmemory", "32gb");
        assertThat(ServerConfig.arguments(scene.spec())).doesNotContain("--client-output-buffer-limit");
    }

    @Test
    void unlessTheUserSaysHowMuch() {
        scene.directives.put("client-output-buffer-limit", "normal 0 0 0 slave 1gb 1gb 60");
        assertThat(ServerConfig.arguments(scene.spec())).doesNotContain("--client-output-buffer-limit");
    }

    @Test
    void whoeverLimitsSubscribersHasSaidNothingOfReplicas() {
        scene.directives.put("client-output-buffer-limit", "pubsub 64mb 16mb 60");
        assertThat(ServerConfig.arguments(scene.spec())).containsSequence("--client-output-buffer-limit", "replica");
    }

    /** All of 8.0 to 9.1 take it. */
    @Test
    void aFirstSyncNeedsNoRoomOnTheDisk() {
        assertThat(ServerConfig.file()).contains("repl-diskless-load on-empty-db\n");
    }

    /** Clients that write without a pause would put the end of an atomic move off for ever. */
    @Test
    void aMoveOfSlotsEndsWhileClientsWriteWhereItsReleaseCan() {
        String directive = "--slot-migration-max-failover-repl-bytes";
        assertThat(ServerConfig.arguments(scene.spec())).containsSequence(directive, Long.toString(16 << 20));
        scene.version = "8.1.1";
        assertThat(ServerConfig.arguments(scene.spec())).doesNotContain(directive);
    }
}
