package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a job queue writes. An append-only file logs most of it as transactions, which a server replays in another way than plain commands.
 */
public final class ApplicationData {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** These are in different shards of a cluster with two or three. */
    private static final List<String> TAGS = List.of("a", "b", "c");

    private static final String LIBRARY = "#!lua name=jobs\nredis.register_function('enqueue', function(keys, args) "
            + "redis.call('lpush', keys[1], args[1]) return redis.call('incr', keys[2]) end)";

    /** A # stands for the hash tag. */
    private static final List<String> WRITES = List.of(
            "SET #plain 1",
            "SET #deleted 1",
            "MSET #weight:x 2 #weight:y 1",
            "MULTI",
            "HSET #job state waiting",
            "ZADD #delayed 5 job",
            "SADD #members x y",
            "DEL #deleted",
            "EXEC",
            "EVAL redis.call('set',KEYS[1],'locked','px',36000000)redis.call('rpush',KEYS[2],'job') 2 #lock #active",
            "FCALL enqueue 2 #queue #count job",
            "SORT #members BY #weight:* STORE #sorted",
            "XADD #events 1-1 job done",
            "XGROUP CREATE #events workers 0",
            "XREADGROUP GROUP workers one STREAMS #events >");

    /** Commands, each with its reply. */
    private static final Map<String, String> READS = new TreeMap<>(Map.of(
            "MGET #plain #deleted #lock #count", "[1, nil, locked, 1]",
            "HGET #job state", "waiting",
            "ZSCORE #delayed job", "5",
            "LRANGE #active 0 -1", "[job]",
            "LRANGE #queue 0 -1", "[job]",
            "LRANGE #sorted 0 -1", "[y, x]",
            "EVAL return(redis.call('pttl',KEYS[1])>0) 1 #lock", "1",
            "XPENDING #events workers", "[1, 1-1, 1-1, [[one, 1]]]"));

    private final ValkeyClusterHandle cluster;

    /** The user of the cluster's handle must have all rights. */
    public ApplicationData(ValkeyClusterHandle cluster) {
        this.cluster = cluster;
    }

    /** Writes all of it, and waits until the replicas have it. */
    public ApplicationData write() {
        try (ClusterClient client = cluster.client()) {
            for (String tag : TAGS) {
                // The server redirects no command that has no key.
                client.call(PATIENCE, tag, "EXISTS", tag);
                client.call(PATIENCE, tag, "FUNCTION", "LOAD", "REPLACE", LIBRARY)
                        .text();
                for (String command : WRITES) {
                    assertThat(call(client, tag, command)).as(command).isNotInstanceOf(Reply.Failure.class);
                }
            }
            client.awaitCopies(PATIENCE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertAll();
        return this;
    }

    /** Checks that the cluster has all of it. */
    public void assertAll() {
        try (ClusterClient client = cluster.client()) {
            for (String tag : TAGS) {
                Map<String, String> found = new TreeMap<>();
                for (String command : READS.keySet()) {
                    found.put(command, call(client, tag, command).words());
                }
                assertThat(found).as("DATA: the keys with the hash tag " + tag).isEqualTo(READS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Reply call(ClusterClient client, String tag, String command) throws IOException {
        return client.call(PATIENCE, tag, command.replace("#", "{" + tag + "}").split(" ", -1));
    }
}
