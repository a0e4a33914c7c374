package com.gomomento.valkey.operator.harness.valkey;

import static com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method.ATOMIC;
import static com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots.Method.KEY_BY_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Databases, modules, functions and field TTLs: all of it moves with its slot, or the slot is not opened. */
class EverythingMovesIT extends RealServers {

    /** The slot of all keys with the tag {@code {b}}. It is in the first of two shares. */
    private static final int SLOT = 3300;

    private static final SlotSet SLOTS = SlotSet.of(SLOT);

    /** Enough databases that two of them share a connection. */
    private static final List<Integer> DATABASES = List.of(0, 3, 19);

    private List<ValkeyServer> members = List.of();
    private TestCluster cluster = new TestCluster(port, members);

    private void form(ValkeyServer source, ValkeyServer target) {
        members = List.of(source, target);
        cluster = new TestCluster(port, members);
        cluster.form(2);
        cluster.awaitAll(
                "known epochs",
                node -> node.view().all().stream().allMatch(line -> line.epoch().value() > 0));
    }

    private ValkeyServer source() {
        return members.getFirst();
    }

    private ValkeyServer target() {
        return members.getLast();
    }

    private static String call(ValkeyServer server, int database, String command) {
        try (RespConnection connection = server.connect(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD)) {
            assertThat(connection.call("SELECT", Integer.toString(database))).isEqualTo("OK");
            return connection.call(command.split(" "));
        }
    }

    private void move(MoveSlots.Method method) {
        cluster.move(source(), target(), SLOTS, method);
        cluster.awaitFormed(2);
    }

    private void isRefused(MoveSlots.Method method, String... words) {
        rejected(cluster.run(cluster.moving(source(), target(), SLOTS, method)), words);
        assertThat(cluster.report(source()).self().slots().contains(SLOT)).isTrue();
        assertThat(cluster.report(source()).migrations()).isEmpty();
        members.forEach(
                member -> assertThat(cluster.report(member).self().openSlots()).isEmpty());
    }

    /** A slot that changes its owner takes along only the keys that were sent, and the source deletes all others. */
    @ParameterizedTest
    @EnumSource
    void keysOfEveryDatabaseMoveWithTheirFieldTtls(MoveSlots.Method method) {
        servers.with("cluster-databases 20");
        form(servers.start(Release.V9_1), servers.start(Release.V9_1));
        for (int database : DATABASES) {
            for (int i = 0; i < 300; i++) {
                call(source(), database, "SET {b}" + i + " in-" + database);
            }
            call(source(), database, "HSET {b}hash brief 1 lasting 2");
            call(source(), database, "HEXPIREAT {b}hash 4000000000 FIELDS 1 brief");
        }
        move(method);
        for (int database : DATABASES) {
            assertThat(call(target(), database, "DBSIZE")).isEqualTo("301");
            assertThat(call(target(), database, "GET {b}299")).isEqualTo("in-" + database);
            assertThat(call(target(), database, "HEXPIRETIME {b}hash FIELDS 2 brief lasting"))
                    .isEqualTo("4000000000\n-1");
        }
        members.forEach(member -> assertThat(member.call("ACL", "LOG")).isEmpty());
    }

    @Test
    void keysOfAModuleMoveInEveryDatabase(@TempDir Path folder) throws Exception {
        servers.with("cluster-databases 20").with(CounterModule.directive(folder, 1));
        form(servers.start(Release.V9_1), servers.start(Release.V9_1));
        DATABASES.forEach(database -> call(source(), database, "COUNTER.ADD {b}sum " + (database + 5)));
        isRefused(ATOMIC, "support atomic slot migration");
        move(KEY_BY_KEY);
        DATABASES.forEach(database ->
                assertThat(call(target(), database, "COUNTER.ADD {b}sum 0")).isEqualTo("" + (database + 5)));
    }

    @ParameterizedTest
    @EnumSource
    void aModuleMovesOnlyToAServerThatHasIt(Release release, @TempDir Path folder) throws Exception {
        ValkeyServer target = servers.with("enable-module-command yes").start(release);
        form(servers.with(CounterModule.directive(folder, 2)).start(Release.V8_1), target);
        call(source(), 0, "COUNTER.ADD {b}sum 7");
        isRefused(KEY_BY_KEY, "version 2 of the module counter", "load the same module in all pods");
        call(target, 0, CounterModule.directive(folder, 3).replace("loadmodule", "MODULE LOAD"));
        move(KEY_BY_KEY);
        assertThat(call(target, 0, "COUNTER.ADD {b}sum 0")).isEqualTo("7");
    }

    /** A target that can't select the database would put the key into database 0, over the key of the same name. */
    @Test
    void noKeyMovesToAServerWithoutItsDatabase() {
        ValkeyServer target = servers.start(Release.V9_1);
        form(servers.with("cluster-databases 16").start(Release.V9_1), target);
        call(source(), 0, "SET {b}key zero");
        call(source(), 3, "SET {b}key three");
        isRefused(ATOMIC, "has keys in database 3", "set cluster-databases to 4 or more");
        isRefused(KEY_BY_KEY, "has keys in database 3");

        // Another tool has opened the slot all the same.
        call(target, 0, "CLUSTER SETSLOT 3300 IMPORTING " + cluster.id(source()));
        call(source(), 0, "CLUSTER SETSLOT 3300 MIGRATING " + cluster.id(target));
        MoveSlots move = cluster.moving(source(), target, SLOTS, KEY_BY_KEY);
        assertThat(cluster.run(move)).isInstanceOf(ActionResult.Applied.class);
        rejected(cluster.run(move), "has keys in database 3");
        assertThat(call(source(), 3, "GET {b}key")).isEqualTo("three");

        call(source(), 3, "FLUSHDB");
        move(KEY_BY_KEY);
        assertThat(call(target, 0, "GET {b}key")).isEqualTo("zero");
    }

    /** The servers of an earlier release of the operator lack these rights until their users are set. */
    @Test
    void aMissingRightOpensNoSlot() {
        servers.with("cluster-databases 16");
        form(servers.start(Release.V9_1), servers.start(Release.V9_1));
        call(source(), 3, "SET {b}key three");
        for (String rules : List.of("-select", "clearselectors (~* +migrate)", "-function", "-cluster|slot-stats")) {
            assertThat(call(source(), 0, "ACL SETUSER " + InternalUsers.OPERATOR + " " + rules))
                    .isEqualTo("OK");
            isRefused(KEY_BY_KEY, "NOPERM");
            call(source(), 0, "ACL LOAD");
        }
        move(KEY_BY_KEY);
        assertThat(call(target(), 3, "GET {b}key")).isEqualTo("three");
    }

    @ParameterizedTest
    @CsvSource({"V8_1, V8_1, KEY_BY_KEY", "V8_1, V9_1, KEY_BY_KEY", "V9_1, V9_1, ATOMIC"})
    void aTargetWithSlotsGetsTheLibrariesThatItLacks(Release from, Release to, MoveSlots.Method method) {
        form(servers.start(from), servers.start(to));
        load(source(), "lacking", "ä");
        load(source(), "shared", "old");
        load(target(), "shared", "new");
        load(target(), "own", "kept");
        isRefused(method, "the function library shared has other code");
        load(source(), "shared", "new");
        move(method);
        assertThat(List.of("lacking", "shared", "own"))
                .extracting(name -> target().call("FCALL", name, "0"))
                .containsExactly("ä", "new", "kept");
    }

    private static void load(ValkeyServer server, String name, String answer) {
        String code = "#!lua name=%s\nserver.register_function('%s', function() return '%s' end)"
                .formatted(name, name, answer);
        assertThat(server.call("FUNCTION", "LOAD", "REPLACE", code)).isEqualTo(name);
    }

    /** The names of these keys together are more than the operator reads in one answer. */
    @Test
    void keysWithVeryLongNamesMove() {
        form(servers.start(Release.V8_1), servers.start(Release.V8_1));
        source().call(
                        "EVAL",
                        "for i = 1, 60 do redis.call('SET', KEYS[1] .. string.rep('n', 100000) .. i, i) end",
                        "1",
                        "{b}");
        move(KEY_BY_KEY);
        assertThat(target().call("DBSIZE")).isEqualTo("60");
    }
}
