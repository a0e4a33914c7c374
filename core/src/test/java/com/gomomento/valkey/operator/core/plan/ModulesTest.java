package com.gomomento.valkey.operator.core.plan;

import static com.gomomento.valkey.operator.core.plan.Plans.actions;
import static com.gomomento.valkey.operator.core.plan.Plans.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.server.ModuleDrops;
import com.gomomento.valkey.operator.core.plan.situation.ModuleFit;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the planner does when the modules of servers and spec differ. The simulator's test of this name runs whole updates. */
class ModulesTest {

    private static final String JSON = "# module json\nloadmodule /lib/json.so\n";
    private static final String UNNAMED = "loadmodule /lib/json.so\n";

    private final Scene scene = Scene.active(1, 1);
    private final SceneNode primary = scene.node(0, 0);
    private final SceneNode replica = scene.node(0, 1);
    private String allowed = "";

    private static void runs(SceneNode node, String note, String... modules) {
        node.directives = Optional.of(note);
        node.modules = Optional.of(new LoadedModules(new TreeSet<>(List.of(modules)), 0));
        node.tells.put(ServerConfig.ON_FAILED_COMMAND, "ignore");
    }

    private void wish(String note) {
        scene.directives = Directives.parse(note).values();
    }

    private Plan plan() {
        Scene.Input input = scene.input();
        Plan plan = Planner.plan(
                input.declaration().withRequestsAmong(Map.of(ModuleDrops.ANNOTATION, allowed)),
                input.resolution(),
                input.observation(),
                input.published(),
                input.ledger(),
                input.now());
        scene.ledger = plan.ledger();
        return plan;
    }

    /** Leaves the old primary and a successor without the module, which is in sync. */
    private SceneNode successorOfThePrimary() {
        runs(primary, UNNAMED, "json");
        runs(replica, Directives.of(scene.directives).text());
        SceneNode successor = scene.add(0, 0).joinedUnder(primary);
        successor.replaces = Optional.of(primary.name);
        runs(successor, replica.directives.orElseThrow());
        return successor;
    }

    @ParameterizedTest
    @ValueSource(strings = {JSON, UNNAMED})
    void aDropIsRefusedByTheModulesNameAndALostPodKeepsIt(String note) {
        scene.nodes.forEach(node -> runs(node, note, "json", "lua"));
        assertThat(plan().actions()).noneMatch(CreateMember.class::isInstance);
        replica.died("Error", 1, "");

        Plan plan = plan();

        assertThat(plan.status().state()).isEqualTo(ClusterState.INVALID);
        assertThat(plan.status().message()).contains("would drop the module json, which");
        assertThat(PodRecipe.of(only(plan, CreateMember.class).spec()).directives())
                .isEqualTo(note);
    }

    @Test
    void aModuleMayMoveBetweenTheListAndLoadmoduleOrToAnotherPath() {
        for (String other : List.of(UNNAMED, JSON.replace("/lib", "/opt"))) {
            scene.nodes.forEach(node -> runs(node, JSON, "json"));
            wish(other);
            assertThat(PodRecipe.of(only(plan(), CreateMember.class).spec()).directives())
                    .isEqualTo(other);
            scene.nodes.forEach(node -> runs(node, other, "json"));
            wish(JSON);
            assertThat(PodRecipe.of(only(plan(), CreateMember.class).spec()).directives())
                    .isEqualTo(JSON);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noReplicaWaitsForAnOutdatedSuccessorToGetAModule(boolean hasModule) {
        wish(JSON);
        runs(primary, JSON, "json");
        runs(replica, "", hasModule ? new String[] {"json"} : new String[0]);
        replica.template = Optional.of("0123456789abcdef");
        SceneNode successor = scene.add(0, 1).joinedUnder(primary);
        successor.replaces = Optional.of(replica.name);
        runs(successor, "");

        assertThat(only(plan(), KubernetesAction.DeletePod.class).name())
                .isEqualTo(hasModule ? successor.name : replica.name);
    }

    @Test
    void theBuiltInEngineOfOneServerIsNoDifference() {
        runs(primary, "", "lua");
        runs(replica, "");

        assertThat(plan().reasons()).isEmpty();
        assertThat(actions(plan(), ValkeyAction.SetDirectives.class)).isEmpty();
    }

    @Test
    void anotherLoadmoduleThatTurnsOutToBeAnotherModuleDoesNotTakeOver() {
        wish("loadmodule /lib/other.so\n");
        successorOfThePrimary();
        scene.nodes.forEach(node -> node.tells.put(ServerConfig.ON_FAILED_COMMAND, ModuleFit.STRICT));

        Plan plan = plan();

        assertThat(plan.status().message()).contains("lacks the module json");
        assertThat(actions(plan, ValkeyAction.Failover.class)).isEmpty();
    }

    @Test
    void afterAnAllowedDropOnlyAStrictReplicaThatHasSkippedNothingTakesOver() {
        allowed = "bf,JSON";
        SceneNode successor = successorOfThePrimary();
        assertOnlyAStrictReplicaTakesOver(successor, "has skipped commands");
    }

    @Test
    void inADowngradeOnlyAStrictReplicaThatHasSkippedNothingTakesOver() {
        allowed = "json";
        scene.release = Optional.of("9.0.3");
        SceneNode successor = successorOfThePrimary();
        scene.nodes.forEach(node -> node.modules = successor.modules);
        replica.version = "9.0.3";
        successor.version = "9.0.3";
        assertOnlyAStrictReplicaTakesOver(successor, "which runs a newer version");
    }

    @Test
    void theListOfTheLastSpecStandsForVolumesWhosePodsAreAllGone() {
        wish(JSON);
        Optional<ClusterSpec> before = Optional.of(scene.spec());
        wish("");
        scene.nodes.clear();
        ClusterDeclaration cache = scene.declaration();
        ClusterDeclaration durable =
                cache.withStorage(Optional.of(Storage.of("1Gi").withFsync(Storage.Fsync.ALWAYS)));

        assertThat(ModuleDrops.refusal(scene.spec(), durable, scene.observation(), before))
                .isPresent();
        assertThat(ModuleDrops.refusal(scene.spec(), cache, scene.observation(), before))
                .isEmpty();
    }

    @Test
    void aDirectiveOfAModuleThatIsNotListedIsRefused() {
        scene.nodes.forEach(node -> runs(node, JSON, "json"));
        wish(JSON + "json.max-path-limit 5\nsearch.reader-threads 2\n");

        assertThat(plan().status().message())
                .isEqualTo("directive search.reader-threads is '2', but the ValkeyImage lists no module search");
    }

    @Test
    void aBundleWithoutAListAndSearchWithoutItsCoordinatorNeedAttention() {
        Scene sharded = Scene.active(2, 0);
        sharded.release = Optional.of(sharded.version);
        sharded.version = "valkey-bundle";
        assertThat(sharded.plan().status().conditions())
                .anyMatch(condition -> condition.message().contains("lists none"));

        sharded.directives = Directives.parse("# module search\nloadmodule /lib/libsearch.so\n")
                .values();
        assertThat(sharded.plan().status().conditions())
                .anyMatch(condition -> condition.message().startsWith("the module search runs without"));
    }

    private void assertOnlyAStrictReplicaTakesOver(SceneNode successor, String wordsAfterASkip) {
        assertThat(actions(plan(), ValkeyAction.Failover.class)).isEmpty();
        assertThat(actions(plan(), ValkeyAction.SetDirectives.class))
                .extracting(ValkeyAction::node)
                .containsExactlyInAnyOrder(replica.name, successor.name);

        scene.nodes.forEach(node -> node.tells.put(ServerConfig.ON_FAILED_COMMAND, ModuleFit.STRICT));
        successor.modules = Optional.of(new LoadedModules(new TreeSet<>(), 1));
        assertThat(actions(plan(), ValkeyAction.Failover.class)).isEmpty();
        assertThat(plan().status().message()).contains(wordsAfterASkip);

        successor.modules = replica.modules;
        assertThat(actions(plan(), ValkeyAction.Failover.class)).hasSize(1);
    }
}
