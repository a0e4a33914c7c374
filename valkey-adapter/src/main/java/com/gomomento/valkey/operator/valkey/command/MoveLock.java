package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.valkey.command.SlotMove.Stopped;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.wire.AdminConnection;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Lets one call at a time move slots key by key from or to a server. {@code SETSLOT} checks nearly nothing. Two operators could otherwise
 * send the keys of one slot to two targets, or tell a server of a move that the other has undone since. The start of an atomic
 * migration takes the lock, too, and so does the deletion of an empty shard.
 *
 * <p>A call holds a server while it is the only subscriber of a channel there. That needs no key, is not replicated, and ends with the operator's
 * process. A subscription that lasts longer than {@link MoveLimits#LOCK_EXPIRES} is killed by the operator that waits for it.
 */
final class MoveLock implements AutoCloseable {

    static final String TOO_LATE = "the move has taken too long to go on without another look";

    /** The call of another operator is usually over in half of this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final List<String> SUBSCRIBE = List.of("SUBSCRIBE", InternalUsers.MOVE_CHANNEL);
    private static final List<String> UNSUBSCRIBE = List.of("UNSUBSCRIBE", InternalUsers.MOVE_CHANNEL);
    private static final List<String> COUNT = List.of("PUBSUB", "NUMSUB", InternalUsers.MOVE_CHANNEL);
    private static final String EXPIRED_SECONDS = Long.toString(MoveLimits.LOCK_EXPIRES.toSeconds());

    private final ValkeyCommands executor;
    private final Connections connections;
    private final Duration limit;
    private final long begun = System.nanoTime();
    private final List<AdminConnection> subscribers = new ArrayList<>();
    private boolean kept;

    /** Creates a lock that holds nothing yet. {@code limit} is for each round trip. */
    MoveLock(ValkeyCommands executor, Connections connections, Duration limit) {
        this.executor = executor;
        this.connections = connections;
        this.limit = limit;
    }

    /** Locks the source and the target. Every operator uses the same order, so that two operators never hold one server each. */
    void take(Seen source, Seen target) throws NoAnswer, Stopped {
        for (Seen end : Stream.of(source, target)
                .sorted(Comparator.comparing(seen -> seen.now().id()))
                .toList()) {
            take(end);
        }
    }

    /** Locks one server. */
    void take(Seen end) throws NoAnswer, Stopped {
        AdminConnection subscriber = connections.own(end.target());
        subscribers.add(subscriber);
        while (true) {
            if (holders(end) == 0) {
                tell(subscriber, SUBSCRIBE);
                // If two operators subscribe at once, at least one of them counts the other.
                if (holders(end) == 1) {
                    return;
                }
                tell(subscriber, UNSUBSCRIBE);
            } else {
                ask(
                        end,
                        List.of(
                                "CLIENT",
                                "KILL",
                                "TYPE",
                                "pubsub",
                                "USER",
                                connections.user(),
                                "MAXAGE",
                                EXPIRED_SECONDS));
            }
            if (age().compareTo(PATIENCE) > 0
                    || !pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(10, 50)))) {
                throw new Stopped("another move of slots on " + end.target().name() + " is not over yet");
            }
        }
    }

    private long holders(Seen end) throws NoAnswer, Stopped {
        List<String> channelAndCount = ask(end, COUNT);
        return SlotMove.number(new Reply.Text(channelAndCount.isEmpty() ? "" : channelAndCount.getLast()));
    }

    private List<String> ask(Seen end, List<String> command) throws NoAnswer, Stopped {
        return SlotMove.texts(
                executor.ask(end, List.of(command), StandardCharsets.UTF_8).getFirst());
    }

    private void tell(AdminConnection subscriber, List<String> command) throws NoAnswer, Stopped {
        SlotMove.texts(subscriber.ask(List.of(command), limit).getFirst());
    }

    /** True while a command that is sent now has enough time to arrive before another operator may end the lock. */
    boolean isUsable() {
        return age().compareTo(MoveLimits.LOCK_USABLE) < 0;
    }

    /** Makes sure that nobody has closed the subscriptions, and that the lock is still usable. */
    void check() throws NoAnswer, Stopped {
        for (AdminConnection subscriber : subscribers) {
            tell(subscriber, List.of("PING"));
        }
        if (!isUsable()) {
            throw new Stopped(TOO_LATE);
        }
    }

    /** Keeps the lock until it expires, because a command that got no answer may still arrive. */
    void keep() {
        kept = true;
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private static boolean pause(Duration time) {
        try {
            Thread.sleep(time);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        if (kept) {
            Thread.startVirtualThread(() -> {
                pause(MoveLimits.LOCK_EXPIRES.minus(age()));
                subscribers.forEach(AdminConnection::close);
            });
        } else {
            subscribers.forEach(this::release);
        }
    }

    /** Unsubscribes before it closes. A proxy may pass a close on late, and the next call would have to wait for that. */
    private void release(AdminConnection subscriber) {
        try (subscriber) {
            subscriber.ask(List.of(UNSUBSCRIBE), limit);
        } catch (NoAnswer e) {
            // The subscription ends with its connection, or it expires.
            return;
        }
    }
}
