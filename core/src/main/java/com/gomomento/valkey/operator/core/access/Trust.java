package com.gomomento.valkey.operator.core.access;

import java.util.Optional;

/**
 * How the operator and the servers of one cluster authenticate each other with TLS.
 *
 * @param host the cluster's DNS name; a server's certificate must cover the names below it
 * @param trusted CAs as PEM, and certificates that count even after they have expired
 * @param own what the operator shows if a server asks for a certificate
 */
public record Trust(String host, String trusted, Optional<TlsFiles> own) {
    @Override
    public String toString() {
        return "Trust[" + host + "]";
    }
}
