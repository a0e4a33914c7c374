package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads the files of one pass side by side. Files that go mostly to the same primary follow each other, because that server would not be
 * faster with two. So plain files, which may have keys of any slot, keep their order.
 */
final class SideBySide {

    private static final long MEBIBYTE = 1 << 20;

    /** A file takes about 5 MiB while it is read. Three fifths of the heap stay free for one large value, and some for the store's client. */
    private static final int MOST_FILES_AT_ONCE =
            Math.clamp((Runtime.getRuntime().maxMemory() - 64 * MEBIBYTE) / (24 * MEBIBYTE), 1, 32);

    private final ReentrantLock largeValue = new ReentrantLock();
    private volatile boolean ended;

    /** Returns when {@code read} has returned for each file, and throws as soon as it has thrown for one. */
    void forEach(List<RestoreFile> files, List<Primary> primaries, Consumer<RestoreFile> read) {
        Queue<List<RestoreFile>> queues = new ConcurrentLinkedQueue<>(files.stream()
                .collect(Collectors.groupingBy(
                        file -> mainPrimary(file, primaries), LinkedHashMap::new, Collectors.toList()))
                .values());
        Workers workers = new Workers();
        for (int count = Math.min(queues.size(), MOST_FILES_AT_ONCE); count > 0; count--) {
            workers.start("files-" + count, () -> {
                for (List<RestoreFile> next = queues.poll(); next != null && !ended; next = queues.poll()) {
                    next.forEach(read);
                }
            });
        }
        try {
            workers.await();
        } finally {
            ended = true;
        }
    }

    private static String mainPrimary(RestoreFile file, List<Primary> primaries) {
        return primaries.stream()
                .max(Comparator.comparingInt(
                        primary -> primary.slots().and(file.slots()).size()))
                .orElseThrow()
                .pod();
    }

    /** Scans a file, until another one fails. Only one reader at a time holds a large value. */
    void scan(RestoreFile file, RdbReader reader, FileScan.Visitor visitor) throws IOException {
        reader.holdLargeValuesWith(largeValue);
        try {
            FileScan.run(file, reader, visitor, () -> {
                if (ended) {
                    throw new Failure("another file has failed");
                }
            });
        } finally {
            reader.dropValue();
        }
    }
}
