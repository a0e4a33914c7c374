package com.gomomento.valkey.operator.core.model;

import java.util.Locale;

/**
 * What a cluster with TLS asks of its clients.
 *
 * @param clientAuth whether they must show a certificate of the cluster's CA
 * @param certificateUsers whether a certificate logs in the user that its common name names; needs Valkey 9.0
 */
public record Tls(ClientAuth clientAuth, boolean certificateUsers) {
    /** Clients need no certificate. */
    public static final Tls DEFAULT = new Tls(ClientAuth.NONE, false);

    /** The values of {@code spec.tls.clientAuth}. */
    public enum ClientAuth {
        /** Clients are not asked for a certificate. */
        NONE("no"),
        /** A certificate is verified if a client shows one. */
        OPTIONAL("optional"),
        /** Clients without a valid certificate are refused. */
        REQUIRED("yes");

        private final String directive;

        ClientAuth(String directive) {
            this.directive = directive;
        }

        /** Returns the word that custom resources use. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns the value of {@code tls-auth-clients}. */
        public String directive() {
            return directive;
        }
    }
}
