package com.gomomento.valkey.operator.valkey.failover;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.FailoverPort.HangUp;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.RespSocket;
import com.gomomento.valkey.operator.valkey.wire.ServerIdentity;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Idle connections to primaries, each on a virtual thread that waits until it is closed. When a server's process ends, for any reason, its
 * connections close at once.
 *
 * <p>Only an orderly close (FIN) is reported, because that is how the kernel closes an idle connection. A reset comes from the network.
 *
 * <p>A watched connection is also reported if the kernel's probe or a {@code PING} gets no answer, or if it can't be opened in time.
 *
 * <p>These are plain sockets, because GLIDE reconnects silently.
 */
public final class HeldConnections implements AutoCloseable {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LAST_PAUSE = Duration.ofSeconds(5);

    /** A connection that lasted this long was a good one, so the next one is opened without a pause. */
    private static final Duration GOOD = Duration.ofSeconds(1);

    private static final Duration CONNECT = Duration.ofSeconds(1);

    /** A server answers a login or a PING with fewer bytes. A connection that receives more is closed. */
    private static final int LONGEST_ANSWER = 1024;

    private static final int USUAL_ANSWER = 16;

    /** The caller waits this long at most for new connections. Otherwise a restart would open thousands at once, and all would be late. */
    private static final Duration OPENING = Duration.ofMillis(100);

    /** Servers with the directive {@code timeout}, and some firewalls, close an idle connection. */
    private static final Duration PING = Duration.ofSeconds(20);

    /** A {@code PING} stops the kernel's probes until it is answered. So it is sent just after their second round, and does not delay their report. */
    private static final Duration FREQUENT_PING = Duration.ofMillis(2_250);

    /** So many connections send their pings at the same moment, because waking up costs the operator more than a ping does. */
    private static final int PINGS_TOGETHER = 50;

    private static final Duration BETWEEN_GROUPS = Duration.ofMillis(250);

    private final Map<ClusterKey, Map<Address, Connection>> clusters = new HashMap<>();
    private final BiConsumer<ClusterKey, Runnable> onHangUp;
    private final String user;
    private final LongFunction<Duration> untilLogin;
    private boolean closed;
    private long opened;

    public HeldConnections(String user, BiConsumer<ClusterKey, Runnable> onHangUp) {
        this(user, onHangUp, new LoginPace(System.nanoTime(), PING)::delay);
    }

    HeldConnections(String user, BiConsumer<ClusterKey, Runnable> onHangUp, LongFunction<Duration> untilLogin) {
        this.user = user;
        this.untilLogin = untilLogin;
        this.onHangUp = onHangUp;
    }

    private record Address(NodeName name, String ip, int port) {}

    /** See {@link com.gomomento.valkey.operator.core.port.FailoverPort#hold}. */
    void hold(
            ClusterKey cluster,
            List<Target> servers,
            Function<NodeName, HangUp> hungUp,
            Optional<SilencePort.Watch> watch) {
        long end = System.nanoTime() + OPENING.toNanos();
        try {
            for (Connection connection : change(cluster, servers, hungUp, watch)) {
                var _ = connection.tried.await(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the cluster's connections after the change. */
    private synchronized List<Connection> change(
            ClusterKey cluster,
            List<Target> servers,
            Function<NodeName, HangUp> hungUp,
            Optional<SilencePort.Watch> watch) {
        if (closed) {
            return List.of();
        }

        Map<Address, Connection> connections = clusters.computeIfAbsent(cluster, _ -> new HashMap<>());
        Map<Address, Target> wanted = servers.stream()
                .collect(Collectors.toMap(
                        server -> new Address(server.name(), server.ip(), server.port()), Function.identity()));
        connections.entrySet().removeIf(entry -> {
            boolean surplus = !wanted.containsKey(entry.getKey())
                    || !entry.getValue().thread.isAlive()
                    || !entry.getValue().isWatchedAs(watch);
            if (surplus) {
                entry.getValue().release();
            }
            return surplus;
        });
        wanted.forEach((address, target) -> {
            Runnable report = () -> onHangUp.accept(cluster, () -> report(hungUp.apply(target.name())));
            connections
                    .computeIfAbsent(address, _ -> new Connection(target, report, watch))
                    .update(target, report, watch);
        });
        if (connections.isEmpty()) {
            clusters.remove(cluster);
        }
        return List.copyOf(connections.values());
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Map<Address, Connection> connections : clusters.values()) {
            for (Connection connection : connections.values()) {
                connection.release();
                connection.thread.interrupt();
            }
        }
        clusters.clear();
    }

    /** Returns the time until the next moment of this connection's group. {@code now} is of {@link System#nanoTime}. */
    static Duration untilFrequentPing(long connection, long now) {
        long moment = connection / PINGS_TOGETHER * BETWEEN_GROUPS.toNanos();
        // A timer may end a little early, and its ping must not be followed by a second one.
        long soonest = BETWEEN_GROUPS.toNanos();
        return Duration.ofNanos(soonest + Math.floorMod(moment - now - soonest, FREQUENT_PING.toNanos()));
    }

    private static void report(HangUp hangUp) {
        try {
            for (Optional<Duration> again = hangUp.step(); again.isPresent(); again = hangUp.step()) {
                Thread.sleep(again.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Connection {
        private final long number = opened++;
        private volatile Target target;
        private final CountDownLatch tried = new CountDownLatch(1);
        private final Thread thread;

        private volatile RespSocket socket;
        private volatile Runnable report;
        private volatile Optional<SilencePort.Watch> watch;
        private volatile boolean released;

        Connection(Target target, Runnable report, Optional<SilencePort.Watch> watch) {
            this.watch = watch;
            this.target = target;
            this.report = report;
            this.socket = new RespSocket(target);
            this.thread = Thread.ofVirtual().name("lifeline " + target.name()).start(this::run);
        }

        /** False if the socket would need other settings. */
        boolean isWatchedAs(Optional<SilencePort.Watch> wanted) {
            return watch.map(SilencePort.Watch::pings).equals(wanted.map(SilencePort.Watch::pings));
        }

        private void reportSilence() {
            if (!released) {
                watch.ifPresent(watching -> watching.silent().accept(target.name()));
            }
        }

        void update(Target newTarget, Runnable newReport, Optional<SilencePort.Watch> newWatch) {
            watch = newWatch;
            target = newTarget;
            report = newReport;
        }

        /** Closes the connection. If an earlier close is still being handled, that goes on. */
        void release() {
            released = true;
            socket.close();
        }

        private void run() {
            Duration pause = Duration.ZERO;
            try {
                while (!released) {
                    Thread.sleep(pause);
                    long begin = System.nanoTime();
                    boolean ended = hold();
                    boolean good = System.nanoTime() - begin > GOOD.toNanos();
                    if (ended && !released) {
                        report.run();
                    }
                    pause = good ? Duration.ZERO : next(pause);
                }
            } catch (InterruptedException e) {
                // close() interrupts this thread.
                return;
            }
        }

        private static Duration next(Duration pause) {
            Duration doubled = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
            return doubled.compareTo(LAST_PAUSE) < 0 ? doubled : LAST_PAUSE;
        }

        /** Connects, and returns true when the server has closed the connection. Returns false if there was none, or if it broke. */
        private boolean hold() {
            Target server = target;
            try (RespSocket mine = new RespSocket(server)) {
                socket = mine;
                if (released) {
                    return false;
                }
                mine.dial(CONNECT);
                if (watch.isPresent()) {
                    mine.probeEachSecond();
                }
                Duration delay = untilLogin.apply(System.nanoTime());
                if (delay.isPositive()) {
                    tried.countDown();
                    if (mine.endsWithin(delay)) {
                        return true;
                    }
                }

                // Logs in, so that administrators see whose connection this is. It also works without a login.
                if (ServerIdentity.doubt(server, CONNECT).isEmpty()) {
                    mine.send(mine.introduction(user));
                }
                tried.countDown();
                return awaitEnd(mine);
            } catch (IOException e) {
                tried.countDown();
                // The kernel reports a probe without an answer in the words of an ordinary socket error.
                if (e instanceof SocketTimeoutException
                        || String.valueOf(e.getMessage()).contains("timed out")) {
                    reportSilence();
                }
                return false;
            }
        }

        private boolean awaitEnd(RespSocket connection) throws IOException {
            boolean often = watch.filter(SilencePort.Watch::pings).isPresent();
            byte[] answer = new byte[USUAL_ANSWER];
            boolean asked = false;
            for (int left = LONGEST_ANSWER; left > 0; ) {
                Duration idle = often ? untilFrequentPing(number, System.nanoTime()) : PING;
                connection.waitAtMost(asked ? SilencePort.REPORTED_AFTER : idle);
                try {
                    int count = connection.channel().getInputStream().read(answer);
                    if (count < 0) {
                        return true;
                    }
                    left -= count;
                    asked = false;
                } catch (SocketTimeoutException e) {
                    if (asked) {
                        reportSilence();
                    } else {
                        connection.send(List.of(List.of("PING")));
                        left = LONGEST_ANSWER;
                    }
                    asked = !asked;
                }
            }
            return false;
        }
    }
}
