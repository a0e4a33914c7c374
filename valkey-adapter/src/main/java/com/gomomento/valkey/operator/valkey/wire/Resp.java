package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

/** Writes commands and reads replies as text. {@link MeteredReplies} limits what a server may send. */
public final class Resp {
    /** The operator asks for nothing that is this long or this deep. */
    private static final int MOST_BYTES = 32 << 20;

    private static final int DEEPEST = 8;

    /** The usual questions of an observation fit. */
    private static final int COMMAND_BYTES = 512;

    private Resp() {}

    static byte[] encode(List<List<String>> commands, Charset charset) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RespWriter writer = new RespWriter(out, COMMAND_BYTES);
        for (List<String> command : commands) {
            writer.begin(command.size());
            for (String word : command) {
                writer.word(word.getBytes(charset));
            }
        }
        writer.flush();
        return out.toByteArray();
    }

    /** Reads one reply. Each value becomes text at once, so that a large reply is in memory only once. */
    public static Reply read(RespReader in, Charset charset) throws IOException {
        try {
            return read(in, charset, 0);
        } catch (EOFException e) {
            throw new IOException("the server closed the connection without an answer", e);
        } catch (ProtocolException e) {
            throw foreign();
        }
    }

    private static Reply read(RespReader in, Charset charset, int depth) throws IOException {
        if (depth > DEEPEST) {
            throw foreign();
        }
        return switch (in.type()) {
            case '+', ':' -> new Reply.Text(in.line(MOST_BYTES, charset));
            case '-' -> new Reply.Refusal(in.line(MOST_BYTES, charset));
            case '$' -> {
                long length = length(in);
                yield new Reply.Text(length < 0 ? "" : new String(in.bulk(length), charset));
            }
            case '*' -> {
                List<Reply> items = new ArrayList<>();
                for (long left = length(in); left > 0; left--) {
                    items.add(read(in, charset, depth + 1));
                }
                yield new Reply.Items(items);
            }
            default -> throw foreign();
        };
    }

    /** Returns -1 for a null. */
    private static long length(RespReader in) throws IOException {
        long length = in.number();
        if (length < -1 || length >= MOST_BYTES) {
            throw new IOException("the length of an answer is not 0 to " + MOST_BYTES);
        }
        return length;
    }

    static IOException foreign() {
        return new IOException("the program at this address is not a valkey-server");
    }
}
