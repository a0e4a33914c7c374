package com.gomomento.valkey.operator.mover.volume;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.volume.Start;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes a volume ready for a new server. After each step the volume reads right, so the program may be killed at any time.
 *
 * <p>It can't tell whether an idle server still runs on the volume. A server locks {@code nodes.conf}, but replaces the locked file when
 * it first saves it.
 */
final class Preparation {

    private static final String CHANGED = "the volume has changed since it was read, so the operator reads it again";

    private Preparation() {}

    static void run(Path dir, Start start, ClusterMode mode) throws IOException, Refusal {
        Contents contents = new Contents(dir);
        if (!contents.stamp().equals(start.stamp())) {
            throw new Refusal(CHANGED);
        }
        try {
            prepare(dir, start, mode, contents, manifest(contents, start));
        } catch (Damage damage) {
            throw new Refusal("no server can start on the volume, because " + damage.clause());
        }
    }

    private static void prepare(Path dir, Start start, ClusterMode mode, Contents contents, AofManifest manifest)
            throws IOException, Refusal, Damage {
        CommandScan.Result scan = CommandScan.of(manifest.increments());
        // An earlier release, which took a hole for a torn end, may have read the volume.
        if (!scan.holes().isEmpty() && scan.tornBytes() != start.tornBytes()) {
            throw new Refusal(CHANGED);
        }

        // Room comes first, because the disk may be full. The signs of a full sync keep their names until the volume is
        // the shard's.
        List<Part> signs = contents.syncSigns(manifest);
        Set<Path> kept = new HashSet<>();
        for (Part sign : signs) {
            kept.add(sign.path());
        }
        for (Part part : contents.leftovers(manifest)) {
            if (!kept.contains(part.path())) {
                Files.deleteIfExists(part.path());
            }
        }
        for (Part sign : signs) {
            shorten(sign, 0);
        }
        mark(dir, contents);
        cut(manifest.increments(), start.tornBytes());
        for (Hole hole : scan.holes()) {
            hole.fill();
        }
        if (mode == ClusterMode.CLUSTER) {
            replace(dir.resolve(NodesFile.NAME), contents.nodesFile().textFor(start));
        }
        sync(dir);
        for (Part sign : signs) {
            Files.delete(sign.path());
            sync(sign.path().resolveSibling("."));
        }
    }

    private static AofManifest manifest(Contents contents, Start start) throws IOException, Refusal, Damage {
        AofManifest manifest = contents.manifest();
        long bytes = 0;
        for (Part part : manifest.increments()) {
            bytes += part.bytes();
        }
        if (start.tornBytes() > bytes) {
            throw new Refusal(CHANGED);
        }
        return manifest;
    }

    /** Changes the stamp. Of two pods that start from the same reading, only one can create the file. */
    private static void mark(Path dir, Contents contents) throws IOException, Refusal {
        try {
            Files.createFile(dir.resolve(Contents.MARKER + contents.stamp()));
        } catch (FileAlreadyExistsException e) {
            throw new Refusal(CHANGED);
        }
        for (Part marker : contents.markers()) {
            Files.deleteIfExists(marker.path());
        }
    }

    /** Begins with the last file, so that no command ever follows a gap. */
    private static void cut(List<Part> increments, long tornBytes) throws IOException {
        long left = tornBytes;
        for (Part part : increments.reversed()) {
            long bytes = Math.min(left, part.bytes());
            if (bytes > 0) {
                shorten(part, part.bytes() - bytes);
            }
            left -= bytes;
        }
    }

    private static void shorten(Part part, long bytes) throws IOException {
        try (FileChannel file = FileChannel.open(part.path(), WRITE)) {
            file.truncate(bytes);
            part.keepTime();
            file.force(true);
        }
    }

    private static void replace(Path path, String text) throws IOException {
        Path temporary = path.resolveSibling(NodesFile.NAME + ".tmp");
        try (FileChannel file = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, READ)) {
            channel.force(true);
        }
    }
}
