package com.gomomento.valkey.operator.harness.scenario;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/** A faulty client of one server. It needs only the rights of an application, and tries again when it loses its connection. */
public final class RudeClient implements AutoCloseable {

    /** What it does. */
    public enum Habit {
        /** It asks for 2 GB in one pipeline, and then for as much in one command. */
        READS_TOO_MUCH,
        /** It subscribes and monitors, and reads nothing while up to 100 MB of messages are published a second. */
        NEVER_READS,
        /** It does the same while messages are published at full speed. Valkey can't protect a small sharded server from that. */
        FLOODS,
        /** It begins a request that never ends, and asks for a string of 400 MB. */
        SENDS_TOO_MUCH,
        /** It begins a request of short words that never ends, like a {@code DEL} of millions of keys. */
        SENDS_MANY_WORDS,
        /** It watches ever more keys. */
        WATCHES,
        /** It queues ever more commands in a transaction. */
        QUEUES,
        /** It takes every connection that it gets, and keeps it. */
        LEAKS_CONNECTIONS,
        READS_FOR_EVER,
        WRITES_FOR_EVER;

        /** True if it blocks its server with a script. */
        public boolean isScript() {
            return this == READS_FOR_EVER || this == WRITES_FOR_EVER;
        }
    }

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String VALUE = "v".repeat(20_000);
    private static final int READS = 100_000;
    private static final int CONNECTIONS_AT_ONCE = 1_200;

    private final String host;
    private final Door door;
    private final Deque<RespConnection> open = new ConcurrentLinkedDeque<>();
    private final Thread thread;
    private volatile boolean closed;

    /** Begins at once. A script is sent only once, because the next primary would get it, too. */
    public RudeClient(Habit habit, String host, Door door) {
        this.host = host;
        this.door = door;
        this.thread = Thread.ofPlatform().daemon().start(() -> {
            while (!closed) {
                try {
                    misbehave(habit);
                    if (habit.isScript()) {
                        return;
                    }
                } catch (IOException e) {
                    // The server has defended itself, or is not there.
                }
                Patience.pause(PAUSE);
                if (habit != Habit.LEAKS_CONNECTIONS) {
                    closeAll();
                }
            }
        });
    }

    private void misbehave(Habit habit) throws IOException {
        switch (habit) {
            case READS_TOO_MUCH -> {
                RespConnection connection = connect();
                String key = ownKey(connection);
                connect()
                        .send(List.of(Stream.concat(Stream.of("MGET"), Collections.nCopies(READS, key).stream())
                                .toList()));
                connection.pipeline(Collections.nCopies(READS, List.of("GET", key)));
            }
            case NEVER_READS, FLOODS -> {
                connect().send(List.of(List.of("SUBSCRIBE", "rude")));
                connect().send(List.of(List.of("MONITOR")));
                RespConnection publisher = connect();
                for (int round = 0; round < 500 && !closed; round++) {
                    publisher.pipeline(Collections.nCopies(50, List.of("PUBLISH", "rude", VALUE)));
                    if (habit == Habit.NEVER_READS) {
                        Patience.pause(Duration.ofMillis(10));
                    }
                }
            }
            case SENDS_TOO_MUCH -> {
                RespConnection connection = connect();
                connection.call("SETRANGE", ownKey(connection), "400000000", "x");
                sendWithoutEnd(connection, VALUE);
            }
            case SENDS_MANY_WORDS -> sendWithoutEnd(connect(), "session:123456789012");
            case WATCHES -> {
                RespConnection connection = connect();
                String key = ownKey(connection);
                for (int i = 0; !closed; i++) {
                    connection.call("WATCH", key + i);
                }
            }
            case QUEUES -> {
                RespConnection connection = connect();
                List<String> write = List.of("SET", ownKey(connection), VALUE);
                connection.call("MULTI");
                while (!closed) {
                    connection.pipeline(Collections.nCopies(50, write));
                }
            }
            case LEAKS_CONNECTIONS -> leak();
            case READS_FOR_EVER -> script("redis.call('GET', KEYS[1])");
            case WRITES_FOR_EVER -> script("redis.call('SET', KEYS[1], 'of the script')");
        }
    }

    private void sendWithoutEnd(RespConnection connection, String word) throws IOException {
        String words = ("$" + word.length() + "\r\n" + word + "\r\n").repeat(VALUE.length() / word.length());
        connection.sendText("*100000000\r\n");
        while (!closed) {
            connection.sendText(words);
        }
    }

    private void script(String first) throws IOException {
        RespConnection connection = connect();
        connection.send(List.of(List.of("EVAL", first + " while true do end", "1", ownKey(connection))));
    }

    /** Takes connections until the server refuses one. */
    private void leak() throws IOException {
        while (!closed) {
            RespConnection connection = RespConnection.open(host, door, PATIENCE);
            open.add(connection);
            if (connection.call("PING") instanceof Reply.Failure) {
                open.removeLast();
                connection.close();
                return;
            }
            // A small server closes fast floods of connections, and the test would run out of file descriptors.
            if (open.size() > CONNECTIONS_AT_ONCE) {
                Patience.pause(Duration.ofMillis(10));
            }
        }
    }

    private RespConnection connect() throws IOException {
        RespConnection connection = RespConnection.open(host, door, PATIENCE);
        open.add(connection);
        return connection;
    }

    /** Writes a key in a slot of this server, and returns it. */
    private static String ownKey(RespConnection connection) throws IOException {
        for (int tag = 0; tag < 100; tag++) {
            String key = "rude:{" + tag + "}";
            if (connection.call("SET", key, VALUE, "EX", "600").equals(new Reply.Text("OK"))) {
                return key;
            }
        }
        throw new IOException("the server takes no write");
    }

    private void closeAll() {
        for (RespConnection connection = open.poll(); connection != null; connection = open.poll()) {
            connection.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        Patience.until(Duration.ofMinutes(1), "the rude client to end", () -> {
            closeAll();
            return !thread.isAlive();
        });
        closeAll();
    }
}
