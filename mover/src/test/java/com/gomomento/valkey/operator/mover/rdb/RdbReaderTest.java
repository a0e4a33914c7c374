package com.gomomento.valkey.operator.mover.rdb;

import static com.gomomento.valkey.operator.mover.rdb.Samples.entries;
import static com.gomomento.valkey.operator.mover.rdb.Samples.file;
import static com.gomomento.valkey.operator.mover.rdb.Samples.load;
import static com.gomomento.valkey.operator.mover.rdb.Samples.payloads;
import static com.gomomento.valkey.operator.mover.rdb.Samples.reader;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** What can be said without a server. {@code RestoreIT} shows that servers make the same data of the payloads. */
class RdbReaderTest {

    private static final String RELEASES = "com.gomomento.valkey.operator.mover.rdb.Samples#RELEASES";

    private static List<Entry.Key> keys(RdbReader reader) throws IOException {
        return entries(reader).stream()
                .filter(Entry.Key.class::isInstance)
                .map(Entry.Key.class::cast)
                .toList();
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void findsEachKeyThatTheServerHad(String release) throws IOException {
        List<Entry.Key> keys = keys(reader(load(release + ".rdb")));
        assertThat(keys)
                .hasSameSizeAs(new String(load(release + ".txt"), UTF_8).lines().toList());
        assertThat(keys.stream()
                        .map(key -> key.database() + " " + new String(key.name(), UTF_8) + " " + key.expiresAt()))
                .contains(
                        "0 expires 4000000000000",
                        "0 -70000 0",
                        "3 string 0",
                        "0 " + "compresses well ".repeat(8) + " 0");
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void payloadsDoNotDependOnHowTheBytesArrive(String release) throws IOException {
        byte[] file = load(release + ".rdb");
        InputStream dripping = new ByteArrayInputStream(file) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, 1);
            }
        };
        List<byte[]> payloads = payloads(reader(file));
        assertThat(payloads(new RdbReader(dripping, 1 << 20))).containsExactlyElementsOf(payloads);
        assertThat(keys(RdbReader.withoutValues(new ByteArrayInputStream(file))))
                .extracting(key -> (int) key.value().length())
                .isEqualTo(payloads.stream().map(payload -> payload.length).toList());
        for (byte[] payload : payloads) {
            assertThat(Samples.payload(Value.ofDump(payload))).isEqualTo(payload);
        }
    }

    @Test
    void aValueOfManyChunksStaysWholeAndHasALimit() throws IOException {
        byte[] file = file("REDIS0011", "00 016b 8000030000" + "0123456789ab".repeat(0x8000));
        byte[] payload = payloads(reader(file)).getFirst();
        assertThat(Arrays.copyOfRange(payload, 1, payload.length - 10))
                .isEqualTo(Arrays.copyOfRange(file, 12, file.length - 9));
        assertThatThrownBy(() -> entries(new RdbReader(new ByteArrayInputStream(file), payload.length - 1)))
                .hasMessageContainingAll("proto-max-bulk-len", "(key \"k\")");
    }

    @Test
    void aPayloadIsNotMistakenForTheNextOne() throws IOException {
        Value first = keys(reader(file("REDIS0011", "00 0161 0161 00 0162 0162")))
                .getFirst()
                .value();
        assertThatThrownBy(() -> Samples.payload(first)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void onlyHashesThatStillHaveAFieldTtlNeedValkey9() throws IOException {
        assertThat(keys(reader(load("redis-7.4.7.rdb"))))
                .filteredOn(key -> key.value().kind() == Value.Kind.HASH_WITH_TTLS)
                .extracting(key -> new String(key.name(), UTF_8))
                .containsExactlyInAnyOrder("small ttls", "large ttls");
    }

    @Test
    void dumpsOfRedisAreConverted() throws IOException {
        // Redis 8.8, after HSET h a 1 b 2 and HPEXPIREAT h 4000000000000 FIELDS 1 a.
        byte[] dump = HexFormat.of()
                .parseHex(
                        "1900409452a30300001d1d00000006008161020101f400409452a30300000981620202010001ff0e00c745bbffc99b017f");
        assertThat(HexFormat.of().formatHex(Samples.payload(Value.ofDump(dump))))
                .startsWith(
                        "16 8000000002 800000000161 800000000131 00409452a3030000 800000000162 800000000132 ffffffffffffffff 5000"
                                .replace(" ", ""));
        dump[20]++;
        assertThatThrownBy(() -> Value.ofDump(dump)).hasMessage("is damaged: its checksum is wrong");
    }

    @Test
    void functionsModulesAndImportsAreNamed() throws IOException {
        assertThat(entries(reader(load("valkey-9.1.0.rdb"))))
                .contains(new Entry.Aux("valkey-ver", "9.1.0"))
                .filteredOn(Entry.Function.class::isInstance)
                .extracting(entry -> ((Entry.Function) entry).library())
                .containsExactly("greetings");
        assertThat(keys(reader(load("redis-vector-set.rdb"))).getFirst().value().module())
                .contains("vectorset");
        assertThat(entries(reader(file("VALKEY080", "f7 81 0000000000000000 0202 050161 00  f3 016a 01 0505"))))
                .containsExactly(new Entry.ModuleData("AAAAAAAAA"), new Entry.ImportingSlots(SlotSet.of(5)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    REDIS0014 | 1c 016b 00                  | holds an array of Redis, a type that Valkey lacks (key "k")
                    REDIS0099 | 63 010a 00                  | holds a value of the unknown type 99 (key "?")
                    VALKEY081 | 18 016b 00                  | holds a value of the unknown type 24 (key "k")
                    REDIS0012 | 16 016b 00                  | holds a value of the unknown type 22 (key "k")
                    REDIS0099 | 63 4043 00                  | holds a value of the unknown type 99
                    REDIS0013 | f3 01                       | holds metadata that a module of Redis has attached to a key
                    REDIS0015 | f2 01                       | holds an entry of the unknown type 242
                    '*2 $6 SEL' | ''                        | is not an RDB file
                    REDIS0011 | 00 016b 81 7fffffffffffffff | is damaged: it has an impossible length at byte 21
                    REDIS0011 | 00 c3 01 807fffffff 00      | is damaged: it has an impossible length at byte 17
                    REDIS0011 | 00 016b 80 7fffffff         | is damaged: it breaks off after 26 bytes
                    """)
    void faultsAreNamed(String header, String hex, String message) {
        assertThatThrownBy(() -> entries(reader(file(header, hex))))
                .isInstanceOf(RdbException.class)
                .hasMessage(message);
    }

    @Test
    void damageIsToldFromAnUnknownType() throws IOException {
        byte[] file = file("REDIS0014", "63 016b 0176");
        for (boolean damaged : List.of(false, true)) {
            file[9] += (byte) (damaged ? 1 : 0);
            RdbReader reader = reader(file);
            assertThatThrownBy(reader::next).hasMessageContaining("unknown type");
            assertThat(reader.restShowsDamage()).isEqualTo(damaged);
        }
    }

    @Test
    void aSoundFileIsNotCalledDamagedBecauseOfTheMarkOfASnapshot() throws IOException {
        byte[] file = file("REDIS0014", "63 016b 0176");
        byte[] marked = Arrays.copyOf(file, file.length + 40);
        Arrays.fill(marked, file.length, marked.length, (byte) 'a');
        for (boolean damaged : List.of(false, true)) {
            marked[9] += (byte) (damaged ? 1 : 0);
            RdbReader reader = reader(marked);
            assertThatThrownBy(reader::next).hasMessageContaining("unknown type");
            assertThat(reader.restShowsDamage()).isEqualTo(damaged);
        }
    }

    @Test
    void formatsWithoutAChecksumAndHintsOfRedisEnterpriseAreRead() throws IOException {
        byte[] old = file("REDIS0004", "fe00 00 0161 0162");
        assertThat(keys(reader(Arrays.copyOf(old, old.length - 8)))).hasSize(1);
        assertThat(keys(reader(file("REDIS0012", "fe00 6b 4043 00 0161 0162")))).hasSize(1);
    }

    /** The second set begins with a member that is small only while it is packed. */
    @Test
    void theCheckSplitsWhatTheCopySplitsAndUnreadPiecesAreSkipped() throws IOException {
        String members = "03 616263".repeat(2999);
        String packed = "c3 4176 80 00007fe1 0061" + "e0ff00".repeat(124);
        byte[] file =
                file("REDIS0011", "02 0161 4bb8 0161" + members + "02 0162 4bb8" + packed + members + "00 0163 0163");

        for (RdbReader reader : List.of(
                RdbReader.inPieces(new ByteArrayInputStream(file), 30_000),
                RdbReader.withModuleValues(new ByteArrayInputStream(file), 30_000))) {
            assertThat(keys(reader))
                    .extracting(key -> key.value().heldBytes() == key.value().length())
                    .containsExactly(false, true, true);
        }
    }

    @Test
    void aFileMayLackItsChecksumAndEndWithTheMarkOfASnapshotButWithNothingElse() throws IOException {
        byte[] file = file("REDIS0011", "00 016b 0176");
        Arrays.fill(file, file.length - 8, file.length, (byte) 0);
        byte[] marked = Arrays.copyOf(file, file.length + 40);
        Arrays.fill(marked, file.length, marked.length, (byte) 'a');
        assertThat(keys(reader(marked))).hasSize(1);
        marked[file.length] = '*';
        assertThatThrownBy(() -> entries(reader(marked))).hasMessageContaining("more data follows");
    }

    @Test
    void bothFormsOfAnElementsSizeAreRead() throws IOException {
        for (String size : List.of("7fff", "00ffff")) {
            Listpack pack = new Listpack(
                    HexFormat.of().parseHex("000000000200f0fa3f0000" + "78".repeat(16_378) + size + "c12c02ff"));

            assertThat(pack.next()).hasSize(16_378);
            assertThat(pack.nextNumber()).isEqualTo(300);
            assertThat(pack.hasNext()).isFalse();
        }
    }
}
