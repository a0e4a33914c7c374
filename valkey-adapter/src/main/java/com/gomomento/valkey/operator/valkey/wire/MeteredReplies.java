package com.gomomento.valkey.operator.valkey.wire;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Passes on the bytes of a server while they are RESP2 replies within a {@link ReplyBudget}. A reply is charged with the size that it announces, so
 * an oversized reply is refused before any memory is allocated for it.
 */
final class MeteredReplies extends InputStream {

    /** The operator asks for nothing that is nested more deeply. */
    private static final int DEEPEST = 8;

    /** A length has fewer digits than this, and so does not overflow. */
    private static final int MOST_DIGITS = 12;

    private final InputStream server;
    private volatile Optional<ReplyBudget> budget = Optional.empty();

    /** How many values each open array still lacks. */
    private final long[] lacking = new long[DEEPEST];

    private int depth;

    /** The first byte of the line that is being read, or 0 between lines. */
    private int kind;

    private byte last;

    private final StringBuilder length = new StringBuilder();

    /** What is left of a string, with the end of its line. */
    private long stringBytes;

    MeteredReplies(InputStream server) {
        this.server = server;
    }

    /** Charges all bytes from now on to this budget. */
    void chargeTo(ReplyBudget next) {
        budget = Optional.of(next);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int most) throws IOException {
        int count = server.read(buffer, from, most);
        for (int at = from; at < from + count; ) {
            ReplyBudget account = budget.orElseThrow(Resp::foreign);
            if (stringBytes > 0) {
                int part = (int) Math.min(stringBytes, from + count - at);
                at += part;
                stringBytes -= part;
                if (stringBytes == 0) {
                    complete(account);
                }
            } else {
                account.charge(1, 0);
                inLine(buffer[at++], account);
            }
        }
        return count;
    }

    private void inLine(byte next, ReplyBudget account) throws IOException {
        if (kind == 0) {
            if ("+-:$*".indexOf(next) < 0) {
                throw Resp.foreign();
            }
            kind = next;
            length.setLength(0);
            account.charge(0, depth == 0 ? 1 : 0);
        } else if ((last == '\r') != (next == '\n')) {
            // Parsers differ in where they end such a line.
            throw Resp.foreign();
        } else if (next == '\n') {
            endLine(account);
            kind = 0;
        } else if (announces()) {
            if (length.append((char) next).length() > MOST_DIGITS) {
                throw Resp.foreign();
            }
        }
        last = next;
    }

    private boolean announces() {
        return kind == '$' || kind == '*';
    }

    private void endLine(ReplyBudget account) throws IOException {
        long announced = announces() ? announced() : -1;
        if (announced >= 0 && kind == '$') {
            stringBytes = announced + 2;
            account.charge(stringBytes, 0);
        } else if (announced > 0) {
            if (depth == DEEPEST) {
                throw Resp.foreign();
            }
            account.charge(0, announced);
            lacking[depth++] = announced;
        } else {
            complete(account);
        }
    }

    /** Accepts only what servers write, because another parser reads the same bytes and must find the same length. */
    private long announced() throws IOException {
        int digits = length.length() - 1;
        if (digits < 1) {
            throw Resp.foreign();
        }
        if ("-1\r".contentEquals(length)) {
            return -1;
        }
        long number = 0;
        for (int i = 0; i < digits; i++) {
            char digit = length.charAt(i);
            if (digit < '0' || digit > '9') {
                throw Resp.foreign();
            }
            number = 10 * number + (digit - '0');
        }
        return number;
    }

    /** Notes the end of a value, and of each array whose last value it is. */
    private void complete(ReplyBudget account) {
        while (depth > 0 && --lacking[depth - 1] == 0) {
            depth--;
        }
        if (depth == 0) {
            account.replied();
        }
    }
}
