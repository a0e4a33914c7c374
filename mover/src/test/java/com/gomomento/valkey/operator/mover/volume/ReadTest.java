package com.gomomento.valkey.operator.mover.volume;

import static com.gomomento.valkey.operator.mover.volume.Disk.AFTER_SYNC;
import static com.gomomento.valkey.operator.mover.volume.Disk.EMPTY_BASE;
import static com.gomomento.valkey.operator.mover.volume.Disk.FULL_BASE;
import static com.gomomento.valkey.operator.mover.volume.Disk.MANIFEST;
import static com.gomomento.valkey.operator.mover.volume.Disk.ME;
import static com.gomomento.valkey.operator.mover.volume.Disk.PEER;
import static com.gomomento.valkey.operator.mover.volume.Disk.SET;
import static com.gomomento.valkey.operator.mover.volume.Disk.base;
import static com.gomomento.valkey.operator.mover.volume.Disk.command;
import static com.gomomento.valkey.operator.mover.volume.Disk.increment;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Reading.State;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadTest {

    private static final String VARS = "vars currentEpoch 8 lastVoteEpoch 9\n";

    private final Disk disk;

    ReadTest(@TempDir Path scratch) throws IOException {
        disk = new Disk(scratch);
        Files.createDirectories(disk.path("lost+found"));
    }

    private void assertDamaged(String detail) throws IOException {
        assertThat(disk.read()).extracting(Reading::state, Reading::detail).containsExactly(State.DAMAGED, detail);
    }

    @Test
    void theVersionOfTheBaseAndTransactionsAreReported() throws IOException {
        disk.withLog(2, Disk.SET);
        assertThat(disk.read().version()).isEqualTo("8.1.1");
        assertThat(disk.read().hasTransactions()).isFalse();

        disk.withLog(2, Disk.command("MULTI") + Disk.SET + Disk.command("EXEC"), Disk.SET);
        assertThat(disk.read().hasTransactions()).isTrue();
    }

    @Test
    void aVolumeIsBlankUntilAWholeWriteIsOnIt() throws IOException {
        assertThat(disk.read().state()).isEqualTo(State.BLANK);
        assertThat(disk.with(base(1), EMPTY_BASE).with(increment(1), "").read().state())
                .isEqualTo(State.BLANK);
        assertThat(disk.withLog(1, command("SELECT", "0") + "*3\r\n").read().state())
                .isEqualTo(State.BLANK);
        assertThat(disk.withLog(1, SET).read().state()).isEqualTo(State.COMPLETE);
        assertThat(disk.withLog(1, "").with(base(1), FULL_BASE).read().state()).isEqualTo(State.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"appendonlydir/appendonly.aof.1.incr.aof", "appendonlydir/appendonly.aof.1.base.rdb", "dump.rdb"
            })
    void dataWithoutAManifestIsDamage(String name) throws IOException {
        disk.with(name, FULL_BASE);
        assertDamaged("appendonly.aof.manifest is missing, but " + Path.of(name).getFileName() + " has data");
    }

    @Test
    void theManifestAndItsFilesMustBeWhole() throws IOException {
        String manifest = disk.withLog(2, SET).text(MANIFEST);
        disk.with(MANIFEST, "# note\n" + manifest + "file gone seq 1 type h\n");
        assertThat(disk.read().state()).isEqualTo(State.COMPLETE);
        disk.with(MANIFEST, manifest + "file x seq\n");
        assertDamaged("appendonly.aof.manifest is wrong at byte " + manifest.length());
        disk.with(MANIFEST, "");
        assertDamaged("appendonly.aof.manifest is wrong at byte 0");
        disk.withLog(2, SET).with(base(2), FULL_BASE.substring(0, 30));
        assertDamaged("appendonly.aof.2.base.rdb is cut off at byte 30");
        disk.with(base(2), "VCS\1\1 packed by Valkey 9.2");
        assertThat(disk.read().state()).isEqualTo(State.COMPLETE);
        disk.with(base(2), "\0".repeat(50));
        assertDamaged("appendonly.aof.2.base.rdb is wrong at byte 0");
        Files.delete(disk.withLog(2, SET).path(increment(2)));
        assertDamaged("appendonly.aof.2.incr.aof is missing");
    }

    @Test
    void wrongBytesThatNoPowerCutExplainsAreDamage() throws IOException {
        for (String wrong : List.of("junk", "\0\0\0", "*0\r\n")) {
            disk.withLog(2, SET + wrong + SET);
            assertDamaged(
                    "appendonly.aof.2.incr.aof is wrong at byte " + (SET.length() + (wrong.startsWith("*") ? 4 : 0)));
        }
        disk.withLog(2, SET + "\0".repeat(4096 - SET.length()) + SET.substring(1));
        assertThat(disk.read().tornBytes()).isEqualTo(4095);
        try (RandomAccessFile file =
                new RandomAccessFile(disk.path(increment(2)).toFile(), "rw")) {
            file.setLength(4097 + CommandScan.MOST_UNSYNCED);
        }
        assertDamaged("appendonly.aof.2.incr.aof is wrong at byte " + SET.length());
    }

    /** The volume of a replica behind a cut seemed newer than its primary's. */
    @Test
    void theEndOfARewriteIsNoWrite() throws IOException {
        disk.withLog(2, SET);
        Files.setLastModifiedTime(disk.path(increment(2)), FileTime.fromMillis(5000));
        Files.setLastModifiedTime(disk.path(Disk.base(2)), FileTime.fromMillis(9000));

        assertThat(disk.read().writtenAt().getEpochSecond()).isEqualTo(5);
    }

    @Test
    void aFullSyncThatIsNotListedYetMakesTheVolumeOutdated() throws IOException {
        assertThat(disk.withLog(2, SET).with(AFTER_SYNC, "").read().state()).isEqualTo(State.OUTDATED);
        Files.setLastModifiedTime(disk.path(AFTER_SYNC), FileTime.fromMillis(1000));
        assertThat(disk.read().state()).as("left by an earlier sync").isEqualTo(State.COMPLETE);
        assertThat(disk.with(base(3), FULL_BASE).with(increment(3), SET).read().state())
                .isEqualTo(State.OUTDATED);
        assertThat(disk.withLog(2, SET, SET).read().state())
                .as("the end of an ordinary rewrite")
                .isEqualTo(State.COMPLETE);
    }

    @Test
    void aReplicaHasTheEpochAndTheSlotsOfItsPrimary() throws IOException {
        String nodes = PEER + " 10.0.0.2:6379@16379,,shard-id=x master,fail - 0 0 7 connected 0-98 99\n" + ME
                + " [::1]:6379@16379 myself,slave " + PEER + " 0 0 3 connected [5->-" + PEER + "] [200-<-" + PEER
                + "]\n" + VARS;
        NodeId peer = new NodeId(PEER);
        assertThat(disk.with("nodes.conf", nodes).read().nodes())
                .contains(new Reading.Nodes(
                        new Position(new NodeId(ME), Role.REPLICA, 7, SlotSet.ALL.first(100)),
                        9,
                        List.of(new OpenSlot(5, true, peer), new OpenSlot(200, false, peer))));

        disk.withLog(2, SET);
        for (int length = 0; length < nodes.length(); length++) {
            Reading reading =
                    disk.with("nodes.conf", nodes.substring(0, length)).read();
            assertThat(reading.nodes()).isEmpty();
            assertThat(reading.state()).isEqualTo(State.COMPLETE);
        }
    }

    @Test
    void theMostScatteredSlotsFitIntoATerminationMessage() throws IOException {
        String slots = IntStream.range(0, 8192).mapToObj(i -> " " + (2 * i + 1)).collect(Collectors.joining());
        String open = IntStream.range(0, 128)
                .mapToObj(i -> " [" + (16383 - 2 * i) + "->-" + PEER + "]")
                .collect(Collectors.joining());
        String myself = ME + " :0@0 myself,master - 0 0 3 connected";
        Reading.Nodes nodes = disk.with("nodes.conf", myself + slots + open + "\n" + VARS)
                .read()
                .nodes()
                .orElseThrow();
        assertThat(nodes.position().slots().size()).isEqualTo(8192);
        assertThat(nodes.openSlots()).hasSize(128);

        disk.with("nodes.conf", myself + slots + slots.replaceAll("\\d+", "[$0->-" + PEER + "]") + "\n" + VARS);
        assertThat(disk.run("read")).isOne();
        assertThat(disk.result()).contains("too many open slots");
    }
}
