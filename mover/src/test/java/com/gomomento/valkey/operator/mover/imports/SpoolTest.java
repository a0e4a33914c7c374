package com.gomomento.valkey.operator.mover.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
    @TempDir
    Path folder;

    @Test
    void givesBackWhatItGotAndLeavesNoFile() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(5000)];
            random.nextBytes(bytes);
            try (Spool spool = new Spool(folder, 64 + random.nextInt(500))) {
                Thread.ofPlatform().start(() -> {
                    for (int at = 0; at < bytes.length; ) {
                        int count = Math.min(bytes.length - at, 1 + random.nextInt(700));
                        spool.append(Arrays.copyOfRange(bytes, at, at + count), count);
                        at += count;
                    }
                    spool.end();
                });

                assertThat(spool.readAllBytes()).as("seed %d", seed).isEqualTo(bytes);
            }
        }
        assertThat(folder).isEmptyDirectory();
    }

    /** Otherwise a broken snapshot would look like one that has ended. */
    @Test
    void aClosedSpoolHasNoEnd() {
        Spool spool = new Spool(folder, 64);
        spool.close();

        assertThatThrownBy(spool::read).isInstanceOf(IOException.class);
    }

    @Test
    void saysThatItNeedsDiskSpace() {
        try (Spool spool = new Spool(folder.resolve("missing"), 64)) {
            assertThatThrownBy(() -> spool.append(new byte[1], 1))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("needs free disk space");
        }
    }
}
