package com.gomomento.valkey.operator.harness.valkey;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** A network that holds back the commands with a word until the test lets them arrive. A server never hears that a client has gone. */
final class LateProxy implements AutoCloseable {

    private final ServerSocket listening;
    private final ValkeyServer server;
    private final String word;
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    LateProxy(ValkeyServer server, String ip, String word) throws IOException {
        this.listening = new ServerSocket(ValkeyServer.PORT, 50, InetAddress.getByName(ip));
        this.server = server;
        this.word = word;
        Thread.startVirtualThread(this::accept);
    }

    String ip() {
        return listening.getInetAddress().getHostAddress();
    }

    void release() {
        released.countDown();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                Socket onward = new Socket(server.ip(), ValkeyServer.PORT);
                sockets.addAll(List.of(client, onward));
                Thread.startVirtualThread(() -> pass(client, onward, true));
                Thread.startVirtualThread(() -> pass(onward, client, false));
            }
        } catch (IOException e) {
            // It was closed.
            return;
        }
    }

    private void pass(Socket from, Socket to, boolean question) {
        byte[] buffer = new byte[65536];
        try {
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                if (question
                        && new String(buffer, 0, length, StandardCharsets.UTF_8).contains("\r\n" + word + "\r\n")) {
                    released.await();
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException e) {
            // One side has gone; the other is closed with the proxy.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        release();
        listening.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
