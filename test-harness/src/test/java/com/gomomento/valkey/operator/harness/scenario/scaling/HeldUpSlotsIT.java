package com.gomomento.valkey.operator.harness.scenario.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Slots that can't move stay where they are served, the reason is told, and they move once its cause is gone. */
@ScenarioTest
@LeavesOperatorAlone
class HeldUpSlotsIT {

    private static final Duration TELLING = Duration.ofSeconds(60);
    private static final Duration SCALING = Duration.ofMinutes(2);

    private static final Reply OK = new Reply.Text("OK");

    /** A server agrees to a move before it asks the other end. */
    @Test
    void theOtherEndRefusesTheMove(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 0);
        Canaries canaries = cluster.writeCanaries();
        Pod stays = cluster.member(0, true);
        Pod leaves = cluster.member(1, true);
        try (Writer writer = cluster.startWriter()) {
            // The operator would set the rights back.
            ask(stays, "ACL", "SETUSER", "_operator", "-acl");
            ask(stays, "ACL", "SETUSER", "_replication", "-cluster");
            cluster.patch(Map.of("shards", 1));
            ClusterView told = cluster.awaitMessage("slots could not be moved from", TELLING);
            assertThat(told.message())
                    .contains("NOPERM")
                    .contains(leaves.getMetadata().getName());
            assertThat(told.state()).isEqualTo("Updating");
            Patience.pause(Duration.ofSeconds(10));
            assertThat(ask(leaves, "CLUSTER", "GETSLOTMIGRATIONS").items())
                    .as("tries, each after a pause twice as long")
                    .hasSizeBetween(2, 6);
            assertThat(CommonChecks.coverage(List.copyOf(cluster.ask().values())))
                    .isEmpty();
            assertThat(scenario.operatorLines()).anyMatch(line -> line.says("slot migration failed, will retry"));

            ask(stays, "ACL", "LOAD");
            scenario.check(cluster).settled(SCALING);
            writer.stop();
            assertThat(writer.failures()).isEmpty();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    /**
     * What leaves four full nodes fits into two, if both take their share, and not into one before that has more memory. A node
     * that got too much would evict some of it in silence.
     */
    @Test
    void dataThatDoesNotFitAnywhere(Scenario scenario) throws IOException {
        wishMemory(scenario, "64Mi", "allkeys-lru");
        ValkeyClusterHandle cluster = scenario.formed("shop", 4, 0);
        fill(cluster, 1_400, 40_000);
        try (Writer writer = cluster.startWriter()) {
            AtomicInteger most = new AtomicInteger();
            cluster.patch(Map.of("shards", 2));
            Patience.until(SCALING, "two shards", () -> {
                most.accumulateAndGet(cluster.slotCounts().getLast(), Math::max);
                return cluster.view().notActive().isEmpty();
            });
            assertThat(most.get()).as("slots of one node at any time").isLessThanOrEqualTo(8192 * 5 / 4);

            cluster.patch(Map.of("shards", 1));
            cluster.awaitMessage("the data would not fit into its memory", TELLING);
            Patience.throughout(
                    Duration.ofSeconds(3),
                    "slots moved into a node that can't hold them all",
                    () -> cluster.slotCounts().equals(List.of(8192, 8192))
                            ? List.of()
                            : List.of(cluster.slotCounts().toString()));
            wishMemory(scenario, "160Mi", "allkeys-lru");
            scenario.check(cluster).settled(SCALING);

            // Nor does it go to a smaller node, which would refuse every write from then on.
            Pod large = cluster.member(0, true);
            wishMemory(scenario, "64Mi", "noeviction");
            cluster.awaitMessage("new pods would have room for 45 MiB", TELLING);
            assertThat(cluster.member(0, true).getMetadata().getUid())
                    .isEqualTo(large.getMetadata().getUid());
            writer.stop();
            assertThat(writer.failures()).noneMatch(failure -> failure.contains("OOM"));
            writer.assertNothingLost();
        }
        assertThat(ask(cluster.member(0, true), "EVAL", "return #redis.call('KEYS', 'full:*')", "0"))
                .isEqualTo(new Reply.Amount(1_400));
    }

    /** A replica with Valkey 9 that takes the source's place half way through a move leaves the same state. */
    @Test
    void openSlotsWhoseTargetIsTooOldForTheirKeys(Scenario scenario) throws IOException {
        String config = scenario.config("old", scenario.image("8.1.1"), Map.of());
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 2, 0));
        scenario.check(cluster).settled(SCALING);
        Canaries canaries = cluster.writeCanaries();
        String replaced = cluster.member(0, true).getMetadata().getName();
        Pod target = cluster.member(1, true);
        // Its successor can't copy it, so the upgrade stops after the first shard.
        ask(target, "ACL", "SETUSER", "_operator", "-acl");
        // A replica whose PSYNC is refused tries SYNC. If that were allowed just then, its offset would never be right.
        ask(target, "ACL", "SETUSER", "_replication", "off");
        scenario.change(ValkeyKind.CONFIG, config, Map.of("imageRef", scenario.image(Scenario.SERVER_VERSION)));
        Patience.until(
                SCALING, "the first shard's upgrade", () -> !cluster.podNames().contains(replaced));
        cluster.pause(TELLING);
        Pod source = cluster.member(0, true);
        openWithAKeyOnEachEnd(source, target);
        cluster.patch(Map.of("paused", false));
        cluster.awaitMessage("a version that can read their keys", TELLING);

        try (Writer writer = cluster.startWriter()) {
            ask(target, "ACL", "LOAD");
            scenario.check(cluster).settled(SCALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        assertKeysOfOpenSlot(cluster, 2);
    }

    /** An atomic migration would lose some of the writes now and then. */
    @ParameterizedTest
    @ValueSource(strings = {"io-threads", "cluster-databases"})
    void slotsMoveKeyByKeyWithTwoOf(String directive, Scenario scenario) throws IOException {
        String config = scenario.config("own", scenario.image(Scenario.SERVER_VERSION), Map.of(directive, "2"));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 1, 0));
        scenario.check(cluster).settled(SCALING);

        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("shards", 2));
            scenario.check(cluster).settled(SCALING);
            writer.stop();
            writer.assertNothingLost();
        }

        assertThat(ask(cluster.member(0, true), "CLUSTER", "GETSLOTMIGRATIONS").items())
                .isEmpty();
    }

    /** Valkey 8 moves slots key by key, and each such move is a write. */
    @Test
    void aShardKeepsTheReplicasThatItsWritesNeed(Scenario scenario) throws IOException {
        String config = scenario.config("own", scenario.image("8.1.1"), Map.of("min-replicas-to-write", "1"));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 2, 1));
        scenario.check(cluster).settled(SCALING);
        Canaries canaries = cluster.writeCanaries();

        try (RespConnection lock =
                RespConnection.open(cluster.member(1, true).getStatus().getPodIP(), TELLING)) {
            lock.call("SUBSCRIBE", "_operator:moves-slots");
            Pod replica = cluster.member(1, false);
            cluster.patch(Map.of("shards", 1));
            scenario.faults().kill(replica);
        }
        scenario.check(cluster).settled(SCALING);

        cluster.patch(Map.of("replicasPerShard", 0));
        cluster.awaitMessage("once min-replicas-to-write is at most 0", TELLING);
        assertThat(ask(cluster.member(0, true), "SET", "still", "written")).isEqualTo(OK);

        Pod held = cluster.member(0, false);
        scenario.faults().kill(held);
        Patience.until(
                SCALING,
                "a new replica",
                () -> !cluster.podNames().contains(held.getMetadata().getName())
                        && cluster.podNames().size() == 2);
        // Without the directive, the servers need a rolling update.
        cluster.patch(Map.of("configRef", scenario.config("plain", scenario.image("8.1.1"), Map.of())));
        scenario.check(cluster).settled(SCALING);
        canaries.assertAll();
    }

    /** A new shard has keys before it owns a slot, so it is not empty. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstTargetOfANewShardHangs(boolean comesBack, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 0);
        Pod source = cluster.member(0, true);
        Pod target;
        try (RespConnection lock = RespConnection.open(source.getStatus().getPodIP(), TELLING)) {
            lock.call("SUBSCRIBE", "_operator:moves-slots");
            cluster.patch(Map.of("shards", 2));
            Patience.until(
                    SCALING,
                    "the new pod to be Ready",
                    () -> cluster.livePods().stream()
                                    .filter(Readiness::isPodReady)
                                    .count()
                            == 2);
            target = cluster.member(1, true);
            Patience.until(
                    TELLING,
                    "both servers to know each other",
                    () -> ask(source, "CLUSTER", "NODES").toString().contains(id(target))
                            && ask(target, "CLUSTER", "INFO").toString().contains("cluster_state:ok"));
            openWithAKeyOnEachEnd(source, target);
            scenario.faults().freeze(target);
        }
        String name = target.getMetadata().getName();
        if (comesBack) {
            Patience.until(
                    TELLING,
                    "the source to call its target failed",
                    () -> ask(source, "CLUSTER", "NODES").toString().contains("master,fail "));
            Patience.pause(Duration.ofSeconds(10));
            assertThat(cluster.podNames()).contains(name);
            scenario.faults().thaw(target);
        } else {
            scenario.faults().kill(target);
        }

        scenario.check(cluster).settled(SCALING);
        assertKeysOfOpenSlot(cluster, comesBack ? 2 : 1);
        assertThat(cluster.view().conditions().contains("DataLost=True")).isEqualTo(!comesBack);
    }

    private static void openWithAKeyOnEachEnd(Pod source, Pod target) throws IOException {
        String slot = "3300";
        ask(source, "SET", "{b}stayed", "1");
        assertThat(ask(target, "CLUSTER", "SETSLOT", slot, "IMPORTING", id(source)))
                .isEqualTo(OK);
        assertThat(ask(source, "CLUSTER", "SETSLOT", slot, "MIGRATING", id(target)))
                .isEqualTo(OK);
        try (RespConnection connection = RespConnection.open(target.getStatus().getPodIP(), TELLING)) {
            connection.call("ASKING");
            assertThat(connection.call("SET", "{b}new", "1")).isEqualTo(OK);
        }
    }

    private static void assertKeysOfOpenSlot(ValkeyClusterHandle cluster, int keys) throws IOException {
        try (ClusterClient client = cluster.client()) {
            assertThat(client.call(TELLING, "b", "EXISTS", "{b}stayed", "{b}new"))
                    .isEqualTo(new Reply.Amount(keys));
        }
    }

    private static String id(Pod pod) {
        return ((Reply.Text) ask(pod, "CLUSTER", "MYID")).value();
    }

    private static void wishMemory(Scenario scenario, String memory, String policy) {
        scenario.change(
                ValkeyKind.CONFIG,
                scenario.plainConfig(),
                Map.of(
                        "resources",
                        Map.of("cpu", "100m", "memory", memory),
                        "valkey",
                        Map.of("maxmemory-policy", policy)));
    }

    private static void fill(ValkeyClusterHandle cluster, int keys, int bytes) throws IOException {
        SortedMap<String, List<String>> commands = new TreeMap<>();
        for (int i = 0; i < keys; i++) {
            commands.put("full:" + i, List.of("SET", "full:" + i, "x".repeat(bytes)));
        }
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            assertThat(client.callAll(TELLING, commands).values()).noneMatch(Reply.Failure.class::isInstance);
        }
    }

    private static Reply ask(Pod pod, String... command) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(5))) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
