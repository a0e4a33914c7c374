package com.gomomento.valkey.operator.mover.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A seeded history of one shard goes into files, and each of its seconds must come out as the bytes that the shard had then. */
class RecoveryTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final int SECONDS = 90;
    private static final Writer WRITER = new Writer(
            "shop/orders",
            ClusterMode.CLUSTER,
            new Provenance("uid", START, List.of(), Optional.empty(), false, Optional.empty()));

    private final Path root;
    private final Store store;
    private final JournalFolder folder;
    private final Map<Instant, byte[]> truth = new TreeMap<>();
    private Recording recording;
    private String track = "";
    private String id = "first";
    private byte[] stream = new byte[0];

    RecoveryTest(@TempDir Path root) {
        this.root = root;
        this.store = Store.open(new StoreSpec.Volume("claim", root));
        this.folder = new JournalFolder(store, "uid");
        this.recording = new Recording(JournalFile.NONE, 1, WRITER, folder::write);
    }

    @AfterEach
    void end() {
        store.close();
    }

    private Position position() {
        return new Position(id, stream.length);
    }

    private void begin(int second) {
        track = recording.begin(position(), START.plusSeconds(second));
        snapshot(second);
    }

    private void snapshot(int second) {
        recording.add(
                track,
                new Manifest.Shard(
                        0,
                        SlotSet.EMPTY,
                        "file",
                        1,
                        "0".repeat(64),
                        START.plusSeconds(second),
                        "9.1.0",
                        80,
                        List.of(),
                        List.of(),
                        1,
                        Optional.of(position())));
    }

    private void write(byte[] bytes) {
        recording.append(track, bytes, bytes.length);
        stream = ByteBuffer.allocate(stream.length + bytes.length)
                .put(stream)
                .put(bytes)
                .array();
    }

    private void round(int second) {
        Instant now = START.plusSeconds(second);
        recording.round(List.of(new Mark(track, SlotSet.ALL, position(), now)), now);
        truth.put(now, stream);
    }

    private Recovery to(Optional<Instant> time) {
        return Recovery.to(new JournalTime(Optional.empty(), time, false), store, SlotSet.ALL);
    }

    private void assertRestores(Instant time) {
        Recovery recovery = to(Optional.of(time.plusMillis(500)));
        ByteArrayOutputStream replayed = new ByteArrayOutputStream();
        recovery.read(
                (_, bytes) -> replayed.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining()));
        byte[] expected = Objects.requireNonNull(truth.get(time));
        int base = (int) recovery.parts().getFirst().start().offset();
        assertThat(recovery.reached()).isEqualTo(time);
        assertThat(Arrays.mismatch(replayed.toByteArray(), Arrays.copyOfRange(expected, base, expected.length)))
                .as("%s", time)
                .isNegative();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void eachSecondComesBack(long seed) {
        Random random = new Random(seed);
        begin(0);
        int forkedAt = 0;
        for (int second = 0; second <= SECONDS; second++) {
            // One seed fills a file within a round.
            int blocks = seed == 1 && second == SECONDS - 4 ? 20 : random.nextInt(3);
            for (int block = 0; block < blocks; block++) {
                byte[] bytes = new byte[blocks > 2 ? 250_000 : 1 + random.nextInt(2000)];
                random.nextBytes(bytes);
                write(bytes);
            }
            switch (random.nextInt(12)) {
                case 0 -> {
                    forkedAt = Math.max(forkedAt, stream.length - random.nextInt(3) * random.nextInt(5000));
                    stream = Arrays.copyOf(stream, forkedAt);
                    id = "heir of second " + second;
                    recording.fork(track, position());
                }
                case 1 -> snapshot(second);
                case 2 -> {
                    recording.seal();
                    long last = folder.lastNumber().orElseThrow();
                    recording = new Recording(folder.read(last).file().orElseThrow(), last + 1, WRITER, folder::write);
                }
                default -> {}
            }
            round(second);
        }
        recording.seal();
        IntStream.range(0, SECONDS).mapToObj(START::plusSeconds).forEach(this::assertRestores);
    }

    /** A standby's bytes, which it takes back after a failover has lost them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aStandbyHasTheBytesOfEachFileWhileOldOnesExpire(long seed) {
        Random random = new Random(seed);
        begin(0);
        Pruning pruning = new Pruning(folder, recording, () -> {});
        Tail tail = new Tail(JournalTime.latest(Optional.of("uid")), store, START);
        List<Place> have = List.of();
        byte[] replayed = new byte[0];
        int forkedAt = 0;
        for (int second = 0; second <= SECONDS; second++) {
            byte[] bytes = new byte[1 + random.nextInt(100)];
            random.nextBytes(bytes);
            write(bytes);
            if (second % 20 == 0) {
                snapshot(second);
                forkedAt = stream.length;
            } else if (random.nextInt(9) == 0) {
                forkedAt = Math.max(forkedAt, stream.length - random.nextInt(400));
                stream = Arrays.copyOf(stream, forkedAt);
                id = "heir of second " + second;
                recording.fork(track, position());
            }
            round(second);
            if (second % 20 == 10) {
                pruning.step(START.plusSeconds(second - 10));
            }
            // For a while the standby is away, and the files that it would need expire.
            if (second < 30 || second > 55) {
                tail.look(true);
                Recovery step = tail.next(have, Optional.empty()).orElseThrow();
                Recovery.Part part = step.parts().getFirst();
                byte[] expected = Objects.requireNonNull(truth.get(step.reached()));
                ByteArrayOutputStream next = new ByteArrayOutputStream();
                next.writeBytes(
                        part.base().isEmpty()
                                ? replayed
                                : Arrays.copyOf(expected, (int) part.start().offset()));
                step.read(
                        (_, more) -> next.write(more.array(), more.arrayOffset() + more.position(), more.remaining()));
                replayed = next.toByteArray();
                have = List.of(new Place(part.mark(), 0));
                assertThat(replayed).as("second %d", second).isEqualTo(expected);
            }
        }
        recording.seal();

        assertThat(folder.firstNumber().orElseThrow()).isGreaterThan(20);
        IntStream.range(80, SECONDS).mapToObj(START::plusSeconds).forEach(this::assertRestores);
        assertThatThrownBy(() -> assertRestores(START.plusSeconds(78)))
                .hasMessageContaining("allowed is " + START.plusSeconds(80));
    }

    @Test
    void anIdleClusterWritesAFileAMinuteAndAWriteIsStoredWithinThreeSeconds() {
        begin(0);
        for (int second = 0; second < 600; second++) {
            write("*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));
            round(second);
        }
        assertThat(folder.lastNumber()).hasValue(11);

        write(new byte[] {1});
        round(600);
        write(new byte[] {2});
        IntStream.rangeClosed(601, 603).forEach(this::round);
        assertThat(to(Optional.empty()).reached()).isEqualTo(START.plusSeconds(603));
    }

    @Test
    void aNewTrackAndALongSilenceAreGapsAndALaterFormatIsNoDamage() throws IOException {
        begin(0);
        IntStream.range(0, 5).forEach(this::round);
        recording.end(track);
        id = "restarted";
        begin(20);
        IntStream.of(21, 22, 60, 200, 201).forEach(this::round);
        recording.seal();

        long last = folder.lastNumber().orElseThrow();
        assertThat(folder.read(last).file().orElseThrow().gaps())
                .containsExactly(
                        new Span(START.plusSeconds(4), START.plusSeconds(21)),
                        new Span(START.plusSeconds(60), START.plusSeconds(200)));
        assertThatThrownBy(() -> assertRestores(START.plusSeconds(10)))
                .hasMessageEndingWith("the nearest times are 2027-01-01T00:00:04Z and 2027-01-01T00:00:21Z");
        IntStream.of(3, 21, 200).mapToObj(START::plusSeconds).forEach(this::assertRestores);

        Path file = root.resolve("journal_uid/000000000/%012d.zst".formatted(last));
        byte[] whole = Files.readAllBytes(file);
        for (int length : List.of(0, 3, whole.length - 1)) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> to(Optional.empty())).hasMessageContainingAll("is damaged", "name a time");
        }
        assertRestores(START.plusSeconds(3));
        Files.write(file, Chunk.pack("{\"format\": 2}".getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> to(Optional.empty())).hasMessageContaining("has format 2");
    }
}
