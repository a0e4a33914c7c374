package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Files on a mounted volume. An unfinished upload is a file whose name ends in {@code .partial}. */
final class VolumeStore implements Store {
    static final String PARTIAL = ".partial";
    static final int GROUP_READS_AND_WRITES = 0b000_110_000;
    private static final int GROUP_DOES_ALL = 0b000_111_000;

    private final StoreSpec.Volume spec;

    VolumeStore(StoreSpec.Volume spec) {
        this.spec = spec;
    }

    @Override
    public String location(String path) {
        return "volume " + spec.claimName() + ":/" + StoreLimits.below(path);
    }

    @Override
    public OptionalLong size(String path) {
        try {
            BasicFileAttributes file = Files.readAttributes(resolve(path), BasicFileAttributes.class);
            return file.isRegularFile() ? OptionalLong.of(file.size()) : OptionalLong.empty();
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        } catch (IOException e) {
            throw failure("read", path, e);
        }
    }

    @Override
    public InputStream read(String path) {
        if (size(path).isEmpty()) {
            throw StoreLimits.missing(location(path));
        }
        try {
            return Files.newInputStream(resolve(path));
        } catch (IOException e) {
            throw failure("read", path, e);
        }
    }

    @Override
    public Optional<byte[]> readSmall(String path) {
        try (InputStream in = Files.newInputStream(resolve(path))) {
            return Optional.of(StoreLimits.readSmall(in, location(path)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", path, e);
        }
    }

    @Override
    public VolumeUpload upload(String path, long expectedBytes) {
        try {
            Path file = resolve(path);
            makeFolder(parent(file));
            return new VolumeUpload(file, e -> failure("written", path, e));
        } catch (IOException e) {
            throw failure("written", path, e);
        }
    }

    @Override
    public boolean create(String path, byte[] content, String draft) {
        try (VolumeUpload upload = upload(draft, content.length)) {
            upload.write(content, 0, content.length);
            Path written = upload.flush();
            Path file = resolve(path);
            boolean created = publish(written, file);
            Files.deleteIfExists(written);
            sync(parent(file));
            return created;
        } catch (IOException e) {
            throw failure("written", path, e);
        }
    }

    /** Publishes a file by a hard link, which fails if the name is taken. Renaming would replace the existing file. */
    private static boolean publish(Path written, Path file) throws IOException {
        try {
            try {
                Files.createLink(file, written);
            } catch (FileSystemException | UnsupportedOperationException e) {
                // SMB and buckets that are mounted have no links. Moving looks for the name first.
                Files.move(written, file);
            }
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    @Override
    public List<String> list(String folder, String start) {
        return files(folder, start).stream()
                .filter(name -> !name.endsWith(PARTIAL))
                .toList();
    }

    @Override
    public List<Unfinished> unfinished(String folder, String start) {
        return files(folder, start).stream()
                .filter(name -> name.endsWith(PARTIAL))
                .map(name -> new Unfinished(
                        name.substring(0, name.length() - PARTIAL.length()), () -> delete(folder + "/" + name)))
                .toList();
    }

    @Override
    public List<String> folders(String folder) {
        return names(folder, file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS));
    }

    private List<String> files(String folder, String start) {
        return names(
                folder,
                file -> String.valueOf(file.getFileName()).startsWith(start)
                        && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
    }

    private List<String> names(String folder, Predicate<Path> wanted) {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(resolve(folder))) {
            for (Path file : files) {
                if (wanted.test(file)) {
                    names.add(String.valueOf(file.getFileName()));
                }
            }
            return List.copyOf(names);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw failure("listed", folder, e);
        } catch (DirectoryIteratorException e) {
            throw failure("listed", folder, new IOException(e));
        }
    }

    @Override
    public void delete(String path) {
        try {
            Path file = resolve(path);
            if (Files.deleteIfExists(file)) {
                // After a power cut, a manifest must not return without its files.
                sync(parent(file));
            }
        } catch (IOException e) {
            throw failure("deleted", path, e);
        }
    }

    @Override
    public void deleteIfEmpty(String folder) {
        try {
            Path path = resolve(folder);
            if (!StoreLimits.below(folder).isEmpty() && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
        } catch (IOException e) {
            // It has files, or it stays empty, which does no harm.
        }
    }

    @Override
    public void close() {
        // Each file is closed by its user.
    }

    /** Resolves a path on the volume. It refuses symbolic links that lead outside, for instance to the pod's Secrets. */
    private Path resolve(String path) throws IOException {
        if (!Files.isDirectory(spec.path())) {
            throw new Failure("the volume " + spec.claimName() + " is not mounted at " + spec.path());
        }
        Path root = spec.path().toRealPath();
        Path file = root.resolve(StoreLimits.below(path));
        for (Path known = file; !known.equals(root); known = parent(known)) {
            if (Files.isSymbolicLink(known) && !known.toRealPath().startsWith(root)) {
                throw StoreLimits.outside(path);
            }
        }
        return file;
    }

    private static void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            makeFolder(parent(folder));
            Files.createDirectories(folder);
            share(folder, GROUP_DOES_ALL);
            sync(parent(folder));
        }
    }

    /** The next mover may have another uid. Adding to the mode keeps a folder's setgid bit, by which fsGroup works. */
    static void share(Path file, int bits) {
        try {
            Files.setAttribute(file, "unix:mode", (int) Files.getAttribute(file, "unix:mode") | bits);
        } catch (IOException | UnsupportedOperationException e) {
            // On such volumes, the mount's options decide the mode.
        }
    }

    static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (NoSuchFileException e) {
            // Another mover has removed the empty folder.
        } catch (IOException e) {
            // Some network volumes can't sync a folder, and say EINVAL.
            if (!String.valueOf(e.getMessage()).matches("(?i).*(invalid argument|not supported).*")) {
                throw e;
            }
        }
    }

    static Path parent(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    private StoreFailure failure(String verb, String path, IOException e) {
        String reason = e instanceof FileSystemException named
                ? Objects.requireNonNullElse(named.getReason(), e.getClass().getSimpleName())
                : String.valueOf(e.getMessage());
        String why;
        if (reason.contains("No space left") || reason.contains("quota exceeded")) {
            why = "the volume is full; enlarge it, or keep fewer backups";
        } else if (e instanceof AccessDeniedException) {
            why =
                    "permission is denied; let the pod's user or group read and write the volume; both are 999 unless spec.securityContext or the platform names other ids";
        } else if (e instanceof NoSuchFileException) {
            why = "something else has removed it";
        } else {
            why = reason;
        }
        return new StoreFailure(location(path) + " can't be " + verb + ": " + why, e, false);
    }
}
