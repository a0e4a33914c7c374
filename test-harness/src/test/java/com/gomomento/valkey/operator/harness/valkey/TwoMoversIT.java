package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two operators that have read different numbers of shards move the same slots key by key. */
class TwoMoversIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /** The slot of the hash tag {@code {b}}. */
    private static final SlotSet SLOT = SlotSet.of(3300);

    private static final int ORDERS = 200;

    private final GlideValkeyPort otherOperator = new GlideValkeyPort();
    private final List<ValkeyServer> members = servers.start(Release.V8_1, 3);
    private final TestCluster cluster = new TestCluster(port, members);
    private final ValkeyServer source = members.get(0);
    private final ValkeyServer target = members.get(1);
    private final ValkeyServer third = members.get(2);

    @AfterEach
    void endTheOther() {
        otherOperator.close();
    }

    private MoveSlots moving(ValkeyServer from, ValkeyServer to) {
        return cluster.moving(from, to, SLOT, MoveSlots.Method.KEY_BY_KEY);
    }

    @Test
    void aCommandThatArrivesLateFindsItsSlotWhereItWasSentFor() throws IOException {
        cluster.form(3);
        try (LateProxy proxy = new LateProxy(source, servers.freeAddress(1), "NODE")) {
            beginThrough(proxy);
            cluster.awaitFormed(3);

            ActionResult back = cluster.run(moving(target, source));
            long before = setSlots(source);
            proxy.release();
            Eventually.holds("the late command", LIMIT, () -> setSlots(source) > before);

            assertThat(members)
                    .as("owners of the slot, after the move back gave %s", back)
                    .filteredOn(member -> cluster.report(member).self().slots().containsAll(SLOT))
                    .hasSize(1);

            // The source never hears that the other operator has gone, so this operator has to end that connection.
            cluster.move(target, source, SLOT, MoveSlots.Method.KEY_BY_KEY);
            cluster.awaitFormed(3);
            assertThat(cluster.report(source).self().slots().containsAll(SLOT)).isTrue();
        }
    }

    private static long setSlots(ValkeyServer server) {
        return server.call("INFO", "commandstats")
                .lines()
                .filter(line -> line.startsWith("cmdstat_cluster|setslot:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1")))
                .sum();
    }

    @Test
    void theKeysOfASlotGoToOneTargetOnly() throws IOException {
        cluster.form(3);
        source.call(
                "EVAL",
                "for i = 1, " + ORDERS + " do server.call('SET', 'order:{b}:' .. i, 'paid') end",
                "1",
                "order:{b}");
        try (LateProxy proxy = new LateProxy(source, servers.freeAddress(1), "MIGRATING")) {
            beginThrough(proxy);

            // Once the command arrives, the source sends the slot's clients to the target, wherever the keys have gone.
            rejected(cluster.run(moving(source, third)), "another move of slots on", "is not over yet");
            proxy.release();
            Eventually.holds("no open slots", LIMIT, () -> {
                cluster.run(moving(source, target));
                return cluster.report(target).self().openSlots().isEmpty();
            });
        }

        cluster.awaitFormed(3);
        assertThat(members)
                .filteredOn(member -> cluster.report(member).self().slots().containsAll(SLOT))
                .extracting(owner -> owner.call("DBSIZE"))
                .containsExactly(Integer.toString(ORDERS));
    }

    @ParameterizedTest
    @CsvSource({"V8_1, KEY_BY_KEY", "V9_1, ATOMIC"})
    void noSlotMovesToAServerWhosePodMayHaveBeenDeleted(Release release, MoveSlots.Method method) {
        List<ValkeyServer> pair = servers.start(release, 2);
        TestCluster shrinking = new TestCluster(port, pair);
        shrinking.form(2);
        ValkeyServer stays = pair.getFirst();
        ValkeyServer leaves = pair.getLast();

        rejected(
                otherOperator.withoutMoves(leaves.target(), () -> new ActionResult.Rejected("a webhook says no")),
                "webhook");
        assertThat(shrinking.run(shrinking.moving(stays, leaves, SLOT, method))).isEqualTo(new ActionResult.Applied());
        Eventually.holds(
                "the end of the move",
                LIMIT,
                () -> !shrinking.report(stays).self().slots().containsAll(SLOT));
        shrinking.awaitFormed(2);

        otherOperator.withoutMoves(leaves.target(), () -> new ActionResult.Unknown("the API server is slow"));
        rejected(shrinking.run(shrinking.moving(stays, leaves, SlotSet.of(1), method)), "is not over yet");
        rejected(port.withoutMoves(leaves.target(), ActionResult.Applied::new), "is not over yet");
    }

    /** The other operator begins to move the slot to the target, and gives up on a command that the proxy holds back. */
    private void beginThrough(LateProxy proxy) {
        SortedMap<NodeName, Target> slow = new TreeMap<>(cluster.targets());
        slow.put(source.name(), source.target().at(source.name(), proxy.ip()));
        assertThat(otherOperator.execute(slow, List.of(moving(source, target))))
                .singleElement()
                .isInstanceOf(ActionResult.Unknown.class);
    }
}
