package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** One mover's view of a store in memory. Before each call it runs {@code turn}, in which other movers may act. */
record TurnStore(Map<String, byte[]> files, Set<String> uploads, boolean conditional, Runnable turn) implements Store {
    @Override
    public String location(String path) {
        return path;
    }

    @Override
    public OptionalLong size(String path) {
        return readSmall(path).stream().mapToLong(content -> content.length).findFirst();
    }

    @Override
    public InputStream read(String path) {
        return new ByteArrayInputStream(readSmall(path).orElseThrow());
    }

    @Override
    public Optional<byte[]> readSmall(String path) {
        turn.run();
        return Optional.ofNullable(files.get(path));
    }

    @Override
    public Upload upload(String path, long expectedBytes) {
        turn.run();
        uploads.add(path);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        return new Upload() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                content.write(bytes, offset, length);
            }

            @Override
            public void complete() {
                turn.run();
                if (!uploads.remove(path)) {
                    throw new Failure("aborted");
                }
                files.put(path, content.toByteArray());
            }

            @Override
            public void close() {
                // What is unfinished stays.
            }
        };
    }

    @Override
    public boolean create(String path, byte[] content, String draft) {
        turn.run();
        if (conditional && files.containsKey(path)) {
            return false;
        }
        files.put(path, content);
        return true;
    }

    @Override
    public List<String> list(String folder, String start) {
        turn.run();
        return names(files.keySet(), folder, start);
    }

    @Override
    public List<String> folders(String folder) {
        return files.keySet().stream()
                .map(path -> path.substring(0, path.indexOf('/')))
                .distinct()
                .toList();
    }

    @Override
    public List<Unfinished> unfinished(String folder, String start) {
        turn.run();
        return names(uploads, folder, start).stream()
                .map(name -> new Unfinished(name, () -> {
                    turn.run();
                    uploads.remove(folder + "/" + name);
                }))
                .toList();
    }

    private static List<String> names(Set<String> paths, String folder, String start) {
        return paths.stream()
                .filter(path -> path.startsWith(folder + "/" + start))
                .map(path -> path.substring(folder.length() + 1))
                .toList();
    }

    @Override
    public void delete(String path) {
        turn.run();
        files.remove(path);
    }

    @Override
    public void deleteIfEmpty(String folder) {
        // It has no folders.
    }

    @Override
    public void close() {
        // It holds nothing open.
    }
}
