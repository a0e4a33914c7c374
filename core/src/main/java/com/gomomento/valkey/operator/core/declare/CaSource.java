package com.gomomento.valkey.operator.core.declare;

/**
 * Where the CAs of a cluster come from in place of the key {@code ca.crt} of its TLS Secret: {@code spec.tls.caSecretRef} or
 * {@code spec.tls.caConfigMapRef}.
 *
 * @param name of an object in the cluster's namespace
 * @param key under which that object has the CAs as PEM
 */
public record CaSource(Kind kind, String name, String key) {

    /** The kinds of objects that can hold CAs. */
    public enum Kind {
        /** A Secret. */
        SECRET("Secret", "caSecretRef"),
        /** A ConfigMap. */
        CONFIG_MAP("ConfigMap", "caConfigMapRef");

        private final String word;
        private final String field;

        Kind(String word, String field) {
            this.word = word;
            this.field = field;
        }

        /** Returns the name that Kubernetes has for this kind. */
        public String word() {
            return word;
        }

        /** Returns the field of {@code spec.tls} that names an object of this kind. */
        public String field() {
            return field;
        }
    }

    /**
     * Returns the name under which {@link Catalog#secrets} has the object. The name for a ConfigMap has a slash, so it can't be the name of a Secret.
     */
    public String catalogName() {
        return kind == Kind.SECRET ? name : kind.word() + "/" + name;
    }
}
