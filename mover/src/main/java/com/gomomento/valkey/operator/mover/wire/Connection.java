package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/**
 * A connection to one server. One thread may write while another reads, and any thread may close it, which ends their waits.
 * After an {@link IOException} other than {@link ServerError} it is useless, and what was sent has perhaps been applied.
 */
public final class Connection implements AutoCloseable {
    private static final Duration LONGEST_CONNECT = Duration.ofSeconds(10);

    private final Socket socket;
    private final TimedOutput output;
    private final RespReader reader;
    private final RespWriter writer;

    private Connection(Socket plain, Socket socket, Duration timeout) throws IOException {
        this.socket = socket;
        this.reader = new RespReader(socket.getInputStream());
        this.output = new TimedOutput(plain, socket.getOutputStream(), timeout.toNanos());
        this.writer = new RespWriter(output);
    }

    /**
     * Connects and logs in.
     *
     * @param timeout how long one read or write may make no progress
     * @throws ServerError if the login is refused; it never has the password
     */
    public static Connection open(Endpoint endpoint, Duration timeout) throws IOException {
        Socket plain = new Socket();
        Connection connection;
        try {
            plain.setTcpNoDelay(true);
            plain.setKeepAlive(true);
            plain.setSoTimeout(millis(timeout));
            plain.connect(
                    new InetSocketAddress(endpoint.host(), endpoint.port()),
                    Math.min(millis(timeout), millis(LONGEST_CONNECT)));
            Socket socket = endpoint.tls().isPresent() ? endpoint.tls().get().secure(plain) : plain;
            connection = new Connection(plain, socket, timeout);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
        try {
            if (endpoint.login().isPresent()) {
                connection.logIn(endpoint.login().get());
            }
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private void logIn(Login login) throws IOException {
        Reply reply = login.username().isPresent()
                ? ask("AUTH", login.username().get(), login.password())
                : ask("AUTH", login.password());
        if (reply instanceof Reply.Rejected(String line)) {
            // A server that doesn't know a command quotes its first arguments.
            throw new ServerError(line.contains("unknown command") ? "ERR unknown command 'AUTH'" : line);
        }
    }

    /** Changes how long one read or write may make no progress. */
    public void timeout(Duration timeout) throws IOException {
        socket.setSoTimeout(millis(timeout));
        output.timeout(timeout.toNanos());
    }

    /** Sends a command and returns its reply; throws {@link ServerError} for an error. No other reply may be outstanding. */
    public Reply call(String... words) throws IOException {
        return ask(words).orThrow();
    }

    /** Like {@link #call}, but returns an error as a reply. */
    public Reply ask(String... words) throws IOException {
        send(words);
        flush();
        return read();
    }

    /** Adds a command to the pipeline. */
    public void send(String... words) throws IOException {
        writer.begin(words.length);
        for (String word : words) {
            writer.word(word);
        }
    }

    /** Adds a command to the pipeline. */
    public void send(byte[]... words) throws IOException {
        writer.begin(words.length);
        for (byte[] word : words) {
            writer.word(word);
        }
    }

    /** Sends what the pipeline still holds. */
    public void flush() throws IOException {
        writer.flush();
    }

    /** Reads the next reply, without flushing. An error is returned, not thrown. */
    public Reply read() throws IOException {
        return Reply.read(reader);
    }

    /** Returns the writer, for commands that are put together word by word. */
    public RespWriter writer() {
        return writer;
    }

    /** Returns the reader, for data other than replies, such as a snapshot. */
    public RespReader reader() {
        return reader;
    }

    @Override
    public void close() {
        output.close();
    }

    private static int millis(Duration duration) {
        return Math.clamp(duration.toMillis(), 1, Integer.MAX_VALUE);
    }
}
