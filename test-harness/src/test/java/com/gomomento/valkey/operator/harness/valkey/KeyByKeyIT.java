package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Peer;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.AlreadyDone;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.core.port.ActionResult.Rejected;
import com.gomomento.valkey.operator.core.port.ActionResult.Unknown;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slots move key by key on servers that can't move them at once; wherever a move was cut short, it is finished. */
class KeyByKeyIT extends RealServers {

    private static final Duration LIMIT = Duration.ofSeconds(40);

    private List<ValkeyServer> members = List.of();
    private TestCluster cluster = new TestCluster(port, members);

    @BeforeEach
    void form() {
        members = servers.start(Release.V8_1, 4);
        cluster = new TestCluster(port, members);
        cluster.form(2);
    }

    private ValkeyServer source() {
        return members.get(0);
    }

    private ValkeyServer target() {
        return members.get(1);
    }

    private MoveSlots moving(SlotSet slots) {
        return cluster.moving(source(), target(), slots, MoveSlots.Method.KEY_BY_KEY);
    }

    private ActionResult finish(MoveSlots move) {
        Eventually.holds("the end of the move", LIMIT, () -> cluster.run(move) instanceof AlreadyDone);
        return cluster.run(move);
    }

    @Test
    void manySlotsMoveWithAllTheirKeysWhileTheyAreWritten() {
        List<Dataset> datasets = Dataset.inFirstShare(source(), 2, 40);
        datasets.forEach(data -> data.writeTo(source()));
        List<String> before =
                datasets.stream().map(data -> data.contents(source())).toList();
        SlotSet some = SlotSet.share(0, 2).first(1024).plus(slots(datasets));
        ClusterWriter writer = new ClusterWriter(members, List.of("one", "two", "three", "four"));
        Eventually.holds("some writes", LIMIT, () -> writer.total() > 100);
        assertThat(finish(moving(some))).isInstanceOf(AlreadyDone.class);
        cluster.awaitFormed(2);
        writer.assertNothingLost();
        assertThat(cluster.report(target()).self().slots().containsAll(some)).isTrue();
        assertThat(datasets).extracting(data -> data.contents(target())).isEqualTo(before);
    }

    /** While a cluster is upgraded, its members are of two releases. */
    @ParameterizedTest
    @CsvSource({"V8_1, V9_1", "V9_1, V9_1"})
    void keysMoveBetweenReleases(Release from, Release to) {
        ValkeyServer sender = servers.start(from);
        ValkeyServer receiver = servers.start(to);
        TestCluster mixed = new TestCluster(port, List.of(sender, receiver));
        mixed.form(2);
        Dataset data = Dataset.inFirstShare(sender, 2, 1).getFirst();
        data.writeTo(sender);
        String before = data.contents(sender);
        mixed.move(sender, receiver, SlotSet.of(data.slot(sender)), MoveSlots.Method.KEY_BY_KEY);
        mixed.awaitFormed(2);
        assertThat(data.contents(receiver)).isEqualTo(before);
    }

    /** An older server reads no newer server's keys. Nothing is begun that could not be ended. */
    @Test
    void noKeysMoveToAnOlderServer() {
        ValkeyServer sender = servers.start(Release.V9_1);
        ValkeyServer receiver = servers.start(Release.V8_1);
        TestCluster mixed = new TestCluster(port, List.of(sender, receiver));
        mixed.form(2);
        Dataset data = Dataset.inFirstShare(sender, 2, 1).getFirst();
        data.writeTo(sender);
        String before = data.contents(sender);
        SlotSet slot = SlotSet.of(data.slot(sender));
        assertThat(mixed.run(mixed.moving(sender, receiver, slot, MoveSlots.Method.KEY_BY_KEY)))
                .isInstanceOfSatisfying(
                        Rejected.class, it -> assertThat(it.reason()).contains("9.1.2", "8.1.1"));
        mixed.awaitFormed(2);
        assertThat(data.contents(sender)).isEqualTo(before);
    }

    private SlotSet slots(List<Dataset> datasets) {
        return SlotSet.union(
                datasets.stream().map(data -> SlotSet.of(data.slot(source()))).toList());
    }

    /** The commands of a move, of which only the first few were run before whoever sent them died. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aMoveThatWasCutShortIsFinished(int commands) {
        Dataset data = Dataset.inFirstShare(source(), 2, 1).getFirst();
        data.writeTo(source());
        String slot = Integer.toString(data.slot(source()));
        String from = cluster.id(source()).value();
        String to = cluster.id(target()).value();
        List<Runnable> steps = List.of(
                () -> ok(target(), "CLUSTER", "SETSLOT", slot, "IMPORTING", from),
                () -> ok(source(), "CLUSTER", "SETSLOT", slot, "MIGRATING", to),
                () -> migrate(data.key("list"), List.of()),
                // A copy that stayed behind when MIGRATE was cut short: from then on the source's is newer.
                () -> {
                    migrate(data.key("forever"), List.of("COPY"));
                    ok(source(), "SET", data.key("forever"), "newer");
                },
                () -> finishKeys(data),
                () -> ok(target(), "CLUSTER", "SETSLOT", slot, "NODE", to));
        steps.subList(0, commands).forEach(Runnable::run);
        MoveSlots move = moving(SlotSet.of(data.slot(source())));
        assertThat(cluster.run(move)).isIn(new Applied(), new AlreadyDone());
        assertThat(finish(move)).isInstanceOf(AlreadyDone.class);
        cluster.awaitFormed(2);
        assertThat(target().call("GET", data.key("forever"))).isEqualTo(commands < 4 ? "stays" : "newer");
        assertThat(target().call("LRANGE", data.key("list"), "0", "-1")).isEqualTo("one\ntwo");
        assertThat(data.contents(target())).contains("hello", "member").endsWith("true\n13");
        assertThat(source().call("CLUSTER", "COUNTKEYSINSLOT", slot)).isEqualTo("0");
    }

    private static void ok(ValkeyServer server, String... command) {
        assertThat(server.call(command)).isEqualTo("OK");
    }

    private void migrate(String key, List<String> options) {
        List<String> command = new ArrayList<>(
                List.of("MIGRATE", target().ip(), Integer.toString(ValkeyServer.PORT), "", "0", "5000", "REPLACE"));
        command.addAll(options);
        command.addAll(List.of(
                "AUTH2",
                InternalUsers.REPLICATION,
                servers.credentials().replication().reveal(),
                "KEYS",
                key));
        ok(source(), command.toArray(String[]::new));
    }

    /** Sends all keys that are left. A call that runs out of time leaves some, and no move gives away a slot whose source has keys. */
    private void finishKeys(Dataset data) {
        try (GlideValkeyPort other = new GlideValkeyPort()) {
            MoveSlots move = moving(SlotSet.of(data.slot(source())));
            Eventually.holds("the source to have no keys", LIMIT, () -> {
                assertThat(other.execute(cluster.targets(), List.of(move))).containsExactly(new Applied());
                return data.count(source()) == 0;
            });
        }
    }

    /** A move as the operator sees it that finds the target behind {@code proxy}. */
    private ActionResult runThrough(SlowProxy proxy, MoveSlots direct) {
        SortedMap<NodeName, Target> targets = new TreeMap<>(cluster.targets());
        Target real = target().target();
        targets.put(real.name(), new Target(real.name(), proxy.ip(), real.port(), real.password()));
        Peer peer = new Peer(real.name(), direct.target().nodeId(), proxy.ip());
        MoveSlots move = new MoveSlots(direct.node(), direct.nodeId(), peer, direct.slots(), direct.method());
        return port.execute(targets, List.of(move)).getFirst();
    }

    /** Writes keys of one slot. */
    private MoveSlots movingKeys(int count) {
        Dataset data = Dataset.inFirstShare(source(), 2, 1).getFirst();
        IntStream.range(0, count).forEach(i -> ok(source(), "SET", data.key("key" + i), "value"));
        return moving(SlotSet.of(data.slot(source())));
    }

    /** The target has taken a key, and the source was not told: the key is on both sides. */
    @Test
    void aKeyWhoseAnswerIsLostIsSentAgain() throws IOException {
        MoveSlots direct = movingKeys(1);
        String key = Dataset.inFirstShare(source(), 2, 1).getFirst().key("key0");
        try (SlowProxy proxy = new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", SlowProxy.NEVER)) {
            assertThat(runThrough(proxy, direct)).isInstanceOf(Unknown.class);
        }
        assertThat(keysLeft(target(), direct)).isEqualTo("1");
        ok(source(), "SET", key, "newer");
        assertThat(cluster.report(source()).self().openSlots())
                .extracting(OpenSlot::outgoing)
                .containsExactly(true);
        assertThat(finish(direct)).isInstanceOf(AlreadyDone.class);
        assertThat(target().call("GET", key)).isEqualTo("newer");
        cluster.awaitFormed(2);
    }

    private static String keysLeft(ValkeyServer server, MoveSlots move) {
        return server.call(
                "CLUSTER",
                "COUNTKEYSINSLOT",
                Integer.toString(move.slots().ranges().getFirst().first()));
    }

    /** Big keys take the target a while each. The source serves nobody meanwhile, so that many at once would freeze it. */
    @Test
    void keysThatTakeLongMoveOneByOne() throws IOException {
        MoveSlots direct = movingKeys(12);
        try (SlowProxy proxy = new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", answer -> 200)) {
            assertThat(runThrough(proxy, direct)).isInstanceOf(Applied.class);
            assertThat(runThrough(proxy, direct)).isInstanceOf(Applied.class);
        }
        assertThat(finish(direct)).isInstanceOf(AlreadyDone.class);
        assertThat(keysLeft(target(), direct)).isEqualTo("12");
    }

    /** A key that a client deletes at the source comes back if a batch that timed out has left a copy at the target. */
    @Test
    void aBatchThatTimesOutIsSentAgainAtOnce() throws IOException {
        MoveSlots direct = movingKeys(12);
        // Only one answer is late, and it is one to a batch.
        try (SlowProxy proxy =
                new SlowProxy(target(), servers.freeAddress(1), "RESTORE-ASKING", answer -> answer == 7 ? 700 : 0)) {
            assertThat(runThrough(proxy, direct)).isInstanceOf(Applied.class);
        }
        assertThat(finish(direct)).isInstanceOf(AlreadyDone.class);
        assertThat(keysLeft(target(), direct)).isEqualTo("12");
    }

    /** A copy has a primary's open slots as of its beginning, and who is being copied to is not told that they were closed. */
    @ParameterizedTest
    @EnumSource
    void slotsThatOnlyAReplicaHoldsForOpenAreClosedByItsPrimary(Release release) {
        List<ValkeyServer> three = servers.start(release, 3);
        TestCluster pair = new TestCluster(port, three);
        pair.form(2);
        ValkeyServer sender = three.get(0);
        ValkeyServer receiver = three.get(1);
        ValkeyServer replica = three.get(2);
        // Until now it follows the other, so that its copy begins when it is told to follow this one.
        ok(receiver, "CONFIG", "SET", "repl-diskless-sync-delay", "0", "rdb-key-save-delay", "100000");
        keysOfSecondShare(receiver, 30).forEach(key -> ok(receiver, "SET", key, "value"));
        ok(receiver, "CLUSTER", "SETSLOT", "5", "IMPORTING", pair.id(sender).value());
        pair.applied(List.of(new ValkeyAction.Replicate(replica.name(), pair.id(replica), pair.id(receiver))));
        Eventually.holds(
                "the beginning of a copy",
                LIMIT,
                () -> receiver.call("INFO", "replication").contains("state="));
        sleep(1000);
        ok(receiver, "CLUSTER", "SETSLOT", "5", "NODE", pair.id(receiver).value());
        ok(sender, "CLUSTER", "SETSLOT", "5", "NODE", pair.id(receiver).value());
        Eventually.holds(
                "the end of the copy",
                LIMIT,
                () -> pair.report(replica)
                        .replication()
                        .map(NodeReport.ReplicaLink::up)
                        .orElse(false));
        assertThat(pair.report(receiver).self().openSlots()).isEmpty();
        assertThat(pair.report(replica).self().openSlots())
                .extracting(OpenSlot::slot)
                .containsExactly(5);

        ValkeyAction close =
                new ValkeyAction.CloseSlots(receiver.name(), pair.id(receiver), SlotSet.of(5), pair.id(sender));
        // A replica says that it is in sync before its primary counts it in, and until then it is not told either.
        Eventually.holds(
                "no open slot",
                LIMIT,
                () -> pair.run(close) instanceof Applied
                        && pair.report(replica).self().openSlots().isEmpty());
    }

    private static List<String> keysOfSecondShare(ValkeyServer server, int count) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "key" + i)
                .filter(key -> Integer.parseInt(server.call("CLUSTER", "KEYSLOT", key)) >= SlotSet.COUNT / 2)
                .limit(count)
                .toList();
    }

    /** Operators die in the middle, again and again, and each leaves the rest to the next. */
    @Test
    void operatorsThatDieInTheMiddleLeaveTheRestToTheNext() {
        List<Dataset> datasets = Dataset.inFirstShare(source(), 2, 30);
        datasets.forEach(data -> data.writeTo(source()));
        List<String> before =
                datasets.stream().map(data -> data.contents(source())).toList();
        MoveSlots move = moving(slots(datasets));
        Random lot = new Random(5);
        for (int life = 0; life < 12; life++) {
            try (GlideValkeyPort mortal = new GlideValkeyPort()) {
                Thread.startVirtualThread(() -> mortal.execute(cluster.targets(), List.of(move)));
                sleep(150 + lot.nextInt(150));
            }
        }
        assertThat(finish(move)).isInstanceOf(AlreadyDone.class);
        cluster.awaitFormed(2);
        assertThat(datasets).extracting(data -> data.contents(target())).isEqualTo(before);
    }

    private static void sleep(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while an operator lives", e);
        }
    }

    @Test
    void aCallIsBoundedHoweverManyKeysThereAre() {
        Dataset data = Dataset.inFirstShare(source(), 2, 1).getFirst();
        // In parts, because a busy machine may need longer for all of them than a client waits.
        // A long script also makes the peers hold the source failed, and then it refuses the next part.
        for (int first = 1; first < 400_000; first += 10_000) {
            String script =
                    "for i = tonumber(ARGV[1]), ARGV[1] + 9999 do redis.call('SET', KEYS[1] .. i, i) end return 1";
            assertThat(source().call("EVAL", script, "1", data.key(""), Integer.toString(first)))
                    .isEqualTo("1");
        }
        // While a script runs, the source answers nobody, its peers included.
        cluster.awaitFormed(2);
        assertThat(data.count(source())).isEqualTo(400_000);
        MoveSlots move = moving(SlotSet.of(data.slot(source())));
        long calls = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> cluster.run(move))
                .takeWhile(result -> !(result instanceof AlreadyDone))
                .peek(result -> assertThat(result).isInstanceOf(Applied.class))
                .limit(400)
                .count();
        assertThat(calls).as("calls until the move is done").isStrictlyBetween(1L, 400L);
        assertThat(target().call("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(data.slot(source()))))
                .isEqualTo("400000");
        cluster.awaitFormed(2);
    }

    @Test
    void aFrozenTargetStopsTheMoveAndLosesNothing() {
        Dataset data = Dataset.inFirstShare(source(), 2, 1).getFirst();
        data.writeTo(source());
        String before = data.contents(source());
        MoveSlots move = moving(SlotSet.of(data.slot(source())));
        target().freeze();
        assertThat(cluster.run(move)).isInstanceOf(Rejected.class);
        assertThat(cluster.report(source()).self().openSlots()).isEmpty();
        assertThat(data.contents(source())).isEqualTo(before);
        target().thaw();
        assertThat(finish(move)).isInstanceOf(AlreadyDone.class);
        assertThat(data.contents(target())).isEqualTo(before);
    }
}
