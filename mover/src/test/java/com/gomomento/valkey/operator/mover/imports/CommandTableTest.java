package com.gomomento.valkey.operator.mover.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTableTest {
    private final CommandTable table = new CommandTable(Map.of(
            "MSET", new CommandTable.Keys(1, -1, 2, false),
            "BITOP", new CommandTable.Keys(2, -1, 1, false),
            "MODULE.ANY", new CommandTable.Keys(1, 1, 1, true)));

    private static Command command(String line) {
        return Command.of(List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "mset a 1 b 2,a b",
        "BITOP AND a b c,a b c",
        "ZUNIONSTORE a 2 b c WEIGHTS 1 2,a b c",
        "MSETEX 2 a 1 b 2 PXAT 5,a b",
        "SORT a BY store GET store STORE b,a b",
        "SORT a STORE b store store,a store",
        "GEORADIUSBYMEMBER a store 1 km STOREDIST b,a b"
    })
    void findsTheKeys(String line, String keys) {
        Command command = command(line);

        assertThat(Arrays.stream(table.keys(command)).mapToObj(i -> new String(command.word(i), UTF_8)))
                .containsExactly(keys.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"XDELEX", "MODULE.ANY"})
    void refusesByNameWhatItCannotRoute(String name) {
        assertThatThrownBy(() -> table.keys(command(name + " private")))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(name)
                .hasMessageNotContaining("private");
    }
}
