package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The open connections: one for each IP and port, and more for {@link Lanes}. A failed connection is replaced at its
 * next use. Connections are closed after some time without use. If there are too many, the longest unused one is
 * closed.
 */
final class Connections implements AutoCloseable {

    /**
     * How many knocks may run at once. Each needs a file descriptor, and a knock at a dead machine holds it for the
     * whole time limit. Knocks have a high limit of their own, so that a live server doesn't wait for the dead ones.
     */
    private static final int KNOCKS_AT_ONCE = 1024;

    private final GlideValkeyPort.Settings settings;
    private final LongSupplier nanoClock;
    private final Map<Address, AdminConnection> open = new ConcurrentHashMap<>();
    private final Map<ClusterKey, Set<String>> kept = new ConcurrentHashMap<>();
    private final Semaphore knocks = new Semaphore(KNOCKS_AT_ONCE);
    private final Semaphore openings;

    Connections(GlideValkeyPort.Settings settings, LongSupplier nanoClock) {
        this.settings = settings;
        this.nanoClock = nanoClock;
        this.openings = new Semaphore(settings.openingsAtOnce());
    }

    /** The key of a connection. Lane 0 is for all commands; {@link Lanes} also uses the others. */
    private record Address(String ip, int port, int lane) {}

    /**
     * Returns the connection to a target, and opens one if needed.
     *
     * @throws NoAnswer if the server can't be reached or refuses the login; then no GLIDE client is created
     */
    AdminConnection to(Target target) throws NoAnswer {
        return to(target, 0);
    }

    /** Like {@link #to(Target)}. Each lane has its own connection. */
    AdminConnection to(Target target, int lane) throws NoAnswer {
        Address address = new Address(target.ip(), target.port(), lane);
        AdminConnection known = open.get(address);
        if (known != null && known.serves(target.password())) {
            known.touch(nanoClock.getAsLong());
            return known;
        }
        AdminConnection fresh = connect(target);
        // Another thread may have connected in the meantime and may already use its connection.
        AdminConnection chosen = open.merge(
                address,
                fresh,
                (current, mine) -> current.serves(target.password()) ? current : replace(current, mine));
        if (chosen != fresh) {
            fresh.close();
        }
        closeSurplus();
        return chosen;
    }

    private static AdminConnection replace(AdminConnection current, AdminConnection fresh) {
        current.close();
        return fresh;
    }

    /**
     * Asks questions that change nothing. If an older connection gives no answer, asks once more on a new one. The
     * server may have been restarted, which GLIDE notices late.
     *
     * <p>The second attempt begins with a knock. It tells a frozen server from a missing one, and the attempt ends
     * there for both.
     */
    List<Reply> ask(Target target, List<List<String>> questions) throws NoAnswer {
        return ask(target, connection -> connection.ask(questions, settings.observe()));
    }

    /** Questions that depend on what is known of the server. */
    interface Questions {
        List<Reply> ask(AdminConnection connection) throws NoAnswer;
    }

    /** Like {@link #ask(Target, List)}. */
    List<Reply> ask(Target target, Questions questions) throws NoAnswer {
        AdminConnection connection = to(target);
        try {
            return questions.ask(connection);
        } catch (NoAnswer e) {
            if (!connection.proven()) {
                throw e;
            }
            return questions.ask(to(target));
        }
    }

    private AdminConnection connect(Target target) throws NoAnswer {
        takeTurn(knocks);
        Optional<Unreachable> refusal;
        try {
            if (target.tls().isPresent()) {
                return new AdminConnection(
                        TlsLink.open(target, settings.observe()), target.password(), nanoClock.getAsLong());
            }
            refusal = SocketProbe.knock(target, settings.knock());
        } finally {
            knocks.release();
        }
        if (refusal.isPresent()) {
            throw new NoAnswer(refusal.get());
        }
        takeTurn(openings);
        try {
            return new AdminConnection(GlideLink.open(target), target.password(), nanoClock.getAsLong());
        } finally {
            openings.release();
        }
    }

    private void takeTurn(Semaphore turns) throws NoAnswer {
        try {
            if (!turns.tryAcquire(settings.observe().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new NoAnswer(
                        Reason.OTHER,
                        "too many other connections were being opened for "
                                + settings.observe().toMillis() + " ms");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswer(Reason.OTHER, "interrupted while waiting to connect");
        }
    }

    /** Closes the connections that have been unused for {@link GlideValkeyPort.Settings#idle}. */
    void closeIdle() {
        long now = nanoClock.getAsLong();
        long idle = settings.idle().toNanos();
        open.forEach((address, connection) -> {
            if (now - connection.lastUse() > idle && open.remove(address, connection)) {
                connection.close();
            }
        });
    }

    /** Closes the connections to those addresses that a cluster has given up since the last call. */
    void keep(ClusterKey cluster, Set<String> ips) {
        Set<String> before = ips.isEmpty() ? kept.remove(cluster) : kept.put(cluster, ips);
        if (before == null || ips.containsAll(before)) {
            return;
        }
        open.forEach((address, connection) -> {
            if (before.contains(address.ip()) && !ips.contains(address.ip()) && open.remove(address, connection)) {
                connection.close();
            }
        });
    }

    private void closeSurplus() {
        int surplus = open.size() - settings.connections();
        if (surplus <= 0) {
            return;
        }
        List<Map.Entry<Address, AdminConnection>> oldestFirst = new ArrayList<>(open.entrySet());
        oldestFirst.sort(Comparator.comparingLong(entry -> entry.getValue().lastUse()));
        oldestFirst.stream().limit(surplus).forEach(entry -> {
            if (open.remove(entry.getKey(), entry.getValue())) {
                entry.getValue().close();
            }
        });
    }

    /** The number of open connections. */
    int size() {
        return open.size();
    }

    @Override
    public void close() {
        open.values().forEach(AdminConnection::close);
        open.clear();
    }
}
