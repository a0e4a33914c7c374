package com.gomomento.valkey.operator.harness.docs;

import com.gomomento.valkey.operator.harness.scenario.Patience;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** An application that knows one address and one password. It adds numbers to a set, and connects again after each failure. */
final class OldClient implements AutoCloseable {
    private static final int CONNECT_MS = 500;
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(20);

    private final String host;
    private final String password;
    private final Duration timeout;
    private final ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicLong longestPauseNanos = new AtomicLong();
    private volatile long lastAnswerNanos;
    private volatile String lastFailure = "none";
    private volatile boolean closed;
    private long next;

    private OldClient(String host, String password, Duration timeout) {
        this.host = host;
        this.password = password;
        this.timeout = timeout;
    }

    /** Returns a client whose first writes were acknowledged. */
    static OldClient start(String host, String password, Duration timeout) {
        OldClient client = new OldClient(host, password, timeout);
        Thread.ofPlatform().daemon().name("client of " + host).start(client::run);
        client.awaitWrites();
        return client;
    }

    /** Returns the key of its set. */
    String key() {
        return "written-to-" + host;
    }

    List<String> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Returns the longest time between two acknowledged writes. */
    Duration longestPause() {
        return Duration.ofNanos(longestPauseNanos.get());
    }

    void awaitWrites() {
        int wanted = acknowledged.size() + 20;
        Patience.untilNone(
                Duration.ofMinutes(1),
                "writes to " + host,
                () -> acknowledged.size() >= wanted ? List.of() : List.of("the last failure is " + lastFailure));
    }

    @Override
    public void close() {
        closed = true;
    }

    private void run() {
        while (!closed) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, 6379), CONNECT_MS);
                socket.setSoTimeout((int) timeout.toMillis());
                write(socket);
            } catch (IOException e) {
                lastFailure = e.toString();
                Patience.pause(Duration.ofMillis(100));
            }
        }
    }

    private void write(Socket socket) throws IOException {
        BufferedReader replies =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        call(socket, replies, "AUTH " + password, "+OK");
        while (!closed) {
            String number = Long.toString(next++);
            call(socket, replies, "SADD " + key() + " " + number, ":1");
            long now = System.nanoTime();
            if (!acknowledged.isEmpty()) {
                longestPauseNanos.accumulateAndGet(now - lastAnswerNanos, Math::max);
            }
            lastAnswerNanos = now;
            acknowledged.add(number);
            Patience.pause(BETWEEN_WRITES);
        }
    }

    private static void call(Socket socket, BufferedReader replies, String command, String expected)
            throws IOException {
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        String reply = replies.readLine();
        if (!expected.equals(reply)) {
            throw new IOException("the server has answered " + reply);
        }
    }
}
