package com.gomomento.valkey.operator.valkey.wire;

import glide.api.logging.Logger;
import java.util.Optional;

/** Loads GLIDE's native library, once for each process. That unpacks about 20 MB into the folder for temporary files. */
public final class GlideLibrary {

    private static final Optional<String> FAULT = load();

    private GlideLibrary() {}

    /** Loads the library at the first call. Returns why that has failed, if it has. */
    public static Optional<String> fault() {
        return FAULT;
    }

    private static Optional<String> load() {
        try {
            // The first use of GLIDE's logger loads the library. The logger would print coloured lines to stdout, which
            // is only for the operator's log. So this call also switches it off.
            Logger.init(Logger.Level.OFF);
            GlideRehearsal.run();
            return Optional.empty();
        } catch (RuntimeException | LinkageError e) {
            return Optional.of("GLIDE's native library can't be loaded into " + System.getProperty("java.io.tmpdir")
                    + ": " + root(e));
        }
    }

    /** Returns the innermost cause, which names the file or symbol. The outer exceptions only say that something failed. */
    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        return root;
    }
}
