package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** Unpacks a file of gzip or zstd while it is read. Its first bytes tell which it is, whatever its name. */
final class Unpacking extends InputStream {
    private static final String GZIP = "\u001f\u008b";

    /** A frame with data, or one to skip, with which {@code pzstd} begins. */
    private static final Pattern ZSTD = Pattern.compile("\\(\u00b5/\u00fd|[P-_]\\*M\u0018");

    private static final Map<String, String> OTHERS =
            Map.of("PK\3\4", "zip", "BZh", "bzip2", "\u00fd7zXZ", "xz", "\4\"M\u0018", "lz4", "7z\u00bc\u00af", "7z");
    private static final String TAR = "ustar";
    private static final int TAR_AT = 257;

    private final InputStream in;
    private final String format;
    private final RestoreFile file;

    private Unpacking(InputStream packed, String format, RestoreFile file) {
        this.format = format;
        this.file = file;
        this.in = format.equals("gzip") ? new GzipMembers(packed) : zstd(packed, file);
    }

    /** The image has the native library as a file. Elsewhere, zstd-jni unpacks it into the temporary folder, which may be mounted noexec. */
    private static InputStream zstd(InputStream packed, RestoreFile file) {
        try {
            return new ZstdFrames(packed);
        } catch (LinkageError e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new Refusal(
                    file.location() + " can't be unpacked, because the mover can't load its library for zstd (" + why
                            + "); unpack it yourself, or use gzip",
                    e);
        }
    }

    /** Returns the content of a file. {@code stored} must throw no {@link IOException}, because that is taken for damage. */
    static InputStream of(InputStream stored, RestoreFile file) throws IOException {
        PushbackInputStream in = new PushbackInputStream(stored, TAR_AT + TAR.length());
        String start = peek(in);
        if (start.startsWith(GZIP) || ZSTD.matcher(start).lookingAt()) {
            in = new PushbackInputStream(
                    new Unpacking(in, start.startsWith(GZIP) ? "gzip" : "zstd", file), TAR_AT + TAR.length());
            start = peek(in);
        }
        for (Map.Entry<String, String> other : OTHERS.entrySet()) {
            if (start.startsWith(other.getKey())) {
                throw new Refusal(
                        file.location() + " is packed with " + other.getValue() + "; unpack it, or use gzip or zstd");
            }
        }
        if (start.startsWith(RdbReader.PACKED)) {
            throw new Refusal(
                    file.location() + " was written with rdbcompression lz4 or zstd, which the mover can't read;"
                            + " load it into a server, set rdbcompression to yes there, and run SAVE");
        }
        // A tar archive begins with a file name, which zeros fill up.
        if (start.startsWith(TAR, TAR_AT)
                && start.matches("(?s)[^\0]{1,99}\0.*")
                && !start.matches("(?s)(REDIS|VALKEY)\\d.*")) {
            throw new Refusal(file.location() + " is a tar archive; unpack it, and name its folder");
        }
        return in;
    }

    private static String peek(PushbackInputStream in) throws IOException {
        byte[] start = in.readNBytes(TAR_AT + TAR.length());
        in.unread(start);
        return new String(start, StandardCharsets.ISO_8859_1);
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        try {
            return in.read(into, offset, length);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    private Refusal damaged(Exception e) {
        return new Refusal(
                file.location() + " can't be unpacked with " + format + " (" + e.getMessage() + "); test it with "
                        + format + " -t, and unpack it yourself if it is sound",
                e);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
