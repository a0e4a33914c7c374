package com.gomomento.valkey.operator.core.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * A credential. {@code toString} returns {@code [redacted]}, so that no log entry, message or test report can show it
 * (invariant S19).
 */
public final class SecretText {

    /** The key of the password in the Secrets that the operator writes, and in those of users unless a spec names another. */
    public static final String PASSWORD_KEY = "password";

    private final String value;

    private SecretText(String value) {
        this.value = value;
    }

    /** Wraps a credential. Refuses a blank one. */
    public static SecretText of(String value) {
        return new SecretText(Check.notBlank("credential", value));
    }

    /** Returns the credential itself. Call this only to hand it to a server or an API. */
    public String reveal() {
        return value;
    }

    /** Returns the SHA-256 of the credential in lower-case hex, as ACL files store passwords. */
    public String sha256Hex() {
        return Fingerprint.sha256Hex(value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SecretText that
                && MessageDigest.isEqual(
                        value.getBytes(StandardCharsets.UTF_8), that.value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return "[redacted]";
    }
}
