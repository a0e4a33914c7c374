package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** A client without cluster support that appends numbers to a list through the Service, and connects again when it has to. */
public final class PlainWriter implements AutoCloseable {

    private static final String LIST = "numbers";

    private final Standalone target;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    /** Starts to write at once. */
    public PlainWriter(Standalone target) {
        this.target = target;
        this.thread = Thread.ofPlatform().daemon().start(this::run);
    }

    private void run() {
        long number = 0;
        while (!stopped) {
            try (RespConnection connection = target.connect(target.host("primary"))) {
                while (!stopped) {
                    number++;
                    write(connection, Long.toString(number));
                    Patience.pause(Duration.ofMillis(5));
                }
            } catch (IOException e) {
                // The write may have been applied or not, and nobody was told that it was.
                Patience.pause(Duration.ofMillis(20));
            }
        }
    }

    private synchronized void write(RespConnection connection, String number) throws IOException {
        // Servers write these two to their files in another form than they send them to their replicas.
        succeeds(
                connection.call("EVAL", "redis.call('incr', KEYS[1]) redis.call('publish', 'done', 'x')", "1", "jobs"));
        succeeds(connection.call("SET", "result", number, "EX", "3600"));
        if (succeeds(connection.call("RPUSH", LIST, number))) {
            acknowledged.add(number);
        }
    }

    private boolean succeeds(Reply reply) {
        if (reply instanceof Reply.Failure(String error)) {
            errors.add(error);
            return false;
        }
        return true;
    }

    /** Does something while no write is under way. A primary that is killed in the middle of one may have it alone. */
    public synchronized void betweenTwoWrites(Runnable deed) {
        deed.run();
    }

    /** Waits for one more write. Then checks that the primary has every acknowledged one, and that no server answered with an error. */
    public void assertNothingLost() {
        int before = acknowledged.size();
        Patience.until(Standalone.LIMIT, "another write", () -> acknowledged.size() > before);
        Set<String> missing = new TreeSet<>(acknowledged);
        ((Reply.Items) target.call(target.host("primary"), "LRANGE", LIST, "0", "-1"))
                .values()
                .forEach(value -> missing.remove(value.text()));
        assertThat(missing).as("acknowledged writes that are gone").isEmpty();
        assertThat(errors).as("errors, such as READONLY, on which workers exit").isEmpty();
    }

    @Override
    public void close() {
        stopped = true;
        Patience.until(Standalone.LIMIT, "the writer to stop", () -> !thread.isAlive());
    }
}
