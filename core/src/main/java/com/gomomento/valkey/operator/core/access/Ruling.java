package com.gomomento.valkey.operator.core.access;

/** What a server makes of the rules of one permission. */
public sealed interface Ruling {
    /** It takes them, and lists them in these words. */
    record Accepted(String wording) implements Ruling {}

    /** It does not take {@code rule}, for this reason of its own. */
    record Refused(String rule, String reason) implements Ruling {}
}
