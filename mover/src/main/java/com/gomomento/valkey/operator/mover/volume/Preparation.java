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

    private Preparation() {}

    static void run(Path dir, Start start, ClusterMode mode) throws IOException, VolumeRefusal {
        Contents contents = new Contents(dir);
        if (!contents.stamp().equals(start.stamp())) {
            throw new VolumeRefusal(Start.OUTDATED);
        }
        try {
            prepare(dir, start, mode, contents, manifest(contents, start));
        } catch (Damage damage) {
            throw new VolumeRefusal("no server can start on the volume, because " + damage.clause());
        }
    }

    private static void prepare(Path dir, Start start, ClusterMode mode, Contents contents, AofManifest manifest)
            throws IOException, VolumeRefusal, Damage {
        CommandScan.Result scan = CommandScan.of(manifest.increments(), (_, _) -> {});
        // An earlier release, which took a hole for a torn end, may have read the volume.
        if (!scan.holes().isEmpty() && scan.tornBytes() != start.tornBytes()) {
            throw new VolumeRefusal(Start.OUTDATED);
        }

        // Room comes first, because the disk may be full. The signs of a full sync keep their names until the volume is
        // the shard's.
        List<VolumeFile> signs = contents.syncSigns(manifest);
        Set<Path> kept = new HashSet<>();
        for (VolumeFile sign : signs) {
            kept.add(sign.path());
        }
        for (VolumeFile file : contents.leftovers(manifest)) {
            if (!kept.contains(file.path())) {
                Files.deleteIfExists(file.path());
            }
        }
        for (VolumeFile sign : signs) {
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
        for (VolumeFile sign : signs) {
            Files.delete(sign.path());
            sync(sign.path().resolveSibling("."));
        }
    }

    private static AofManifest manifest(Contents contents, Start start) throws IOException, VolumeRefusal, Damage {
        AofManifest manifest = contents.manifest();
        long bytes = 0;
        for (VolumeFile file : manifest.increments()) {
            bytes += file.bytes();
        }
        if (start.tornBytes() > bytes) {
            throw new VolumeRefusal(Start.OUTDATED);
        }
        return manifest;
    }

    /** Changes the stamp. Of two pods that start from the same reading, only one can create the file. */
    private static void mark(Path dir, Contents contents) throws IOException, VolumeRefusal {
        try {
            Files.createFile(dir.resolve(Contents.MARKER + contents.stamp()));
        } catch (FileAlreadyExistsException e) {
            throw new VolumeRefusal(Start.OUTDATED);
        }
        for (VolumeFile marker : contents.markers()) {
            Files.deleteIfExists(marker.path());
        }
    }

    /** Begins with the last file, so that no command ever follows a gap. */
    private static void cut(List<VolumeFile> increments, long tornBytes) throws IOException {
        long left = tornBytes;
        for (VolumeFile file : increments.reversed()) {
            long bytes = Math.min(left, file.bytes());
            if (bytes > 0) {
                shorten(file, file.bytes() - bytes);
            }
            left -= bytes;
        }
    }

    private static void shorten(VolumeFile file, long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path(), WRITE)) {
            channel.truncate(bytes);
            file.keepTime();
            channel.force(true);
        }
    }

    private static void replace(Path path, String text) throws IOException {
        Path temporary = path.resolveSibling(NodesFile.NAME + ".tmp");
        try (FileChannel channel = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, READ)) {
            channel.force(true);
        }
    }
}
