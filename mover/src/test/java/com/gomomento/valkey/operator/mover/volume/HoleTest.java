package com.gomomento.valkey.operator.mover.volume;

import static com.gomomento.valkey.operator.mover.volume.Disk.SET;
import static com.gomomento.valkey.operator.mover.volume.Disk.command;
import static com.gomomento.valkey.operator.mover.volume.Disk.increment;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The zeros that a full disk had left were taken for a torn end, and a minute of writes was cut off. */
class HoleTest {

    private static final String LATER = command("SET", "later", "value");

    private final Disk disk;

    HoleTest(@TempDir Path scratch) {
        disk = new Disk(scratch);
    }

    /** Returns 8 KiB: a command, an annotation and so many zeros. */
    private static String withZeros(int zeros) {
        int room = 8192 - SET.length() - zeros;
        return SET + "#" + "x".repeat(room - 3) + "\r\n" + "\0".repeat(zeros);
    }

    private String prepared() throws IOException {
        assertThat(disk.prepare(disk.start(), ClusterMode.STANDALONE)).isZero();
        return disk.text(increment(2));
    }

    private static String commandsOf(String file) {
        return file.replaceAll("#.*\r\n", "").replaceAll("\\*0+", "*");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 27, 512, 513, 514, 515, 5000})
    void theCommandsBehindAHoleStay(int zeros) throws IOException {
        for (String next : new String[] {LATER, "#TS:1\r\n" + LATER}) {
            disk.withLog(2, withZeros(zeros) + next + "*3\r");
            Files.setLastModifiedTime(disk.path(increment(2)), FileTime.fromMillis(5000));
            Reading reading = disk.read();

            assertThat(reading.state()).isEqualTo(Reading.State.COMPLETE);
            assertThat(reading.tornBytes()).isEqualTo(3);
            assertThat(commandsOf(prepared())).isEqualTo(SET + LATER);
            assertThat(disk.read().tornBytes()).isZero();
            assertThat(Files.getLastModifiedTime(disk.path(increment(2)))).isEqualTo(FileTime.fromMillis(5000));
        }
    }

    @Test
    void aHoleBeforeARewriteDoesNotTakeTheLaterFileWithIt() throws IOException {
        disk.withLog(2, withZeros(27) + LATER, SET);

        assertThat(commandsOf(prepared())).isEqualTo(SET + LATER);
        assertThat(disk.text(increment(3))).isEqualTo(SET);
    }

    @Test
    void aHoleThatWasHalfFilledIsFilledAgain() throws IOException {
        disk.withLog(2, withZeros(2000) + LATER);
        String filled = prepared();
        String sector = "\0".repeat(512);
        disk.withLog(2, filled.substring(0, 6656) + sector + filled.substring(7168, 7680) + sector + LATER);

        assertThat(prepared()).isEqualTo(filled);
    }

    @Test
    void aSecondHoleIsDamageBecauseTheServerHasTakenBackCommands() throws IOException {
        String second = LATER + SET.substring(0, 20);
        disk.withLog(2, withZeros(27) + second + "\0".repeat(4096 - second.length()) + LATER);

        assertThat(disk.read().state()).isEqualTo(Reading.State.DAMAGED);
        assertThat(disk.read().detail()).endsWith("lacks commands before byte 12288, because its disk was full twice");
    }

    @Test
    void aPowerCutAfterAHoleCostsOnlyItsOwnEnd() throws IOException {
        disk.withLog(2, withZeros(27) + LATER + "\0".repeat(4096 - LATER.length()) + SET.substring(5) + SET);

        assertThat(commandsOf(prepared())).isEqualTo(SET + LATER);
    }

    @Test
    void zerosThatEndWithinATransactionAreFromAPowerCut() throws IOException {
        disk.withLog(2, withZeros(100) + LATER + command("EXEC") + LATER);

        assertThat(prepared()).isEqualTo(withZeros(100).substring(0, 8092));
    }

    @Test
    void theReadingOfAnEarlierReleaseCutsNothingOff() throws IOException {
        String file = withZeros(27) + LATER;
        Start now = disk.withLog(2, file).start();
        Start earlier = new Start(
                now.volume(),
                now.stamp(),
                now.writtenAt(),
                27 + LATER.length(),
                now.position(),
                21,
                now.openSlots(),
                now.foreign(),
                false);

        assertThat(disk.prepare(earlier, ClusterMode.STANDALONE)).isNotZero();
        assertThat(disk.text(increment(2))).isEqualTo(file);
    }
}
