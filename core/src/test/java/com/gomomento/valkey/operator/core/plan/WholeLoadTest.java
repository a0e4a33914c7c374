package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.VolumeScene.only;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.starts;
import static com.gomomento.valkey.operator.core.plan.VolumeScene.volumeOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps a server from starting on an old volume, or from joining afterwards. */
class WholeLoadTest {

    private final VolumeScene world = new VolumeScene(1, 1);
    private final Scene scene = world.scene;
    private final SceneNode primary = scene.node(0, 0);

    @Test
    void theUsersNumberOfReplicasForWritesComesBackUnderEitherName() {
        Map<String, String> told = Map.of("min-replicas-to-write", "1");

        assertThat(LoadDirectives.afterwards(told, told)).isEmpty();
        assertThat(LoadDirectives.afterwards(told, Map.of("min-slaves-to-write", "2")))
                .isEqualTo(Map.of("min-replicas-to-write", "2"));
    }

    @Test
    void aServerEndsAtACommandThatFailsUnlessTheUserAcceptsThat() {
        world.kill(scene.nodes);
        assertThat(arguments())
                .containsSequence("--propagation-error-behavior", "panic")
                .containsSequence("--maxmemory-policy", "noeviction")
                .containsSequence("--aof-load-truncated", "no");

        world.requests.put("valkey.gomomento.com/accept-partial-load", "other");
        assertThat(arguments()).contains("panic");

        world.requests.put("valkey.gomomento.com/accept-partial-load", "other, pvc/" + volumeOf(primary));
        assertThat(arguments()).doesNotContain("panic");
    }

    @Test
    void theUsualDirectivesComeBackAndOnlyThose() {
        Map<String, String> told = Map.of(
                "propagation-error-behavior",
                "panic",
                "crash-log-enabled",
                "no",
                "use-exit-on-panic",
                "no",
                "maxmemory-policy",
                "noeviction");

        assertThat(LoadDirectives.afterwards(
                        told, Map.of("maxmemory-policy", "\"allkeys-lru\"", "crash-log-enabled", "No")))
                .isEqualTo(Map.of("propagation-error-behavior", "ignore", "maxmemory-policy", "allkeys-lru"));
    }

    @Test
    void aDowngradeThatWasRefusedDoesNotKeepAShardDown() {
        scene.version = "8.1.1";
        world.kill(scene.nodes);
        read("9.1.2", false);

        assertThat(only(KubernetesAction.CreateMember.class, world.step()))
                .singleElement()
                .satisfies(member -> assertThat(member.spec().server().image()).endsWith("9.1.2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        8.1.1 | 9.1.0 | false | was written by Valkey 9.1.0, and Valkey 8.1.1 can't read it; use a ValkeyImage of 9.1 or newer
        9.0.1 | 9.0.1 | true  | Valkey 9.0.1 duplicates keys
        9.0.0 | 8.1.1 | true  | Valkey 9.0.0 duplicates keys
        9.0.1 | 9.0.1 | false | ""
        9.0.0 | 9.0.3 | true  | ""
        9.0.2 | 9.0.1 | true  | ""
        9.0.3 | 9.1.0 | true  | ""
        8.1.1 | ""    | true  | ""
        """)
    void theVolumeOfADeletedClusterWaitsForAValkeyThatCanLoadIt(
            String reader, String writer, boolean transactions, String refusal) {
        // The notes about the last server are sealed with the passwords of that cluster.
        scene.nodes.forEach(
                node -> world.change(node, volume -> volume.notes.remove("valkey.gomomento.com/last-server")));
        scene.version = reader;
        world.kill(scene.nodes);
        read(writer, transactions);

        Plan plan = world.step();

        assertThat(starts(plan)).hasSize(refusal.isEmpty() ? 1 : 0);
        assertThat(plan.status().message()).contains(refusal).doesNotContain("skip-volumes");
        assertThat(only(VolumeAction.Delete.class, plan)).isEmpty();
    }

    @Test
    void aSoundFileIsNeverSaidToNeedARepair() {
        assertThat(ServerExit.ofLog(
                                "7:M 29 Dec 2026 10:57:36.181 # Bad file format reading the append only file appendonly.aof.1.base.rdb: "
                                        + "make a backup of your AOF file, then use ./valkey-check-aof --fix <filename.manifest>")
                        .words())
                .endsWith("appendonly.aof.1.base.rdb; a newer Valkey may have written it");
    }

    private List<String> arguments() {
        return only(KubernetesAction.CreateMember.class, world.step())
                .getFirst()
                .arguments();
    }

    private void read(String version, boolean transactions) {
        scene.nodes.forEach(node -> world.reread(node, files -> {
            files.version = version;
            files.transactions = transactions;
        }));
    }
}
