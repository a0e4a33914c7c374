package com.gomomento.valkey.operator.mover.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/** Writes a file under a temporary name, syncs it, and then renames it. */
final class VolumeUpload implements Store.Upload {
    /** Pages that are not on the disk yet count against the pod's memory limit. */
    private static final long SYNC_EVERY = 32L * StoreLimits.MIB;

    private final Path file;
    private final Path partial;
    private final FileChannel channel;
    private final Function<IOException, StoreFailure> failure;
    private Future<Boolean> syncing = CompletableFuture.completedFuture(true);
    private long unsynced;

    VolumeUpload(Path file, Function<IOException, StoreFailure> failure) throws IOException {
        this.file = file;
        this.partial = file.resolveSibling(file.getFileName() + VolumeStore.PARTIAL);
        this.failure = failure;
        this.channel = FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        VolumeStore.share(partial, VolumeStore.GROUP_READS_AND_WRITES);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            unsynced += length;
            if (unsynced >= SYNC_EVERY) {
                awaitSync();
                FutureTask<Boolean> next = new FutureTask<>(() -> {
                    channel.force(false);
                    return true;
                });
                StoreCalls.THREADS.newThread(next).start();
                syncing = next;
                unsynced = 0;
            }
        } catch (IOException e) {
            throw failure.apply(e);
        }
    }

    /** The kernel reports a failed write to one sync only, so the outcome of each counts. */
    private void awaitSync() throws IOException {
        try {
            syncing.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the mover was stopped");
        }
    }

    /** Syncs and closes the file, and returns its temporary path. */
    Path flush() throws IOException {
        awaitSync();
        channel.force(true);
        channel.close();
        return partial;
    }

    @Override
    public void complete() {
        try {
            Files.move(flush(), file, StandardCopyOption.ATOMIC_MOVE);
            VolumeStore.sync(VolumeStore.parent(file));
        } catch (IOException e) {
            throw failure.apply(e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // A file that was completed is closed already, and another one is given up.
        }
    }
}
