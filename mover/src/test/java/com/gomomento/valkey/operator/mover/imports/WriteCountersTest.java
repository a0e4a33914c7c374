package com.gomomento.valkey.operator.mover.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.mover.wire.Info;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteCountersTest {
    private static WriteCounters marks(String... servers) {
        return new WriteCounters(Stream.of(servers)
                .map(fields -> Info.parse(fields.replace("changes", "rdb_changes_since_last_save")
                        .replace("saved", "rdb_last_save_time")
                        .replace(' ', '\n')))
                .toList());
    }

    /** A counter that is equal by chance, or missing, must not spare the second scan. */
    @ParameterizedTest
    @CsvSource({
        "changes:5 saved:1,changes:5 saved:1,UNCHANGED",
        "changes:5 saved:1,changes:6 saved:1,CHANGED",
        "changes:5 saved:1,changes:5 saved:2,RESET",
        "changes:0 saved:1 rdb_saves:1,changes:0 saved:1 rdb_saves:2,RESET",
        "changes:0 saved:1 run_id:a,changes:0 saved:1 run_id:b,CHANGED",
        "run_id:a,run_id:a,UNCOUNTED"
    })
    void theWorstPrimaryDecides(String earlier, String now, WriteCounters.Verdict verdict) {
        String quiet = "changes:1 saved:1";

        assertThat(marks(quiet, now).since(marks(quiet, earlier))).isEqualTo(verdict);
    }
}
