package com.gomomento.valkey.operator.mover.rdb;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads one RDB file, entry by entry. It holds one value at a time. The checksum is at the file's end, so no entry is certain until
 * {@link #next} has returned empty. A format that is newer than this reader is read as long as its types are known.
 *
 * <p>The stream must end where the file does. The reader does not close it.
 */
public final class RdbReader {
    /** How a snapshot begins that Valkey 9.2 has packed as a whole, with {@code rdbcompression lz4} or {@code zstd}. Only a server can read it. */
    public static final String PACKED = "VCS";

    private static final Pattern HEADER = Pattern.compile("REDIS(\\d{4})|VALKEY(\\d{3})");
    private static final int HEADER_BYTES = 9;
    private static final int FIRST_WITH_CHECKSUM = 5;

    /** {@code valkey-cli --rdb -} leaves the mark behind with which a server ends a snapshot. */
    private static final int END_MARK_BYTES = 40;

    /** Redis Enterprise notes before a key whether it was in memory or on flash. */
    private static final int RAM_LRU = 107;

    private static final int FIRST_OPCODE = 0xF0;
    private static final int SLOT_IMPORT_OR_KEY_META = 243;
    private static final int SLOT_INFO = 244;
    static final int FUNCTION = 245;
    private static final int MODULE_AUX = 247;
    private static final int IDLE = 248;
    private static final int FREQUENCY = 249;
    private static final int AUX = 250;
    private static final int RESIZE_DB = 251;
    private static final int EXPIRES_MILLIS = 252;
    private static final int EXPIRES_SECONDS = 253;
    private static final int SELECT_DB = 254;
    private static final int END = 255;

    private final Payload payload;
    private final Input in;
    private final Values values;
    private final IntPredicate keeps;
    private final Splitter splitter;
    private Predicate<byte[]> wanted = _ -> true;
    private boolean valkey;
    private int format;
    private boolean atChecksum;
    private boolean hasChecksum = true;
    private boolean commandsMayFollow;
    private boolean ended;
    private long checksum;
    private int database;
    private long expiresAt;

    /**
     * Returns a reader that keeps each value for {@code RESTORE}.
     *
     * @param maxValueBytes a longer payload ends the reading with an {@link RdbException}
     */
    public RdbReader(InputStream in, long maxValueBytes) {
        this(in, maxValueBytes, type -> true, false);
    }

    private RdbReader(InputStream stream, long maxValueBytes, IntPredicate keeps, boolean splits) {
        this.payload = new Payload(maxValueBytes);
        this.in = new Input(stream, payload);
        this.splitter = new Splitter(in, payload, splits);
        this.values = new Values(in, payload, splitter);
        this.keeps = keeps;
    }

    /** Returns a reader that only measures values, and so needs no memory for them. */
    public static RdbReader withoutValues(InputStream in) {
        return new RdbReader(in, 0, type -> false, false);
    }

    /** Returns a reader that keeps each value, and gives large ones in {@link Value#pieces}. */
    public static RdbReader inPieces(InputStream in, long maxValueBytes) {
        return new RdbReader(in, maxValueBytes, type -> true, true);
    }

    /** Returns a reader that measures what {@link #inPieces} needs. It keeps the values of modules, because only a server can validate those. */
    public static RdbReader withModuleValues(InputStream in, long maxValueBytes) {
        return new RdbReader(in, maxValueBytes, type -> type == Types.MODULE_2, true);
    }

    /** True if these nine characters are the header of an RDB file. */
    public static boolean isHeader(String start) {
        return HEADER.matcher(start).matches();
    }

    /** Only measures the values of keys with other names, so that no limit applies to them. */
    public void keepOnly(Predicate<byte[]> names) {
        wanted = names;
    }

    /** Takes this lock while it holds more than 2 MiB of a value. So readers that share the lock need the memory for only one such value. */
    public void holdLargeValuesWith(ReentrantLock shared) {
        payload.holdLargeValuesWith(shared);
    }

    /** Forgets the last value, as {@link #next} does. */
    public void dropValue() {
        payload.drop();
    }

    /** Lets the stream go on after the checksum, as an append-only file does. {@link #rest} then has its commands. */
    public void allowCommands() {
        commandsMayFollow = true;
    }

    /** Returns what follows the checksum, once {@link #next} has returned empty. */
    public InputStream rest() {
        return in.rest();
    }

    /** Returns how many bytes of the file were read. */
    public long position() {
        return in.position();
    }

    /** Returns the checksum of the whole file, once {@link #next} has returned empty. A file that states none has one, too. */
    public long checksum() {
        return checksum;
    }

    /**
     * Returns the next entry, or empty once the file has ended with the right checksum. A server with {@code rdbchecksum no} writes 0,
     * which passes.
     *
     * @throws RdbException if the file is at fault. After it, only {@link #restShowsDamage} may be called.
     * @throws IOException if the stream fails
     */
    public Optional<Entry> next() throws IOException {
        if (in.position() == 0) {
            header();
        }
        try {
            return nextEntry();
        } catch (RdbException e) {
            // A later Valkey may store a known type in another way. Only the checksum can then tell of damage.
            if (!isTested(format) && !atChecksum && e.reason() == RdbException.Reason.DAMAGED) {
                throw RdbException.unsupported(
                        "data in format " + format + " that this release of the operator can't read");
            }
            throw e;
        }
    }

    /** True if real servers have shown that this reader knows all that a file in this format can hold. */
    public static boolean isTested(int format) {
        return format <= Types.VALKEY_9_FORMAT;
    }

    private Optional<Entry> nextEntry() throws IOException {
        splitter.skipUnread();
        dropValue();
        while (!ended) {
            int code = in.u8();
            if (code < FIRST_OPCODE && (valkey || code != RAM_LRU)) {
                return Optional.of(key(code));
            }
            Optional<Entry> entry = opcode(code);
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    /** Reads all that is left, and returns true if the checksum is wrong. That tells a damaged byte from a type that is really unknown. */
    public boolean restShowsDamage() throws IOException {
        byte[] last = in.drain(Long.BYTES + END_MARK_BYTES);
        boolean marked = IntStream.range(Long.BYTES, last.length).allMatch(i -> Character.digit(last[i], 16) >= 0);
        int end = marked ? Long.BYTES : last.length;
        boolean stated = hasChecksum && ByteBuffer.wrap(last).getLong(end - Long.BYTES) != 0;
        // The checksum of a file together with its own checksum is 0, so only the mark counts.
        return stated && in.checksum() != Crc64.update(0, last, end, last.length);
    }

    private void header() throws IOException {
        String start = new String(in.bytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
        Matcher header = HEADER.matcher(start);
        if (!header.matches()) {
            throw new RdbException(RdbException.Reason.DAMAGED, "is not an RDB file");
        }
        valkey = header.group(1) == null;
        format = Integer.parseInt(header.group(valkey ? 2 : 1));
        hasChecksum = valkey || format >= FIRST_WITH_CHECKSUM;
    }

    private Entry key(int type) throws IOException {
        byte[] name = name(type);
        try {
            Entry key = new Entry.Key(
                    database, name, expiresAt, values.read(type, valkey, keeps.test(type) && wanted.test(name)));
            expiresAt = 0;
            return key;
        } catch (RdbException e) {
            if (e.reason() != RdbException.Reason.UNSUPPORTED) {
                throw e;
            }
            throw new RdbException(e.reason(), e.getMessage() + " (key " + Quoting.quote(name) + ")");
        }
    }

    /** An unknown type may be no key at all, and then what follows is no name. */
    private byte[] name(int type) throws IOException {
        try {
            return in.string();
        } catch (RdbException e) {
            throw Values.isKnown(type, valkey) ? e : Values.unknown(type);
        }
    }

    private Optional<Entry> opcode(int code) throws IOException {
        switch (code) {
            case AUX -> {
                return Optional.of(new Entry.Aux(text(), text()));
            }
            case FUNCTION -> {
                return Optional.of(new Entry.Function(in.string()));
            }
            case MODULE_AUX -> {
                String module = Modules.name(in.number());
                Modules.skipItems(in);
                return Optional.of(new Entry.ModuleData(module));
            }
            case SLOT_IMPORT_OR_KEY_META -> {
                if (!valkey) {
                    throw RdbException.unsupported("metadata that a module of Redis has attached to a key");
                }
                return Optional.of(importingSlots());
            }
            // 0 means no TTL here, so a time before 1970 becomes the earliest one after it.
            case EXPIRES_MILLIS -> expiresAt = Math.max(1, in.littleEndian(8));
            case EXPIRES_SECONDS -> expiresAt = Math.max(1, in.littleEndian(4) * 1000);
            case SELECT_DB -> database = below(Integer.MAX_VALUE, "an impossible database");
            case SLOT_INFO -> in.skipNumbers(3);
            case RESIZE_DB -> in.skipNumbers(2);
            case IDLE, RAM_LRU -> in.skipNumbers(1);
            case FREQUENCY -> in.skip(1);
            case END -> end();
            default -> throw RdbException.unsupported("an entry of the unknown type " + code);
        }
        return Optional.empty();
    }

    private String text() throws IOException {
        return new String(in.string(), StandardCharsets.UTF_8);
    }

    private int below(int limit, String otherwise) throws IOException {
        long number = in.length();
        if (number >= limit) {
            throw in.damaged(otherwise);
        }
        return (int) number;
    }

    private Entry importingSlots() throws IOException {
        in.skipString();
        SlotSet slots = SlotSet.EMPTY;
        for (long ranges = in.length(); ranges > 0; ranges--) {
            int first = below(SlotSet.COUNT, "an impossible slot");
            int last = below(SlotSet.COUNT, "an impossible slot");
            if (last < first) {
                throw in.damaged("an impossible range of slots");
            }
            slots = slots.plus(SlotSet.of(List.of(new SlotRange(first, last))));
        }
        return new Entry.ImportingSlots(slots);
    }

    private void end() throws IOException {
        atChecksum = true;
        checksum = in.checksum();
        long stated = hasChecksum ? in.littleEndian(8) : 0;
        if (stated != 0 && stated != checksum) {
            throw RdbException.damaged("its checksum is wrong");
        }
        int more = 0;
        boolean mark = true;
        for (; mark && !commandsMayFollow && in.hasMore(); more++) {
            mark = more < END_MARK_BYTES && Character.digit(in.u8(), 16) >= 0;
        }
        if (!mark || (more != 0 && more != END_MARK_BYTES)) {
            // Such as the commands of an append-only file, which would be lost without a word.
            throw RdbException.damaged("more data follows the end of its snapshot");
        }
        ended = true;
    }
}
