package com.gomomento.valkey.operator.mover.journal;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a file of a journal. It goes back from the newest in steps that double, and then halves them. So a standby reads only the last
 * files, and a restore about thirty of a week's.
 */
record FileSearch(JournalFolder folder) {

    /**
     * Returns the number after that of the last file of which {@code holds} is false. It must be true of all files from some file on. Files that
     * can't be read don't count, so the result may be one of them, but none that retention has deleted.
     */
    long first(long from, long to, Predicate<JournalFile> holds) {
        long low = from;
        long high = to;
        for (long step = 1; low < high; step = Math.min(2 * step, to)) {
            long probe = Math.max((low + high) / 2, high - step);
            long oldest = folder.read(probe).file().isPresent()
                    ? probe
                    : folder.firstNumber().orElse(high);
            if (oldest > probe) {
                low = Math.min(oldest, high);
                continue;
            }
            Optional<JournalFile> found = nextReadable(probe, high - 1);
            if (found.isEmpty() || holds.test(found.get())) {
                high = probe;
            } else {
                low = found.get().number() + 1;
            }
        }
        return low;
    }

    private Optional<JournalFile> nextReadable(long from, long to) {
        for (long number = from; number <= to; number++) {
            Optional<JournalFile> file = folder.read(number).file();
            if (file.isPresent()) {
                return file;
            }
        }
        return Optional.empty();
    }
}
