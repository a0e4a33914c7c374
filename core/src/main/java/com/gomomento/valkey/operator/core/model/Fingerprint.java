package com.gomomento.valkey.operator.core.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A short digest for telling two contents apart: the first 16 hex digits of their SHA-256. */
public record Fingerprint(String hex) {

    private static final int HEX_DIGITS = 16;

    /** Refuses a text other than 16 lower-case hex digits. */
    public Fingerprint {
        if (hex.length() != HEX_DIGITS || !Check.isLowerHex(hex)) {
            throw new IllegalArgumentException("'" + hex + "' is not a fingerprint (16 hex digits)");
        }
    }

    /**
     * Returns the fingerprint of {@code parts}. The length of each part counts too, so {@code "ab", "c"} and
     * {@code "a", "bc"} differ.
     */
    public static Fingerprint of(String... parts) {
        StringBuilder all = new StringBuilder();
        for (String part : parts) {
            all.append(part.length()).append(':').append(part).append('\n');
        }
        return new Fingerprint(sha256Hex(all.toString()).substring(0, HEX_DIGITS));
    }

    /** Returns the SHA-256 of {@code text} in UTF-8, as 64 lower-case hex digits. */
    static String sha256Hex(String text) {
        return sha256Hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the SHA-256 of {@code bytes}, as 64 lower-case hex digits. */
    public static String sha256Hex(byte[] bytes) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return hex;
    }
}
