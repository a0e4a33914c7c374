package com.gomomento.valkey.operator.valkey.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SlotSizesReaderTest {

    private static final int MIB = 1 << 20;

    private static Reply memory(long used, long overhead) {
        return new Reply.Text("# Memory\r\nused_memory:" + used + "\r\nused_memory_overhead:" + overhead + "\r\n");
    }

    private static Reply entry(String slot, String... counts) {
        return new Reply.Items(List.of(
                new Reply.Text(slot),
                new Reply.Items(
                        List.of(counts).stream().<Reply>map(Reply.Text::new).toList())));
    }

    private static SlotSizes read(Reply memory, Reply... entries) {
        return SlotSizesReader.read(List.of(memory, new Reply.Items(List.of(entries))));
    }

    @Test
    void dataIsSharedOutByKeys() {
        SlotSizes sizes = read(
                memory(14 * MIB, 3 * MIB),
                entry("7", "key-count", "3"),
                entry("8", "key-count", "1", "cpu-usec", "99"),
                entry("9", "cpu-usec", "5", "key-count", "0"));

        assertThat(sizes).isEqualTo(SlotSizes.of(Map.of(7, 7_864_320L, 8, 2_621_440L, 9, 0L)));
    }

    /** Old releases count more overhead than memory, and every empty server some data. */
    @Test
    void aServerWithoutKeysHoldsNothing() {
        Reply entry = entry("7", "key-count", "0");

        assertThat(read(memory(3 * MIB, 4 * MIB), entry).knows(7)).isTrue();
        assertThat(read(memory(3 * MIB + 300_000, 3 * MIB), entry).bytes(SlotSet.ALL))
                .isZero();
    }

    @Test
    void aBusyServerTellsLater() {
        Reply busy = new Reply.Refusal("BUSY Valkey is busy running a script.");

        assertThat(SlotSizesReader.read(List.of(busy, busy))).isEqualTo(SlotSizes.AWAITED);
    }

    @Test
    void anAnswerThatMakesNoSenseTellsNothing() {
        Reply memory = memory(14 * MIB, 3 * MIB);
        Reply refusal = new Reply.Refusal("ERR unknown subcommand 'SLOT-STATS'");

        assertThat(List.of(
                        SlotSizesReader.read(List.of(memory, refusal)),
                        SlotSizesReader.read(List.of(refusal, refusal)),
                        SlotSizesReader.read(List.of(memory)),
                        read(new Reply.Text("used_memory:1\n"), entry("7", "key-count", "1")),
                        read(memory, entry("7", "cpu-usec", "1")),
                        read(memory, entry("seven", "key-count", "1")),
                        read(memory, entry("16384", "key-count", "1")),
                        read(memory, entry("7", "key-count", "-1")),
                        read(memory, new Reply.Text("7"))))
                .containsOnly(SlotSizes.UNKNOWN);
    }
}
