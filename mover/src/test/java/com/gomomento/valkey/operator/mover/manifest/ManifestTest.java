package com.gomomento.valkey.operator.mover.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All of it starts from the example in the documentation. */
class ManifestTest {
    private final String example;

    ManifestTest() throws IOException {
        example = Files.readString(Path.of("../docs/user/BACKUP_FORMAT.md")).split("```(json)?", -1)[1];
    }

    private static Manifest parse(String json) {
        return Manifest.parse(json.getBytes(UTF_8), "manifest.json");
    }

    @Test
    void whatIsDocumentedIsWhatIsWritten() throws IOException {
        assertThat(Fields.JSON.readTree(parse(example).toJson())).isEqualTo(Fields.JSON.readTree(example));
        assertThat(parse(example.replace("\"format\"", "\"later\": {}, \"format\"")))
                .isEqualTo(parse(example));
    }

    @ParameterizedTest
    @CsvSource({
        "'\"format\": 1', '\"format\": 2', this release reads format 1",
        "0-16383, 0-16382, each slot exactly once",
        "'\"file\": \"', '\"file\": \"../', field file",
        "'\"bytes\": ', '\"bytes\": -', field bytes"
    })
    void whatWouldRestoreSomethingWrongIsRefused(String right, String wrong, String words) {
        assertThatThrownBy(() -> parse(example.replace(right, wrong)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(words);
    }

    @Test
    void damageIsRefusedOrLeavesEachSlotCovered() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            byte[] json = example.getBytes(UTF_8);
            json[random.nextInt(json.length)] = (byte) random.nextInt(256);
            try {
                assertThat(Manifest.parse(json, "manifest.json")
                                .shards()
                                .getFirst()
                                .slots()
                                .size())
                        .isEqualTo(16384);
            } catch (Refusal e) {
                assertThat(e).hasMessageStartingWith("manifest.json ");
            }
        }
    }
}
