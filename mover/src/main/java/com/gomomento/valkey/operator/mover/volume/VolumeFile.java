package com.gomomento.valkey.operator.mover.volume;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file on the volume, as it was when its folder was listed. */
record VolumeFile(Path path, String name, long bytes, Instant changedAt) {

    /** Returns the files of a folder by name, without its subfolders. */
    static SortedMap<String, VolumeFile> list(Path folder) throws IOException {
        SortedMap<String, VolumeFile> files = new TreeMap<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
            for (Path path : paths) {
                BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
                if (attributes.isRegularFile()) {
                    String name = path.getFileName().toString();
                    Instant changedAt = attributes.lastModifiedTime().toInstant();
                    files.put(name, new VolumeFile(path, name, attributes.size(), changedAt));
                }
            }
        }
        return files;
    }

    /** Restores the file's time after a repair. The time ranks volumes and dates a full sync, and a repair adds no data. */
    void keepTime() {
        try {
            Files.setLastModifiedTime(path, FileTime.from(changedAt));
        } catch (IOException e) {
            // Only the file's owner may set it, and the server can start all the same.
        }
    }

    /** Returns {@code most} bytes from {@code offset} on, or fewer if the file ends before. */
    byte[] read(long offset, int most) throws IOException {
        byte[] content = new byte[(int) Math.min(most, bytes - offset)];
        try (RandomAccessFile in = new RandomAccessFile(path.toFile(), "r")) {
            in.seek(offset);
            in.readFully(content);
        }
        return content;
    }
}
