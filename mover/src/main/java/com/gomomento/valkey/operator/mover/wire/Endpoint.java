package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.mover.task.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** The address of a server, with its TLS settings and login. An IPv6 address has no brackets. */
public record Endpoint(String host, int port, Optional<Tls> tls, Optional<Login> login) {
    /** Returns the endpoint of a server in the operator's cluster. It reads the password from its file. */
    public static Endpoint of(Cluster cluster, Cluster.Node node) throws IOException {
        Login login = Login.of(
                cluster.username(), Files.readString(cluster.passwordFile()).strip());
        Optional<Tls> tls = cluster.tls().map(Tls::ofCluster);
        return new Endpoint(node.ip(), node.port(), tls, Optional.of(login));
    }

    /** Returns the endpoint of another server, with the same TLS settings and login. */
    public Endpoint at(String otherHost, int otherPort) {
        return new Endpoint(otherHost, otherPort, tls, login);
    }

    /** Returns host and port. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
