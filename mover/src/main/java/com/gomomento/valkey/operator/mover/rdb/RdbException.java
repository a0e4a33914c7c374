package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;

/**
 * The bytes are no RDB file that can be restored. The message continues a sentence whose subject is the file, such as "is damaged:
 * its checksum is wrong".
 */
public final class RdbException extends IOException {

    private static final long serialVersionUID = 1;

    /** What is wrong. */
    public enum Reason {
        /** The bytes end before the file does. If they come from a connection, another try may work. */
        TRUNCATED,
        /** No server writes such bytes. */
        DAMAGED,
        /** The file holds what Valkey or this reader can't hold. Damage can look like this, too. */
        UNSUPPORTED
    }

    private final Reason reason;

    RdbException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static RdbException damaged(String why) {
        return new RdbException(Reason.DAMAGED, "is damaged: " + why);
    }

    static RdbException unsupported(String what) {
        return new RdbException(Reason.UNSUPPORTED, "holds " + what);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns what is wrong. */
    public Reason reason() {
        return reason;
    }
}
