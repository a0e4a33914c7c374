package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.info;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.JournalGround.Moment;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

/** A journal goes on through failovers and reshardings under writes. A standby follows it, and each time comes back in another number of shards. */
@Execution(ExecutionMode.CONCURRENT)
class JournalIT {

    private static final List<String> TAGS =
            IntStream.range(0, 8).mapToObj(number -> "{" + number + "}").toList();

    /** Its result depends on the order and on the number of the calls. */
    private static final String WRITES = """
            local tag, n = string.sub(KEYS[1], 1, 3), redis.call('INCR', KEYS[1])
            redis.call('RPUSH', tag .. 'list', n, redis.call('TIME')[2])
            redis.call('LTRIM', tag .. 'list', -40, -1)
            redis.call('SADD', tag .. 'set', n % 17, n)
            redis.call('SPOP', tag .. 'set')
            redis.call('ZINCRBY', tag .. 'rank', 0.1, n % 5)
            redis.call('HINCRBYFLOAT', tag .. 'hash', n % 5, 0.1)
            redis.call('XADD', tag .. 'stream', 'MAXLEN', '~', 5, '*', 'n', n)
            redis.call('SET', tag .. 'name', n, 'EX', 86400)
            redis.call('RENAME', tag .. 'name', tag .. 'other')
            return n""";

    private final Path store;
    private final ValkeyServers servers = new ValkeyServers();
    private final ValkeyServers others = new ValkeyServers();
    private final List<ValkeyServer> primaries = new CopyOnWriteArrayList<>();
    private final List<Mover> standbys = new ArrayList<>();
    private final List<Moment> moments = new ArrayList<>();

    JournalIT(@TempDir Path store) {
        this.store = store;
    }

    @AfterEach
    void end() {
        standbys.forEach(Mover::close);
        servers.close();
        others.close();
    }

    /** Only the owner of a slot takes its writes. */
    private void write() {
        TAGS.forEach(tag -> primaries.forEach(primary -> primary.call("EVAL", WRITES, "1", tag + "count")));
    }

    private void touch() {
        TAGS.forEach(tag -> primaries.getFirst().call("INCRBY", tag + "count", "0"));
    }

    private void goThrough(JournalGround journal, String what, Runnable event) throws IOException {
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    while (!over.get()) {
                        write();
                    }
                },
                Thread::startVirtualThread);
        try {
            event.run();
        } finally {
            over.set(true);
            writer.join();
        }
        write();
        moments.add(journal.moment(what, primaries, this::touch));
    }

    @ParameterizedTest
    @EnumSource(names = {"V8_1", "V9_1"})
    void eachTimeComesBack(Release release) throws IOException {
        MoverCluster source = MoverCluster.form(
                servers.with("cluster-allow-replica-migration no").with("cluster-replica-no-failover yes"),
                release,
                2,
                2);
        primaries.addAll(source.primaries());
        ValkeyServer first = primaries.get(0);
        ValkeyServer second = primaries.get(1);
        ValkeyServer heir = source.replicas().get(0);
        write();
        MoverCluster target = MoverCluster.form(others, Release.V9_1, 3, 0);
        try (JournalGround journal = new JournalGround(store, Mover.volume(store), source)) {
            goThrough(journal, "the first snapshots", () -> journal.await(() -> {}));
            standbys.add(journal.standby(target));

            goThrough(journal, "a backup, and the longer life of a key in it", () -> {
                ok(first, "SET", "{b}short", "x", "PX", "8000");
                Mover.assertEnded(
                        Mover.run(store, source.backupTask(Mover.volume(store), "nightly", "1")), "Completed");
                first.call("PEXPIRE", "{b}short", "86400000");
            });

            goThrough(journal, "a planned failover", () -> {
                ok(heir, "CLUSTER", "FAILOVER");
                awaitInSync(first);
                primaries.set(0, heir);
            });

            ValkeyServer fresh = join(release);
            goThrough(journal, "a replica that the mover's task does not name", () -> {
                Eventually.holds(
                        "a replica",
                        Mover.LIMIT,
                        () -> fresh.call("CLUSTER", "REPLICATE", id(heir)).equals("OK"));
                awaitInSync(fresh);
                first.kill();
                Eventually.holds(
                        "the mover at the new replica",
                        Mover.LIMIT,
                        () -> info(fresh).is("connected_slaves", "1"));
            });

            MoverCluster known = new MoverCluster(
                    false,
                    List.of(heir, second),
                    List.of(fresh, source.replicas().get(1)));
            goThrough(journal, "a killed mover", () -> journal.restart(known, this::write));

            standbys.getLast().kill();
            standbys.add(journal.standby(target));
            ValkeyServer third = join(release);
            primaries.add(third);
            goThrough(journal, "a new shard", () -> move(release, TAGS.subList(0, 4), third));
            goThrough(journal, "its removal", () -> move(release, TAGS.subList(0, 4), heir));

            loseWrites(journal, second, source.replicas().get(1));

            ok(primaries.get(1), "FLUSHALL");
            moments.add(journal.moment("a FLUSHALL of one shard", primaries, this::touch));
            assertThat(journal.await(this::touch).has("gaps"))
                    .as(journal.mover().output())
                    .isFalse();

            journal.promote(standbys.getLast());
            assertThat(Restores.describe(target.primaries()))
                    .as("the standby")
                    .isEqualTo(moments.getLast().data());

            for (Moment moment : moments) {
                journal.assertRestores(moment, target);
            }
            assertEnds(journal.restore(target, Optional.empty()), "Completed");
            assertThat(Restores.describe(target.primaries()))
                    .isEqualTo(moments.getLast().data());
            refill(journal, target);
            assertThat(target.primaries())
                    .extracting(primary -> primary.call("CONFIG", "GET", "import-mode"))
                    .allMatch(text -> text.endsWith("no"));
        }
    }

    /** The lost slots are on two shards, and an earlier attempt has left a wrong key. */
    private void refill(JournalGround journal, MoverCluster target) throws IOException {
        ok(target.primaries().get(0), "FLUSHALL");
        ok(target.primaries().get(0), "SET", "b", "wrong");
        ObjectNode task = journal.restore(target, Optional.empty()).put("slots", "0-6000");
        task.withObjectProperty("cluster").withArrayProperty("shards").remove(2);
        assertEnds(task, "Completed");
        assertThat(Restores.describe(target.primaries()))
                .as("a refill")
                .isEqualTo(moments.getLast().data());
    }

    /** The journal gets writes from a primary that its heir never has. */
    private void loseWrites(JournalGround journal, ValkeyServer primary, ValkeyServer heir) throws IOException {
        heir.freeze();
        primary.call("CLIENT", "KILL", "TYPE", "replica");
        goThrough(journal, "writes that are about to be lost", () -> {});
        primary.kill();
        heir.thaw();
        ok(heir, "CLUSTER", "FAILOVER", "TAKEOVER");
        primaries.set(1, heir);
        moments.add(journal.moment("their loss", primaries, this::touch));
        assertThat(moments.getLast().data())
                .isNotEqualTo(moments.get(moments.size() - 2).data());
    }

    private ValkeyServer join(Release release) {
        ValkeyServer server = servers.start(release);
        MoverCluster.addUsers(server);
        primaries.forEach(primary -> ok(server, "CLUSTER", "MEET", primary.ip(), Integer.toString(ValkeyServer.PORT)));
        Eventually.holds(
                "a new member",
                Mover.LIMIT,
                () -> server.call("CLUSTER", "INFO").contains("cluster_state:ok")
                        && primaries.stream()
                                .allMatch(primary ->
                                        primary.call("CLUSTER", "NODES").contains(id(server))));
        return server;
    }

    /** Valkey 9 moves slots atomically, and Valkey 8 key by key. */
    private void move(Release release, List<String> tags, ValkeyServer to) {
        for (String tag : tags) {
            String slot = to.call("CLUSTER", "KEYSLOT", tag);
            ValkeyServer from = primaries.stream()
                    .filter(primary -> owns(primary, tag))
                    .findFirst()
                    .orElseThrow();
            if (release == Release.V9_1) {
                ok(from, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", id(to));
            } else {
                ok(to, "CLUSTER", "SETSLOT", slot, "IMPORTING", id(from));
                ok(from, "CLUSTER", "SETSLOT", slot, "MIGRATING", id(to));
                // No key is added meanwhile, because a write to a missing key is redirected.
                for (String key : from.call("CLUSTER", "GETKEYSINSLOT", slot, "100")
                        .lines()
                        .toList()) {
                    ok(
                            from,
                            "MIGRATE",
                            to.ip(),
                            Integer.toString(ValkeyServer.PORT),
                            key,
                            "0",
                            "30000",
                            "AUTH2",
                            ValkeyServers.TESTER,
                            ValkeyServers.TESTER_PASSWORD);
                }
                ok(to, "CLUSTER", "SETSLOT", slot, "NODE", id(to));
                ok(from, "CLUSTER", "SETSLOT", slot, "NODE", id(to));
            }
            Eventually.holds(
                    "the move of " + tag,
                    Mover.LIMIT,
                    () -> owns(to, tag)
                            && primaries.stream()
                                    .allMatch(primary -> primary.equals(to)
                                            || primary.call("GET", tag).contains(to.ip())));
        }
    }

    private static boolean owns(ValkeyServer server, String tag) {
        return server.call("EXISTS", tag + "count").equals("1");
    }

    private static String id(ValkeyServer server) {
        return server.call("CLUSTER", "MYID");
    }

    private static void awaitInSync(ValkeyServer replica) {
        Eventually.holds("a replica in sync", Mover.LIMIT, () -> info(replica).is("master_link_status", "up"));
    }
}
