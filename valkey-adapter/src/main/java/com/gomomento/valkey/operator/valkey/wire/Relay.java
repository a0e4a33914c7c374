package com.gomomento.valkey.operator.valkey.wire;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Stands between one GLIDE client and one server, because GLIDE reads a reply of any size and reconnects by itself
 * (docs/adr/0029-replies-have-a-budget.md).
 *
 * <p>The relay gets a connection that is logged in already, and on which TLS has been verified. GLIDE connects to it on the loopback address, and shows a random token in place
 * of a password. The relay takes no second connection, so GLIDE never reaches another server.
 */
final class Relay implements AutoCloseable {

    private static final int BUFFER_BYTES = 4096;
    private static final int LOGIN_MILLIS = 1000;

    private final RespSocket server;
    private final MeteredReplies replies;
    private final ServerSocket door;
    private final String token = UUID.randomUUID().toString();
    private final CompletableFuture<IOException> ended = new CompletableFuture<>();
    private volatile Socket client = new Socket();
    private volatile boolean closed;

    /** Starts to wait for GLIDE. Closing the relay closes {@code server}, too. */
    Relay(RespSocket server) throws IOException {
        this.server = server;
        this.replies = new MeteredReplies(server.channel().getInputStream());
        this.door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("valkey-relay").start(this::run);
    }

    String host() {
        return door.getInetAddress().getHostAddress();
    }

    int port() {
        return door.getLocalPort();
    }

    String token() {
        return token;
    }

    MeteredReplies replies() {
        return replies;
    }

    /** Completes with the reason why the relay has stopped. GLIDE's connection stays open, because GLIDE would reconnect. */
    CompletableFuture<IOException> ended() {
        return ended;
    }

    private void run() {
        try {
            try (door) {
                while (!admits(door.accept())) {
                    Link.close(client);
                }
            }
            OutputStream toGlide = client.getOutputStream();
            InputStream commands = client.getInputStream();
            OutputStream toServer = server.channel().getOutputStream();
            toGlide.write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
            Thread.ofVirtual().name("valkey-relay").start(() -> pump(commands, toServer));
            pump(replies, toGlide);
        } catch (IOException e) {
            end(e);
        }
        if (closed) {
            Link.close(client);
        }
    }

    private boolean admits(Socket caller) {
        client = caller;
        try {
            byte[] login = Resp.encode(List.of(List.of("AUTH", token)), StandardCharsets.US_ASCII);
            caller.setTcpNoDelay(true);
            caller.setSoTimeout(LOGIN_MILLIS);
            boolean known = Arrays.equals(caller.getInputStream().readNBytes(login.length), login);
            caller.setSoTimeout(0);
            return known;
        } catch (IOException e) {
            return false;
        }
    }

    private void pump(InputStream from, OutputStream to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
            }
            end(new EOFException("the server closed the connection without an answer"));
        } catch (IOException e) {
            end(e);
        }
    }

    private void end(IOException reason) {
        ended.complete(reason);
        server.close();
    }

    @Override
    public void close() {
        closed = true;
        end(new IOException("the operator has closed the connection"));
        Link.close(door);
        Link.close(client);
    }
}
