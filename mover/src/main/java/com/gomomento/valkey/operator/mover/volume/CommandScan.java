package com.gomomento.valkey.operator.mover.volume;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.ArrayList;
import java.util.List;

/** Finds where the whole commands of an append-only file end. It skips values, and needs one small buffer. */
final class CommandScan {

    /**
     * How much may follow a gap. A power cut spoils only what was not synced, which is the writes of a few seconds. A gap before that is a
     * fault of the disk, and a cut there would throw synced data away.
     */
    static final long MOST_UNSYNCED = 64L << 20;

    /** A disk writes whole sectors, so zeros in place of unwritten data end where a sector does. */
    static final int SECTOR = 512;

    private static final int END = -1;
    private static final int MOST_DIGITS = 12;
    private static final long MULTI = 0x6d756c7469L;
    private static final long EXEC = 0x65786563L;
    private static final long SELECT = 0x73656c656374L;

    private final RandomAccessFile in;
    private final VolumeFile file;
    private final Listener listener;

    /** The size of the increments before this one. */
    private final long before;

    private final byte[] buffer = new byte[1 << 16];

    /** Where in the file the buffer begins. */
    private long start;

    private int position;
    private int limit;

    /** The end of the last whole command that is in no open transaction. */
    private long whole;

    private boolean hasData;
    private boolean hasTransactions;

    /** More than one only if a power cut has interrupted the filling of a hole. */
    private final List<Hole> holes = new ArrayList<>();

    private boolean hadDataBeforeHole;
    private boolean hasCommandAfterHole;
    private long powerCutAt = END;

    /** Hears of each whole command or transaction. */
    interface Listener {

        /**
         * Is called in the order of the files.
         *
         * @param end its end, counted from the beginning of the first increment
         * @param commands how many commands it has, with {@code MULTI} and {@code EXEC}, and without {@code SELECT}
         */
        void passed(long end, long commands);
    }

    private CommandScan(RandomAccessFile in, VolumeFile file, Listener listener, long before) {
        this.listener = listener;
        this.before = before;
        this.in = in;
        this.file = file;
    }

    /**
     * What a scan has found.
     *
     * @param tornBytes how much must be cut off, counted from the end of the last file
     * @param hasData true if a command that changes data stays
     * @param hasTransactions true if the files have a transaction, as which a script's writes are logged too
     * @param holes what must be filled before a server can load the commands that stay
     */
    record Result(long tornBytes, boolean hasData, boolean hasTransactions, List<Hole> holes) {}

    /**
     * Scans the increments as one log. There are several while a rewrite runs. When that begins, the server syncs the previous file in the
     * background, so this one can be torn too. Then nothing in the later files was synced.
     */
    static Result of(List<VolumeFile> increments, Listener listener) throws IOException, Damage {
        long before = 0;
        long later = 0;
        for (VolumeFile file : increments) {
            later += file.bytes();
        }
        boolean hasData = false;
        boolean hasTransactions = false;
        List<Hole> holes = new ArrayList<>();
        for (VolumeFile file : increments) {
            later -= file.bytes();
            try (RandomAccessFile in = new RandomAccessFile(file.path().toFile(), "r")) {
                CommandScan scan = new CommandScan(in, file, listener, before);
                before += file.bytes();
                do {
                    scan.commands();
                } while (scan.passesHole());
                for (Hole hole : scan.holes) {
                    if (hole.to() < scan.whole) {
                        holes.add(hole);
                    }
                }
                hasData |= scan.hasData;
                hasTransactions |= scan.hasTransactions;
                if (scan.whole < file.bytes()) {
                    scan.checkTorn(later);
                    return new Result(file.bytes() - scan.whole + later, hasData, hasTransactions, holes);
                }
            }
        }
        return new Result(0, hasData, hasTransactions, holes);
    }

    /** Reads up to the end, or up to the first byte that is wrong. */
    private void commands() throws IOException {
        boolean inTransaction = false;
        boolean written = hasData;
        long commands = 0;
        while (true) {
            if (peek() == '#') {
                if (!annotation()) {
                    return;
                }
            } else {
                long name = command();
                if (name < 0) {
                    return;
                }
                if (name == EXEC && !inTransaction && !holes.isEmpty()) {
                    goBackToHole();
                    return;
                }
                hasCommandAfterHole = !holes.isEmpty();
                inTransaction = name == MULTI || (inTransaction && name != EXEC);
                written |= name != SELECT;
                commands += name == SELECT ? 0 : 1;
                hasTransactions |= name == EXEC;
            }
            if (!inTransaction) {
                whole = offset();
                hasData = written;
                listener.passed(before + whole, commands);
                commands = 0;
            }
        }
    }

    /**
     * Goes on behind a {@link Hole}, if the scan has stopped at one. A whole command follows such a hole. After the zeros of a power cut,
     * the file nearly always goes on within a command.
     */
    private boolean passesHole() throws IOException, Damage {
        long from = offset();
        long to = skipZeros();
        boolean goesOn = to > from && to % SECTOR == 0 && (peek() == '#' ? annotation() : command() >= 0);
        if (goesOn && hasCommandAfterHole) {
            throw new Damage(file.name() + " lacks commands before byte " + to + ", because its disk was full twice");
        }
        boolean isHole = goesOn && from == whole && from != powerCutAt;
        if (isHole) {
            hadDataBeforeHole = holes.isEmpty() ? hasData : hadDataBeforeHole;
            holes.add(new Hole(file, from, to));
        }
        moveTo(isHole ? to : from);
        return isHole;
    }

    /** The zeros have swallowed the beginning of a transaction, so they are from a power cut after all. */
    private void goBackToHole() {
        powerCutAt = holes.getFirst().from();
        whole = powerCutAt;
        hasData = hadDataBeforeHole;
        hasCommandAfterHole = false;
        holes.clear();
        moveTo(whole);
    }

    private long skipZeros() throws IOException {
        while (peek() == 0) {
            position++;
        }
        return offset();
    }

    private boolean annotation() throws IOException {
        while (peek() >= ' ') {
            position++;
        }
        return endOfLine();
    }

    /** Reads a command. Returns the letters of a short name in lower case, 0 for a long name, and -1 if there is no whole command. */
    private long command() throws IOException {
        long words = number('*');
        long name = 0;
        for (long word = 0; word < words; word++) {
            long length = number('$');
            if (length < 0) {
                return -1;
            }
            if (word == 0 && length < Long.BYTES) {
                for (int i = 0; i < length && peek() != END; i++) {
                    name = (name << Byte.SIZE) | (buffer[position++] & 0xFF) | 0x20;
                }
            } else {
                skip(length);
            }
            if (!endOfLine()) {
                return -1;
            }
        }
        return words < 1 ? -1 : name;
    }

    /** Reads a line such as {@code $12}; -1 if there is none. */
    private long number(char kind) throws IOException {
        if (!take(kind)) {
            return -1;
        }
        long number = 0;
        int digits = 0;
        for (int next = peek(); next >= '0' && next <= '9' && digits < MOST_DIGITS; next = peek()) {
            number = number * 10 + next - '0';
            digits++;
            position++;
        }
        return digits > 0 && endOfLine() ? number : -1;
    }

    /** Refuses the place where the scan has stopped, unless a power cut explains it. */
    private void checkTorn(long laterBytes) throws IOException, Damage {
        long stop = offset();
        skipZeros();
        boolean unwritten = peek() == END || (offset() > stop && offset() % SECTOR == 0);
        if (!unwritten || file.bytes() - offset() + laterBytes > MOST_UNSYNCED) {
            throw new Damage(file.name() + " is wrong at byte " + stop);
        }
    }

    private boolean endOfLine() throws IOException {
        return take('\r') && take('\n');
    }

    private boolean take(char expected) throws IOException {
        if (peek() != expected) {
            return false;
        }
        position++;
        return true;
    }

    private int peek() throws IOException {
        return position < limit ? buffer[position] & 0xFF : refill();
    }

    private void skip(long bytes) {
        if (bytes <= limit - position) {
            position += (int) bytes;
        } else {
            moveTo(Math.min(file.bytes(), offset() + bytes));
        }
    }

    private int refill() throws IOException {
        moveTo(offset());
        limit = (int) Math.min(buffer.length, file.bytes() - start);
        in.seek(start);
        in.readFully(buffer, 0, limit);
        return limit == 0 ? END : buffer[0] & 0xFF;
    }

    private void moveTo(long offset) {
        start = offset;
        position = 0;
        limit = 0;
    }

    private long offset() {
        return start + position;
    }
}
