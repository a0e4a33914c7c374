package com.gomomento.valkey.operator.mover.volume;

import static com.gomomento.valkey.operator.mover.volume.Disk.FULL_BASE;
import static com.gomomento.valkey.operator.mover.volume.Disk.SET;
import static com.gomomento.valkey.operator.mover.volume.Disk.command;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reading counts what was appended since a sync point, as a replica would have written it. */
class GrowthTest {

    private final Disk disk;

    GrowthTest(@TempDir Path scratch) {
        disk = new Disk(scratch);
    }

    @Test
    void theFirstBaseAndATornEndDoNotCount() throws IOException {
        disk.withLog(1, SET.repeat(3) + "*3\r\n$3");

        assertThat(growth(SET.length(), 0)).hasValue(2L * SET.length());
    }

    @Test
    void aRewriteThatHasNotEndedChangesNothing() throws IOException {
        disk.withLog(2, SET.repeat(3), SET);

        assertThat(growth(FULL_BASE.length() + 2 * SET.length(), FULL_BASE.length() + SET.length()))
                .hasValue(2L * SET.length());
    }

    @Test
    void aTransactionWithAtMostOneWriteCountsWithoutItsWrapper() throws IOException {
        String lone = command("MULTI") + SET + command("EXEC");
        String two = command("MULTI") + SET + SET + command("EXEC");
        disk.withLog(1, lone + lone + command("MULTI") + command("EXEC") + two);

        assertThat(growth(lone.length(), 0)).hasValue(SET.length() + two.length());
    }

    @Test
    void aPowerCutMayShortenTheFile() throws IOException {
        disk.withLog(1, SET);

        assertThat(growth(2 * SET.length(), 0)).hasValue(-SET.length());
    }

    @Test
    void aFileThatWasRewrittenSinceHasNoGrowth() throws IOException {
        disk.withLog(3, SET.repeat(9));

        assertThat(growth(SET.length(), 0)).isEmpty();
        assertThat(growth(FULL_BASE.length() + 5 + SET.length(), FULL_BASE.length() + 5))
                .isEmpty();
        assertThat(disk.read().growth()).isEmpty();
    }

    private OptionalLong growth(int bytes, int baseBytes) throws IOException {
        SyncPoint point =
                new SyncPoint("s", new SyncPoint.Mark(1, bytes, baseBytes), new TreeMap<>(), Optional.empty());
        assertThat(disk.run("read", point.text())).isZero();
        return Reading.parse(disk.result()).orElseThrow().growth();
    }
}
