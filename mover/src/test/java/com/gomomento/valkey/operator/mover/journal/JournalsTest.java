package com.gomomento.valkey.operator.mover.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store with several journals never gives the data of another cluster unasked. */
class JournalsTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final Store store;

    JournalsTest(@TempDir Path root) {
        this.store = Store.open(new StoreSpec.Volume("claim", root));
    }

    @AfterEach
    void end() {
        store.close();
    }

    private void write(String uid, int fromHour, int untilHour, String... continues) {
        Instant from = START.plus(Duration.ofHours(fromHour));
        Instant until = START.plus(Duration.ofHours(untilHour));
        Provenance provenance =
                new Provenance(uid, from, List.of(continues), Optional.empty(), false, Optional.empty());
        Point last = new Point(until, List.of(new Mark("track", SlotSet.ALL, new Position("id", 0), until)));
        new JournalFolder(store, uid)
                .write(new JournalFile(
                        1,
                        until,
                        Optional.of(new Writer("shop/orders", ClusterMode.CLUSTER, provenance)),
                        List.of(),
                        Optional.of(from),
                        List.of(),
                        List.of(),
                        List.of(last),
                        List.of()));
    }

    private String choose(String name) {
        return Journals.choose(JournalTime.named(name).orElseThrow(), store).uid();
    }

    @Test
    void theLatestIsThatOfTheHeirAndATimeThatOfTheClusterWhichHadIt() {
        assertThatThrownBy(() -> choose("@Latest")).hasMessageContaining("has no journal");
        write("old", 0, 2);
        write("heir", 3, 5, "old");
        assertThat(choose("@Latest")).isEqualTo("heir");
        assertThat(choose("@2027-01-01T01:00:00Z")).isEqualTo("old");
        assertThatThrownBy(() -> choose("@2027-01-01T02:30:00Z"))
                .hasMessageContainingAll("no journal with that time", "journal_old", "journal_heir");

        write("empty", 6, 7);
        assertThatThrownBy(() -> choose("@Latest"))
                .hasMessageContainingAll("several clusters", "spec.bootstrap.restore.name");
        assertThat(choose("heir@Latest")).isEqualTo("heir");
        List<String> lines = new ArrayList<>();
        Journals.print(store, lines::add);
        assertThat(lines)
                .hasSize(3)
                .anyMatch(line -> line.contains("journal_old") && line.contains("since 2027-01-01T00:00:00Z"));
    }
}
