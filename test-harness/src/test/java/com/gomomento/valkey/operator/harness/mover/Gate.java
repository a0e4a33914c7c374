package com.gomomento.valkey.operator.harness.mover;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Stands on loopback between the mover and a server or store, so that a test can act at an exact stage. */
public final class Gate implements AutoCloseable {
    private final ServerSocket listening;
    private final String ip;
    private final int onwardPort;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final CountDownLatch opened = new CountDownLatch(1);
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile Pattern holdRequest = Pattern.compile("(?!)");
    private volatile long holdAfter = Long.MAX_VALUE;
    private volatile long cutAfter = Long.MAX_VALUE;
    private volatile long flipAt = Long.MAX_VALUE;

    /** Passes everything on to the given address, until it is told otherwise. */
    public Gate(String ip, int onwardPort) {
        this.ip = ip;
        this.onwardPort = onwardPort;
        try {
            listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    /** Returns its port on 127.0.0.1. */
    public int port() {
        return listening.getLocalPort();
    }

    /** Holds each request back in which the expression is found. */
    public Gate holdingRequest(String expression) {
        holdRequest = Pattern.compile(expression);
        return this;
    }

    /** Holds the answers of a connection back, after so many bytes. */
    public Gate holdingAnswersAfter(long bytes) {
        holdAfter = bytes;
        return this;
    }

    /** Closes each connection after so many bytes of answers. */
    public Gate cuttingAnswersAfter(long bytes) {
        cutAfter = bytes;
        return this;
    }

    /** Changes one bit in each connection's answers. */
    public Gate flippingByte(long index) {
        flipAt = index;
        return this;
    }

    /** Returns how many connections it has cut. */
    public int cuts() {
        return cuts.get();
    }

    /** Waits until something of this mover is held back. */
    public void awaitHeld(Mover mover) {
        Eventually.holds("the stage at the gate", Mover.LIMIT, () -> held.get() > 0 || !mover.isAlive());
        if (held.get() == 0) {
            throw new AssertionError("the mover ended before the gate: " + mover.output());
        }
    }

    /** Passes on what was held back, and holds nothing more. */
    public void open() {
        opened.countDown();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket client = listening.accept();
                sockets.add(client);
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException e) {
                // It was closed.
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket onward = new Socket(ip, onwardPort)) {
            sockets.add(onward);
            client.setTcpNoDelay(true);
            onward.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> passRequests(client, onward));
            byte[] buffer = new byte[16384];
            long passed = 0;
            for (int count; (count = onward.getInputStream().read(buffer)) >= 0; passed += count) {
                if (passed >= cutAfter) {
                    cuts.incrementAndGet();
                    return;
                }
                if (passed >= holdAfter) {
                    hold();
                }
                if (flipAt >= passed && flipAt < passed + count) {
                    buffer[(int) (flipAt - passed)] ^= 1;
                }
                client.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // One side has gone, and the other is closed with it.
        }
    }

    private void passRequests(Socket client, Socket onward) {
        try (onward) {
            byte[] buffer = new byte[65536];
            for (int count; (count = client.getInputStream().read(buffer)) >= 0; ) {
                if (holdRequest
                        .matcher(new String(buffer, 0, Math.min(count, 512), StandardCharsets.ISO_8859_1))
                        .find()) {
                    hold();
                }
                onward.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // One side has gone, and the other is closed with it.
        }
    }

    private void hold() throws IOException {
        held.incrementAndGet();
        try {
            if (!opened.await(Mover.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the gate was never opened");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** What was held back never arrives. */
    @Override
    public void close() {
        try {
            listening.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        open();
    }
}
