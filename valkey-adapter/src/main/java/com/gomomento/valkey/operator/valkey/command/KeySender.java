package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.plan.MoveCheck;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.valkey.command.SlotKeys.SlotKey;
import com.gomomento.valkey.operator.valkey.command.SlotKeys.Weight;
import com.gomomento.valkey.operator.valkey.command.SlotMove.Stopped;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import com.gomomento.valkey.operator.valkey.wire.ServerWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Sends the keys of open slots with {@code MIGRATE}, during one call. No key is sent before it was weighed. */
final class KeySender {

    private static final int MOST_KEYS = 256;

    /** A {@code MIGRATE} blocks the source for all clients. A batch is to take no longer than this. */
    private static final Duration LONG_BATCH = Duration.ofMillis(50);

    /** How long the source waits for the target without progress, for several keys. */
    private static final Duration BATCH_TIMEOUT = Duration.ofMillis(500);

    /** The operator waits this much longer than any pause that it accepts, so that it learns how a slow key has fared. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final ValkeyCommands executor;
    private final SlotKeys keys;
    private final MoveCheck check;
    private final Seen source;
    private final Seen target;
    private final Login login;
    private final BooleanSupplier timeLeft;

    /** How many keys to send next. Sizes don't tell everything, so the first key goes alone, and its time decides. */
    private int keysAtATime = 1;

    /** How many of the next keys go alone, because their batch has failed. */
    private int alone;

    private boolean sentAny;

    /** The login that {@code MIGRATE} uses at the target. */
    private record Login(List<String> words, String secret) {}

    KeySender(
            ValkeyCommands executor, SlotKeys keys, MoveCheck check, Seen source, Seen target, BooleanSupplier timeLeft)
            throws NoAnswer, Stopped {
        this.executor = executor;
        this.keys = keys;
        this.check = check;
        this.source = source;
        this.target = target;
        this.timeLeft = timeLeft;
        this.login = login(executor, source);
    }

    /** Reads the login from the source's own configuration. It is the one that replicas use at their primary. */
    private static Login login(ValkeyCommands executor, Seen source) throws NoAnswer, Stopped {
        List<List<String>> questions =
                List.of(List.of("CONFIG", "GET", "primaryuser"), List.of("CONFIG", "GET", "primaryauth"));
        List<String> values = new ArrayList<>();
        for (Reply reply : executor.ask(source, questions, SlotKeys.BYTES)) {
            List<String> pair = SlotMove.texts(reply);
            values.add(pair.size() == 2 ? pair.getLast() : "");
        }
        String user = values.get(0);
        String secret = values.get(1);
        if (secret.isEmpty()) {
            return new Login(List.of(), "");
        }
        return new Login(user.isEmpty() ? List.of("AUTH", secret) : List.of("AUTH2", user, secret), secret);
    }

    /** True if some key has left the source. */
    boolean sentAny() {
        return sentAny;
    }

    /**
     * Sends the keys that a slot has in a database, until the time is up or only those are left that can't move.
     *
     * @param replace whether the source's key takes the place of one that the target has
     * @return why a key stays
     * @throws Stopped if the source was blocked in vain or for too long
     */
    Optional<String> drain(int slot, int database, boolean replace, MigratedKeys arrivals) throws NoAnswer, Stopped {
        Optional<String> stays = Optional.empty();
        boolean more = true;
        while (more && hasTime()) {
            List<SlotKey> listed = keys.list(slot, database, MOST_KEYS);
            List<Weight> weights = keys.weigh(listed);
            List<SlotKey> movable = new ArrayList<>();
            for (int i = 0; i < listed.size(); i++) {
                Optional<String> refusal = check.refusal(weights.get(i).size());
                if (refusal.isEmpty()) {
                    movable.add(listed.get(i));
                } else if (stays.isEmpty()) {
                    stays = refusal;
                }
            }
            Optional<String> refused = send(movable, replace, arrivals);
            if (refused.isPresent()) {
                return refused;
            }
            more = !movable.isEmpty();
        }
        return stays;
    }

    /** A call sends at least one key, however long it took to get here. Otherwise a slow server would never get on. */
    private boolean hasTime() {
        return !sentAny || timeLeft.getAsBoolean();
    }

    /**
     * Sends keys in batches. Returns why the target refuses one.
     *
     * <p>If a batch times out but the target answers, its keys are sent again at once, one by one. Otherwise a copy could stay at
     * the target. If a client then deletes the key at the source, it would come back. The copy can't safely be deleted later,
     * because a client may have written the key again at the target.
     */
    private Optional<String> send(List<SlotKey> all, boolean replace, MigratedKeys arrivals) throws NoAnswer, Stopped {
        int done = 0;
        while (done < all.size() && hasTime()) {
            List<SlotKey> some = batch(all.subList(done, all.size()));
            Weight first = keys.weigh(some).getFirst();
            long start = System.nanoTime();
            Reply reply = migrate(some, first, replace);
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            if (reply instanceof Reply.Refusal refusal) {
                if (some.size() == 1) {
                    return Optional.of(failure(first, took, refusal));
                }
                if (refusal.hasCode("IOERR") && !(executor.look(target.target()) instanceof Seen)) {
                    throw new Stopped("moving keys of slot " + first.size().slot() + ": " + words(refusal));
                }
                alone = some.size();
                keysAtATime = 1;
                continue;
            }
            sentAny = true;
            done += some.size();
            alone = Math.max(0, alone - 1);
            if (!reply.equals(new Reply.Text("NOKEY"))) {
                arrivals.add(first.size().slot(), first.size().database(), some.size());
            }
            if (check.isHarmful(took)) {
                throw harm(first, took, "the keys have moved");
            }
            keysAtATime = took.compareTo(LONG_BATCH) > 0
                    ? Math.max(1, keysAtATime / 2)
                    : Math.min(MOST_KEYS, keysAtATime * 2);
        }
        return Optional.empty();
    }

    /** Returns the first of these keys, and as many more as are quick to send. A risky key goes alone, so that it can be named. */
    private List<SlotKey> batch(List<SlotKey> rest) throws NoAnswer, Stopped {
        List<SlotKey> most = rest.subList(0, Math.min(alone > 0 ? 1 : keysAtATime, rest.size()));
        Duration pause = Duration.ZERO;
        int count = 0;
        for (Weight weight : keys.weigh(most)) {
            pause = pause.plus(check.pause(weight.size()));
            if (weight.risky() || pause.compareTo(LONG_BATCH) > 0) {
                break;
            }
            count++;
        }
        return most.subList(0, Math.max(1, count));
    }

    /**
     * Returns why a key that was sent alone stays, if the target has refused it and trying did no harm.
     *
     * @throws Stopped if the connection has failed, or if the source has packed a large key in vain
     */
    private String failure(Weight key, Duration took, Reply.Refusal refusal) throws Stopped {
        boolean connected = !refusal.words().contains("connecting");
        boolean packed = refusal.hasCode("IOERR") ? connected : refusal.words().contains("Target instance");
        if (took.compareTo(check.timeout(key.size()).dividedBy(2)) > 0
                || (packed && key.size().isLarge())) {
            throw harm(new Weight(key.size(), key.risky() && packed), took, words(refusal));
        }
        if (refusal.hasCode("IOERR")) {
            throw new Stopped("moving keys of slot " + key.size().slot() + ": " + words(refusal));
        }
        return key.size() + " was not taken by " + target.target().name() + ": " + words(refusal);
    }

    /** A key that is surely small is not to blame. Then the target or the network has stalled. */
    private Stopped harm(Weight key, Duration took, String outcome) {
        return new Stopped(
                key.risky()
                        ? MoveHarm.blocked(key.size(), source.target().name(), took, outcome)
                        : MoveHarm.waited(
                                source.target().name(), target.target().name(), took, outcome));
    }

    private String words(Reply.Refusal refusal) {
        return login.secret().isEmpty()
                ? refusal.words()
                : ServerWords.redact(refusal.words(), SecretText.of(login.secret()));
    }

    private Reply migrate(List<SlotKey> some, Weight first, boolean replace) throws NoAnswer, Stopped {
        Duration timeout = check.timeout(first.size());
        List<String> command = new ArrayList<>(List.of(
                "MIGRATE",
                target.target().ip(),
                Integer.toString(target.target().port()),
                "",
                Integer.toString(first.size().database()),
                Long.toString((some.size() == 1 ? timeout : BATCH_TIMEOUT).toMillis())));
        if (replace) {
            command.add("REPLACE");
        }
        command.addAll(login.words());
        command.add("KEYS");
        some.forEach(key -> command.add(key.name()));
        Duration limit = timeout.multipliedBy(3).dividedBy(2).plus(ANSWER);
        long start = System.nanoTime();
        try {
            return keys.ask(first.size().database(), List.of(command), limit).getFirst();
        } catch (NoAnswer e) {
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            if (first.size().isLarge() || check.isHarmful(took)) {
                throw harm(first, took, e.sentence());
            }
            throw e;
        }
    }
}
