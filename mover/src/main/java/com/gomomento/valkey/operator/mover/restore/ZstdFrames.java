package com.gomomento.valkey.operator.mover.restore;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;

/** Unpacks all frames of a zstd file. The library's own stream can end in silence at a frame that is cut off. */
final class ZstdFrames extends InputStream {

    private final ReadableByteChannel in;
    private final ZstdDecompressCtx context = new ZstdDecompressCtx();
    private final ByteBuffer packed = ByteBuffer.allocateDirect(64 << 10).limit(0);
    private final ByteBuffer plain = ByteBuffer.allocateDirect(128 << 10).limit(0);
    private boolean inFrame;

    ZstdFrames(InputStream in) {
        this.in = Channels.newChannel(in);
    }

    @Override
    public int read() throws IOException {
        return fill() ? plain.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, plain.remaining());
        plain.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!plain.hasRemaining()) {
            boolean ended = false;
            if (!packed.hasRemaining()) {
                ended = in.read(packed.clear()) < 0;
                packed.flip();
            }
            if (ended && !inFrame) {
                return false;
            }
            try {
                inFrame = !context.decompressDirectByteBufferStream(plain.clear(), packed);
            } catch (ZstdException e) {
                throw new IOException(e.getMessage(), e);
            }
            if (!plain.flip().hasRemaining() && ended && inFrame) {
                throw new IOException("it breaks off");
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        context.close();
        in.close();
    }
}
