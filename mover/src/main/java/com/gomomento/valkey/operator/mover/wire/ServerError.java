package com.gomomento.valkey.operator.mover.wire;

import java.io.IOException;

/** An error reply. The connection can still be used. */
public final class ServerError extends IOException {
    private final String line;

    /** Takes the reply without its minus sign. */
    public ServerError(String line) {
        super(line);
        this.line = line;
    }

    /** Returns the first word, such as {@code NOPERM}, {@code WRONGPASS} or {@code OOM}. */
    public String code() {
        int blank = line.indexOf(' ');
        return blank < 0 ? line : line.substring(0, blank);
    }

    @Override
    public String getMessage() {
        return line;
    }
}
