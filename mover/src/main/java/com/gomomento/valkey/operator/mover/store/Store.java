package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Files below a store's prefix. A path has {@code /} between its names. Each method, and each method of the streams, throws a
 * {@link Failure} or a {@link Refusal} whose message is ready for users. Several threads may use one store.
 */
public interface Store extends AutoCloseable {
    /** The most bytes that {@link #readSmall} reads. */
    int SMALL_FILE = 16 << 20;

    /** Opens the store, without contacting it. No call waits much longer than a minute for a store that stalls. */
    static Store open(StoreSpec spec) {
        return new WatchedStore(
                switch (spec) {
                    case StoreSpec.S3 s3 -> new S3Store(s3);
                    case StoreSpec.Volume volume -> new VolumeStore(volume);
                });
    }

    /** Returns how messages name a file, such as {@code s3://bucket/prefix/path}. */
    String location(String path);

    /** Returns the size of a file in bytes, or nothing if the store says that there is no such file. */
    OptionalLong size(String path);

    /** Reads a file, without a buffer. After a broken connection, the stream goes on where it was. A missing file is a refusal. */
    InputStream read(String path);

    /** Reads a file into a digest, too. Another thread may feed it, so it must be left alone until the stream has ended. */
    default InputStream read(String path, MessageDigest digest) {
        return new DigestInputStream(read(path), digest);
    }

    /** Reads a file of at most 16 MiB, or nothing if the store says that there is no such file. */
    Optional<byte[]> readSmall(String path);

    /** Begins a file, which appears only when it is completed. It may get larger than expected. */
    Upload upload(String path, long expectedBytes);

    /**
     * Writes a small file unless it exists. Some S3-compatible stores ignore that condition.
     *
     * @param draft the path of an upload, if the store needs one
     * @return false if the file existed
     */
    boolean create(String path, byte[] content, String draft);

    /** Returns the names of the files right in a folder that begin with {@code start}. */
    List<String> list(String folder, String start);

    /** Returns the names of the folders right in a folder. The store's prefix is the folder without a name. */
    List<String> folders(String folder);

    /** Returns the unfinished uploads in a folder whose names begin with {@code start}. */
    List<Unfinished> unfinished(String folder, String start);

    /** Deletes a file, if it is there. */
    void delete(String path);

    /** Removes a folder if it is empty, in a store that has folders. */
    void deleteIfEmpty(String folder);

    @Override
    void close();

    /** A file that is being written, by one thread. */
    interface Upload extends AutoCloseable {
        /** Adds bytes. It waits while the store is behind. */
        void write(byte[] bytes, int offset, int length);

        /** Makes the file visible and durable. */
        void complete();

        /** Stops writing. What was not completed may stay among the {@link Store#unfinished} uploads. */
        @Override
        void close();
    }

    /**
     * An upload that was neither completed nor aborted.
     *
     * @param name that of the file, without its folder
     * @param abort removes what was uploaded, after which the upload can't be completed
     */
    record Unfinished(String name, Runnable abort) {}
}
