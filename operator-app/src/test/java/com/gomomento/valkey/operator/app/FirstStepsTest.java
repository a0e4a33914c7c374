package com.gomomento.valkey.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FirstStepsTest {

    @Test
    void startsComeInTheirOrderUnlessOneIsHurriedAndNoneWaitsForAStepThatHangs() throws InterruptedException {
        BlockingQueue<Integer> started = new LinkedBlockingQueue<>();
        List<Supplier<CompletableFuture<Void>>> all = IntStream.range(0, 12)
                .<Supplier<CompletableFuture<Void>>>mapToObj(number -> () -> {
                    started.add(number);
                    return new CompletableFuture<>();
                })
                .toList();
        FirstSteps starts = new FirstSteps();

        // No step can end meanwhile, however slow this machine is.
        synchronized (starts) {
            all.forEach(starts::add);
            starts.hurry(all.getLast());
            starts.hurry(all.getFirst());
            assertThat(started).hasSize(8);
        }

        List<Integer> order = new ArrayList<>();
        while (order.size() < all.size()) {
            order.add(started.take());
        }
        assertThat(order).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 11, 8, 9, 10);
    }

    @Test
    void manyRepairsLeaveRoomForFirstTurnsAndComeBeforeClustersThatAreWell() {
        StringBuilder order = new StringBuilder();
        Function<Character, Supplier<CompletableFuture<Void>>> start = kind -> () -> {
            order.append(kind);
            return new CompletableFuture<>();
        };
        FirstSteps starts = new FirstSteps();

        synchronized (starts) {
            starts.giveWayTo(() -> {
                IntStream.range(0, 4).forEach(_ -> starts.add(start.apply('f')));
                starts.addProtected(start.apply('w'), true);
                IntStream.range(0, 3).forEach(_ -> starts.addProtected(start.apply('r'), false));
            });

            assertThat(order).hasToString("frrfffrw");
        }
    }

    @Test
    void oneStartGoesOnBesideAFailoverAndTheOthersFollowIt() {
        AtomicInteger started = new AtomicInteger();
        FirstSteps starts = new FirstSteps();

        synchronized (starts) {
            starts.giveWayTo(() -> {
                IntStream.range(0, 3)
                        .forEach(number -> starts.add(() -> {
                            started.addAndGet(1 << number);
                            return new CompletableFuture<>();
                        }));
                assertThat(started).hasValue(0b001);
            });
            assertThat(started).hasValue(0b111);
        }
    }

    /** On a busy machine, a start may get its thread only after its time is up. */
    @Test
    void aStartWhoseTimeIsUpStillRuns() throws InterruptedException {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        AtomicInteger ran = new AtomicInteger();
        FirstSteps starts = new FirstSteps();
        IntStream.range(0, 9)
                .forEach(number ->
                        starts.add(() -> CompletableFuture.runAsync(() -> ran.addAndGet(1 << number), tasks::add)));

        List<Runnable> late = new ArrayList<>();
        while (late.size() < 9) {
            late.add(tasks.take());
        }
        late.forEach(Runnable::run);

        assertThat(ran).hasValue(0b1_1111_1111);
    }
}
