package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.wire.Info;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Detects writes on the source by the INFO of its primaries. The replication offset is of no use, because it stands still without replicas. */
record WriteCounters(List<Info> servers) {
    private static final String CHANGES = "rdb_changes_since_last_save";

    /** A save sets the counter of changes back. */
    private static final List<String> RESETS = List.of("rdb_last_save_time", "rdb_saves");

    /** The result of comparing two readings. The constants are ordered from the best result to the worst. */
    enum Verdict {
        UNCHANGED,
        /** The source doesn't count its changes. */
        UNCOUNTED,
        /** The counter was reset between the readings. */
        RESET,
        CHANGED
    }

    long evictedKeys() {
        return servers.stream()
                .flatMap(info -> info.find("evicted_keys").stream())
                .filter(text -> text.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .sum();
    }

    Verdict since(WriteCounters earlier) {
        return IntStream.range(0, servers.size())
                .mapToObj(i -> compare(earlier.servers.get(i), servers.get(i)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Verdict compare(Info earlier, Info now) {
        Predicate<String> differs = field -> !earlier.find(field).equals(now.find(field));
        if (differs.test("run_id") || differs.test("evicted_keys")) {
            return Verdict.CHANGED;
        }
        if (now.find(CHANGES).isEmpty() || now.find("rdb_last_save_time").isEmpty()) {
            return Verdict.UNCOUNTED;
        }
        if (RESETS.stream().anyMatch(differs)) {
            return Verdict.RESET;
        }
        return differs.test(CHANGES) ? Verdict.CHANGED : Verdict.UNCHANGED;
    }
}
