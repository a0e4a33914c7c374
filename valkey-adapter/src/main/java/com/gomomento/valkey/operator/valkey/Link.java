package com.gomomento.valkey.operator.valkey;

import java.nio.charset.Charset;
import java.time.Duration;
import java.util.List;

/** One logged-in connection to one server. Thread-safe. */
interface Link extends AutoCloseable {
    /**
     * Sends all commands in one round trip.
     *
     * @param limit for the round trip
     * @param charset of the commands and the replies
     * @return one reply for each command
     */
    List<Reply> ask(List<List<String>> commands, Duration limit, Charset charset) throws NoAnswer;

    @Override
    void close();
}
