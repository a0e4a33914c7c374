package com.gomomento.valkey.operator.core.secret;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.nio.charset.StandardCharsets;

/** A password as a Secret holds it. Its text has a character for each byte. */
public final class PasswordBytes {

    private PasswordBytes() {}

    /** Returns the password without the line break at its end. A Secret has one if it was made from a file, or with {@code echo}. */
    public static String withoutLineBreak(String password) {
        return password.replaceFirst("\\r?\\n\\z", "");
    }

    /** Returns the hash by which an ACL file names the password. */
    public static String hash(String password) {
        return Fingerprint.sha256Hex(password.getBytes(StandardCharsets.ISO_8859_1));
    }
}
