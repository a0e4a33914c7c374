package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes of a stored file as progress, and turns an error of the store into a {@link Failure}. */
final class CountedFile extends InputStream {
    private final InputStream in;
    private final String location;
    private final Progress progress;

    CountedFile(InputStream in, String location, Progress progress) {
        this.in = in;
        this.location = location;
        this.progress = progress;
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        try {
            int count = in.read(into, offset, length);
            progress.add(0, Math.max(0, count));
            return count;
        } catch (IOException e) {
            throw new Failure(location + " can't be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
