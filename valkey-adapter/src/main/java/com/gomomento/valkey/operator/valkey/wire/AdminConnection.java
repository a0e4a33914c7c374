package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A connection to one server as the operator's own user. After its first failure it is closed for good. */
public final class AdminConnection implements AutoCloseable {

    private final Link link;
    private final SecretText password;
    private final Supplier<NamespaceShares.Share> share;
    private final Semaphore turn = new Semaphore(1, true);
    private final AtomicBoolean finished = new AtomicBoolean();
    private volatile boolean proven;
    private volatile boolean listsMigrations;
    private volatile long lastUse;

    AdminConnection(Link link, SecretText password, Supplier<NamespaceShares.Share> share, long nanoTime) {
        this.share = share;
        this.link = link;
        this.password = password;
        this.lastUse = nanoTime;
    }

    /**
     * Sends all commands in one round trip.
     *
     * @param limit for the round trip
     * @return one reply for each command, in the same order
     * @throws NoAnswer if no answer came in time. The commands may have been run
     */
    public List<Reply> ask(List<List<String>> commands, Duration limit) throws NoAnswer {
        return ask(commands, limit, StandardCharsets.UTF_8);
    }

    /**
     * Like {@link #ask(List, Duration)}, for words that may not be text, for instance keys.
     *
     * @param charset of the commands and the replies; ISO 8859-1 turns each byte into one character
     */
    public List<Reply> ask(List<List<String>> commands, Duration limit, Charset charset) throws NoAnswer {
        long end = System.nanoTime() + limit.toNanos();
        boolean waited = awaitTurn(limit);
        Duration rest =
                waited ? Duration.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime()))) : limit;
        try (ReplyBudget budget = new ReplyBudget(commands, share.get(), rest)) {
            List<Reply> replies = link.ask(commands, budget, rest, charset);
            proven = true;
            return replies;
        } catch (NoAnswer e) {
            close();
            throw e;
        } finally {
            turn.release();
        }
    }

    /** Returns true if another round trip had to end first. That round trip has its own limit, so a timeout here leaves the connection open. */
    private boolean awaitTurn(Duration limit) throws NoAnswer {
        try {
            if (turn.tryAcquire(0, TimeUnit.SECONDS)) {
                return false;
            }
            if (turn.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                return true;
            }
            throw NoAnswer.late(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswer(Unreachable.Reason.OTHER, "interrupted while waiting for an answer");
        }
    }

    /** True if the connection is open and logged in with this password. */
    boolean serves(SecretText wanted) {
        return !finished.get() && link.isOpen() && password.equals(wanted);
    }

    /** True if the server has answered on this connection before. */
    boolean proven() {
        return proven;
    }

    /** True once the server is known to have {@code CLUSTER GETSLOTMIGRATIONS}. */
    public boolean listsMigrations() {
        return listsMigrations;
    }

    public void noteThatItListsMigrations() {
        listsMigrations = true;
    }

    /** Records a use at this time. */
    void touch(long nanoTime) {
        lastUse = nanoTime;
    }

    /** The time of the last use, as given to {@link #touch}. */
    long lastUse() {
        return lastUse;
    }

    @Override
    public void close() {
        if (finished.compareAndSet(false, true)) {
            link.close();
        }
    }
}
