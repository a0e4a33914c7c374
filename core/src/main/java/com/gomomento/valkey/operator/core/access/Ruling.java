package com.gomomento.valkey.operator.core.access;

/** Whether a server accepts the ACL rules of one permission. */
public sealed interface Ruling {
    /** The server accepts the rules, and {@code ACL LIST} prints them as {@code wording}. */
    record Accepted(String wording) implements Ruling {}

    /** The server refuses {@code rule}, and gives this reason. */
    record Refused(String rule, String reason) implements Ruling {}
}
