package com.gomomento.valkey.operator.mover.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.rdb.Crc64;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files are made by hand after the sources of Valkey 9.2, of which there is no package yet. */
class CopiedSnapshotTest {

    /** The key {@code k} with one path, which has one field. */
    private static final String PATH_HASH = "17016b" + "01" + "022f61" + "01" + "0166" + "0176";

    private final ByteArrayOutputStream uploaded = new ByteArrayOutputStream();

    private static byte[] file(String header, String hex) {
        byte[] entries = HexFormat.of().parseHex(hex + "ff");
        ByteBuffer file = ByteBuffer.allocate(9 + entries.length + 8).order(ByteOrder.LITTLE_ENDIAN);
        file.put(header.getBytes(StandardCharsets.US_ASCII)).put(entries);
        return file.putLong(Crc64.update(0, file.array(), 0, file.position())).array();
    }

    private void copy(byte[] file) throws IOException {
        RdbCheck check = new RdbCheck("pod");
        Store.Upload upload = new Store.Upload() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                uploaded.write(bytes, offset, length);
            }

            @Override
            public void complete() {}

            @Override
            public void close() {}
        };
        new CopiedSnapshot(new ByteArrayInputStream(file), check, upload, new Progress(_ -> {})).copy("pod");
        check.end();
    }

    @Test
    void aNewerFormatWithKnownTypesIsBackedUpAndReadBack() throws IOException {
        byte[] file = file("VALKEY081", PATH_HASH.repeat(100_000));
        copy(file);

        assertThat(uploaded.toByteArray()).isEqualTo(file);
        Entry.Key key = (Entry.Key)
                new RdbReader(new ByteArrayInputStream(file), 100).next().orElseThrow();
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        key.value().writeTo(payload);
        assertThat(HexFormat.of().formatHex(payload.toByteArray())).startsWith("17" + PATH_HASH.substring(6) + "5100");
    }

    /** An unknown type, an unknown kind of entry, and an unknown kind of string. */
    @ParameterizedTest
    @ValueSource(strings = {"18016b0176", "f20000", "00016bc40000"})
    void whatARestoreCouldNotReadIsRefusedAndNotCalledDamaged(String hex) {
        assertThatThrownBy(() -> copy(file("VALKEY082", hex)))
                .isInstanceOf(Refusal.class)
                .hasMessageEndingWith("upgrade the operator")
                .hasMessageNotContaining("damaged");
    }

    @Test
    void aDamagedByteIsStillDamage() {
        byte[] file = file("VALKEY081", PATH_HASH);
        file[9]++;

        assertThatThrownBy(() -> copy(file)).isInstanceOf(Failure.class).hasMessageContaining("arrived damaged");
    }
}
