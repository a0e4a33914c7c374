package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Sleep;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Brings the files into the store, in their order. While the store is away, they wait in memory. */
final class Uploads {

    private static final long MOST_WAITING_BYTES = Runtime.getRuntime().maxMemory() / 3;

    /** Stands for the header, so that the files of an idle cluster don't pile up for ever either. */
    private static final int BYTES_OF_A_MARK = 500;

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);

    /** A report must stay short. */
    private static final int REPORTED_GAPS = 10;

    private final JournalFolder folder;
    private final Progress progress;
    private final Deque<JournalFile> waiting = new ArrayDeque<>();
    private volatile long waitingBytes;
    private volatile String fault = "";

    Uploads(JournalFolder folder, Progress progress) {
        this.folder = folder;
        this.progress = progress;
    }

    synchronized void add(JournalFile file) {
        waiting.add(file);
        waitingBytes += bytes(file);
        notifyAll();
    }

    boolean hasRoom() {
        return waitingBytes < MOST_WAITING_BYTES;
    }

    /** Returns why the last upload has failed; empty text if it has not. */
    String fault() {
        return fault;
    }

    /** Runs until the store refuses a file for good. */
    void run() {
        while (true) {
            JournalFile file = next();
            try {
                folder.write(file);
                fault = "";
                report(file);
                remove();
            } catch (JournalFolder.TakenOver e) {
                throw e;
            } catch (Failure e) {
                fault = String.valueOf(e.getMessage());
                Sleep.sleep(BETWEEN_TRIES);
            }
        }
    }

    /** Reports which times the store has, given its newest file. */
    void report(JournalFile file) {
        file.times().ifPresent(all -> {
            ObjectNode times = JournalFile.write(all, Fields.JSON.createObjectNode());
            List<Span> gaps = file.gaps();
            gaps.subList(Math.max(0, gaps.size() - REPORTED_GAPS), gaps.size())
                    .forEach(gap -> JournalFile.write(
                            gap, times.withArrayProperty("gaps").addObject()));
            progress.journal(times);
        });
    }

    private synchronized JournalFile next() {
        Sleep.waitWhile(this, waiting::isEmpty);
        return waiting.getFirst();
    }

    private synchronized void remove() {
        waitingBytes -= bytes(waiting.removeFirst());
        notifyAll();
    }

    /** Returns when the store has all files. */
    synchronized void await() {
        Sleep.waitWhile(this, () -> !waiting.isEmpty());
    }

    private static long bytes(JournalFile file) {
        return file.chunks().stream().mapToLong(chunk -> chunk.frame().length).sum()
                + file.points().stream()
                                .mapToLong(point -> point.marks().size())
                                .sum()
                        * BYTES_OF_A_MARK;
    }
}
