package com.gomomento.valkey.operator.valkey.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Writes commands through a buffer, which is sent when it is full and by {@link #flush}. For one thread at a time. */
public final class RespWriter {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int LONGEST_HEADER = 16;

    private final OutputStream out;
    private final byte[] buffer;
    private int end;

    /** Creates a writer for much data. The stream needs no buffer of its own. */
    public RespWriter(OutputStream out) {
        this(out, BUFFER_BYTES);
    }

    /** Creates a writer with a buffer of this size, which is 16 bytes or more. */
    public RespWriter(OutputStream out, int bufferBytes) {
        this.out = out;
        this.buffer = new byte[bufferBytes];
    }

    /** Encodes the words of a command. A byte array stays as it is, and any other value becomes its text in UTF-8. */
    public static byte[][] words(Object... words) {
        return Arrays.stream(words)
                .map(word ->
                        word instanceof byte[] bytes ? bytes : word.toString().getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    /** Begins a command of so many words, its name included. */
    public RespWriter begin(int words) throws IOException {
        return header('*', words);
    }

    /** Adds a word in UTF-8. */
    public RespWriter word(String word) throws IOException {
        return word(word.getBytes(UTF_8));
    }

    /** Adds a word. */
    public RespWriter word(byte[] word) throws IOException {
        return beginWord(word.length).raw(word, 0, word.length).endWord();
    }

    /** Begins a word whose bytes follow in pieces, by {@link #raw}. */
    public RespWriter beginWord(int length) throws IOException {
        return header('$', length);
    }

    /** Ends a word that {@link #beginWord} began. */
    public RespWriter endWord() throws IOException {
        makeRoom(2);
        buffer[end++] = '\r';
        buffer[end++] = '\n';
        return this;
    }

    /** Adds bytes as they are. */
    public RespWriter raw(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            makeRoom(1);
            int count = Math.min(length - done, buffer.length - end);
            System.arraycopy(bytes, offset + done, buffer, end, count);
            end += count;
            done += count;
        }
        return this;
    }

    /** Sends what is in the buffer. */
    public void flush() throws IOException {
        if (end > 0) {
            out.write(buffer, 0, end);
            end = 0;
        }
    }

    private RespWriter header(char type, int number) throws IOException {
        makeRoom(LONGEST_HEADER);
        buffer[end++] = (byte) type;
        int digits = 1;
        for (int rest = number; rest >= 10; rest /= 10) {
            digits++;
        }
        int rest = number;
        for (int i = digits - 1; i >= 0; i--) {
            buffer[end + i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        end += digits;
        return endWord();
    }

    private void makeRoom(int bytes) throws IOException {
        if (buffer.length - end < bytes) {
            flush();
        }
    }
}
