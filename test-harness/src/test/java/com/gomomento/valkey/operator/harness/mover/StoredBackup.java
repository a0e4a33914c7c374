package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Looks into a backup's folder. */
record StoredBackup(ObjectNode store, String name) {
    Store open() {
        return Store.open(StoreSpec.of(Fields.parse(store.toString().getBytes(StandardCharsets.UTF_8), "the store")));
    }

    /** Returns the names of all files and unfinished uploads. */
    List<String> files() {
        try (Store opened = open()) {
            List<String> names = new ArrayList<>(opened.list(name, ""));
            opened.unfinished(name, "").forEach(upload -> names.add(upload.name() + " (unfinished)"));
            return names;
        }
    }

    /** Checks that each file of the manifest is there, has its checksum, and has as many keys as it says. */
    Manifest assertWhole() throws IOException, NoSuchAlgorithmException {
        try (Store opened = open()) {
            Manifest manifest = Manifest.read(opened, name).orElseThrow();
            for (Manifest.Shard shard : manifest.shards()) {
                try (InputStream in = opened.read(name + "/" + shard.file())) {
                    byte[] file = in.readAllBytes();
                    assertThat((long) file.length).isEqualTo(shard.bytes());
                    assertThat(HexFormat.of()
                                    .formatHex(
                                            MessageDigest.getInstance("SHA-256").digest(file)))
                            .isEqualTo(shard.sha256());
                    assertThat(keys(file)).isEqualTo(shard.keys());
                }
            }
            return manifest;
        }
    }

    /** Also checks that the folder has nothing else. */
    Manifest assertWholeAndAlone() throws IOException, NoSuchAlgorithmException {
        Manifest manifest = assertWhole();
        List<String> expected = new ArrayList<>(List.of("manifest.json"));
        manifest.shards().forEach(shard -> expected.add(shard.file()));
        assertThat(files()).containsExactlyInAnyOrderElementsOf(expected);
        return manifest;
    }

    private static long keys(byte[] file) throws IOException {
        RdbReader reader = RdbReader.withoutValues(new ByteArrayInputStream(file));
        long keys = 0;
        for (Optional<Entry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
            keys += entry.get() instanceof Entry.Key ? 1 : 0;
        }
        return keys;
    }
}
