package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** Sends parts while the next one fills. A part stays in memory until the store has it, so that it can be sent again. */
final class S3Upload implements Store.Upload {
    static final int MOST_PARTS = 10_000;
    private static final int SMALLEST_PART = 8 * StoreLimits.MIB;
    private static final int LARGEST_PART = 256 * StoreLimits.MIB;

    /** The memory for parts that are being sent. One part is always allowed, unless the heap is small. */
    private static final int MEMORY = 32 * StoreLimits.MIB;

    /** A mover with the size of a small server has room for only one part, so it sends each before it fills the next. */
    private static final boolean SMALL_HEAP = Runtime.getRuntime().maxMemory() < 88 * StoreLimits.MIB;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Sending(byte[] buffer, Future<CompletedPart> answer) {}

    private final S3Store store;
    private final String path;
    private final int partSize;
    private final ExecutorService threads = Executors.newCachedThreadPool(StoreCalls.THREADS);
    private final Deque<Sending> sending = new ArrayDeque<>();
    private final List<CompletedPart> sent = new ArrayList<>();
    private String uploadId = "";
    private byte[] buffer = new byte[0];
    private int filled;
    private int parts;
    private long sentBytes;
    private boolean completed;
    private volatile boolean closed;

    S3Upload(S3Store store, String path, long expectedBytes) {
        this.store = store;
        this.path = path;
        this.partSize = partSize(expectedBytes);
    }

    /** Cloudflare R2 demands one size for all parts but the last. The size leaves room for four times the expected bytes. */
    static int partSize(long expectedBytes) {
        long mebibytes = Math.ceilDiv(expectedBytes, (long) MOST_PARTS / 4 * StoreLimits.MIB);
        return Math.clamp(mebibytes * StoreLimits.MIB, SMALLEST_PART, LARGEST_PART);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            if (filled == buffer.length) {
                nextPart();
            }
            int count = Math.min(length - done, buffer.length - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, count);
            filled += count;
            done += count;
        }
    }

    private void nextPart() {
        if (filled > 0) {
            send();
        }
        if (parts == MOST_PARTS) {
            throw new Refusal(store.location(path) + " gets larger than " + (sentBytes >> 30)
                    + " GiB, which its upload can't hold; use more shards, or a volume");
        }
        buffer = new byte[0];
        while (sending.size() > (SMALL_HEAP ? 0 : Math.max(1, MEMORY / partSize))) {
            buffer = awaitOldest();
        }
        if (buffer.length == 0) {
            buffer = new byte[partSize];
        }
    }

    private void send() {
        if (uploadId.isEmpty()) {
            uploadId = store.beginUpload(path);
        }
        int number = ++parts;
        String id = uploadId;
        byte[] bytes = buffer;
        int length = filled;
        sending.add(new Sending(bytes, threads.submit(() -> uploadPart(id, number, bytes, length))));
        sentBytes += filled;
        filled = 0;
    }

    private CompletedPart uploadPart(String id, int number, byte[] bytes, int length) {
        UploadPartRequest part = UploadPartRequest.builder()
                .bucket(store.bucket())
                .key(store.key(path))
                .uploadId(id)
                .partNumber(number)
                .contentMD5(md5(bytes, length))
                .build();
        UploadPartResponse response =
                store.call("written", path, () -> store.client().uploadPart(part, body(bytes, length)));
        return CompletedPart.builder().partNumber(number).eTag(response.eTag()).build();
    }

    /** Returns the header {@code Content-MD5}. A bucket with Object Lock demands a checksum, and this is the one that all stores know. */
    static String md5(byte[] bytes, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(bytes, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Wraps a buffer as a request body. {@code RequestBody.fromBytes} would copy it. */
    private RequestBody body(byte[] bytes, int length) {
        return RequestBody.fromContentProvider(
                () -> untilClosed(new ByteArrayInputStream(bytes, 0, length)), length, "application/octet-stream");
    }

    private InputStream untilClosed(InputStream in) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return in.read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (closed) {
                    throw new IOException("the upload was given up");
                }
                return in.read(into, offset, length);
            }
        };
    }

    private byte[] awaitOldest() {
        Sending oldest = sending.remove();
        sent.add(StoreCalls.await(store.location(path), oldest.answer(), StoreLimits.STALL));
        return oldest.buffer();
    }

    @Override
    public void complete() {
        if (parts == 0) {
            store.call(
                    "written",
                    path,
                    () -> store.client()
                            .putObject(
                                    store.put(path)
                                            .contentMD5(md5(buffer, filled))
                                            .build(),
                                    body(buffer, filled)));
            return;
        }
        send();
        while (!sending.isEmpty()) {
            awaitOldest();
        }
        completed = store.call("written", path, this::joinParts);
    }

    private boolean joinParts() {
        try {
            store.client()
                    .completeMultipartUpload(complete -> complete.bucket(store.bucket())
                            .key(store.key(path))
                            .uploadId(uploadId)
                            .multipartUpload(upload -> upload.parts(sent)));
        } catch (S3Exception e) {
            // An earlier attempt, whose answer was lost, may have done it. No other mover writes a file of this name.
            if (!S3Errors.code(e).equals("NoSuchUpload") || !store.size(path).equals(OptionalLong.of(sentBytes))) {
                throw e;
            }
        }
        return true;
    }

    /** Waits for the parts on their way, because one that arrives after the abort would stay. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(StoreLimits.STALL.toNanos(), TimeUnit.NANOSECONDS)) {
                throw store.failure("written", path, new IOException("a part is still on its way"));
            }
        } catch (InterruptedException e) {
            throw StoreCalls.interrupted(e, false);
        }
        // Some stores list an upload only by its whole key, so the search for unfinished ones would miss it.
        if (!completed && !uploadId.isEmpty()) {
            store.abort(path, uploadId);
        }
    }
}
