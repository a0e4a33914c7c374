package com.gomomento.valkey.operator.mover.wire;

import java.util.Optional;

/** Where a server listens, and how to get in. An IPv6 address has no brackets. */
public record Endpoint(String host, int port, Optional<Tls> tls, Optional<Login> login) {
    /** Returns another server that lets us in the same way. */
    public Endpoint at(String otherHost, int otherPort) {
        return new Endpoint(otherHost, otherPort, tls, login);
    }

    /** Returns host and port. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
