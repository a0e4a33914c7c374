package com.gomomento.valkey.operator.mover.volume;

import static com.gomomento.valkey.operator.mover.volume.Disk.AFTER_SYNC;
import static com.gomomento.valkey.operator.mover.volume.Disk.MANIFEST;
import static com.gomomento.valkey.operator.mover.volume.Disk.ME;
import static com.gomomento.valkey.operator.mover.volume.Disk.PEER;
import static com.gomomento.valkey.operator.mover.volume.Disk.SET;
import static com.gomomento.valkey.operator.mover.volume.Disk.base;
import static com.gomomento.valkey.operator.mover.volume.Disk.command;
import static com.gomomento.valkey.operator.mover.volume.Disk.increment;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Reading.State;
import com.gomomento.valkey.operator.core.volume.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrepareTest {

    private final Disk disk;

    PrepareTest(@TempDir Path scratch) {
        disk = new Disk(scratch);
    }

    /** The file ends anywhere, or has zeros from anywhere on, to its end or to the end of a page. */
    @Test
    void exactlyTheWholeCommandsBeforeATearStay() throws IOException {
        Random random = new Random(41);
        StringBuilder written = new StringBuilder();
        NavigableSet<Integer> ends = new TreeSet<>(List.of(0));
        while (written.length() < 200_000) {
            String value = "*1\r\n$\0#".repeat(random.nextInt(100) == 0 ? 10_000 : random.nextInt(3));
            written.append(
                    switch (random.nextInt(4)) {
                        case 0 -> "#TS:1700000000\r\n";
                        case 1 -> command("multi") + SET + "#TS:1\r\n" + SET + command("EXEC");
                        default -> command("PEXPIREAT", "EXEC", value);
                    });
            ends.add(written.length());
        }
        List<Integer> places = List.copyOf(ends);
        for (int round = 0; round < 200; round++) {
            int tear = places.get(random.nextInt(places.size() - 10)) + random.nextInt(40);
            int page = (tear / 4096 + 1) * 4096;
            int whole = Objects.requireNonNull(ends.floor(tear));
            // Zeros that lie within one value are a value like any other.
            boolean hole =
                    round % 3 == 0 && page < written.length() && Objects.requireNonNull(ends.higher(tear)) <= page;
            String torn = written.substring(0, tear)
                    + (hole
                            ? "\0".repeat(page - tear) + written.substring(page)
                            : "\0".repeat(round % 2 * random.nextInt(9000)));
            disk.withLog(2, torn);

            assertThat(disk.read().tornBytes()).as("round %d", round).isEqualTo(torn.length() - whole);
            if (round % 10 == 0) {
                assertThat(disk.prepare(disk.start(), ClusterMode.STANDALONE)).isZero();
                assertThat(disk.text(increment(2))).isEqualTo(written.substring(0, whole));
            }
        }
    }

    /** A server refuses to start if another file than the last is torn. */
    @Test
    void aTearBeforeTheStartOfARewriteTakesTheLaterFileWithIt() throws IOException {
        disk.withLog(2, SET + "*3\r", SET);
        for (String name : disk.names()) {
            Files.setLastModifiedTime(disk.path(name), FileTime.fromMillis(5000));
        }

        assertThat(disk.prepare(disk.start(), ClusterMode.STANDALONE)).isZero();

        assertThat(disk.text(increment(2))).isEqualTo(SET);
        assertThat(disk.text(increment(3))).isEmpty();
        assertThat(disk.read().writtenAt()).as("a cut is no write").isEqualTo(Instant.ofEpochSecond(5));
    }

    @Test
    void removesWhatAServerHasLeftAndNothingElse() throws IOException {
        disk.withLog(2, SET);
        for (String name :
                List.of("dump.rdb", "temp-1.2.rdb", "nodes.conf.tmp-1-2", AFTER_SYNC, base(1), base(3), "notes")) {
            disk.with(name, "data");
        }
        Start start = disk.start();

        assertThat(disk.prepare(start, ClusterMode.STANDALONE)).isZero();

        assertThat(disk.names())
                .containsExactlyInAnyOrder(MANIFEST, base(2), increment(2), "notes", "started-" + start.stamp());
        assertThat(disk.read().state()).isEqualTo(State.COMPLETE);
    }

    @Test
    void aReadingServesForOneStartOfUnchangedFiles() throws IOException {
        Start first = disk.withLog(2, SET).start();
        assertThat(disk.prepare(first, ClusterMode.STANDALONE)).isZero();
        Start second = disk.start();
        assertThat(disk.prepare(second, ClusterMode.STANDALONE)).isZero();
        assertThat(disk.prepare(first, ClusterMode.STANDALONE)).isOne();
        assertThat(disk.prepare(second, ClusterMode.STANDALONE)).isOne();

        Start third = disk.with(increment(2), SET + "*").start();
        assertThat(disk.with(increment(2), SET + SET).prepare(third, ClusterMode.CLUSTER))
                .isOne();
        assertThat(disk.result()).contains("has changed since it was read");
        assertThat(disk.text(increment(2))).isEqualTo(SET + SET);
    }

    /** Otherwise old data would pass for complete under its old epoch. */
    @Test
    void aVolumeStaysOutdatedIfItsPreparationBreaksOff() throws IOException {
        Start start = disk.withLog(2, SET + "*").with(AFTER_SYNC, SET).start();
        Path obstacle = Files.createDirectory(disk.path("nodes.conf.tmp"));
        assertThat(disk.prepare(start, ClusterMode.CLUSTER)).isOne();
        assertThat(disk.read()).extracting(Reading::state, Reading::tornBytes).containsExactly(State.OUTDATED, 0L);

        Files.delete(obstacle);
        assertThat(disk.prepare(disk.start(), ClusterMode.CLUSTER)).isZero();
    }

    @Test
    void writesTheNodesOfTheStartAndKeepsKnownShardIds() throws IOException {
        String shard = ",,shard-id=" + "c".repeat(40);
        String peersShard = ",,shard-id=" + "d".repeat(40);
        disk.with(
                "nodes.conf",
                ME + " 10.0.0.1:1@2" + shard + " myself,master - 0 0 3 connected\n" + PEER + " 10.0.0.2:1@2"
                        + peersShard + " master - 0 0 7 connected 0-16383\nvars currentEpoch 8 lastVoteEpoch 8\n");
        List<OpenSlot> open =
                List.of(new OpenSlot(5, true, new NodeId(PEER)), new OpenSlot(200, false, new NodeId(PEER)));

        assertThat(disk.prepare(disk.start(ME, open, SlotSet.ALL.minus(SlotSet.ALL.first(100))), ClusterMode.CLUSTER))
                .isZero();

        assertThat(disk.text("nodes.conf").lines())
                .containsExactly(
                        ME + " :0@0" + shard + " myself,master - 0 0 20 connected 0-99 [5->-" + PEER + "] [200-<-"
                                + PEER + "]",
                        PEER + " :0@0" + peersShard + " master - 0 0 0 disconnected 200",
                        Start.PLACEHOLDER + " :0@0, master - 0 0 0 disconnected 100-199 201-16383",
                        "vars currentEpoch 21 lastVoteEpoch 0");
        assertThat(disk.prepare(disk.start("e".repeat(40), List.of(), SlotSet.EMPTY), ClusterMode.CLUSTER))
                .isZero();
        // Without a shard id, the server would be missing from its own CLUSTER SHARDS, by which redis-rb finds the
        // slots.
        assertThat(disk.text("nodes.conf"))
                .startsWith("e".repeat(40) + " :0@0,,shard-id=" + "e".repeat(40) + " myself,master ")
                .containsOnlyOnce("shard-id");
    }

    @Test
    void aFailureIsASentence() throws IOException {
        assertThat(disk.run("read")).isOne();
        assertThat(disk.result()).endsWith("data does not exist, so check the pod's mounts");
        assertThat(disk.run("prepare", "start", "SHARDED")).isOne();
        assertThat(disk.result()).startsWith("the arguments must be");
        assertThat(disk.with("start", "stamp=1")
                        .run("prepare", disk.path("start").toString(), "CLUSTER"))
                .isOne();
        assertThat(disk.result()).contains(Start.ANNOTATION);
        assertThat(disk.prepare(disk.with(increment(1), SET).start(), ClusterMode.CLUSTER))
                .isOne();
        assertThat(disk.result())
                .startsWith("no server can start on the volume, because appendonly.aof.manifest is missing");
        assertThat(VolumeMain.sentence(new IOException("No space left on device")))
                .contains("full", "spec.storage.size");
    }

    @Test
    void theTrainingGetsThroughBothCommands() throws IOException {
        VolumeTraining.run(Files.createDirectory(disk.path("")));
        assertThat(disk.text("nodes.conf")).contains(Start.PLACEHOLDER.value());
    }
}
