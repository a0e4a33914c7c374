package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Account;
import com.gomomento.valkey.operator.core.access.Ruling;
import com.gomomento.valkey.operator.core.access.ServerUsers;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.UsersPort;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Real servers do all their work among each other, and their {@code ACL LOG} stays empty. */
class InternalRightsIT extends RealServers {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    /** Commands of each data type, and those that servers pass on in other words or although they count as reads. */
    private static final List<String> WRITES = List.of(
            "SET {b}s 1 PX 1",
            "GET {b}s",
            "INCRBYFLOAT {b}f 0.5",
            "GETEX {b}f EX 900",
            "SETBIT {b}bits 7 1",
            "HSET {b}h a 1 b 2",
            "HEXPIRE {b}h 900 FIELDS 1 a",
            "LPUSH {b}l 1 2 3",
            "BLPOP {b}l 1",
            "SORT {b}l STORE {b}sorted",
            "SADD {b}set 1 2 3",
            "SPOP {b}set",
            "ZADD {b}z 1 a 2 b",
            "BZPOPMIN {b}z 1",
            "GEOADD {b}g 1 1 a",
            "XADD {b}x * a 1",
            "XGROUP CREATE {b}x g 0",
            "XREADGROUP GROUP g c STREAMS {b}x >",
            "XAUTOCLAIM {b}x g d 0 0",
            "PFADD {b}p a b",
            "PFCOUNT {b}p",
            "PFMERGE {b}q {b}p",
            "SPUBLISH {b}c x",
            "PUBLISH {b}c x",
            "EVAL server.call('incr',KEYS[1]);server.call('spublish',KEYS[1],1);server.call('incr',KEYS[1]) 1 {b}n");

    @ParameterizedTest
    @CsvSource({
        "V8_1, dual-channel-replication-enabled yes",
        "V9_1, dual-channel-replication-enabled yes",
        "V8_1, repl-diskless-sync no",
        "V9_1, repl-diskless-sync no",
        "V8_1, repl-diskless-sync yes",
        "V9_1, repl-diskless-sync yes"
    })
    void fullAndPartialCopies(Release release, String mode) {
        List<ValkeyServer> members = servers.with(mode).start(release, 2);
        TestCluster cluster = new TestCluster(port, members);
        cluster.form(1);
        ValkeyServer primary = members.getFirst();
        primary.call("CONFIG", "RESETSTAT");
        primary.call("CLIENT", "KILL", "TYPE", "replica");
        Eventually.holds(
                "a partial copy", LIMIT, () -> primary.call("INFO", "stats").contains("sync_partial_ok:1"));
        assertThat(primary.call("ACL", "LOG")).isEmpty();
    }

    @Test
    void writesOfEveryTypeWhileTheirSlotMoves() {
        List<ValkeyServer> members = servers.with("rdb-key-save-delay 3000000").start(Release.V9_1, 2);
        TestCluster cluster = new TestCluster(port, members);
        cluster.form(2);
        ValkeyServer source = members.getFirst();
        ValkeyServer target = members.getLast();
        source.call("SET", "{b}slow", "holds up the snapshot");
        cluster.applied(List.of(cluster.moving(source, target, SlotSet.of(3300), MoveSlots.Method.ATOMIC)));
        Eventually.holds(
                "the snapshot",
                LIMIT,
                () -> source.call("CLUSTER", "GETSLOTMIGRATIONS").contains("snapshotting"));
        WRITES.forEach(
                write -> assertThat(source.call(write.split(" "))).as(write).doesNotStartWith("-"));
        Eventually.holds(
                "the end of the move",
                LIMIT,
                () -> cluster.report(source).migrations().stream().noneMatch(SlotMigration::active));
        assertThat(target.call("ACL", "LOG")).isEmpty();
        assertThat(target.call("PFCOUNT", "{b}q")).isEqualTo("2");
    }

    /** Otherwise the operator would set the users of each new server anew, and close connections. */
    @ParameterizedTest
    @EnumSource
    void aServerListsItsFileAsItWordsTheSameRulesOnTrial(Release release) throws IOException {
        ValkeyServer server = servers.with("acl-pubsub-default allchannels")
                .with(new AclUser(
                        "(odd",
                        List.of(),
                        List.of(
                                "+@read -get +get %R~a %W~a ~(b)c",
                                "+@all -@dangerous +config|get ~ключ:* &\"x'", "+ping")))
                .start(release);
        UsersPort users = port.users().orElseThrow();
        List<Account> expected = Account.parseAll(
                        Files.readString(server.folder().resolve("users.acl")))
                .stream()
                .map(account -> new Account(
                        account.name(),
                        account.logins(),
                        account.permissions().stream()
                                .map(rules -> ((Ruling.Accepted) users.judge(server.target(), List.of(rules))
                                                .firstEntry()
                                                .getValue())
                                        .wording())
                                .toList()))
                .toList();
        assertThat(users.list(List.of(server.target())).values())
                .containsExactly(new ServerUsers(
                        expected, Optional.of(servers.credentials().replication())));
    }
}
