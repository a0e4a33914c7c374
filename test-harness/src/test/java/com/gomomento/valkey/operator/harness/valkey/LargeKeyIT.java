package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Peer;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A key that would block its server for too long is named and not sent. All other slots move. */
class LargeKeyIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /** The slot of all keys with the tag {@code {b}}. */
    private static final int SLOT = 3300;

    private static final SlotSet SLOTS = SlotSet.of(List.of(new SlotRange(SLOT - 3, SLOT + 3)));
    private static final String KEY = "{b}\"large\"\n";
    private static final String SHOWN = "key \"{b}\\x22large\\x22\\x0a\"";

    /** With so little CPU, a hash of this test needs as long as one of 3 million fields does with a quarter of a CPU. */
    private static final MoveLimits SLOW = MoveLimits.NONE.withCpu(25);

    private List<ValkeyServer> members = List.of();
    private TestCluster cluster = new TestCluster(port, members);

    private void form(Release release) {
        members = servers.with("cluster-node-timeout 5000").start(release, 2);
        cluster = new TestCluster(port, members);
        cluster.form(2);
        source().call("SET", "{b}small", "value");
    }

    private void writeHash() {
        source().call("EVAL", "for i = 1, 300000 do redis.call('HSET', KEYS[1], 'field' .. i, i) end", "1", KEY);
        cluster.awaitFormed(2);
    }

    private ValkeyServer source() {
        return members.getFirst();
    }

    private ValkeyServer target() {
        return members.getLast();
    }

    private MoveSlots moving(MoveLimits limits, String targetIp) {
        return new MoveSlots(
                source().name(),
                cluster.id(source()),
                new Peer(target().name(), cluster.id(target()), targetIp),
                SLOTS,
                MoveSlots.Method.KEY_BY_KEY,
                limits);
    }

    /** Asks again as the operator would, until nothing more moves. */
    private ActionResult settle(MoveLimits limits) {
        MoveSlots move = moving(limits, target().ip());
        Eventually.holds("the end of the move", LIMIT, () -> !(cluster.run(move) instanceof ActionResult.Applied));
        return cluster.run(move);
    }

    private ActionResult runThrough(SlowProxy proxy) {
        SortedMap<NodeName, Target> targets = new TreeMap<>(cluster.targets());
        Target real = target().target();
        targets.put(real.name(), new Target(real.name(), proxy.ip(), real.port(), real.password()));
        return port.execute(targets, List.of(moving(MoveLimits.NONE, proxy.ip())))
                .getFirst();
    }

    private void onlyItsSlotStays() {
        assertThat(cluster.report(source()).self().slots().and(SLOTS)).isEqualTo(SlotSet.of(SLOT));
    }

    @ParameterizedTest
    @EnumSource
    void itsSlotIsNotOpenedUntilThereIsTimeForIt(Release release) {
        form(release);
        writeHash();
        rejected(settle(SLOW), SHOWN, " MiB, slot 3300, database 0)", "accept the pause with cluster-node-timeout");
        rejected(settle(MoveLimits.NONE.withMemory(32 << 20)), SHOWN, "raise resources.memory");
        target().call("CONFIG", "SET", "proto-max-bulk-len", "1mb");
        rejected(settle(MoveLimits.NONE), SHOWN, "proto-max-bulk-len and client-query-buffer-limit");
        target().call("CONFIG", "SET", "proto-max-bulk-len", "512mb");
        onlyItsSlotStays();
        cluster.awaitFormed(2);
        assertThat(source().call("INFO", "commandstats")).doesNotContain("cmdstat_migrate");

        members.forEach(member -> member.call("CONFIG", "SET", "cluster-node-timeout", "30000"));
        assertThat(settle(SLOW)).isInstanceOf(ActionResult.AlreadyDone.class);
        assertThat(target().call("HLEN", KEY)).isEqualTo("300000");
        members.forEach(member -> assertThat(member.call("ACL", "LOG")).isEmpty());
    }

    /** An earlier release of the operator has opened many slots, and got stuck at the key. */
    @Test
    void theOtherOpenSlotsAreFinishedAndSoIsItsOwnOnceItIsGone() {
        form(Release.V8_1);
        writeHash();
        for (int slot = SLOT - 3; slot <= SLOT + 3; slot++) {
            target().call(
                            "CLUSTER",
                            "SETSLOT",
                            "" + slot,
                            "IMPORTING",
                            cluster.id(source()).value());
            source().call(
                            "CLUSTER",
                            "SETSLOT",
                            "" + slot,
                            "MIGRATING",
                            cluster.id(target()).value());
        }
        rejected(settle(SLOW), SHOWN);
        onlyItsSlotStays();
        assertThat(cluster.report(source()).self().openSlots())
                .extracting(OpenSlot::slot)
                .containsExactly(SLOT);
        source().call("UNLINK", KEY);
        assertThat(settle(SLOW)).isInstanceOf(ActionResult.AlreadyDone.class);
        assertThat(target().call("GET", "{b}small")).isEqualTo("value");
        cluster.awaitFormed(2);
    }

    /** The target answers later than a small key would wait for, and than the operator waits for other commands. */
    @Test
    void itGetsTheTimeThatTheNodesAllow() throws IOException {
        form(Release.V8_1);
        source().call("DEL", "{b}small");
        writeHash();
        members.forEach(member -> member.call("CONFIG", "SET", "cluster-node-timeout", "30000"));
        try (SlowProxy proxy =
                new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", answer -> answer == 0 ? 3500 : 0)) {
            assertThat(runThrough(proxy)).isInstanceOf(ActionResult.Applied.class);
        }
        assertThat(target().call("HLEN", KEY)).isEqualTo("300000");
    }

    /** A module need not tell how large a value is. A short string is surely not the reason why a target stalls. */
    @ParameterizedTest
    @CsvSource({"COUNTER.ADD, true", "SET, false"})
    void aKeyIsBlamedOnlyIfItMayBeLarge(String write, boolean blamed, @TempDir Path folder) throws Exception {
        servers.with(CounterModule.directive(folder, 1));
        form(Release.V9_1);
        source().call("DEL", "{b}small");
        source().call(write, KEY, "1");
        try (SlowProxy proxy = new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", SlowProxy.NEVER)) {
            ActionResult.Unknown result = (ActionResult.Unknown) runThrough(proxy);
            assertThat(result.harm()).as(result.reason()).isPresent();
            assertThat(result.harm().flatMap(MoveHarm::key).isPresent())
                    .as(result.reason())
                    .isEqualTo(blamed);
        }
    }

    /** The estimate can be wrong. Then the planner must be able to tell the next call which key it was. */
    @Test
    void aKeyThatHasBlockedItsServerIsNotSentAgain() throws IOException {
        form(Release.V8_1);
        source().call("DEL", "{b}small");
        writeHash();
        ActionResult result;
        try (SlowProxy proxy = new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", SlowProxy.NEVER)) {
            result = runThrough(proxy);
        }
        KeySize key =
                ((ActionResult.Unknown) result).harm().flatMap(MoveHarm::key).orElseThrow();
        cluster.awaitAll("healthy nodes", node -> node.clusterOk());
        source().call("CONFIG", "RESETSTAT");
        rejected(settle(MoveLimits.NONE.withHarmful(key)), SHOWN, "is not repeated");
        onlyItsSlotStays();
        assertThat(source().call("INFO", "commandstats")).doesNotContain("cmdstat_migrate");
    }
}
