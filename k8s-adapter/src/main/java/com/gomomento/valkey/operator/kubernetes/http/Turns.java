package com.gomomento.valkey.operator.kubernetes.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A fair semaphore with two queues. A turn that becomes free goes to an urgent caller, if one waits. */
final class Turns {
    private final Deque<CountDownLatch> urgent = new ArrayDeque<>();
    private final Deque<CountDownLatch> others = new ArrayDeque<>();
    private int free;

    Turns(int count) {
        this.free = count;
    }

    /** Waits for a turn. Returns false if none came within {@code nanos}. An interrupted caller gets none, not even a free one. */
    boolean acquire(boolean isUrgent, long nanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Deque<CountDownLatch> queue = isUrgent ? urgent : others;
        CountDownLatch granted = new CountDownLatch(1);
        synchronized (this) {
            if (free > 0) {
                free--;
                return true;
            }
            queue.add(granted);
        }
        try {
            return granted.await(nanos, TimeUnit.NANOSECONDS) || !leave(queue, granted);
        } catch (InterruptedException e) {
            if (!leave(queue, granted)) {
                release();
            }
            throw e;
        }
    }

    /** Returns false if the caller has got its turn in the meantime. */
    private synchronized boolean leave(Deque<CountDownLatch> queue, CountDownLatch granted) {
        return queue.remove(granted);
    }

    synchronized void release() {
        CountDownLatch next = urgent.isEmpty() ? others.poll() : urgent.poll();
        if (next == null) {
            free++;
        } else {
            next.countDown();
        }
    }
}
