package com.gomomento.valkey.operator.harness.valkey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.random.RandomGenerator;

/**
 * A network 127.x.y.0 that no other test has, in whichever process. A test whose address is taken would talk to the other test's
 * server, so a socket on the last address holds the network until it is closed.
 */
record LoopbackNetwork(String prefix, ServerSocket reservation) implements AutoCloseable {

    private static final int TRIES = 10;

    /** Draws networks until one is free. */
    static LoopbackNetwork reserve(RandomGenerator lot) throws IOException {
        for (int tries = 1; ; tries++) {
            String prefix = "127." + lot.nextInt(16, 250) + "." + lot.nextInt(0, 256) + ".";
            try {
                return new LoopbackNetwork(
                        prefix, new ServerSocket(ValkeyServer.PORT, 1, InetAddress.ofLiteral(prefix + 255)));
            } catch (BindException taken) {
                if (tries == TRIES) {
                    throw taken;
                }
            }
        }
    }

    /** Returns one of its addresses, for a number from 1 to 254. */
    String address(int number) {
        return prefix + number;
    }

    @Override
    public void close() {
        try {
            reservation.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
