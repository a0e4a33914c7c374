package com.gomomento.valkey.operator.harness.valkey;

import static com.gomomento.valkey.operator.harness.valkey.RealModules.lines;
import static com.gomomento.valkey.operator.harness.valkey.RealModules.module;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ServerModule;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.situation.ModuleFit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the operator relies on when servers load real modules, copy their data, or lack one of them. */
class ModulesIT extends RealServers {

    private LoadedModules loaded(TestCluster cluster, ValkeyServer server) {
        return cluster.report(server).load().details().modules().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void eachArgumentArrivesAsItWasWrittenAndTheReportNamesTheModules(Release release) {
        String[] args = {"0", "two words", "", "\"", "it's", "back\\slash", "\\x41 \\n", "# no comment", "--flag", "\\"
        };
        ValkeyServer server = servers.with(lines(module("testrdb", args), module("vectorset")))
                .start(release);

        assertThat(server.call("MODULE", "LIST")).contains("args\n" + String.join("\n", args));
        assertThat(loaded(new TestCluster(port, List.of(server)), server).added())
                .containsExactly("testrdb", "vectorset");
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatCannotLoadAModuleTellsWhy(Release release) {
        Map.of(
                        lines(new ServerModule("json", "/no such/json.so", List.of())),
                        "/no such/json.so: cannot open shared object file",
                        lines(module("aclcheck", "1")),
                        "aclcheck.so initialization failed",
                        lines(module("moduleconfigs")) + "moduleconfigs.numeric x",
                        "moduleconfigs.numeric : argument couldn't be parsed",
                        lines(module("hellotype")) + "hellotype.size 1",
                        "Unused Module Configuration: hellotype.size")
                .forEach((lines, cause) -> {
                    ServerExit exit = ServerExit.ofLog(logOfFailedStart(release, lines));
                    assertThat(exit.words()).contains(cause);
                    assertThat(exit.cause()).isEqualTo(ServerExit.Cause.DIRECTIVES);
                });
    }

    private static String logOfFailedStart(Release release, String lines) {
        try (ValkeyServers own = new ValkeyServers()) {
            // It listens before it loads modules, so the start may seem to work.
            ValkeyServer server = own.with(lines).start(release);
            await("its end", () -> server.log().contains("aborting"));
            return server.log();
        } catch (IllegalStateException ended) {
            return String.valueOf(ended.getMessage());
        }
    }

    @ParameterizedTest
    @EnumSource
    void valuesOfTwoModulesGoThroughAReshardingAndAFullSync(Release release) {
        List<ValkeyServer> members = servers.with(RealModules.withTypes()).start(release, 2);
        TestCluster cluster = new TestCluster(port, members);
        cluster.form(2);
        cluster.awaitAll(
                "known epochs",
                node -> node.view().all().stream().allMatch(line -> line.epoch().value() > 0));
        ValkeyServer target = members.getLast();
        RealModules.write(members.getFirst(), "b");

        cluster.move(members.getFirst(), target, SlotSet.of(3300), ValkeyAction.MoveSlots.Method.KEY_BY_KEY);
        cluster.awaitFormed(2);
        RealModules.assertHas(target, "b");
        assertThat(members.getFirst().call("DBSIZE")).isEqualTo("0");

        ValkeyServer replica = servers.start(release);
        replica.call("CLUSTER", "MEET", target.ip(), "" + ValkeyServer.PORT);
        await(
                "a replica",
                () -> replica.call("CLUSTER", "REPLICATE", target.call("CLUSTER", "MYID"))
                        .equals("OK"));
        await("its full sync", () -> isInSync(replica));
        await("its view of all slots", () -> replica.call("CLUSTER", "INFO").contains("cluster_state:ok"));
        RealModules.assertHas(replica, "b");
    }

    @ParameterizedTest
    @EnumSource
    void aFullSyncEndsAReplicaThatLacksTheModuleOfAKeyOrOfDataOutsideOfKeys(Release release) {
        List<ValkeyServer> lacking = servers.standalone().start(release, 2);
        ValkeyServer withKeys = primary(servers.with(RealModules.withTypes()).start(release));
        ValkeyServer withoutKeys = primary(servers.with(lines(module("testrdb", RealModules.DATA_OUTSIDE_OF_KEYS)))
                .start(release));
        withKeys.call("HELLOTYPE.INSERT", "numbers", "1");

        follow(lacking.getFirst(), withKeys);
        follow(lacking.getLast(), withoutKeys);

        await(
                "their end",
                () -> lacking.stream()
                        .allMatch(replica -> ServerExit.ofLog(replica.log()).cause() == ServerExit.Cause.DIRECTIVES));
        assertThat(ServerExit.ofLog(lacking.getFirst().log()).words()).contains("no matching module type 'hellotype'");
        assertThat(ServerExit.ofLog(lacking.getLast().log()).words()).contains("AUX module data", "test__rdb");
    }

    /** Without the directive, a failover to a replica that calls itself in sync would lose the write. */
    @ParameterizedTest
    @EnumSource
    void aReplicaSkipsTheCommandsOfAModuleThatItLacksUnlessItIsStrict(Release release) {
        List<ValkeyServer> lacking =
                servers.standalone().with("crash-memcheck-enabled no").start(release, 2);
        ValkeyServer lenient = lacking.getFirst();
        ValkeyServer strict = lacking.getLast();
        ValkeyServer primary = primary(servers.with(RealModules.withTypes()).start(release));
        try (var operator = strict.connectAsOperator()) {
            assertThat(operator.call("CONFIG", "SET", ServerConfig.ON_FAILED_COMMAND, ModuleFit.STRICT))
                    .isEqualTo("OK");
        }
        lacking.forEach(replica -> follow(replica, primary));
        await("the full syncs", () -> lacking.stream().allMatch(ModulesIT::isInSync));

        primary.call("HELLOTYPE.INSERT", "numbers", "1");

        await("the skipped command", () -> lenient.call("INFO", "stats").contains("unexpected_error_replies:1"));
        assertThat(isInSync(lenient)).isTrue();
        assertThat(lenient.call("DBSIZE")).isEqualTo("0");
        await("the end of the strict replica", () -> strict.log().contains("This replica panicked sending an error"));
    }

    private static ValkeyServer primary(ValkeyServer server) {
        assertThat(server.call("REPLICAOF", "NO", "ONE")).isEqualTo("OK");
        return server;
    }

    private static void follow(ValkeyServer replica, ValkeyServer primary) {
        assertThat(replica.call("REPLICAOF", primary.ip(), "" + ValkeyServer.PORT))
                .isEqualTo("OK");
    }

    private static boolean isInSync(ValkeyServer replica) {
        return replica.call("INFO", "replication").contains("master_link_status:up");
    }

    private static void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Duration.ofSeconds(40), condition);
    }
}
