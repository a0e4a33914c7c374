package com.gomomento.valkey.operator.mover.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code WriteCommandsIT} shows with real servers that the results are the same. These are the forms in which a word looks like an option. */
class CommandRewriterTest {

    private static String plain(String line) {
        Command command = CommandRewriter.plain(Command.of(List.of(line.split(" ", -1))), new CommandTable(Map.of()));
        return command.from(0).stream().map(word -> new String(word, UTF_8)).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            xadd limit maxlen = 5 limit 9 1-1 limit 2     | xadd limit maxlen = 5 1-1 limit 2
            XADD s ACKED IDMP limit maxlen 1-1 DELREF v   | XADD s 1-1 DELREF v
            XTRIM s MINID 5 KEEPREF                       | XTRIM s MINID 5
            HSETEX h KEEPTTL FIELDS 1 FNX 2.5             | HSET h FNX 2.5
            HSETEX h PXAT 5 FIELDS 1 a 1                  | HSETEX h PXAT 5 FIELDS 1 a 1
            XDELEX ids IDS 2 1-1 2-1 KEEPREF              | XDEL ids 1-1 2-1
            """)
    void onlyOptionsAreLeftOut(String sent, String repeated) {
        assertThat(plain(sent)).isEqualTo(repeated);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HSETEX h FIELDS 1 a 1 PXAT 5             | HSETEX h PXAT 5 FIELDS 1 a 1
            HSETEX FIELDS FIELDS 1 FIELDS 1 PXAT 5   | HSETEX FIELDS PXAT 5 FIELDS 1 FIELDS 1
            HSETEX h FIELDS 1 a 2.5 KEEPTTL          | HSET h a 2.5
            HPEXPIREAT h 5 FIELDS 2 a NX NX          | HPEXPIREAT h 5 NX FIELDS 2 a NX
            HPEXPIREAT h 5 NX FIELDS 1 a             | HPEXPIREAT h 5 NX FIELDS 1 a
            """)
    void optionsAfterTheFieldsGoBeforeThem(String sent, String repeated) {
        assertThat(plain(sent)).isEqualTo(repeated);
    }

    @ParameterizedTest
    @CsvSource({"XADD s DELREF MAXLEN = 1 1-1 f v,XADD with DELREF", "XTRIM s MAXLEN 1 ACKED,XTRIM with ACKED"})
    void anOptionThatChangesTheResultIsRefusedByName(String sent, String words) {
        assertThatThrownBy(() -> plain(sent)).hasMessageContaining(words);
    }
}
