package com.gomomento.valkey.operator.mover.journal;

import java.util.Optional;
import java.util.function.Predicate;

/** Finds a file of a journal by halving, so a restore reads about twenty of a week's files before it knows which it needs. */
record FileSearch(JournalFolder folder) {

    /**
     * Returns the number after that of the last file of which {@code holds} is false. It must be true of all files from some file on. Files that
     * can't be read don't count, so the result may be one of them.
     */
    long first(long from, long to, Predicate<JournalFile> holds) {
        long low = from;
        long high = to;
        while (low < high) {
            long middle = (low + high) / 2;
            Optional<JournalFile> found = nextReadable(middle, high - 1);
            if (found.isEmpty() || holds.test(found.get())) {
                high = middle;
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
