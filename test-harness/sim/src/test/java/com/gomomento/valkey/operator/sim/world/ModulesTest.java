package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.server.ModuleDrops;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users add, misname and drop a module, while servers and the operator crash. */
@Tag("long")
class ModulesTest {

    private static final Duration A_WHILE = Duration.ofSeconds(60);
    private static final Duration LONG = Duration.ofMinutes(8);
    private static final String VERSION = Scenarios.VERSIONS.getLast();
    private static final ServerModule JSON = new ServerModule("json", "/lib/json.so", List.of());
    private static final ServerModule BLOOM = new ServerModule("bf", "/lib/bf.so", List.of("a b"));

    private final Map<String, String> annotations = new TreeMap<>();
    private final World world = new World(
            new Scenario(
                    1,
                    1,
                    3,
                    List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), VERSION, 2, 1)),
                    List.of(),
                    1),
            false,
            new Program(
                    (declaration, resolution, observation, published, ledger, now) -> Planner.plan(
                            declaration.withRequestsAmong(annotations),
                            resolution,
                            observation,
                            published,
                            ledger,
                            now),
                    Program.PRODUCTION.guard()));

    /** True while the last shard has keys of the module. */
    private boolean inUse;

    @BeforeEach
    void addTheModuleInARollingUpdate() {
        world.begin();
        awaitActive();
        list(JSON);
        awaitActive();
        assertModules("json");
        watch();
    }

    @Test
    void aDropIsRefusedAndLostPodsKeepTheModuleAlsoAfterARestartOfTheOperator() {
        inUse = true;
        Set<String> pods = pods();
        list();
        world.timeline().pass(A_WHILE);
        assertThat(pods()).isEqualTo(pods);
        for (Role role : Role.values()) {
            kill(role);
            world.timeline().pass(A_WHILE);
            assertThat(status().state()).isEqualTo(ClusterState.INVALID);
            assertThat(status().message()).contains("would drop the module json", "drop-modules=json");
            assertModules("json");
            world.operators().getFirst().crash(1_000);
        }
        pods = pods();
        list(JSON);
        awaitActive();
        assertThat(pods()).isEqualTo(pods);
    }

    @Test
    void anAllowedDropStopsAtTheShardThatHasDataAndGoesOnWhenThatIsDeleted() {
        inUse = true;
        annotations.put(ModuleDrops.ANNOTATION, "JSON");
        list();
        world.timeline().pass(A_WHILE.multipliedBy(2));
        assertThat(servers(0))
                .hasSize(2)
                .allMatch(server -> server.modules().names().isEmpty());
        for (Role role : Role.values()) {
            kill(role);
            world.timeline().pass(LONG);
            assertThat(servers(1)).filteredOn(ModulesTest::hasJson).hasSize(2);
            world.operators().getFirst().crash(1_000);
        }
        inUse = false;
        awaitActive();
        assertModules();
        assertThat(world.network().running()).noneMatch(ModulesTest::isStrict);
    }

    @Test
    void aWrongNameOrPathReplacesNoPod() {
        Set<String> pods = pods();
        for (ServerModule wrong : List.of(
                new ServerModule("bloom", BLOOM.path(), List.of()),
                new ServerModule("bf", "/lib/" + ServerInputs.POISON, List.of()))) {
            list(JSON, wrong);
            world.timeline().pass(A_WHILE);
            assertThat(status().state()).isEqualTo(ClusterState.INVALID);
            assertThat(pods()).containsAll(pods);
            list(JSON);
            awaitActive();
            assertThat(pods()).isEqualTo(pods);
        }
        list(JSON, BLOOM);
        awaitActive();
        assertModules("bf", "json");
    }

    /** Ends a replica that meets data which it can't read, as a real one ends. No replica without the module may ever be lenient. */
    private void watch() {
        for (Roster.Instance process : List.copyOf(world.roster().all())) {
            Server server = process.server();
            if (!process.exists() || hasJson(server)) {
                continue;
            }
            if (inUse && process.shard().index() == 1) {
                assertThat(Truth.ownSlots(server).isEmpty())
                        .as("%s serves without the module", process)
                        .isTrue();
                if (role(server) == Role.REPLICA) {
                    kill(process);
                }
            } else if (role(server) == Role.REPLICA
                    && servers(process.shard().index()).stream()
                            .anyMatch(other ->
                                    hasJson(other) && !Truth.ownSlots(other).isEmpty())) {
                assertThat(isStrict(server)).as("%s is strict", process).isTrue();
            }
        }
        world.timeline().after(20, this::watch);
    }

    private static boolean hasJson(Server server) {
        return server.modules().names().contains("json");
    }

    private static boolean isStrict(Server server) {
        return "panic-on-replicas".equals(server.directives().get(ServerConfig.ON_FAILED_COMMAND));
    }

    private static Role role(Server server) {
        return server.report(Set.of()).role();
    }

    private void kill(Role role) {
        world.invariants().faultAhead();
        kill(world.roster().all().stream()
                .filter(process -> process.exists()
                        && process.shard().index() == 1
                        && hasJson(process.server())
                        && role(process.server()) == role)
                .findFirst()
                .orElseThrow());
    }

    private void kill(Roster.Instance process) {
        world.machines()
                .container(process.podUid())
                .ifPresent(container -> world.machines().killContainer(container, "Error", 1));
    }

    private List<Server> servers(int shard) {
        return world.roster().all().stream()
                .filter(process -> process.exists() && process.shard().index() == shard)
                .map(Roster.Instance::server)
                .toList();
    }

    private void assertModules(String... names) {
        assertThat(world.network().running())
                .hasSize(4)
                .allSatisfy(server -> assertThat(server.modules().names()).containsExactly(names));
    }

    private void list(ServerModule... modules) {
        Stored image = world.api()
                .get(ObjectKey.catalog(Kind.IMAGE, "valkey-" + VERSION))
                .orElseThrow();
        world.api()
                .change(
                        image.key(),
                        image.uid(),
                        _ -> new Content.Image(
                                new Catalog.Image("docker.io/valkey/valkey:" + VERSION, VERSION, List.of(modules))));
    }

    private void awaitActive() {
        long end = world.timeline().nowMillis() + LONG.toMillis();
        do {
            world.timeline().pass(Duration.ofSeconds(20));
        } while (status().state() != ClusterState.ACTIVE && world.timeline().nowMillis() < end);
        assertThat(status().state()).as(status().message()).isEqualTo(ClusterState.ACTIVE);
    }

    private Set<String> pods() {
        return world.api().list(Kind.POD).stream().map(pod -> pod.key().name()).collect(Collectors.toSet());
    }

    private ClusterStatus status() {
        return world.truth().clusters().getFirst().cluster().status().orElseThrow();
    }
}
