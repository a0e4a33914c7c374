package com.gomomento.valkey.operator.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.directive.Spelling;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directives that are refused, and what an upgrade of the operator does to clusters that have them already. */
class DirectiveFaultsTest {

    private static Scene running(String note, String name, String typed) {
        Scene scene = Scene.active(3, 1);
        scene.nodes.forEach(node -> node.directives = Optional.of(note));
        scene.directives.put(Directive.nameOf(name), Spelling.forFile(Directive.nameOf(name), typed));
        return scene;
    }

    @ParameterizedTest
    @CsvSource({
        "maxclients, 43, 44",
        "maxmemory, 100, 4mb",
        "cluster-node-timeout, 5, 1000",
        "min-slaves-to-write, 2, 1",
        "cluster-manual-failover-timeout, 9000, 5000",
        "repl-backlog-size, 1gb, 35mb",
        "repl-diskless-load, flush-before-load, on-empty-db",
        "maxmemory-clients, 1kb, 1mb"
    })
    void harmIsRefusedWithAValueThatWorksAndOnlyToldWhereItRuns(String name, String harmful, String nearest) {
        Plan refused = running("", name, harmful).plan();
        assertThat(refused.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(refused.status().message()).contains("'" + harmful + "'", " " + nearest);
        assertThat(refused.actions()).isEmpty();
        assertThat(running("", name, nearest).plan().status().state()).isEqualTo(ClusterState.UPDATING);

        ClusterStatus told =
                running(name + " " + harmful + "\n", name, harmful).plan().status();
        assertThat(told.state()).isEqualTo(ClusterState.ACTIVE);
        assertThat(told.condition("NeedsAttention").orElseThrow().message())
                .isEqualTo(refused.status().message());
    }

    @Test
    void theReplicationTimeoutIsComparedWithThePingPeriodThatServersHave() {
        assertThat(running("", "repl-timeout", "1").plan().status().message()).contains("repl-ping-replica-period, 1,");
        assertThat(running("", "repl-timeout", "10").plan().status().state()).isEqualTo(ClusterState.UPDATING);
    }

    @ParameterizedTest
    @CsvSource({
        "hash-max-ziplist-entries, 64",
        "maxmemory-policy, ALLKEYS-LRU",
        "syslog-ident, \"cache\"",
        "save, 900  1",
        "of-a-later-patch, 1"
    })
    void theNoteOfAnEarlierReleaseChangesNothing(String name, String value) {
        Plan plan = running(name + " " + value + "\n", name, value).plan();
        assertThat(plan.actions()).isEmpty();
        assertThat(plan.status().state()).isEqualTo(ClusterState.ACTIVE);
    }

    @Test
    void aClassOfClientsLosesItsLimitOnlyWithANewPod() {
        Plan plan = running(
                        "client-output-buffer-limit normal 9mb 0 0\n", "client-output-buffer-limit", "pubsub 9mb 0 0")
                .plan();
        assertThat(Plans.actions(plan, KubernetesAction.CreateMember.class)).hasSize(1);
    }

    @Test
    void anImageOfAnotherReleaseIsNamed() {
        Scene scene = Scene.active(1, 0);
        scene.release = Optional.of("9.0.0");
        assertThat(scene.plan()
                        .status()
                        .condition("NeedsAttention")
                        .orElseThrow()
                        .message())
                .startsWith("the image has 9.1.2, its ValkeyImage says 9.0.0");
    }

    @Test
    void aSpellingIsFinal() {
        Random random = new Random(1);
        List<String> parts = List.of(" ", "\"", "'", "\\", "1", ".5", "Gi", "on", "é", "x41", "#");
        for (int round = 0; round < 20_000; round++) {
            String name =
                    Directive.all().get(random.nextInt(Directive.all().size())).name();
            String typed = random.ints(random.nextInt(6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            String once = Spelling.forFile(name, typed);
            assertThat(Spelling.forFile(name, once)).as("%s %s", name, typed).isEqualTo(once);
        }
    }
}
