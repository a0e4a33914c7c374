package com.gomomento.valkey.operator.core.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time in a journal. Its {@link #name} stands wherever a restore has the name of a backup. No ValkeyBackup can have such a name.
 *
 * @param journal the UID of the cluster that has written the journal; empty if the mover is to choose among those in the store
 * @param time empty for the latest
 * @param exact true for the time of a point that a mover has found. Every later mover reads the same data for it.
 */
public record JournalTime(Optional<String> journal, Optional<Instant> time, boolean exact) {

    /** The word for the latest time. */
    public static final String LATEST = "Latest";

    /** What a message says of a text that {@link #written} can't read. */
    public static final String ALLOWED = "allowed is Latest, or a time with its zone, such as 2027-03-01T09:30:00Z";

    /** Begins the name of a journal's folder. The UID of its cluster follows. */
    public static final String FOLDER = "journal_";

    private static final String UID = "([A-Za-z0-9-]{1,64})";
    private static final Pattern NAME = Pattern.compile(UID + "?([@=])(.+)");
    private static final Pattern FOLDER_NAME = Pattern.compile(FOLDER + UID);

    /** Returns the latest time of a journal. */
    public static JournalTime latest(Optional<String> journal) {
        return new JournalTime(journal, Optional.empty(), false);
    }

    /** Reads a time as users write it; empty if it is none. */
    public static Optional<JournalTime> written(String text) {
        if (text.strip().equalsIgnoreCase(LATEST)) {
            return Optional.of(latest(Optional.empty()));
        }
        try {
            Instant time =
                    OffsetDateTime.parse(text.strip().replaceFirst(" ", "T")).toInstant();
            return Optional.of(new JournalTime(Optional.empty(), Optional.of(time), false));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Reads a {@link #name}; empty for the name of a backup. */
    public static Optional<JournalTime> named(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? written(parts.group(3))
                        .map(read -> new JournalTime(
                                Optional.ofNullable(parts.group(1)),
                                read.time,
                                parts.group(2).equals("=")))
                : Optional.empty();
    }

    /** Returns the UID in the name of a journal's folder; empty for any other name. */
    public static Optional<String> journalIn(String folder) {
        return Optional.of(FOLDER_NAME.matcher(folder)).filter(Matcher::matches).map(parts -> parts.group(1));
    }

    /** Returns one word, such as {@code @Latest}, {@code UID@TIME} or, if it is exact, {@code UID=TIME}. Statuses and annotations store it. */
    public String name() {
        return journal.orElse("")
                + (exact ? "=" : "@")
                + time.map(Instant::toString).orElse(LATEST);
    }

    /** Returns the same time in that journal, unless this one names its journal already. */
    public JournalTime in(Optional<String> other) {
        return new JournalTime(journal.or(() -> other), time, exact);
    }
}
