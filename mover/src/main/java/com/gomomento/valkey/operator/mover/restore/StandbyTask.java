package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.journal.Place;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.journal.Tail;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Heap;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Sleep;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Replays a journal as it grows, until the promotion. A step is read and checked before it changes a key, on a thread of its own. So a store
 * that is damaged or away leaves the standby with whole data, and with that it can be promoted.
 */
public final class StandbyTask {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** A refusal may come after hours of writes were read. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);

    /** The store may be gone with the source. */
    private static final Duration PATIENCE_AT_PROMOTION = Duration.ofSeconds(4);

    private static final Duration POLL = Duration.ofMillis(50);

    private record Step(Recovery recovery, List<RestoreFile> bases) {}

    private final Task task;
    private final Progress progress;
    private final Store store;
    private final JournalReplay replay;
    private final Bookmarks bookmarks;
    private final ReentrantLock stepping = new ReentrantLock(true);
    private final List<String> notes = new ArrayList<>();
    private volatile Bookmarks.State state;
    private String fault = "";

    private StandbyTask(Task task, Progress progress, Store store, JournalReplay replay) {
        this.task = task;
        this.progress = progress;
        this.store = store;
        this.replay = replay;
        this.bookmarks = new Bookmarks(replay.target(), store.location(""));
        replay.begin();
        this.state = bookmarks.read(task.journalTime().orElseThrow());
    }

    /** Returns when the cluster can open. */
    public static void run(Task task, Progress progress) {
        try (Store store = Store.open(task.store());
                JournalReplay replay = new JournalReplay(task.cluster(), Optional.empty(), true, store, progress)) {
            new StandbyTask(task, progress, store, replay).run();
        }
    }

    private void run() {
        // A mover that is stopped between two steps leaves its bookmarks.
        progress.onStop(stepping::lock);
        Tail tail = first();
        CompletableFuture<Optional<Step>> pending = follow(tail);
        progress.phase(Stage.CUTTING_OVER);
        catchUp(tail, pending);
        bookmarks.delete();
        replay.finish();
        progress.backup(state.time().orElseThrow().name());
        progress.lagSeconds(0);
        if (!fault.isEmpty()) {
            notes.addFirst("the journal may have later writes: " + fault);
        }
        progress.message(String.join("; ", notes));
    }

    /** Makes the data whole, if it is not. */
    private Tail first() {
        Tail tail;
        Optional<Recovery> missing = Optional.empty();
        try {
            tail = new Tail(state.time().orElse(task.journalTime().orElseThrow()), store, task.formedAt());
            if (state.whole().isEmpty()) {
                tail.look(false);
                missing = await(inBackground(() -> tail.next(state.places(), Optional.empty())));
            }
        } catch (Refusal e) {
            // The source may have yet to begin its journal.
            throw new Failure(String.valueOf(e.getMessage()), e);
        }
        missing.map(recovery -> await(inBackground(() -> withBases(recovery))))
                .ifPresentOrElse(this::apply, () -> reach(state));
        progress.phase(Stage.FOLLOWING);
        return tail;
    }

    /** Returns when the user asks for the promotion. The result is the step that was being prepared then. */
    private CompletableFuture<Optional<Step>> follow(Tail tail) {
        Optional<CompletableFuture<Optional<Step>>> pending = Optional.empty();
        Deadline next = Deadline.in(Duration.ZERO);
        Heap heap = new Heap();
        while (!task.isCutOverAsked()) {
            if (pending.isEmpty() && next.hasPassed()) {
                next = Deadline.in(BETWEEN_LOOKS);
                pending = Optional.of(inBackground(() -> {
                    tail.look(false);
                    return prepare(tail);
                }));
            } else if (pending.filter(CompletableFuture::isDone).isPresent()) {
                next = take(pending.orElseThrow(), tail) ? next : Deadline.in(AFTER_REFUSAL);
                pending = Optional.empty();
                progress.message(fault);
                heap.collectIfDue();
            }
            progress.lagSeconds(
                    Math.max(0, Duration.between(state.reached(), Instant.now()).toSeconds()));
            replay.checkIfDue();
            Sleep.sleep(POLL);
        }
        return pending.orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private void catchUp(Tail tail, CompletableFuture<Optional<Step>> pending) {
        CompletableFuture<Optional<Step>> look = inBackground(() -> {
            tail.look(true);
            return Optional.empty();
        });
        Deadline patience = Deadline.in(PATIENCE_AT_PROMOTION);
        while (!look.isDone() && !patience.hasPassed()) {
            Sleep.sleep(POLL);
        }
        if (!look.isDone()) {
            fault = "the store did not answer within " + PATIENCE_AT_PROMOTION.toSeconds() + " s";
            return;
        }
        take(look, tail);
        String ofLook = fault;
        if (!(look.isCompletedExceptionally() && look.exceptionNow() instanceof Failure)) {
            take(pending, tail);
            take(inBackground(() -> prepare(tail)), tail);
            fault = fault.isEmpty() ? ofLook : fault;
        }
    }

    private Optional<Step> prepare(Tail tail) {
        return tail.next(state.places(), state.whole()).map(this::withBases);
    }

    private Step withBases(Recovery recovery) {
        List<RestoreFile> bases = JournalReplay.bases(recovery, store);
        if (!bases.isEmpty()) {
            progress.bytes(0);
            progress.totalBytes(bases.stream().mapToLong(RestoreFile::bytes).sum());
            new CheckPass(task.cluster(), SlotSet.ALL, false, new CheckMode.Closed(), store, progress).run(bases);
        }
        return new Step(recovery, bases);
    }

    /** Applies a step, or notes why there is none. Returns false if it was refused. */
    private boolean take(CompletableFuture<Optional<Step>> prepared, Tail tail) {
        Optional<Step> step;
        try {
            step = await(prepared);
        } catch (Failure | Refusal e) {
            fault = String.valueOf(e.getMessage());
            return e instanceof Failure;
        }
        fault = tail.hold().orElse("");
        step.ifPresent(this::apply);
        return true;
    }

    private void apply(Step step) {
        boolean builds = !step.bases().isEmpty();
        stepping.lock();
        try {
            if (builds) {
                notes.clear();
                progress.beginCopying();
            }
            bookmarks.delete();
            List<Place> places = replay.apply(step.recovery(), step.bases(), notes);
            reach(new Bookmarks.State(Optional.of(step.recovery().time()), places));
            if (builds && !task.isCutOverAsked()) {
                progress.phase(Stage.FOLLOWING);
            }
        } finally {
            stepping.unlock();
        }
    }

    private void reach(Bookmarks.State next) {
        replay.check();
        bookmarks.write(next);
        state = next;
        progress.takenAt(next.reached());
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work, task -> Thread.ofPlatform().daemon().name("journal").start(task));
    }

    /** Keeps the connections to the servers open meanwhile. */
    private <T> T await(CompletableFuture<T> work) {
        while (!work.isDone()) {
            replay.checkIfDue();
            Sleep.sleep(POLL);
        }
        return Workers.resultOf(work);
    }
}
