package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.NamespaceShares.Resource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * The open connections: one for each IP and port, and more for the lanes of a key-by-key migration. A failed connection is replaced at its
 * next use. Connections are closed after some time without use. If there are too many, the longest unused one is
 * closed.
 */
public final class Connections implements AutoCloseable {

    private final Limits limits;
    private final LongSupplier nanoClock;
    private final boolean glide;
    private final String user;
    private final Map<Address, AdminConnection> open;
    private final Map<ClusterKey, Set<String>> kept;
    private final NamespaceShares shares;
    private final Semaphore openings;

    /** Creates connections with GLIDE, whose library must be loaded then, or with plain sockets. */
    public Connections(Limits limits, boolean glide, String user, LongSupplier nanoClock) {
        this.user = user;
        this.limits = limits;
        this.glide = glide;
        this.nanoClock = nanoClock;
        this.open = new ConcurrentHashMap<>();
        this.kept = new ConcurrentHashMap<>();
        this.shares = new NamespaceShares();
        this.openings = new Semaphore(limits.openingsAtOnce());
    }

    private Connections(Connections all) {
        this.limits = all.limits;
        this.glide = false;
        this.user = all.user;
        this.nanoClock = all.nanoClock;
        this.open = all.open;
        this.kept = all.kept;
        this.shares = all.shares;
        this.openings = all.openings;
    }

    /** The key of a connection. Lane 0 is for all commands; a key-by-key migration also uses the others. */
    private record Address(String ip, int port, int lane, boolean glide) {}

    /** Returns a view that uses only plain sockets. They count against the same limits, and are closed with the others. */
    public Connections sockets() {
        return new Connections(this);
    }

    /**
     * Returns the connection to a target, and opens one if needed.
     *
     * @throws NoAnswer if the server can't be reached or refuses the login
     */
    public AdminConnection to(Target target) throws NoAnswer {
        return to(target, 0);
    }

    /** Like {@link #to(Target)}. Each lane has its own connection. */
    public AdminConnection to(Target target, int lane) throws NoAnswer {
        Address address = new Address(target.ip(), target.port(), lane, glide);
        AdminConnection known = open.get(address);
        if (known != null && known.serves(target.password())) {
            known.touch(nanoClock.getAsLong());
            return known;
        }
        AdminConnection fresh = connect(target, glide);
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

    /** Opens a plain socket that nobody else uses. The caller closes it. */
    public AdminConnection own(Target target) throws NoAnswer {
        return connect(target, false);
    }

    private static AdminConnection replace(AdminConnection current, AdminConnection fresh) {
        current.close();
        return fresh;
    }

    /**
     * Asks questions that change nothing. If an older connection gives no answer, asks once more on a new one. The
     * server may have been restarted unnoticed. A reply that was too large is not asked for again.
     *
     * <p>The second attempt begins with {@link SocketProbe#knock}. That tells a frozen server from a missing one, and the attempt ends there for
     * both.
     */
    public List<Reply> ask(Target target, List<List<String>> questions) throws NoAnswer {
        return ask(target, connection -> connection.ask(questions, limits.observe()));
    }

    /** Questions that depend on what is known of the server. */
    public interface Questions {
        List<Reply> ask(AdminConnection connection) throws NoAnswer;
    }

    /** Like {@link #ask(Target, List)}. */
    public List<Reply> ask(Target target, Questions questions) throws NoAnswer {
        AdminConnection connection = to(target);
        try {
            return questions.ask(connection);
        } catch (NoAnswer e) {
            if (!connection.proven() || e.oversized().isPresent()) {
                throw e;
            }
            return questions.ask(to(target));
        }
    }

    /** Returns the user as which all connections log in. */
    public String user() {
        return user;
    }

    /** Returns the share of the namespace that has this server. */
    public NamespaceShares.Share share(Target target) {
        return shares.of(target.ip());
    }

    /** Wraps a link in a connection. The connection is not added to the pool. */
    public AdminConnection adopt(Link link, Target target) {
        return new AdminConnection(link, target.password(), () -> share(target), nanoClock.getAsLong());
    }

    private AdminConnection connect(Target target, boolean withGlide) throws NoAnswer {
        try (NamespaceShares.Loan _ =
                share(target).take(Resource.KNOCKS, 1, limits.observe()).orElseThrow(this::crowded)) {
            SocketLink loggedIn = target.tls().isPresent()
                    ? SocketLink.withTls(target, user, share(target), limits.observe())
                    : plain(target);
            return adopt(withGlide ? handToGlide(loggedIn, target) : loggedIn, target);
        }
    }

    private SocketLink plain(Target target) throws NoAnswer {
        RespSocket socket = new RespSocket(target);
        try {
            Optional<Unreachable> refusal = ServerIdentity.doubt(target, limits.knock())
                    .or(() -> SocketProbe.knock(target, user, socket, limits.knock()));
            if (refusal.isPresent()) {
                socket.close();
                throw new NoAnswer(refusal.get());
            }
            return new SocketLink(socket, target.password());
        } catch (IOException e) {
            socket.close();
            throw NoAnswer.of(e);
        }
    }

    private Link handToGlide(SocketLink loggedIn, Target target) throws NoAnswer {
        try {
            awaitOpening();
            try {
                return GlideLink.open(target, loggedIn.socket());
            } finally {
                openings.release();
            }
        } catch (NoAnswer e) {
            loggedIn.close();
            throw e;
        }
    }

    private NoAnswer crowded() {
        return NoAnswer.outOfTime(
                Reason.OTHER,
                "too many other connections were being opened for "
                        + limits.observe().toMillis() + " ms");
    }

    private void awaitOpening() throws NoAnswer {
        try {
            if (!openings.tryAcquire(limits.observe().toMillis(), TimeUnit.MILLISECONDS)) {
                throw crowded();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswer(Reason.OTHER, "interrupted while waiting to connect");
        }
    }

    /** Closes the connections that have been unused for {@link Limits#idle}. */
    public void closeIdle() {
        long now = nanoClock.getAsLong();
        long idle = limits.idle().toNanos();
        closeIf((_, connection) -> now - connection.lastUse() > idle);
    }

    /** Closes the connections to those addresses that a cluster has given up since the last call. */
    public void keep(ClusterKey cluster, Set<String> ips) {
        Set<String> known = ips.isEmpty() ? kept.remove(cluster) : kept.put(cluster, ips);
        Set<String> before = Objects.requireNonNullElse(known, Set.of());
        if (!ips.equals(before)) {
            shares.assign(cluster.namespace(), before, ips);
        }
        if (!ips.containsAll(before)) {
            closeIf((address, _) -> before.contains(address.ip()) && !ips.contains(address.ip()));
        }
    }

    private void closeIf(BiPredicate<Address, AdminConnection> unwanted) {
        open.forEach((address, connection) -> {
            if (unwanted.test(address, connection) && open.remove(address, connection)) {
                connection.close();
            }
        });
    }

    private void closeSurplus() {
        int surplus = open.size() - limits.connections();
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
    public int size() {
        return open.size();
    }

    @Override
    public void close() {
        open.values().forEach(AdminConnection::close);
        open.clear();
    }
}
