package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.tls.TlsSockets;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/** A connection to one port of a server, without GLIDE. Another thread may close it at any time, which ends every wait. */
public final class RespSocket implements AutoCloseable {
    /** The cluster bus has its port this far above the one for clients. */
    static final int BUS_DISTANCE = 10_000;

    /** A valkey-server's replies to a login and to the commands after it are shorter than this. */
    private static final int LONGEST_LINE = 1024;

    private static final List<String> NAME = List.of("CLIENT", "SETINFO", "LIB-NAME", "valkey-operator");
    private static final List<String> NO_EVICT = List.of("CLIENT", "NO-EVICT", "ON");

    /** A server gets this long to answer, even if a pause of this process used up the limit before the question was sent. */
    private static final Duration LEAST_PATIENCE = Duration.ofMillis(200);

    private final Target target;
    private final Socket wire = new Socket(Proxy.NO_PROXY);
    private Socket channel = wire;
    private long sentAt = System.nanoTime() - LEAST_PATIENCE.toNanos();

    public RespSocket(Target target) {
        this.target = target;
    }

    /** Connects to a port of the target without TLS. The limit also holds for each later read. */
    void connect(int port, Duration limit) throws IOException {
        wire.setTcpNoDelay(true);
        wire.connect(new InetSocketAddress(target.ip(), port), millis(limit));
        waitAtMost(limit);
    }

    /** Connects to the port for clients. With TLS, it returns only once the server has proven that it belongs to the cluster. */
    public void dial(Duration limit) throws IOException {
        connect(target.port(), limit);
        if (target.tls().isPresent()) {
            channel = TlsSockets.secure(wire, target.tls().get());
        }
    }

    /** Returns the command that logs in as this user with the target's password. */
    List<String> login(String user) {
        return List.of("AUTH", user, target.password().reveal());
    }

    /**
     * Returns the first commands of a connection that stays open. They let {@code CLIENT LIST} show whose it is, and exempt the operator's from
     * {@code maxmemory-clients}. Only the answer to the login matters.
     */
    public List<List<String>> introduction(String user) {
        return user.equals(InternalUsers.OPERATOR) ? List.of(login(user), NAME, NO_EVICT) : List.of(login(user), NAME);
    }

    public void send(List<List<String>> commands) throws IOException {
        send(Resp.encode(commands, StandardCharsets.UTF_8));
    }

    void send(byte[] bytes) throws IOException {
        channel.getOutputStream().write(bytes);
        sentAt = System.nanoTime();
    }

    /** Reads one line by {@code end}, a value of {@link System#nanoTime}. */
    String line(long end) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = read(end); next != '\n'; next = read(end)) {
            if (line.length() == LONGEST_LINE) {
                throw Resp.foreign();
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    /** Reads one byte. Because each read ends by {@code end}, that limit also holds for a server that sends very slowly. */
    int read(long end) throws IOException {
        return Byte.toUnsignedInt(read(1, end)[0]);
    }

    /** Reads exactly so many bytes by {@code end}. */
    byte[] read(int count, long end) throws IOException {
        byte[] bytes = new byte[count];
        for (int filled = 0; filled < count; ) {
            filled += readSome(bytes, filled, end);
        }
        return bytes;
    }

    private int readSome(byte[] bytes, int from, long end) throws IOException {
        InputStream answers = channel.getInputStream();
        long now = System.nanoTime();
        long rest = Math.max(end - now, sentAt + LEAST_PATIENCE.toNanos() - now);
        // A byte that has arrived counts even if the limit has passed, because this process may have been slow.
        if (rest <= 0 && answers.available() == 0) {
            throw new SocketTimeoutException();
        }
        waitAtMost(Duration.ofNanos(rest));
        int count = answers.read(bytes, from, bytes.length - from);
        if (count < 0) {
            throw new EOFException("the server closed the connection without an answer");
        }
        return count;
    }

    /** Waits for the next byte. Returns true if the server closes the connection instead. A reset does not count, because it may come from the network. */
    public boolean isClosedByServer(Duration limit) {
        try {
            return endsWithin(limit);
        } catch (IOException e) {
            return false;
        }
    }

    /** Like {@link #isClosedByServer}, but a reset throws. */
    public boolean endsWithin(Duration limit) throws IOException {
        waitAtMost(limit);
        try {
            return channel.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    /**
     * Lets the kernel probe the idle connection each second, and break it after one probe without an answer. It sends no probe while a
     * byte is unacknowledged.
     */
    public void probeEachSecond() throws IOException {
        if (wire.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPCOUNT)) {
            wire.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
            wire.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            wire.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 1);
        }
        wire.setKeepAlive(true);
    }

    /** Sets the limit for each read from {@link #channel}. */
    public void waitAtMost(Duration limit) throws IOException {
        wire.setSoTimeout(millis(limit));
    }

    /** Removes the limit for reads, for an owner that closes the socket when its time is up. */
    void waitWithoutLimit() throws IOException {
        wire.setSoTimeout(0);
    }

    /** Returns the socket that carries the commands. With TLS it is an {@link javax.net.ssl.SSLSocket}. */
    public Socket channel() {
        return channel;
    }

    /** True if the server's kernel took the connection, which it does even if the process hangs. */
    boolean wasAccepted() {
        return wire.isConnected();
    }

    boolean isClosed() {
        return wire.isClosed();
    }

    @Override
    public void close() {
        Link.close(wire);
    }

    /** Zero would mean no limit. */
    private static int millis(Duration limit) {
        return Math.toIntExact(Math.max(1, limit.toMillis()));
    }
}
