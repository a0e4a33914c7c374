package com.gomomento.valkey.operator.valkey.wire;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;

/** One logged-in connection to one server, for one round trip at a time. It never connects anew. */
interface Link extends AutoCloseable {
    /**
     * Sends all commands in one round trip.
     *
     * @param budget for the replies
     * @param limit for the round trip
     * @param charset of the commands and the replies
     * @return one reply for each command
     */
    List<Reply> ask(List<List<String>> commands, ReplyBudget budget, Duration limit, Charset charset) throws NoAnswer;

    /** False if the connection is known to have ended. */
    boolean isOpen();

    @Override
    void close();

    /** Closes a socket that is not used again, so that a failure does not matter. */
    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            return;
        }
    }
}
