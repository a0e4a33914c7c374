package com.gomomento.valkey.operator.mover.sink;

import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Reply;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The commands on their way to one primary. The caller's thread writes them in batches, and a thread of its own reads the replies.
 * After the first error, every call throws it. The waits end because the connection has a deadline for each reply.
 */
final class Pipeline implements AutoCloseable {

    private static final int BATCH_BYTES = 56 << 10;

    /** This many batches keep a server busy while replies travel. More would only wait in buffers. */
    private static final int BATCHES_IN_FLIGHT = 16;

    /** The approximate overhead of RESP for each word. */
    static final int WORD_BYTES = 8;

    private static final byte[] RESTORE = ascii("RESTORE");
    private static final byte[] ABSTTL = ascii("ABSTTL");
    private static final byte[] REPLACE = ascii("REPLACE");
    private static final byte[] SELECT = ascii("SELECT");
    private static final byte[] NO_TTL = ascii("0");

    /** Commands that are sent together, and the mark that was set before the first of them. */
    private record Batch(long mark, List<SentCommand> commands) {}

    private final Primary primary;
    private final Connection connection;
    private final RespWriter writer;
    private final LongSupplier mark;
    private final AtomicLong takenKeys = new AtomicLong();
    private final OutputStream payloads = new Payloads();

    /** The monitor of this pipeline guards this and the next two. The last batch is the open one, if it is not yet in flight. */
    private final Deque<Batch> unanswered = new ArrayDeque<>();

    private int inFlight;
    private volatile Optional<RuntimeException> fault = Optional.empty();

    private final BitSet accepted = new BitSet();
    private List<SentCommand> open = new ArrayList<>();
    private long openBytes;
    private long sentBytes;
    private long restoredKeys;
    private int database;

    Pipeline(Primary primary, Connection connection, LongSupplier mark) {
        this.primary = primary;
        this.connection = connection;
        this.writer = connection.writer();
        this.mark = mark;
        accepted.set(0);
    }

    void start() {
        Thread.ofPlatform().daemon().name("replies-" + primary.pod()).start(this::readReplies);
    }

    Primary primary() {
        return primary;
    }

    long sentBytes() {
        return sentBytes;
    }

    long restoredKeys() {
        return restoredKeys;
    }

    long takenKeys() {
        return takenKeys.get();
    }

    /** Returns the mark before the oldest command without a reply, or {@link Long#MAX_VALUE} if there is none. */
    synchronized long confirmed() {
        return unanswered.isEmpty() ? Long.MAX_VALUE : unanswered.getFirst().mark();
    }

    /**
     * Selects a database. Commands behind a refused {@code SELECT} would land in the wrong database, so this waits for the reply. Unless
     * {@code always} is set, it does not wait for a database that the server has accepted before on this connection.
     */
    void select(int wanted, boolean always) {
        if (wanted == database) {
            return;
        }
        primary.requireDatabase(wanted);
        send(new SentCommand.Write(SELECT), SELECT, ascii(Integer.toString(wanted)));
        if (always || !accepted.get(wanted)) {
            await();
        }
        accepted.set(wanted);
        database = wanted;
    }

    void restore(Entry.Key key, boolean replace) {
        check();
        boolean expires = key.expiresAt() != 0;
        try {
            writer.begin(4 + (expires ? 1 : 0) + (replace ? 1 : 0))
                    .word(RESTORE)
                    .word(key.name())
                    .word(expires ? ascii(Long.toString(key.expiresAt())) : NO_TTL)
                    .beginWord(Math.toIntExact(key.value().length()));
            key.value().writeTo(payloads);
            writer.endWord();
            if (expires) {
                writer.word(ABSTTL);
            }
            if (replace) {
                writer.word(REPLACE);
            }
        } catch (IOException e) {
            throw broken(e);
        }
        restoredKeys++;
        written(new SentCommand.Restore(key), key.name().length + key.value().length() + 8 * WORD_BYTES);
    }

    /** Counts a key that has come in pieces. */
    void countKey(boolean taken) {
        restoredKeys++;
        takenKeys.addAndGet(taken ? 1 : 0);
    }

    void send(SentCommand sent, byte[]... words) {
        check();
        try {
            connection.send(words);
        } catch (IOException e) {
            throw broken(e);
        }
        long bytes = 0;
        for (byte[] word : words) {
            bytes += word.length + WORD_BYTES;
        }
        written(sent, bytes);
    }

    /** Sends a command behind all others, and returns its reply, which may be an error. */
    Reply ask(byte[]... words) {
        SentCommand.Question question = new SentCommand.Question(new CompletableFuture<>());
        send(question, words);
        await();
        return question.reply().resultNow();
    }

    Reply ask(String... words) {
        return ask(RespWriter.words((Object[]) words));
    }

    private void written(SentCommand sent, long bytes) {
        if (open.isEmpty()) {
            synchronized (this) {
                unanswered.add(new Batch(mark.getAsLong(), open));
            }
        }
        open.add(sent);
        openBytes += bytes;
        sentBytes += bytes;
        if (openBytes >= BATCH_BYTES) {
            flush();
        }
    }

    void flush() {
        check();
        if (open.isEmpty()) {
            return;
        }
        try {
            writer.flush();
        } catch (IOException e) {
            throw broken(e);
        }
        open = new ArrayList<>();
        openBytes = 0;
        synchronized (this) {
            inFlight++;
            notifyAll();
        }
        awaitAtMost(BATCHES_IN_FLIGHT);
    }

    void await() {
        flush();
        awaitAtMost(0);
    }

    private synchronized void awaitAtMost(int batches) {
        try {
            while (inFlight > batches && fault.isEmpty()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(new Failure("the mover was stopped", e));
        }
        check();
    }

    private void readReplies() {
        try {
            while (true) {
                for (SentCommand sent : nextInFlight().commands()) {
                    judge(sent, connection.read());
                }
                synchronized (this) {
                    unanswered.removeFirst();
                    inFlight--;
                    notifyAll();
                }
            }
        } catch (IOException e) {
            fail(Servers.lost(primary.shard().primary(), e));
        } catch (RuntimeException e) {
            fail(e);
        } catch (InterruptedException | Error e) {
            fail(new Failure("the mover stopped reading the replies of pod " + primary.pod(), e));
        }
    }

    private synchronized Batch nextInFlight() throws InterruptedException {
        while (inFlight == 0 && fault.isEmpty()) {
            wait();
        }
        check();
        return unanswered.getFirst();
    }

    private void judge(SentCommand sent, Reply reply) {
        if (sent instanceof SentCommand.Question question) {
            question.reply().complete(reply);
        } else if (reply instanceof Reply.Rejected(String line)) {
            if (!(sent instanceof SentCommand.Restore && line.startsWith("BUSYKEY"))) {
                throw sent.rejectedBy(primary, line);
            }
            takenKeys.incrementAndGet();
        }
    }

    private RuntimeException broken(IOException e) {
        fail(Servers.lost(primary.shard().primary(), e));
        return fault.orElseThrow();
    }

    /** Keeps the first fault, because later ones are its consequences. */
    private synchronized void fail(RuntimeException e) {
        if (fault.isEmpty()) {
            fault = Optional.of(e);
        }
        connection.close();
        notifyAll();
    }

    private void check() {
        Optional<RuntimeException> first = fault;
        if (first.isPresent()) {
            throw first.get();
        }
    }

    @Override
    public void close() {
        fail(new Failure("the mover has closed its connection to pod " + primary.pod()));
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }

    private final class Payloads extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            writer.raw(bytes, offset, length);
        }
    }
}
