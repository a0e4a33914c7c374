package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable.Reason;
import glide.api.logging.Logger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Loads GLIDE's native library, once for each process, at the first use.
 *
 * <p>Loading unpacks about 20 MB and takes 0.1 s to more than 1 s. It runs on a platform thread of its own. On virtual
 * threads, many of which start at the same time, it would block all their carrier threads. Healthy servers would then
 * seem silent.
 */
final class GlideLibrary {

    private static final CompletableFuture<Void> LOADED = new CompletableFuture<>();

    static {
        Thread.ofPlatform().daemon().name("glide-library").start(GlideLibrary::load);
    }

    private GlideLibrary() {}

    private static void load() {
        try {
            // The first use of GLIDE's logger loads the library. The logger would print coloured lines to stdout, which
            // is only for the operator's log. So this call also switches it off.
            Logger.init(Logger.Level.OFF);
            LOADED.complete(null);
        } catch (RuntimeException | LinkageError e) {
            LOADED.completeExceptionally(e);
        }
    }

    /**
     * Waits until the library is loaded.
     *
     * @throws NoAnswer if that takes longer than {@code limit}, or the library can't be loaded
     */
    static void await(Duration limit) throws NoAnswer {
        try {
            LOADED.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new NoAnswer(Reason.OTHER, "GLIDE's native library is still being loaded");
        } catch (ExecutionException e) {
            throw new NoAnswer(
                    Reason.OTHER,
                    "GLIDE's native library can't be loaded into " + System.getProperty("java.io.tmpdir") + ": "
                            + root(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswer(Reason.OTHER, "interrupted while GLIDE's native library is being loaded");
        }
    }

    /** The innermost cause. It names the file or symbol; the outer ones only say that something failed. */
    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            root = cause;
        }
        return root;
    }
}
