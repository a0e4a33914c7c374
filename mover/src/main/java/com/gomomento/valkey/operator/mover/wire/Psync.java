package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks a server for its data as a replica does. It needs the rights {@code +psync +replconf +info}. It names no port of its own,
 * so Sentinel can't reach this replica, and never promotes it.
 */
public final class Psync {
    /** A server sends signs of life while another fork runs or while it writes its file, so reads alone would never time out. */
    private static final Duration LONGEST_PREPARATION = Duration.ofHours(1);

    private Psync() {}

    /** Asks for a snapshot and no writes after it. It returns at {@code +FULLRESYNC}, when the snapshot's content is fixed. */
    public static Snapshot snapshot(Connection connection) throws IOException {
        introduce(connection);
        connection.call("REPLCONF", "rdb-only", "1");
        return full(connection);
    }

    /** Asks for a snapshot and all later writes. They come after the snapshot's end and the first {@link #acknowledge}. */
    public static Snapshot follow(Connection connection) throws IOException {
        introduce(connection);
        return full(connection);
    }

    /**
     * Asks for the writes after {@code offset}.
     *
     * @return the replication id from now on; empty if the server no longer has these writes, and the caller must then close the connection
     */
    public static Optional<String> resume(Connection connection, String replicationId, long offset) throws IOException {
        introduce(connection);
        return partial(connection, replicationId, offset);
    }

    /** Like {@link #resume}, but names no version. A primary makes each move of a slot wait for the replicas that have named one. */
    public static Optional<String> resumeUnannounced(Connection connection, String replicationId, long offset)
            throws IOException {
        connection.call("REPLCONF", "capa", "eof", "capa", "psync2");
        return partial(connection, replicationId, offset);
    }

    private static Optional<String> partial(Connection connection, String replicationId, long offset)
            throws IOException {
        String[] answer = request(connection, replicationId, offset + 1);
        return answer[0].equals("+CONTINUE")
                ? Optional.of(answer.length > 1 ? answer[1] : replicationId)
                : Optional.empty();
    }

    /** Tells the server up to where its writes have been applied. There is no reply. */
    public static void acknowledge(Connection connection, long offset) throws IOException {
        connection.send("REPLCONF", "ACK", Long.toString(offset));
        connection.flush();
    }

    private static void introduce(Connection connection) throws IOException {
        Optional<String> version = Info.read(connection, "server").find("valkey_version");
        connection.call("REPLCONF", "capa", "eof", "capa", "psync2");
        // Valkey 9 gives a replica without a version the old format, and fails on a value that this can't hold. 7.2 has
        // no such option.
        if (version.isPresent() && !version.get().startsWith("7.")) {
            connection.call("REPLCONF", "version", version.get());
        }
    }

    private static Snapshot full(Connection connection) throws IOException {
        String[] answer = request(connection, "?", -1);
        if (answer.length != 3 || !answer[0].equals("+FULLRESYNC")) {
            throw new ProtocolException("the server did not answer PSYNC with FULLRESYNC");
        }
        return new Snapshot(connection.reader(), answer[1], Info.integer("offset", answer[2]));
    }

    private static String[] request(Connection connection, String replicationId, long offset) throws IOException {
        connection.send("PSYNC", replicationId, Long.toString(offset));
        connection.flush();
        return nextLine(connection.reader()).split(" ", -1);
    }

    /** Returns the next line that is not empty, and throws if it is an error. */
    static String nextLine(RespReader reader) throws IOException {
        long began = System.nanoTime();
        String line = reader.line();
        while (line.isEmpty()) {
            if (System.nanoTime() - began > LONGEST_PREPARATION.toNanos()) {
                throw new SocketTimeoutException("the server did not begin its snapshot within an hour");
            }
            line = reader.line();
        }
        if (line.startsWith("-")) {
            throw new ServerError(line.substring(1));
        }
        return line;
    }
}
