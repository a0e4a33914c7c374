package com.gomomento.valkey.operator.harness.scenario.backups;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A cluster with {@code spec.backup.continuous}, as its user sees it. */
record Journaled(Backups backups, ValkeyClusterHandle cluster) {

    /** Returns its {@code spec.backup}. The schedule is never due in a test. */
    static Map<String, Object> backup(Map<String, Object> store) {
        return Map.of("store", store, "continuous", true, "schedule", "0 3 29 2 *", "retention", Map.of("count", 2));
    }

    /** Returns the {@code spec.bootstrap} of its standby. */
    static Map<String, Object> following(Map<String, Object> store) {
        return Map.of("restore", Map.of("store", store, "follow", true));
    }

    static void promote(ValkeyClusterHandle standby) {
        standby.patch(Map.of("bootstrap", Map.of("restore", Map.of("follow", false))));
    }

    String status(String field) {
        return backups.status(cluster, "backup.continuous." + field);
    }

    /** Waits until the store has the writes up to now, and returns that time. A client must go on writing. */
    Instant awaitNow() {
        return awaitNow(cluster, "backup.continuous.until");
    }

    /** The same for a standby. */
    void awaitNow(ValkeyClusterHandle standby) {
        awaitNow(standby, "restore.reached");
    }

    private Instant awaitNow(ValkeyClusterHandle which, String field) {
        Instant now = Instant.now();
        Patience.untilNone(Backups.LIMIT, field + " of " + which.name() + " to pass " + now, () -> {
            String time = backups.status(which, field);
            return !time.isEmpty() && Instant.parse(time).isAfter(now)
                    ? List.of()
                    : List.of(backups.status(which, field.substring(0, field.indexOf('.'))));
        });
        return now;
    }
}
