package com.gomomento.valkey.operator.core.plan.note;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The defaults of the directives that applications and administrators change on a running server, as {@code CONFIG GET} reports them. The
 * operator gives only {@code min-replicas-to-write} another value for long, and they are the same in all supported releases.
 */
public final class Defaults {

    public static final Map<String, String> VALUES = """
            active-expire-effort 1
            activedefrag no
            activerehashing yes
            busy-reply-threshold 5000
            client-query-buffer-limit 1073741824
            extended-redis-compatibility no
            hash-max-listpack-entries 512
            hash-max-listpack-value 64
            hll-sparse-max-bytes 3000
            hz 10
            latency-monitor-threshold 0
            lazyfree-lazy-eviction yes
            lazyfree-lazy-expire yes
            lazyfree-lazy-server-del yes
            lazyfree-lazy-user-del yes
            lazyfree-lazy-user-flush yes
            lfu-decay-time 1
            lfu-log-factor 10
            list-compress-depth 0
            list-max-listpack-size -2
            loglevel notice
            maxmemory-eviction-tenacity 10
            maxmemory-policy noeviction
            maxmemory-samples 5
            min-replicas-max-lag 10
            min-replicas-to-write 0
            notify-keyspace-events
            set-max-intset-entries 512
            set-max-listpack-entries 128
            set-max-listpack-value 64
            slowlog-log-slower-than 10000
            slowlog-max-len 128
            stop-writes-on-bgsave-error yes
            stream-node-max-bytes 4096
            stream-node-max-entries 100
            tcp-keepalive 300
            timeout 0
            tracking-table-max-keys 1000000
            zset-max-listpack-entries 128
            zset-max-listpack-value 64
            """.lines()
            .map(row -> row.split(" ", 2))
            .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row.length > 1 ? row[1] : ""));

    private Defaults() {}
}
