package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Info;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The section {@code keyspace} of one or more servers. Keys whose TTL has passed count until they are deleted.
 *
 * @param keys their number in each database that has some
 */
record Keyspace(SortedMap<Integer, Long> keys, long withTtl) {
    static Keyspace of(Info info) {
        return sum(List.of(info));
    }

    static Keyspace sum(List<Info> servers) {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        long withTtl = 0;
        try {
            for (Info info : servers) {
                for (Map.Entry<Integer, Long> database : info.keysByDatabase().entrySet()) {
                    if (database.getValue() > 0) {
                        keys.merge(database.getKey(), database.getValue(), Long::sum);
                        withTtl += info.parts("db" + database.getKey()).number("expires", 0);
                    }
                }
            }
        } catch (ProtocolException e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
        return new Keyspace(keys, withTtl);
    }

    long total() {
        return keys.values().stream().mapToLong(Long::longValue).sum();
    }
}
